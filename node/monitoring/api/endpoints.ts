import { proposerOf } from '../../../consensus/quorum.ts'
import type { HeightReport } from '../../../consensus/types.ts'
import { present } from '../../../core/base/present.ts'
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
    { path: '/livez', isProbe: true, answer: () => createProbeResponse() },
    { path: '/readyz', answer: (query) => buildReadinessResponse(vitals(), query) },
    { path: '/status', answer: answerStatus },
    { path: '/consensus', answer: () => createJsonResponse(buildConsensusReport(diagnostics())) },
  ]
}

/**
 * Creates `/servez`. Other nodes cannot make it fail by stopping, because voters must still reach the pages
 * when the network has no quorum.
 */
export function createServingEndpoint(node: {
  readonly isProvenBehind: () => boolean
  readonly arePagesDown: () => boolean
}): OperatorEndpoint {
  const answer = (): EndpointResponse => {
    if (node.arePagesDown()) return createProbeResponse('the pages are not served')
    return createProbeResponse(node.isProvenBehind() ? 'this node is catching up' : undefined)
  }
  return { path: '/servez', isProbe: true, answer }
}

function createProbeResponse(fault?: string): EndpointResponse {
  const status = fault === undefined ? 200 : 503
  return { status, contentType: 'text/plain; charset=utf-8', body: `${fault ?? 'ok'}\n` }
}

/**
 * Answers 200 if the node is ready, and otherwise 503. Lists the names of the failing checks and, with
 * `verbose`, all checks in full. As in etcd, each `exclude` leaves out a check.
 */
function buildReadinessResponse(vitals: Vitals, query: Readonly<Record<string, unknown>>): EndpointResponse {
  const excluded = [query.exclude ?? []].flat()
  const allChecks = runHealthChecks(vitals)
  const names = allChecks.map(({ name }) => name)
  const unknown = excluded.find((name) => !names.some((known) => known === name))
  if (unknown !== undefined)
    return createJsonResponse({ error: `exclude: "${unknown}" is no check; use ${names.join(', ')}` }, 400)

  const checks = allChecks.filter(({ name }) => !excluded.includes(name))
  const ready = isEveryCheckPassing(checks)
  const failing = checks.filter(({ ok }) => !ok).map(({ name }) => name)
  const status = ready ? 200 : 503
  if (!('verbose' in query)) return createJsonResponse({ ready, failing }, status)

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
