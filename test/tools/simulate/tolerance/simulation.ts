/** The simulation of the failure tolerance, with its planted bugs and its report. */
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
  report: (outcomes, seconds, commandOf) => {
    const failures = outcomes.flatMap(({ seed, violation }) =>
      violation ? [{ seed, ...violation, command: commandOf(seed) }] : [],
    )
    const notes: Record<string, number> = {}
    for (const note of outcomes.flatMap((outcome) => outcome.notes).sort())
      notes[note] = (notes[note] ?? 0) + 1

    const lines = [
      ...Object.entries(notes).map(([note, count]) => `${`${count}`.padStart(5)}  ${note}`),
      ...failures.map(({ checker, detail, command }) => `${checker}: ${detail}\n  ${command}`),
      `${outcomes.length} seeds in ${seconds.toFixed(0)} s, ${failures.length} failed`,
    ]
    return {
      data: { ok: failures.length === 0, seeds: outcomes.length, notes, failures },
      text: lines.join('\n'),
    }
  },
}
