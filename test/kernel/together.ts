/**
 * All tests of this folder as one, for `npm run test:slow`: in one process, they share a compiler, whose
 * first compilation takes longest.
 */
import { readdirSync } from 'node:fs'

for (const name of readdirSync(import.meta.dirname).sort())
  if (name.endsWith('.test.ts')) await import(`./${name}`)
