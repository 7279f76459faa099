/** Reads the names that an entry of the package exports, and lists those that the newest release lacks. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { LibraryEntry } from '../../../scripts/build/settings.ts'

/** Values and types that are new since the last release. */
export const ADDED: Readonly<Record<LibraryEntry, readonly string[]>> = {
  election: [],
  ledger: [],
  consensus: [],
  office: [],
  client: [],
  'client (browser)': [],
}

/** Returns the sorted names of the values and types that a source file exports. */
export function namesIn(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8').replace(/\/\*\*.*?\*\//gs, '')
  const found = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = '']) => one)
  const names = [
    ...found(/^export (?:type )?\{(.*?)\}/gms).flatMap((list) => list.split(',')),
    ...found(/^export (?:\w+ )?(?:type|interface|const|let|class|function\*?|\* as) (\w+)/gm),
    ...found(/^export (?:type )?\* from '(.*)'/gm).flatMap((path) => namesIn(join(dirname(file), path))),
  ]
  return [...new Set(names.flatMap((one) => /\w+$/.exec(one.trim()) ?? []))].sort()
}
