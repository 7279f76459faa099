/** Says which changes a clerk can ask for now, and which elections each one affects. */
import { equalBytes } from '../../../../core/base/index.ts'
import { isLists } from '../../../../core/election/index.ts'
import {
  closingOf,
  type ElectionRecord,
  faultOfChange,
  isRoster,
  type PlanChange,
  provisionsOf,
  statusOf,
  type Withdrawal,
} from '../../../../core/ledger/index.ts'
import { type ProposedChange, registrarIndex } from '../../../office/changes/requests.ts'
import type { Situation } from '../tasks/index.ts'

export interface Scope {
  /** The visited election, or the ballot papers for which it stands. A roster brings its motions. */
  readonly own: readonly ElectionRecord[]
  /** All groups of its poll or all papers of its series. They share their closing. */
  readonly all: readonly ElectionRecord[]
  readonly isPoll: boolean
}

/** The changes as clerks know them. On hold, a move is `reopen` and a closing is `count`. */
export const ACTS = ['reopen', 'count', 'move', 'close', 'withdraw', 'draft', 'cancel'] as const
export type Act = (typeof ACTS)[number]

/** Returns the act that a registrar's change amounts to; undefined if another page asks for it. */
export function actOf(record: ElectionRecord, kind: PlanChange['kind']): Act | undefined {
  if (statusOf(record) === 'on-hold' && kind === 'move') return 'reopen'
  if (statusOf(record) === 'on-hold' && kind === 'close') return 'count'
  return ACTS.find((act) => act === kind)
}

export function isChangeable(record: ElectionRecord, now: number): boolean {
  return faultOfChange(record, { kind: 'cancel' }, now) === undefined
}

/** Returns the elections in which this clerk's act would be signed; none if the act is not on offer. */
export function subjectsOf(
  act: Act,
  { own, all, isPoll }: Scope,
  { now, administrator, registrar }: Situation,
): readonly ElectionRecord[] {
  const isOfPaper = !isPoll && ['draft', 'cancel', 'withdraw'].includes(act)
  // A meeting's end cannot move, and its motions are closed on the meeting's page.
  if (!isOfPaper && own.some(isRoster)) return []
  const live = (isOfPaper ? own : all).filter((record) => isChangeable(record, now))
  if (act === 'draft')
    return live.every((one) => !one.roll && administrator && equalBytes(one.administrator, administrator))
      ? live
      : []
  const signable = live.filter((one) => registrar && registrarIndex(one, { publicKey: registrar }) >= 0)
  const allows = (record: ElectionRecord): boolean => {
    if (act === 'withdraw') return candidatesOf(record, now).length > 0
    if (act === actOf(record, 'close')) return faultOfChange(record, { kind: 'close' }, now) === undefined
    if (act === actOf(record, 'move')) return (provisionsOf(record).closing?.latest ?? 0) > now
    return act === 'cancel'
  }
  return signable.some(allows) ? signable : []
}

/** Returns the answers, lists and candidates on lists that can withdraw. */
export function candidatesOf(record: ElectionRecord, now: number): readonly Withdrawal[] {
  const all = record.draft.questions.flatMap((asked, question) =>
    [...asked.answers.keys()].flatMap((answer) => {
      const whole = { kind: 'withdraw', question, answer } as const
      const listed = isLists(asked) ? asked.answers[answer]!.slice(1) : []
      return [whole, ...listed.map((_, candidate) => ({ ...whole, candidate }))]
    }),
  )
  return all.filter((change) => faultOfChange(record, change, now) === undefined)
}

/** Returns the moves that give all these elections the closing `to`. */
export function movesTo(records: readonly ElectionRecord[], to: number): readonly ProposedChange[] {
  return records
    .filter((record) => closingOf(record) !== to)
    .map((record) => ({ record, change: { kind: 'move', from: closingOf(record), to } }))
}
