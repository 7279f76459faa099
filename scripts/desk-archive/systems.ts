/**
 * Lists the operating systems that the clerk's desk is packaged for, and the Node.js download for each. The
 * Node.js project publishes the hashes of these downloads in the signed file `SHASUMS256.txt`:
 * https://github.com/nodejs/node#verifying-binaries
 */

export interface TargetSystem {
  /** The folder with this system's start script and read-me file. */
  readonly template: 'linux' | 'windows' | 'mac'
  /** The folder of the program in the archive. */
  readonly program: string
  /** The executable's path inside the top folder of the official download, and its name in our archive. */
  readonly node: { readonly path: string; readonly name: string }
  /** The name of the official download, and its SHA-256. */
  readonly file: string
  readonly sha256: string
  /** The processor architecture, as macOS names it. */
  readonly architecture?: string
}

/** The version of Node.js in the desk's archives and the Debian package. */
export const VERSION = 'v26.15.1'

/** The URL of the folder with the official downloads of this Node.js release. */
export const RELEASE: string = `https://nodejs.org/dist/${VERSION}`

const UNIX = { path: 'bin/node', name: 'node' }
const IN_APP = 'Open the desk.app/Contents/Resources/program'

/** The supported operating systems, keyed by the name used in the zip file's name. */
export const SYSTEMS: Readonly<Record<string, TargetSystem>> = {
  linux: {
    template: 'linux',
    program: 'program',
    node: UNIX,
    file: `node-${VERSION}-linux-x64.tar.gz`,
    sha256: '1866b4e5a0116e006cdffd40c32980429760613406df18fa5e8900efd0a662cd',
  },
  windows: {
    template: 'windows',
    program: 'program',
    node: { path: 'node.exe', name: 'node.exe' },
    file: `node-${VERSION}-win-x64.zip`,
    sha256: 'd2547f11d5f9b9d227c73ae32ce7c47ea9acfdf1fe77421268909c5e0c37de1e',
  },
  mac: {
    template: 'mac',
    program: IN_APP,
    node: UNIX,
    architecture: 'arm64',
    file: `node-${VERSION}-darwin-arm64.tar.gz`,
    sha256: '61736b6519adcc3142aba5a7cffe0763cd750f96b58a27ea4c95f109d9fe6515',
  },
  'mac-intel': {
    template: 'mac',
    program: IN_APP,
    node: UNIX,
    architecture: 'x86_64',
    file: `node-${VERSION}-darwin-x64.tar.gz`,
    sha256: 'e03baed9ebdf74d98987bff133984d3546458ace517fe6669c6e995ff0c61a32',
  },
}
