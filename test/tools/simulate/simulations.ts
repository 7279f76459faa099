/** The simulations that the command runs: networks under faults, elections under attack, old disks, the
 * failure tolerance, and joins with disposals. */
import { ADVERSARIES } from './adversaries/index.ts'
import { CHECKERS } from './checkers/index.ts'
import { CHECKERS as ELECTION_CHECKERS } from './elections/checkers/index.ts'
import { PROFILES as ELECTION_PROFILES } from './elections/plan.ts'
import { PLANTED_IN_ELECTIONS } from './elections/planted/index.ts'
import { electionsReport, electionsReportText } from './elections/report.ts'
import { runElection } from './elections/run.ts'
import type { ElectionRunOutcome as ElectionOutcome } from './elections/types.ts'
import { JOINS } from './joins/simulation.ts'
import { PLANTED } from './planted/index.ts'
import { profileNames } from './profiles.ts'
import { report, reportText } from './report.ts'
import { ROLLBACKS } from './rollbacks/simulation.ts'
import { run, type SimulationOutcome } from './run.ts'
import { TOLERANCE } from './tolerance/simulation.ts'
import type { SeedTask, Simulation } from './workers.ts'
import { createTally } from './world/tally.ts'

export const NETWORKS: Simulation<SimulationOutcome> = {
  name: 'networks',
  words: [],
  profiles: profileNames(ADVERSARIES),
  bugs: PLANTED,
  checkers: Object.keys(CHECKERS),
  run: ({ seed, profile }, write) =>
    run({ seed, profile, checkers: CHECKERS, adversaries: ADVERSARIES, write }),
  lost,
  report: (outcomes, seconds, commandOf) => {
    const data = report(outcomes, seconds, ({ seed }) => commandOf(seed))
    return { data, text: reportText(data) }
  },
}

export const ELECTIONS: Simulation<ElectionOutcome> = {
  name: 'elections',
  words: ['--elections'],
  profiles: ELECTION_PROFILES,
  bugs: PLANTED_IN_ELECTIONS,
  checkers: Object.keys(ELECTION_CHECKERS),
  run: ({ seed, profile }, write) => runElection({ seed, profile, write }),
  lost: ({ seed }, detail) => ({
    seed,
    hash: '',
    violation: { checker: 'crash', detail },
    blocks: 0,
    occurred: {},
  }),
  report: (outcomes, seconds, commandOf) => {
    const data = electionsReport(outcomes, seconds, commandOf)
    return { data, text: electionsReportText(data) }
  },
}

export const SIMULATIONS: readonly Simulation[] = [NETWORKS, ELECTIONS, ROLLBACKS, TOLERANCE, JOINS]

/** What is known of a run whose process was lost. */
function lost({ seed, profile }: SeedTask, detail: string): SimulationOutcome {
  const { faults } = createTally()
  return {
    seed,
    profile: profile ?? 'unknown',
    n: 0,
    hash: '',
    violation: { checker: 'crash', atMs: 0, detail },
    heights: 0,
    ballots: 0,
    changes: { decided: 0, inForce: 0 },
    faults,
    rules: {},
    adversaries: [],
    livenessMs: undefined,
    isTallied: false,
  }
}
