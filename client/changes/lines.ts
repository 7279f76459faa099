/**
 * Writes an election's changes as sentences. A reason is the signers' own text, so it is quoted and always
 * comes last in its line.
 */

import { compact } from '../../core/base/lists.ts'
import { shownDraft } from '../../core/ledger/record/companion.ts'
import { cancellationOf, closingOf, madeChanges } from '../../core/ledger/record/course.ts'
import { hasEndedWithoutResult, isCancelledAfterCount } from '../../core/ledger/record/status.ts'
import type { Act, ElectionDraft, ElectionRecord, MadeChange, Withdrawal } from '../../core/ledger/types.ts'
import { waitLines } from './count.ts'
import { isMeetingRoll } from './status.ts'
import { type ChangeLocale, changeTime } from './texts.ts'

type Questions = Pick<ElectionDraft, 'questions'>
type Changed = Pick<ElectionRecord, 'draft' | 'companion' | 'roll' | 'course' | 'changes' | 'ending'>

/**
 * Returns the name of the answer or list that withdraws. A list's candidate is followed by the list's name.
 */
export function withdrawnName({ question, answer, candidate }: Withdrawal, { questions }: Questions): string {
  const [name = '', ...candidates] = [questions[question]?.answers[answer] ?? []].flat()
  return candidate === undefined ? name : `${candidates[candidate]} (${name})`
}

/** Names an act of the registrars, without saying whether it is made or only requested. */
export function changeText(change: Act, record: Changed, locale: ChangeLocale): string {
  return actText(meaningOf(change, isMeetingRoll(record)), shownDraft(record), locale)
}

/** An act as people know it. */
export type MeantAct = Act | { readonly kind: 'end' }

export function meaningOf(change: Act, isOfMeetingRoll: boolean): MeantAct {
  return change.kind === 'cancel' && isOfMeetingRoll ? { kind: 'end' } : change
}

export function actText(change: MeantAct, draft: Questions, locale: ChangeLocale): string {
  const t = locale.changes.kinds
  switch (change.kind) {
    case 'move':
      return t.move({ from: changeTime(change.from, locale), to: changeTime(change.to, locale) })
    case 'withdraw':
      return t.withdraw({ name: locale.name(withdrawnName(change, draft)), number: change.question + 1 })
    case 'ticketStrike':
      return t.strike
    case 'succeed':
      return t.succeed[change.office]
    default:
      return t[change.kind]
  }
}

/** Describes a change that is made, with its time and reason. */
export function madeText(made: MadeChange, record: Changed, locale: ChangeLocale): string {
  const t = locale.changes
  const change =
    made.signers.length === 0 ? t.kinds.draftWithdrawal : changeText(made.request.change, record, locale)
  const time = changeTime(made.time, locale)
  return `${t.made({ time, change, hasBallot: made.hadBallot })} ${reasonLine(made, locale)}`
}

/** Returns a line for each change, the oldest first. */
export function historyLines(record: Changed, locale: ChangeLocale): readonly string[] {
  return madeChanges(record).map((made) => madeText(made, record, locale))
}

/** Returns a line for each candidate who has withdrawn. The copy of an electorate lacks earlier reasons. */
export function withdrawalLines(record: Changed, locale: ChangeLocale): readonly string[] {
  const inherited = record.ending?.withdrawals ?? []
  const withdrawals = madeChanges(record).filter(({ request }) => request.change.kind === 'withdraw')
  return [
    ...inherited.map((withdrawal) => changeText(withdrawal, record, locale)),
    ...withdrawals.map((made) => madeText(made, record, locale)),
  ]
}

/**
 * Says whether an election is cancelled, has failed, has another closing, or waits for its opening or count.
 */
export function courseLines(
  record: ElectionRecord,
  locale: ChangeLocale,
  papers?: readonly ElectionRecord[],
): readonly string[] {
  const t = locale.changes
  const cancellation = cancellationOf(record)
  if (cancellation !== undefined) {
    const cancelled = isMeetingRoll(record) ? t.course.ended : t.course.cancelled
    const ofRegistrars = isCancelledAfterCount(record) ? t.course.voided : cancelled
    const sentence = cancellation.signers.length === 0 ? t.course.withdrawn : ofRegistrars
    return [sentence({ time: changeTime(cancellation.time, locale) }), reasonLine(cancellation, locale)]
  }

  if (hasEndedWithoutResult(record)) return failureLines(record, locale)
  return compact([
    record.course?.awaitsOpening && t.provisions.opensByHand,
    ...movedLines(record, locale),
    ...waitLines(record, locale, papers),
  ])
}

function movedLines(record: Changed, locale: ChangeLocale): readonly string[] {
  const from = record.draft.closesAt
  const to = closingOf(record)
  // A `close` after the closing only ends a hold, so its reason does not explain the time.
  const last = madeChanges(record).findLast(
    ({ request: { change }, time }) => change.kind === 'move' || (change.kind === 'close' && time < to),
  )
  if (last === undefined || from === to) return []

  const times = { from: changeTime(from, locale), to: changeTime(to, locale) }
  return [locale.changes.course.moved(times), reasonLine(last, locale)]
}

/** Says why a count has failed. Returns no line for an election that has another status. */
export function failureLines({ ending }: Pick<Changed, 'ending'>, locale: ChangeLocale): readonly string[] {
  if (ending?.failedIn === undefined || ending.cause === undefined) return []

  const { failed: t, reason } = locale.changes
  const [first = '', second = ''] = ending.cause.values.filter((value) => typeof value === 'string')
  switch (ending.cause.code) {
    case 'tooFewBallots':
      return [t.tooFewBallots({ ballots: first, least: second })]
    case 'countTimedOut':
    case 'exchangeStalled':
      return [t[ending.cause.code]]
    case 'countGivenUp':
      return [t.countGivenUp, reason({ reason: locale.name(first) })]
    default:
      return [t.notComputed]
  }
}

/** Says when an election's ballots, rolls and files go, or went. Undefined if no disposal is scheduled. */
export function disposalText(
  { disposal }: Pick<ElectionRecord, 'disposal'>,
  locale: ChangeLocale,
): string | undefined {
  const { scheduled, doneAt } = disposal ?? {}
  if (doneAt !== undefined) return locale.changes.disposalDone({ time: changeTime(doneAt, locale) })
  return scheduled && locale.changes.disposalDue({ time: changeTime(scheduled.dueAt, locale) })
}

/** Returns a line for each outage of the network during the voting. */
export function outageLines({ changes }: Pick<Changed, 'changes'>, locale: ChangeLocale): readonly string[] {
  if (changes === undefined) return []
  const { changes: t, format } = locale
  const listed = changes.standstills.map(({ from, to }) =>
    t.outage({
      from: changeTime(from, locale),
      to: changeTime(to, locale),
      duration: format.duration(to - from),
    }),
  )
  const count = changes.unlistedStandstills
  return count === 0 ? listed : [...listed, t.unlistedOutages({ count: format.number(count) })]
}

function reasonLine({ request }: MadeChange, locale: ChangeLocale): string {
  return locale.changes.reason({ reason: locale.name(request.reason) })
}
