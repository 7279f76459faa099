/** The simulation of the failure tolerance, with its planted bugs and its report. */
import { reportNotes } from '../notes.ts'
import type { PlantedBug } from '../planted/types.ts'
import type { Simulation } from '../workers.ts'
import { runTolerance, type ToleranceOutcome } from './run.ts'

const FOLDER = 'node/monitoring/tolerance'
const JUDGED = { convictedBy: ['true-tolerance'], profile: 'any', seeds: { from: 1, count: 40 } } as const

const BUGS: readonly PlantedBug[] = [
  {
    name: 'links-ignored',
    rule: 'the tolerance counts the failures that split the network',
    edits: [
      { file: `${FOLDER}/tolerance.ts`, find: 'return Math.max(1, fewest)', replace: 'return Infinity' },
    ],
    ...JUDGED,
  },
  {
    name: 'keys-ignored',
    rule: 'the tolerance counts the trustees of unfinished elections',
    edits: [{ file: `${FOLDER}/survey.ts`, find: 'length + needed > 0', replace: 'length + needed < 0' }],
    ...JUDGED,
  },
]

export const TOLERANCE: Simulation<ToleranceOutcome> = {
  name: 'tolerance',
  words: ['--tolerance'],
  profiles: ['any'],
  bugs: BUGS,
  checkers: ['true-tolerance'],
  run: runTolerance,
  lost: ({ seed }, detail) => ({ seed, violation: { checker: 'crash', detail }, notes: [] }),
  report: reportNotes,
}
