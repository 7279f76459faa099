/**
 * Loads all tests of this folder into one process, for `test/suites`. There they share a compiler, whose
 * first compilation takes longest.
 */
import { readdirSync } from 'node:fs'

for (const name of readdirSync(import.meta.dirname).sort())
  if (name.endsWith('.test.ts')) await import(`./${name}`)
