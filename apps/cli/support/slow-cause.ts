/**
 * Joins the nodes' verdicts on slow ballots. A node sees that another validator is late, but only that validator sees
 * its own disk and verifiers. So a verdict of a node about itself comes first, then one that names a validator.
 */
import { groupBy } from '../../../core/base/collections.ts'
import { sortDescending } from '../../../core/base/lists.ts'
import type { WaitCause } from '../../../node/monitoring/health/wait-cause.ts'
import { isRunning, type ReportingView } from './differences.ts'

export interface JointCause extends WaitCause {
  /** The files that give this cause. `text` is in the words of the first. */
  readonly seenBy: readonly string[]
}

/** Lists the causes, the likeliest first. The list is empty if no running node has slow ballots. */
export function rankWaitCauses(views: readonly ReportingView[]): readonly JointCause[] {
  const verdicts = views.filter(isRunning).flatMap(({ label, report }) => {
    const cause = report.waits?.cause
    if (cause === undefined) return []
    const self = report.validators.find(({ isSelf }) => isSelf)
    const isOwn = cause.validator === self?.name && !['slow-consensus', 'backlog'].includes(cause.code)
    return [{ label, cause, rank: isOwn ? 2 : Number(cause.validator !== undefined) }]
  })

  const groups = groupBy(
    sortDescending(verdicts, ({ rank }) => rank),
    ({ cause }) => `${cause.code} ${cause.validator}`,
  )
  return sortDescending(groups.values(), (group) => group[0]!.rank * (views.length + 1) + group.length).map(
    (group) => ({ ...group[0]!.cause, seenBy: group.map(({ label }) => label) }),
  )
}
