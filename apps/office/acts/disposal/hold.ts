/** Plans and signs a hold, which stops and forbids the disposal of a vote, or the lifting of one's own hold. */

import { isRegistrarOf, type Member } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import {
  countHoldsOf,
  disposalDueAt,
  findStandingHold,
  isDisposed,
} from '../../../../core/ledger/record/disposal.ts'
import type { ElectionRecord, HolderOffice } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { fetchWholeModel } from '../../network/queries/members.ts'
import { recordsIn, uuidsOf } from '../../network/queries/records.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import type { ActPlan } from '../plan.ts'
import { checkedReason, type RequestSigner } from '../requests/requests.ts'
import type { Act } from '../view.ts'
import { englishLines } from '../view-lines.ts'
import { requireDisposals } from './group.ts'
import { disposalFields, listHolds, viewDisposalState } from './view.ts'

export interface HoldInput {
  readonly office: HolderOffice
  readonly isLifting: boolean
  readonly reason: string
}

interface HoldContent {
  readonly uuid: string
  readonly number: number
  readonly isLifting: boolean
  readonly reason: string
}

export interface HoldPlan extends ActPlan<HoldContent> {
  /** The election that the transaction names. The hold stands in all of `records`. */
  readonly record: ElectionRecord
  readonly records: readonly ElectionRecord[]
  /** Whether the signer's hold stands, or is lifted, already. Nothing is sent then. */
  readonly isSettled: boolean
}

export interface HoldReport {
  readonly ok: true
  /** Whether any hold stands afterwards. */
  readonly isHeld: boolean
}

/** The signer needs its office in only one election of the vote. */
export function planHold(
  vote: readonly Member[],
  { publicKey }: RequestSigner,
  { office, isLifting, reason }: HoldInput,
): HoldPlan {
  const t = say.disposal.refused
  const kept = vote.filter((member) => !member.isDisposed)
  if (kept.length === 0) throw new Refusal('disposed', t.disposed)
  const own = kept.filter((member) => mayHold(member, office, publicKey))
  if (own.length === 0) throw new Refusal(`unknown-${office}`, t.notYours)

  const held = own.find(({ record }) => findStandingHold(record, publicKey))
  const { record, uuid } = held ?? own[0]!
  const number = countHoldsOf(record, publicKey)
  const isSettled = isLifting !== (held !== undefined)
  if (isLifting && isSettled && (number === 0 || listHolds(kept).length > 0))
    throw new Refusal('hold-invalid', t.noHold, 'lift-by-measure', { id: uuid })

  return {
    act: 'hold',
    // Only the desk chooses a key by this, and it has no validator's key.
    office: office === 'administrator' ? office : 'registrar',
    elections: uuidsOf(kept),
    content: { uuid, number, isLifting, reason: checkedReason(reason) },
    problems: [],
    record,
    records: recordsIn(kept),
    isSettled,
  }
}

/** Whether a key that holds this office in the network can hold this election. */
export function mayHold(member: Member, office: HolderOffice, key: Uint8Array): boolean {
  if (office === 'registrar') return isRegistrarOf(member, key)
  return office === 'validator' || equalBytes(member.administrator, key)
}

export async function planNamedHold(
  { client, key }: Pick<SigningSession, 'client' | 'key'>,
  id: string,
  input: HoldInput,
): Promise<HoldPlan> {
  await requireDisposals(client)
  return planHold(await fetchHeldMembers(client, id), key, input)
}

/** Reads the elections of a vote, the named one first. */
export async function fetchHeldMembers(
  client: SigningSession['client'],
  id: string,
): Promise<readonly Member[]> {
  const { selected, lineage } = await fetchWholeModel(client, id)
  const named = selected[0]!
  const others = lineage.filter(({ uuid }) => uuid !== named.uuid)
  // A copy without a roll has no place in its original's group.
  return others.length < lineage.length ? [named, ...others] : [named]
}

/** Its outcome is the named election's record. */
export const HOLD_ACT: Act<HoldPlan, ElectionRecord, HoldReport> = {
  view: ({ content: { isLifting, reason }, record, records, isSettled }, { genesis }) => {
    const t = say.disposal.hold
    const stops = records.some((one) => disposalDueAt(one) !== undefined)
    return {
      title: isLifting ? t.lift : t.place,
      subject: [record],
      parts: [
        viewDisposalState(records, genesis),
        isSettled
          ? t.settled
          : [isLifting ? t.lifts : t.forbids, stops && t.stops, { facts: [[t.reason, reason]] }],
      ],
      canBeUndone: true,
    }
  },

  sign: async ({ content, record, isSettled }, session) => {
    if (isSettled) return record
    const holder = session.key.publicKey
    await send(session, [signAs(session, { kind: 'hold', holder, ...content })])

    const isMade = (now: ElectionRecord): boolean =>
      countHoldsOf(now, holder) > content.number || (content.isLifting && !findStandingHold(now, holder))
    const read = await awaitElection(session, content.uuid, (now) => isMade(now) || isDisposed(now))
    if (!isMade(read.record)) throw new Refusal('disposed', say.disposal.refused.disposed)
    return read.record
  },

  report: (record, _, { genesis }) => {
    const lines = englishLines(viewDisposalState([record], genesis))
    return {
      lines: lines.length > 0 ? lines : ['No hold stands, and no disposal is scheduled.'],
      json: { ok: true, isHeld: listHolds([record]).length > 0, ...disposalFields([record], genesis) },
    }
  },
}

/** Whether a hold of this key stands in one of these elections. */
export function isHolding(vote: readonly Member[], key: Uint8Array): boolean {
  return vote.some(({ record }) => findStandingHold(record, key))
}
