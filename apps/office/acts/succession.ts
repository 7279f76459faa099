/** Finds the seats whose keys the validators have removed, and plans a successor. `signChange` signs the plan. */

import { type Member, memberFor } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { groupBy } from '../../../core/base/collections.ts'
import { without } from '../../../core/base/lists.ts'
import { findActStatusError } from '../../../core/ledger/changes/allowed.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { isNamedCodeMaker } from '../../../core/ledger/record/maker.ts'
import { administratorOf } from '../../../core/ledger/record/registrars.ts'
import { hasEnded, hasEndedWithoutResult, isDraft } from '../../../core/ledger/record/status.ts'
import { findActFault, listOfficeSeatHolders } from '../../../core/ledger/requests/acts.ts'
import { findSeatSuccessionError, standsInForRegistrars } from '../../../core/ledger/requests/succession.ts'
import { holdersOf } from '../../../core/ledger/state/amendments.ts'
import {
  computeDecidedGenesis,
  hasLeftOffice,
  listVacantSeatsAt,
} from '../../../core/ledger/state/offices.ts'
import type { ElectionOffice, ElectionRecord, Party, SuccessionAct } from '../../../core/ledger/types.ts'
import { say, textOf } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { PROMPT_REQUEST_MS } from '../base/limits.ts'
import { includesBytes } from '../base/lists.ts'
import type { NetworkConnection } from '../network/connection.ts'
import { nameOf } from '../network/party-names.ts'
import { draftNames, type MemberOrRecord, recordsIn, toRecord } from '../network/queries/records.ts'
import { requireCurrentFor, versionIn } from '../network/require-version.ts'
import type { Asker, Scope, ValidatorDecisions } from './offer.ts'
import { type Fault, rejectionError, requireSeat } from './requests/faults.ts'
import { type AnyPlan, type ChangePlan, changePlan } from './requests/plan.ts'
import { checkedReason, newRequest, planRequests, type RequestSigner } from './requests/requests.ts'
import { isOfMeeting } from './requests/subjects.ts'
import { joinTexts, type Part, type Text, type View, type Viewer } from './view.ts'

/** A seat whose holder has left its office, or will leave it. */
export interface VacantSeat {
  readonly office: ElectionOffice
  readonly leaving: Uint8Array
  /** The elections that have this seat and can still need it. */
  readonly members: readonly Member[]
  /** The parties that can take the seat. Empty until the validators have admitted one. */
  readonly successors: readonly Party[]
  /** Those of `members` in which no registrar remains, so that their administrator signs. */
  readonly orphans: readonly ElectionRecord[]
}

export type SuccessionPlan = ChangePlan<SuccessionAct>

const OFFICES: readonly ElectionOffice[] = ['registrar', 'administrator', 'trustee']

export async function readDecisions({
  client,
  trust,
}: Pick<NetworkConnection, 'client' | 'trust'>): Promise<ValidatorDecisions> {
  const read = await client.governance()
  return {
    genesis: trust.genesis,
    inside: { amendments: read.amendments },
    height: read.height + 1,
    hasDisposals: applies('disposals', versionIn(read)),
  }
}

/** Lists the vacant seats of these elections. */
export function vacanciesOf(
  vote: readonly MemberOrRecord[],
  decisions: ValidatorDecisions,
): readonly VacantSeat[] {
  const elections = vote.map(toRecord)
  const seats = elections.flatMap((record) =>
    OFFICES.filter((office) => needsOfficer(record, office, elections, decisions)).flatMap((office) =>
      listOfficeSeatHolders(record, office)
        .filter((key) => hasLeftOffice(decisions, office, key, Infinity))
        .map((leaving) => ({ office, leaving, record })),
    ),
  )

  return [...groupBy(seats, ({ office, leaving }) => office + toHex(leaving)).values()].map((alike) => {
    const { office, leaving } = alike[0]!
    const records = recordsIn(alike)
    const successors = holdersOf(computeDecidedGenesis(decisions), office).filter(({ publicKey: joining }) =>
      records.every((record) => !findFault(record, { kind: 'succeed', office, leaving, joining }, decisions)),
    )
    const orphans = records.filter((record) => office === 'registrar' && isOrphan(record, decisions))
    return { office, leaving, members: records.map(memberFor), successors, orphans }
  })
}

export interface SuccessionScope extends Scope {
  /** The administrator signs if no registrar remains. */
  readonly office: 'administrator' | 'registrar'
  /** The successions that the asker can sign, each with its successor's name. */
  readonly choices: readonly (SuccessionAct & { readonly name: string })[]
}

/** Returns the vacant seats that the asker can give to a successor. Without the asker's `decisions`, none is known. */
export function checkSuccession(
  { members }: GroupModel,
  { administrator, registrar, decisions, genesis }: Asker,
): SuccessionScope {
  requireCurrentFor('succeed', members)
  const vacant = decisions ? vacanciesOf(members, decisions) : []
  if (vacant.length === 0) throw new Refusal('change-invalid', say.changeError.noneVacant)

  const orphaned = vacant.filter((seat) => awaitsAdministrator(seat, administrator))
  const office = orphaned.length > 0 ? 'administrator' : 'registrar'
  const seats =
    orphaned.length > 0 ? orphaned : vacant.filter(({ members, orphans }) => orphans.length < members.length)
  if (seats.length === 0)
    throw rejectionError(vacant[0]!.members[0]!.record, { code: 'noRegistrar' }, 'seat-as-administrator')
  if (office === 'registrar') requireSeat(members, registrar)

  const choices = seats.flatMap(({ office, leaving, successors }) =>
    successors.map(
      ({ name, publicKey: joining }) => ({ kind: 'succeed', office, leaving, joining, name }) as const,
    ),
  )
  if (choices.length === 0) throw noSuccessorRefusal(seats[0]!, genesis)
  return { members, office, choices }
}

/** Says that the validators must first admit a successor for a seat. */
export function noSuccessorRefusal({ office, leaving }: VacantSeat, genesis: Asker['genesis']): Refusal {
  const name = genesis ? nameOf(genesis, office, leaving) : toHex(leaving).slice(0, 16)
  return new Refusal('change-invalid', say.changeError.noSuccessor({ office, name }))
}

/** Returns the seats without which a registrar's succession is made. */
function findVacantSeats(record: ElectionRecord, decisions: ValidatorDecisions): readonly number[] {
  return listVacantSeatsAt(decisions, record, decisions.height ?? Infinity)
}

function isOrphan(record: ElectionRecord, decisions: ValidatorDecisions): boolean {
  return findVacantSeats(record, decisions).length === record.draft.registrars.length
}

/** Whether this administrator must sign for a seat. */
export function awaitsAdministrator({ orphans }: VacantSeat, key: Uint8Array | undefined): boolean {
  return key !== undefined && orphans.some((record) => equalBytes(administratorOf(record), key))
}

/** An election without a result needs its officers for a copy. A vote that has ended needs them for its disposal. */
function needsOfficer(
  record: ElectionRecord,
  office: ElectionOffice,
  vote: readonly ElectionRecord[],
  { hasDisposals }: ValidatorDecisions,
): boolean {
  const member = memberFor(record)
  if (member.isDisposed) return false
  if (hasDisposals && office !== 'trustee' && vote.every(hasEnded)) return !member.successor
  if (hasEndedWithoutResult(record)) return !(isOfMeeting(member) && member.isVotedOn) && !member.successor
  return findActStatusError(record, 'succeed', 0) === undefined
}

function findFault(
  record: ElectionRecord,
  act: SuccessionAct,
  decisions: ValidatorDecisions,
): Fault | undefined {
  return findActFault(record, act, 0) ?? findSeatSuccessionError(decisions, record, act)
}

/**
 * Plans to give a vacant seat to the key `joining`, in all these elections that have the seat. The
 * administrator signs for those in which no registrar remains, and registrars sign for the others.
 */
export function planSuccession(
  vote: readonly Member[],
  { office, leaving, joining }: Omit<SuccessionAct, 'kind'>,
  decisions: ValidatorDecisions,
  signer: RequestSigner,
  { reason, now = Date.now() }: { readonly reason?: string | undefined; readonly now?: number } = {},
): SuccessionPlan {
  const change = { kind: 'succeed', office, leaving, joining } as const
  const elections = recordsIn(vote)
  const seated = elections.filter((record) => includesBytes(listOfficeSeatHolders(record, office), leaving))
  const records = seated.filter((record) => needsOfficer(record, office, elections, decisions))
  if (records.length === 0) throw rejectionError(elections[0]!, { code: 'noVacancy', values: { office } })
  for (const record of records) {
    const fault = findFault(record, change, decisions)
    if (fault !== undefined) throw rejectionError(record, fault)
  }

  const orphans = records.filter((record) =>
    standsInForRegistrars(record, change, findVacantSeats(record, decisions), signer.publicKey),
  )
  const isAdministrator = orphans.length > 0
  const signed = isAdministrator ? orphans : records.filter((record) => !isOrphan(record, decisions))
  if (signed.length === 0) throw rejectionError(records[0]!, { code: 'noRegistrar' }, 'seat-as-administrator')

  const wishes = signed.map((record) => ({ record, change }))
  const requests = isAdministrator
    ? newRequest(wishes, reason === undefined ? '' : checkedReason(reason), now + PROMPT_REQUEST_MS)
    : planRequests(wishes, reason, signer, now)
  const why = isAdministrator ? 'its own registrars must sign' : textOf(say.fault.noRegistrar)
  const dropsRoll = (record: ElectionRecord): boolean =>
    office === 'registrar' &&
    isDraft(record) &&
    isNamedCodeMaker(record, leaving) &&
    record.roll === undefined
  return {
    ...changePlan(
      requests.map((request) => ({ ...request, vacant: findVacantSeats(request.record, decisions) })),
    ),
    office: isAdministrator ? 'administrator' : 'registrar',
    problems: signed.some(dropsRoll) ? [{ code: 'maker-leaves', message: say.maker.leaves }] : [],
    view: viewSuccession,
    leftOut: without(records, signed).map((record) => ({ record, why })),
  }
}

export function viewSuccession({ genesis }: Viewer, { office, requests, leftOut }: AnyPlan): Partial<View> {
  // One request can name another seat, or another successor, in each of its elections.
  const seats = groupBy(requests, ({ request }) => {
    const { leaving, joining } = request.change as SuccessionAct
    return toHex(leaving) + toHex(joining)
  })
  const viewSeat = (parts: AnyPlan['requests']): Part => {
    const change = parts[0]!.request.change as SuccessionAct
    // A trustee with new keys keeps its name.
    const sayHolder = (key: Uint8Array): Text =>
      joinTexts([nameOf(genesis, change.office, key), say.successor.key({ key: toHex(key).slice(0, 16) })])
    return [
      {
        facts: [
          [(_, { changes }) => changes.kinds.succeed[change.office], sayHolder(change.joining)],
          [say.successor.leaving, sayHolder(change.leaving)],
          seats.size > 1 && [say.request.appliesTo, joinTexts(draftNames(recordsIn(parts)), ', ')],
        ],
      },
      office === 'administrator' && say.successor.standIn,
      change.office === 'trustee' ? say.successor.ofTrustee : say.successor.story,
    ]
  }
  return {
    title: say.successor.title,
    action: say.successor.sign,
    parts: [
      [...seats.values()].map(viewSeat),
      leftOut.map(({ record }) => say.ending.leftOut({ name: record.draft.name })),
    ],
  }
}
