/**
 * Plans to count a vote's ballot papers without those that have too few ballots. The papers of a vote are counted
 * together, so a short one holds the others until its deadline. The plan has two requests. It cancels the short
 * papers, and releases the others, which would otherwise wait for a corrected copy.
 */

import { shortageText } from '../../../../client/changes/count.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { findShortMembers } from '../../../../client/queries/short-members.ts'
import { without } from '../../../../core/base/lists.ts'
import { awaitsCount } from '../../../../core/ledger/record/status.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { awaits, requestsOf, type SignatureRequest } from '../../network/queries/requests.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import type { Asker, Scope } from '../offer.ts'
import { planChange } from '../requests/changes.ts'
import { requireSeat } from '../requests/faults.ts'
import { changePlan } from '../requests/plan.ts'
import type { RequestSigner } from '../requests/requests.ts'
import { hasPapers, narrowGroup } from '../requests/subjects.ts'
import { hasTooFewBallots, planRelease, type ReleaseOptions, type ReleasePlan } from './release.ts'
import { listChecks } from './view.ts'

export interface HeldUpPapers {
  /** The closed papers whose count would fail. */
  readonly short: readonly Member[]
  /** The closed papers that wait for them. */
  readonly others: readonly Member[]
}

/** Finds the ballot papers that hold up the count of others; undefined if there are none, or no others. */
export function findHeldUpPapers(group: GroupModel | undefined): HeldUpPapers | undefined {
  const closed = group && hasPapers(group) ? group.members.filter(awaitsCount) : []
  const short = closed.filter(hasTooFewBallots)
  const others = without(closed, short)
  return short.length > 0 && others.length > 0 ? { short, others } : undefined
}

/**
 * Finds a waiting cancellation of a short paper that this registrar must sign before a release. The ledger drops
 * a group's releases when a member is cancelled. This rule delays no count, because the short paper holds it anyway.
 */
export function findPriorCancellation(
  group: GroupModel,
  { publicKey }: RequestSigner,
  now: number = Date.now(),
): SignatureRequest | undefined {
  const requests = requestsOf(findHeldUpPapers(group)?.short ?? [], now)
  return requests.find((request) => request.asked?.change.kind === 'cancel' && awaits(request, publicKey))
}

/** Returns the ballot papers that hold up the count of others, with those others. */
export function checkCountOfOthers(
  group: GroupModel,
  { registrar }: Pick<Asker, 'registrar'>,
): Scope & HeldUpPapers {
  const papers = findHeldUpPapers(group)
  if (papers === undefined) throw new Refusal('usage', say.changeError.noneHeldUp)
  const members = [...papers.short, ...papers.others]
  requireSeat(members, registrar)
  return { ...papers, members }
}

/**
 * Plans both requests, with all checks of a cancellation and of a release. `reason` is that of the cancellation.
 * Like a release, the plan can instead be a revocation that must come first. Fails if no paper holds up others.
 */
export function planCountOfOthers(
  group: GroupModel,
  reason: string,
  signer: RequestSigner,
  options: Omit<ReleaseOptions, 'reason'>,
): ReleasePlan {
  const papers = checkCountOfOthers(group, { registrar: signer.publicKey })

  const release = planRelease(papers.others, signer, { group: group.members, ...options })
  if (release.revocation) return release

  const cancellation = planChange(papers.short, { kind: 'cancel' }, reason, signer)
  return {
    ...changePlan([...cancellation.requests, ...release.requests]),
    problems: [...cancellation.problems, ...release.problems],
    warnings: release.warnings ?? [],
    leftOut: [...cancellation.leftOut, ...release.leftOut],
    view: ({ now }) => ({
      title: say.release.others,
      action: (t, locale) => t.release.countOthers({ names: wordNames(papers.short, locale) }),
      parts: [
        (_, locale) => without([wordShortages(group, papers, locale)], [reason]),
        (t, locale) => t.release.cancels({ names: wordNames(papers.short, locale) }),
        listChecks(papers.others),
        say.release.again,
      ],
      // The cancellation is final by itself, and can have more signatures than the release.
      signatures: signaturesUnder(cancellation.requests, now),
    }),
  }
}

/** Says how many ballots each short paper has, and needs. */
export function wordShortages(group: GroupModel, { short }: HeldUpPapers, locale: ChangeLocale): string {
  const members = findShortMembers(narrowGroup(group, short))
  return joinSentences(members.map((one) => shortageText(one.member.name, one, { ...locale, name: String })))
}

function wordNames(papers: readonly Member[], { format, name }: ChangeLocale): string {
  return format.names(papers.map(({ title }) => name(title)))
}
