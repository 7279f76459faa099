/**
 * Plans to count a vote's ballot papers without those that have too few ballots. The papers of a vote are counted
 * together, so a short one holds the others until its deadline. The plan has two requests. It cancels the short
 * papers, and releases the others, which would otherwise wait for a corrected copy.
 */
import { currentRecords, type ElectionGroup } from '../../../../client/index.ts'
import { awaitsCount, type ElectionRecord } from '../../../../core/ledger/index.ts'
import { usageError } from '../../base/error.ts'
import { awaits, requestsOf, type SignatureRequest } from '../../network/queries/requests.ts'
import { changePlan, planChange } from '../requests/plan.ts'
import type { RequestSigner } from '../requests/requests.ts'
import { hasTooFewBallots, planRelease, type ReleaseOptions, type ReleasePlan } from './release.ts'

export interface HeldUpPapers {
  /** The closed papers whose count would fail. */
  readonly short: readonly ElectionRecord[]
  /** The closed papers that wait for them. */
  readonly others: readonly ElectionRecord[]
}

/** Finds the ballot papers that hold up the count of others; undefined if there are none, or no others. */
export function findHeldUpPapers(group: ElectionGroup | undefined): HeldUpPapers | undefined {
  const closed = group?.kind === 'papers' ? currentRecords(group).filter(awaitsCount) : []
  const short = closed.filter(hasTooFewBallots)
  const others = closed.filter((record) => !short.includes(record))
  return short.length > 0 && others.length > 0 ? { short, others } : undefined
}

/**
 * Finds a waiting cancellation of a short paper that this registrar must sign before a release. The ledger drops
 * a group's releases when a member is cancelled. This rule delays no count, because the short paper holds it anyway.
 */
export function findPriorCancellation(
  group: ElectionGroup,
  { publicKey }: RequestSigner,
  now: number = Date.now(),
): SignatureRequest | undefined {
  const requests = requestsOf(findHeldUpPapers(group)?.short ?? [], now)
  return requests.find((request) => request.asked?.change.kind === 'cancel' && awaits(request, publicKey))
}

/**
 * Plans both requests, with all checks of a cancellation and of a release. `reason` is that of the cancellation.
 * Like a release, the plan can instead be a revocation that must come first. Fails if no paper holds up others.
 */
export function planCountOfOthers(
  group: ElectionGroup,
  reason: string,
  signer: RequestSigner,
  options: Omit<ReleaseOptions, 'reason'> = {},
): ReleasePlan {
  const papers = findHeldUpPapers(group)
  if (papers === undefined)
    throw usageError('no ballot paper with too few ballots holds up the count of others')

  const release = planRelease(papers.others, signer, { group: currentRecords(group), ...options })
  if (release.revocation !== undefined) return release

  const cancellation = planChange(papers.short, { kind: 'cancel' }, reason, signer)
  return {
    ...changePlan([...cancellation.requests, ...release.requests]),
    problems: [...cancellation.problems, ...release.problems],
    warnings: [...(cancellation.warnings ?? []), ...(release.warnings ?? [])],
    leftOut: [...cancellation.leftOut, ...release.leftOut],
  }
}
