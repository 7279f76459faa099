/** Settings and functions that all parts of the build share. */
import { join } from 'node:path'
import type { Metafile } from 'esbuild'

export const ROOT: string = join(import.meta.dirname, '../..')

/** The oldest supported version of Node.js. */
export const NODE_TARGET = 'node26'

/** Packages that are not bundled, because they contain a native binary for each platform. */
export const EXTERNAL: string[] = ['classic-level', '@chainsafe/hashtree']

/** One dependency imports SHA-256 from an older `@noble/hashes`. This gives it our version instead. */
export const HASH_ALIASES: Record<string, string> = { '@noble/hashes/sha256': '@noble/hashes/sha2.js' }

/** Returns the paths of the source files that contribute code to a bundle. */
export function bundledIn({ outputs }: Metafile): readonly string[] {
  const inputs = Object.values(outputs).flatMap((output) => Object.entries(output.inputs))
  return inputs.flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 ? [path] : []))
}

/** The source file of each entry of the library (`exports` in package.json). */
export const LIBRARY_ENTRIES = {
  election: 'core/election/public.ts',
  ledger: 'core/ledger/public.ts',
  consensus: 'consensus/public.ts',
  client: 'client/programs.ts',
  'client (browser)': 'client/browsers.ts',
  office: 'apps/office/library/office.ts',
} as const

export type LibraryEntry = keyof typeof LIBRARY_ENTRIES
