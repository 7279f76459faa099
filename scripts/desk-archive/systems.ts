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
export const VERSION = 'v24.22.2'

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
    sha256: '361718c444e49af2ca5a110c83ba6a8901143f23ab285ebbef0341f391f482a9',
  },
  windows: {
    template: 'windows',
    program: 'program',
    node: { path: 'node.exe', name: 'node.exe' },
    file: `node-${VERSION}-win-x64.zip`,
    sha256: 'ca1bff5d8ead13c9f2ea404a176db46bd430704d5b5113734049fa365e7799e2',
  },
  mac: {
    template: 'mac',
    program: IN_APP,
    node: UNIX,
    architecture: 'arm64',
    file: `node-${VERSION}-darwin-arm64.tar.gz`,
    sha256: 'aa9549349e47dffaa42dcf95d6e06ade8c4bdafc980979883b88767670df385a',
  },
  'mac-intel': {
    template: 'mac',
    program: IN_APP,
    node: UNIX,
    architecture: 'x86_64',
    file: `node-${VERSION}-darwin-x64.tar.gz`,
    sha256: 'd5e336d588c45be0c37dbd52cc29895593009ca4997a77a1fd02815131ed0e52',
  },
}
