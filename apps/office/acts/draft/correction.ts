/**
 * Shows a correction. One signature covers all that an officer can do for it: end the faulty election, publish
 * the copy, and sign the copy's roll.
 */
import { withdrawnName } from '../../../../client/changes/lines.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionDraft, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import type { ActPlan } from '../plan.ts'
import type { ChangePlan } from '../requests/plan.ts'
import { isChangeable } from '../requests/subjects.ts'
import type { Part, View, Viewer } from '../view.ts'
import { areDifferencesPlain, viewDifferences } from './differences.ts'
import type { PublicationPlan } from './plan.ts'
import { asElection } from './preview.ts'
import { hasLetters, viewDrafts, viewDraftsBackground } from './view.ts'

/** The steps that one signature covers. The first two are hashes of plans. */
interface CorrectionSteps {
  readonly ending: string | undefined
  readonly publication: string | undefined
  /** The digest of the list of voters, if this officer makes the copy's roll. */
  readonly list: string | undefined
  readonly keepsLetters: boolean
}

export interface CorrectionPlan extends ActPlan<CorrectionSteps> {
  /** The faulty election, or all ballot papers of a series that has no signed roll. */
  readonly originals: readonly Member[]
  readonly ending: ChangePlan | undefined
  readonly publication: PublicationPlan
  /** Whether earlier paper ballots count, if there are any. */
  readonly isCarried?: boolean | undefined
}

export function viewCorrection(
  { originals, ending, publication, content, isCarried }: CorrectionPlan,
  { now }: Viewer,
): View {
  const t = say.correction
  const original = originals[0]!
  const copies = publication.content.drafts.map(asElection)
  const copy = shownDraft(copies[0]!)
  const whole = viewDrafts(publication)
  const background = viewDraftsBackground(publication)
  const isPlain = hasLetters(publication) && areDifferencesPlain(originals, copies)
  const signatures = ending?.act === 'change' ? signaturesUnder(ending.requests, now) : undefined
  const effects = [
    ending && (ending.act === 'change' ? t.cancels({ count: original.voted }) : t.withdraws),
    content.publication ? t.publishes : t.publishesLater,
    content.list && t.signsRoll,
    original.roll && hasLetters(publication) && say.roll.letters({ areKept: content.keepsLetters }),
    isCarried !== undefined && say.roll.carries({ isCarried }),
  ]

  return {
    title: t.title,
    action: t.action,
    parts: [
      viewDifferences(originals, copies),
      viewWithdrawn(original, copy),
      !isPlain && whole,
      { heading: t.effects },
      { list: effects.flatMap((effect) => effect || []) },
      copy.opensAt > original.opensAt && t.postponed,
      ending && { facts: [[t.reason, ending.requests[0]!.request.reason]] },
    ],
    details: isPlain ? { folded: say.terms.title, parts: [whole, background] } : background,
    // The deadline is the time at which a waiting request lapses. After the last signature, none waits.
    signatures: signatures && signatures.missing <= 1 ? { ...signatures, deadline: undefined } : signatures,
  }
}

/** Names the withdrawn candidates whom a copy still has. The copy of an electorate keeps its poll's withdrawals. */
export function viewWithdrawn({ record }: Member, copy: ElectionDraft = shownDraft(record)): Part {
  const draft = shownDraft(record)
  const answers = copy.questions.flatMap((question) => question.answers.flat())
  const back = withdrawalsOf(record).filter(({ question, answer, candidate = -1 }) =>
    answers.includes([draft.questions[question]!.answers[answer]!].flat()[candidate + 1]!),
  )
  return (
    !record.ending?.electorates &&
    back.map(
      (withdrawal): Part =>
        (t, { name }) =>
          t.correction.withdrawn({ name: name(withdrawnName(withdrawal, draft)) }),
    )
  )
}

/** Returns an election as a cancellation would leave it; unchanged if the registrars cannot cancel it. */
export function afterCancelling(member: Member, now: number): Member {
  const { record } = member
  if (!isChangeable(member, now)) return member
  // Without the time, an abandoned election with a board looks like one that has reached its count.
  return memberOf({
    record: {
      ...record,
      phase: 'abandoned',
      course: { ...record.course, cancelledAt: now },
    } as ElectionRecord,
  })
}
