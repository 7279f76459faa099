/**
 * Writes an election's changes as sentences. A reason is the signers' own text, so it is quoted and always
 * comes last in its line.
 */
import {
  cancellationOf,
  closingOf,
  type ElectionDraft,
  type ElectionRecord,
  isVoid,
  type MadeChange,
  madeChanges,
  type PlanChange,
  type Withdrawal,
  type WithStatus,
} from '../../core/ledger/index.ts'
import { type ChangeWords, changeTime } from './words.ts'

type Questions = Pick<ElectionDraft, 'questions'>
type Changed = Pick<ElectionRecord, 'draft' | 'course' | 'changes'>

/** Returns the name of the answer or list that withdraws. A list's candidate is followed by the list's name. */
export function withdrawnName({ question, answer, candidate }: Withdrawal, { questions }: Questions): string {
  const [name = '', ...candidates] = [questions[question]?.answers[answer] ?? []].flat()
  return candidate === undefined ? name : `${candidates[candidate]} (${name})`
}

/** Names a change, without saying whether it is made or only requested. */
export function changeText(change: PlanChange, draft: Questions, words: ChangeWords): string {
  const t = words.changes.kinds
  switch (change.kind) {
    case 'move':
      return t.move({ from: changeTime(change.from, words), to: changeTime(change.to, words) })
    case 'withdraw':
      return t.withdraw({ name: words.name(withdrawnName(change, draft)), number: change.question + 1 })
    default:
      return t[change.kind]
  }
}

/** Describes a change that is made, with its time and reason. */
export function madeText(made: MadeChange, draft: Questions, words: ChangeWords): string {
  const t = words.changes
  const change =
    made.signers.length === 0 ? t.kinds.draftWithdrawal : changeText(made.request.change, draft, words)
  const time = changeTime(made.time, words)
  return `${t.made({ time, change, hasBallot: made.hadBallot })} ${reasonLine(made, words)}`
}

/** Returns a line for each change, the oldest first. */
export function historyLines(record: Changed, words: ChangeWords): readonly string[] {
  return madeChanges(record).map((made) => madeText(made, record.draft, words))
}

/** Returns a line for each candidate who has withdrawn. */
export function withdrawalLines(record: Changed, words: ChangeWords): readonly string[] {
  return madeChanges(record)
    .filter(({ request }) => request.change.kind === 'withdraw')
    .map((made) => madeText(made, record.draft, words))
}

/** Says whether an election is cancelled, waits for its opening, has another closing, or is on hold. */
export function courseLines(record: Changed & WithStatus, words: ChangeWords): readonly string[] {
  const t = words.changes
  const cancellation = cancellationOf(record)
  if (cancellation !== undefined) {
    const sentence = cancellation.signers.length === 0 ? t.course.withdrawn : t.course.cancelled
    return [sentence({ time: changeTime(cancellation.time, words) }), reasonLine(cancellation, words)]
  }
  if (isVoid(record)) return []
  return [
    ...(record.course?.awaitsOpening ? [t.provisions.opensByHand] : []),
    ...movedLines(record, words),
    ...holdLines(record, words),
  ]
}

function movedLines(record: Changed, words: ChangeWords): readonly string[] {
  const [from, to] = [record.draft.closesAt, closingOf(record)]
  // A `close` after the closing only ends a hold, so its reason does not explain the time.
  const last = madeChanges(record).findLast(
    ({ request: { change }, time }) => change.kind === 'move' || (change.kind === 'close' && time < to),
  )
  if (last === undefined || from === to) return []
  const times = { from: changeTime(from, words), to: changeTime(to, words) }
  return [words.changes.course.moved(times), reasonLine(last, words)]
}

function holdLines({ course = {} }: Changed, words: ChangeWords): readonly string[] {
  const { heldUntil, reopenUntil = 0 } = course
  if (heldUntil === undefined) return []
  const t = words.changes.course
  const sentence = reopenUntil >= heldUntil ? t.heldByStandstill : t.heldByOthers
  return [sentence({ time: changeTime(heldUntil, words) })]
}

/** Returns a line for each standstill of the network during the voting. */
export function standstillLines(
  { changes }: Pick<Changed, 'changes'>,
  words: ChangeWords,
): readonly string[] {
  if (changes === undefined) return []
  const { changes: t, format } = words
  const listed = changes.standstills.map(({ from, to }) =>
    t.standstill({
      from: changeTime(from, words),
      to: changeTime(to, words),
      duration: format.duration(to - from),
    }),
  )
  const count = changes.unlistedStandstills
  return count === 0 ? listed : [...listed, t.unlistedStandstills({ count: format.number(count) })]
}

function reasonLine({ request }: MadeChange, words: ChangeWords): string {
  return words.changes.reason({ reason: words.name(request.reason) })
}
