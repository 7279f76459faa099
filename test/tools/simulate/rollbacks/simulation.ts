/** The simulation of rolled-back disks, with its planted bugs and its report. */
import type { PlantedBug } from '../planted/types.ts'
import type { Simulation } from '../workers.ts'
import { CHECKERS } from './checkers.ts'
import { PROFILES, type RollbackOutcome, runRollback } from './run.ts'

const RULES = 'node/safety/rules.ts'
const FIRST = { from: 1, count: 40 }

const BUGS: readonly PlantedBug[] = [
  {
    name: 'start-without-copy',
    rule: 'the only validator signs nothing until its live copy has answered',
    edits: [{ file: RULES, find: "['copies', awaitCopies],", replace: '' }],
    convictedBy: ['one-chain'],
    profile: 'copy-late',
    seeds: FIRST,
  },
  {
    name: 'decryption-without-copy',
    rule: 'its trustee decrypts only a tally that the live copy has, and asks after a consent',
    edits: [
      { file: RULES, find: "['no-copy', awaitCopiedTally],", replace: '' },
      { file: RULES, find: "['mark', markTrustee],", replace: '' },
    ],
    convictedBy: ['one-tally'],
    profile: 'copy-lost',
    seeds: FIRST,
  },
  {
    name: 'no-relay',
    rule: 'peers relay the heights of validators that only dial out',
    edits: [
      {
        file: 'node/safety/signing-recovery.ts',
        find: 'hops: MAX_RELAY_HOPS',
        replace: 'hops: 1, nonce: validator',
      },
    ],
    convictedBy: ['return'],
    profile: 'four-dialling-out',
    seeds: FIRST,
  },
]

export const ROLLBACKS: Simulation<RollbackOutcome> = {
  name: 'rollbacks',
  words: ['--rollbacks'],
  profiles: PROFILES,
  bugs: BUGS,
  checkers: CHECKERS,
  run: (task, write) => runRollback({ ...task, write }),
  lost: ({ seed, profile = 'unknown' }, detail) => {
    const violation = { checker: 'crash', detail }
    return { seed, profile, violation, violations: [violation], notes: [] }
  },
  report: (outcomes, seconds, commandOf) => {
    const failures = outcomes.flatMap(({ seed, violation }) =>
      violation ? [{ seed, ...violation, command: commandOf(seed) }] : [],
    )
    const ends: Record<string, number> = {}
    const names = outcomes.map(
      ({ profile, notes, violation }) =>
        `${profile}: ${violation ? 'failed' : notes.join(', ') || 'by itself'}`,
    )
    for (const name of names.sort()) ends[name] = (ends[name] ?? 0) + 1
    const lines = [
      ...Object.entries(ends).map(([name, count]) => `${`${count}`.padStart(5)}  ${name}`),
      ...failures.map(({ checker, detail, command }) => `${checker}: ${detail}\n  ${command}`),
      `${outcomes.length} seeds in ${seconds.toFixed(0)} s, ${failures.length} failed`,
    ]
    const data = { ok: failures.length === 0, seeds: outcomes.length, ends, failures }
    return { data, text: lines.join('\n') }
  },
}
