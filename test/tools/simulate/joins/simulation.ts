/** The simulation of joins and disposals. */
import { type NotedSeed, reportNotes } from '../notes.ts'
import type { Simulation } from '../workers.ts'
import { CHECKERS } from './checkers.ts'
import { BUGS } from './planted.ts'
import { PROFILES, runJoins } from './run.ts'
import { AIMED_CUTS } from './steps.ts'

export const JOINS: Simulation<NotedSeed> = {
  name: 'joins',
  words: ['--joins'],
  profiles: PROFILES,
  bugs: BUGS,
  checkers: CHECKERS,
  run: runJoins,
  lost: ({ seed }, detail) => ({ seed, violation: { checker: 'crash', detail }, notes: [] }),
  report: (outcomes, seconds, commandOf) => reportNotes(outcomes, seconds, commandOf, AIMED_CUTS),
}
