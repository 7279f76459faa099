import { proposerOf } from '../../consensus/index.ts'
import { checksOf, isReady } from '../health/checks.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import { type HomeFacts, tasksOf } from '../health/operator-tasks.ts'
import type { Vitals } from '../health/vitals.ts'
import { type EndpointResponse, jsonResponse, type OperatorEndpoint } from './server.ts'
import type { ConsensusStatus } from './types.ts'

/** Creates the operator's routes. Without `loadHome`, `/status` has only the tasks of the node. */
export function endpointsOf(
  {
    diagnostics,
    vitals,
  }: {
    readonly diagnostics: () => Diagnostics
    readonly vitals: () => Vitals
  },
  loadHome?: () => Promise<HomeFacts>,
): readonly OperatorEndpoint[] {
  const status = async (): Promise<EndpointResponse> => {
    const home = await loadHome?.()
    const report = diagnostics()
    return jsonResponse({ ...report, tasks: tasksOf(report, home, report.now) })
  }
  return [
    // `/livez` checks nothing, because any response shows that the event loop runs.
    {
      path: '/livez',
      answer: () => ({ status: 200, contentType: 'text/plain; charset=utf-8', body: 'ok\n' }),
    },
    { path: '/readyz', answer: (query) => readiness(vitals(), 'verbose' in query) },
    { path: '/status', answer: status },
    { path: '/consensus', answer: () => jsonResponse(consensusView(diagnostics())) },
  ]
}

/**
 * Answers 200 if the node is ready, and otherwise 503. Lists the names of the failing checks and, if
 * `isVerbose`, all checks in full.
 */
function readiness(vitals: Vitals, isVerbose: boolean): EndpointResponse {
  const checks = checksOf(vitals)
  const ready = isReady(checks)
  const failing = checks.filter(({ ok }) => !ok).map(({ name }) => name)
  const status = ready ? 200 : 503
  if (!isVerbose) return jsonResponse({ ready, failing }, status)
  // Put each check on its own line, so that the output of curl is readable.
  const lines = checks.map((check) => `  ${JSON.stringify(check)}`).join(',\n')
  const head = `"ready":${ready},"failing":${JSON.stringify(failing)}`
  return { ...jsonResponse({}, status), body: `{${head},"checks":[\n${lines}\n]}\n` }
}

/**
 * Describes the consensus at the current height, for people and dashboards. It shows by name which validators
 * voted in which round, and what consensus is waiting for.
 */
function consensusView({
  height,
  consensus,
  validators,
  lastHeight,
  situations,
  waiting,
  waitingElections,
}: Diagnostics): ConsensusStatus {
  const name = (index: number): string => validators[index]?.name ?? `validator ${index}`
  const names = (indexes: readonly number[]): readonly string[] => indexes.map(name)
  return {
    finalised: height,
    ...(waiting !== undefined && { waiting }),
    situations,
    ...(consensus && {
      ...consensus,
      proposer: name(consensus.proposer),
      rounds: consensus.rounds.map(({ round, proposal, prepares, commits, roundChanges }) => ({
        round,
        proposer: name(proposerOf(consensus.height, round, validators.length)),
        hasProposed: proposal !== undefined,
        prepared: names(prepares),
        committed: names(commits),
        askedForIt: names(roundChanges),
      })),
    }),
    ...(lastHeight && { lastHeight }),
    validators: validators.map(({ publicKey: _, ...one }) => one),
    missingTrustees: [...new Set(waitingElections.flatMap(({ missing }) => missing))],
  }
}
