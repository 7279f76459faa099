/**
 * Finds the files of the installed package. This module is two folders below the package's root, both in the
 * source and in each bundle of `dist/`.
 */
import { accessSync, constants, existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

export const IS_SOURCE: boolean = import.meta.url.endsWith('.ts')

/** The programs of a node. The build makes a bundle of each (`scripts/build/node-programs.ts`). */
export const NODE_PROGRAMS = {
  validator: { source: 'node/main.ts', built: 'dist/node/main.js' },
  'verifier-worker': {
    source: 'node/chain/verifier/verifier-worker.ts',
    built: 'dist/node/verifier-worker.js',
  },
  'mixer-worker': { source: 'node/keys/trustee/mixer-worker.ts', built: 'dist/node/mixer-worker.js' },
  'sealer-worker': { source: 'node/keys/trustee/sealer-worker.ts', built: 'dist/node/sealer-worker.js' },
  'recorder-worker': {
    source: 'node/monitoring/recorder/recorder-worker.ts',
    built: 'dist/node/recorder-worker.js',
  },
  confine: { source: 'node/system/sandbox/confine.ts', built: 'dist/node/confine.js' },
  web: { source: 'node/web/main.ts', built: 'dist/web/main.js' },
} as const

export type NodeProgram = keyof typeof NODE_PROGRAMS

/** Returns the absolute path of a file of the package or checkout, such as `dist/pages`. */
export function installedPath(path: string): string {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url))
}

/** Returns the path of a program's bundle, or of its source if this code runs from the source. */
export function programPath(name: NodeProgram): string {
  return installedPath(NODE_PROGRAMS[name][IS_SOURCE ? 'source' : 'built'])
}

/** Returns the directory of the built pages. Throws if there are none. */
export function requirePagesDirectory(): string {
  const directory = installedPath('dist/pages')
  if (existsSync(`${directory}/manifest.json`)) return directory
  throw new Error(
    `there are no pages in ${directory}: build them with npm run build, or install psephos again`,
  )
}

/** Returns a path that starts Node.js. Its own may be gone, or in a folder that the home's owner cannot enter. */
export function findNodeExecutable(): string {
  try {
    accessSync(process.execPath, constants.X_OK)
    return process.execPath
  } catch {
    return process.platform === 'linux' ? '/proc/self/exe' : process.execPath
  }
}
