import { type HeightReport, proposerOf } from '../../../consensus/index.ts'
import { present } from '../../../core/base/index.ts'
import { isEveryCheckPassing, runHealthChecks } from '../health/checks.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import { type HomeFacts, listOperatorTasks } from '../health/operator-tasks.ts'
import { tellStory } from '../health/story.ts'
import type { Vitals } from '../health/vitals.ts'
import { createJsonResponse, type EndpointResponse, type OperatorEndpoint } from './server.ts'
import type { ConsensusStatus } from './types.ts'

/** Creates the operator's routes. Without `loadHome`, `/status` has only the tasks of the node. */
export function createOperatorEndpoints(
  {
    diagnostics,
    vitals,
  }: {
    readonly diagnostics: () => Diagnostics
    readonly vitals: () => Vitals
  },
  loadHome?: () => Promise<HomeFacts>,
): readonly OperatorEndpoint[] {
  const answerStatus = async (): Promise<EndpointResponse> => {
    const home = await loadHome?.()
    const report = diagnostics()
    const tasks = listOperatorTasks(report, home, report.now)
    return createJsonResponse({ ...report, tasks, story: tellStory(report, tasks) })
  }

  return [
    // `/livez` checks nothing, because any response shows that the event loop runs.
    {
      path: '/livez',
      answer: () => ({ status: 200, contentType: 'text/plain; charset=utf-8', body: 'ok\n' }),
    },
    { path: '/readyz', answer: (query) => buildReadinessResponse(vitals(), 'verbose' in query) },
    { path: '/status', answer: answerStatus },
    { path: '/consensus', answer: () => createJsonResponse(buildConsensusReport(diagnostics())) },
  ]
}

/**
 * Answers 200 if the node is ready, and otherwise 503. Lists the names of the failing checks and, if
 * `isVerbose`, all checks in full.
 */
function buildReadinessResponse(vitals: Vitals, isVerbose: boolean): EndpointResponse {
  const checks = runHealthChecks(vitals)
  const ready = isEveryCheckPassing(checks)
  const failing = checks.filter(({ ok }) => !ok).map(({ name }) => name)
  const status = ready ? 200 : 503
  if (!isVerbose) return createJsonResponse({ ready, failing }, status)

  // Put each check on its own line, so that the output of curl is readable.
  const lines = checks.map((check) => `  ${JSON.stringify(check)}`).join(',\n')
  const head = `"ready":${ready},"failing":${JSON.stringify(failing)}`
  return { ...createJsonResponse({}, status), body: `{${head},"checks":[\n${lines}\n]}\n` }
}

/**
 * Describes the consensus at the current height, for people and dashboards. It shows by name which validators
 * voted in which round, and what consensus is waiting for.
 */
function buildConsensusReport({
  height,
  consensus,
  validators,
  lastHeight,
  situations,
  waiting,
  waitingElections,
}: Diagnostics): ConsensusStatus {
  const currentHeight = consensus && nameValidators(consensus, validators)
  return present({
    finalised: height,
    waiting,
    situations,
    ...currentHeight,
    lastHeight,
    validators: validators.map(({ publicKey: _, ...validator }) => validator),
    missingTrustees: [...new Set(waitingElections.flatMap(({ missing }) => missing))],
  })
}

/** Replaces the validators' indexes in the report by their names. */
function nameValidators(
  report: HeightReport,
  validators: Diagnostics['validators'],
): Pick<ConsensusStatus, 'height' | 'round' | 'phase' | 'proposer' | 'rounds'> {
  const nameOf = (index: number): string => validators[index]?.name ?? `validator ${index}`
  return {
    ...report,
    proposer: nameOf(report.proposer),
    rounds: report.rounds.map(({ round, proposal, prepares, commits, roundChanges }) => ({
      round,
      proposer: nameOf(proposerOf(report.height, round, validators.length)),
      hasProposed: proposal !== undefined,
      prepared: prepares.map(nameOf),
      committed: commits.map(nameOf),
      askedForIt: roundChanges.map(nameOf),
    })),
  }
}
