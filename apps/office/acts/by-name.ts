/**
 * Plans the requests of commands and programs, which give elections and requests by their ids, and candidates
 * by their names. `id` is always that of an election, a poll or a series.
 */

import type { Client } from '../../../client/connection/client.ts'
import type { Member } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { currentRecords } from '../../../client/queries/group.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { setOf } from '../../../core/base/collections.ts'
import { isBeforeClosing } from '../../../core/ledger/record/status.ts'
import { problemLine } from '../base/diagnostics/problem.ts'
import { OfficeError, usageError } from '../base/error.ts'
import { machineTimeZone } from '../base/format/local-time.ts'
import { oneLine } from '../base/format/text.ts'
import { readTime } from '../importing/tables/times.ts'
import { nameKey } from '../importing/voters/names.ts'
import { nameOf } from '../network/party-names.ts'
import { fetchModel } from '../network/queries/members.ts'
import { uuidsOf } from '../network/queries/records.ts'
import { requireCurrent, requireCurrentFor } from '../network/require-version.ts'
import type { SigningSession } from '../network/session.ts'
import { loadVoterRegister, type VoterRegister } from '../register/codes/voter-register.ts'
import { fetchVoterGroup, withRegistersOf } from './code-change/voter-group.ts'
import { type CosigningPlan, isOfAllElectorates, narrowToRequest, planSignature } from './cosign.ts'
import { type DeclarationPlan, planDeclaration } from './declaration/declaration.ts'
import { lotsFrom, requireDeclaredLot } from './declaration/named-lots.ts'
import { notedRegisters } from './release/noted-registers.ts'
import {
  type EarlierPaperOptions,
  loadReleaseFacts,
  planRelease,
  type ReleasePlan,
} from './release/release.ts'
import { findPriorCancellation } from './release/short-papers.ts'
import { type ChangeIntent, planChange } from './requests/changes.ts'
import type { DisclosureOptions } from './requests/disclosure.ts'
import { electionName } from './requests/faults.ts'
import { type AnyPlan, type ChangePlan, planRetraction } from './requests/plan.ts'
import {
  affectedBy,
  candidatesOf,
  groupForActs,
  hasPapers,
  readGroupForActs,
  type WithdrawableCandidate,
} from './requests/subjects.ts'
import {
  noSuccessorRefusal,
  planSuccession,
  readDecisions,
  type SuccessionPlan,
  vacanciesOf,
} from './succession.ts'

interface NamedCandidate {
  readonly name: string
  /** Counts from 1. */
  readonly question?: number | undefined
}

export type NamedChange =
  | { readonly kind: 'cancel' | 'close' }
  | { readonly kind: 'move'; readonly to: string; readonly now?: number }
  | ({ readonly kind: 'withdraw' } & NamedCandidate)

export interface NamedRelease extends ReleasePlan {
  /** All elections of the id, also those that need no release. */
  readonly members: readonly Member[]
  /** Plans the step that follows the signature, if the plan is a revocation and the registrar can go on. */
  planNext(isMade: boolean): ((session: SigningSession) => Promise<NamedRelease>) | undefined
}

/** Plans a change of plans. If all voting has ended, `close` releases the count, if `mayRelease`. */
export async function planNamedChange(
  session: SigningSession,
  id: string,
  change: NamedChange,
  reason: string | undefined,
  mayRelease = true,
): Promise<ChangePlan | NamedRelease> {
  const { client, key } = session
  const named = groupForActs(await client.group(id))
  const group = isOfAllElectorates(change.kind, named) ? await readWithPoll(client, named) : named

  const endsMeeting = change.kind === 'cancel' && group.roster !== undefined
  const members = endsMeeting
    ? affectedBy('cancel', await readGroupForActs(client, id), Date.now())
    : group.members
  const isOnlyCountLeft =
    !group.votes.some(isBeforeClosing) && group.votes.some(({ status }) => status === 'closed')
  if (change.kind === 'close' && mayRelease && isOnlyCountLeft)
    return planNamedRelease(session, id, { reason })
  return planChange(members, resolveIntent(group, id, change), reason, key)
}

/** Plans the release of the counts that wait. `files` stand in for the registers that are noted beside the key. */
export async function planNamedRelease(
  session: SigningSession,
  id: string,
  options: DisclosureOptions & EarlierPaperOptions,
  files?: readonly string[],
): Promise<NamedRelease> {
  const whole = await session.client.wholeGroup(id)
  const group = groupForActs(whole)
  const members = group.selected
  requireCurrent(members)
  if (files && !hasPapers(whole))
    throw usageError('registers are only for several ballot papers; give the id of their series')

  const facts = await loadReleaseFacts(session.client, group, notedRegisters(session, files))
  const { reason, acceptDisclosure, earlierPaper } = options
  const plan = planRelease(members, session.key, { ...facts, reason, acceptDisclosure, earlierPaper })
  requireCancellationFirst(plan, group, session)
  const planNext: NamedRelease['planNext'] = (isMade) =>
    plan.revocation && (isMade || plan.revocation.hasNext)
      ? (later) => planNamedRelease(later, id, options, files)
      : undefined
  return { ...plan, members, planNext }
}

export interface NamedDeclaration {
  readonly reason?: string | undefined
  readonly lot?: readonly string[] | undefined
  readonly leaveTie?: boolean | undefined
  readonly acceptDifference?: boolean | undefined
}

/** Plans the declaration of the provisional results. */
export async function planNamedDeclaration(
  { client, key }: SigningSession,
  id: string,
  { reason, lot = [], leaveTie: leavesTies, acceptDifference: acceptsDifference }: NamedDeclaration,
): Promise<DeclarationPlan> {
  const group = await readWithPoll(client, await fetchModel(client, id))
  requireCurrent(group.selected)
  const plan = planDeclaration(group, key, {
    lots: lotsFrom(group, lot),
    lotNames: lot,
    leavesTies,
    acceptsDifference,
    reason,
  })

  if (plan.requests.length === 0 && lot.length > 0) requireDeclaredLot(group, lot)
  return plan
}

/** Plans a further signature under a request. Refuses a release while a ballot must be removed first. */
export async function planNamedSignature(
  session: SigningSession,
  id: string,
  request: string,
): Promise<CosigningPlan> {
  const group = await readGroupForActs(session.client, id)
  const asked = narrowToRequest(group, request)
  const facts = await loadReleaseFacts(session.client, group, notedRegisters(session))
  const plan = planSignature(asked, request, session.key, facts)
  requireCancellationFirst(plan, group, session)
  if (!plan.revocation) return plan

  // The signer has named this request, which does not ask for the removal.
  const [only, other] = uuidsOf(asked.members)
  const message = `nothing was signed. ${problemLine(plan.problems[0]!)}`
  throw new OfficeError('change-invalid', message).withRemedy('release-instead', {
    id: only && !other ? only : id,
  })
}

/** Refuses a release that a waiting cancellation would undo. */
function requireCancellationFirst(plan: AnyPlan, group: GroupModel, { key }: SigningSession): void {
  const isRelease = plan.requests.some(({ request }) => request.change.kind === 'release')
  const prior = isRelease && findPriorCancellation(group, key)
  if (!prior) return
  const message = `nothing was signed, because the waiting cancellation of ${electionName(prior.record)} would undo this release.`
  throw new OfficeError('change-invalid', message).withRemedy('sign-request', {
    id: group.id,
    request: prior.id,
  })
}

/** Plans to take back a signature under a request. */
export async function planNamedRetraction(
  session: SigningSession,
  id: string,
  request: string,
): Promise<AnyPlan> {
  const asked = narrowToRequest(await readGroupForActs(session.client, id), request)
  return planRetraction(currentRecords(asked), request, session.key)
}

/** Reads the poll of an electorate. Any other group stays as it is, so a roster does not stand for its motions. */
async function readWithPoll(client: Client, named: GroupModel): Promise<GroupModel> {
  const around = named.only ? await readGroupForActs(client, named.id) : named
  return groupForActs(around.addsUp ? around : named)
}

function resolveIntent(group: GroupModel, id: string, change: NamedChange): ChangeIntent {
  if (change.kind === 'withdraw') return { kind: 'withdraw', candidate: findCandidate(group, id, change) }
  if (change.kind !== 'move') return { kind: change.kind }
  const to = readTime(change.to, change.now ?? Date.now(), group.members[0]!.timeZone ?? machineTimeZone())
  if (!to.ok) throw usageError(`the new closing: ${to.error.detail}`)
  return { kind: 'move', to: to.value }
}

function findCandidate(
  group: GroupModel,
  id: string,
  { name, question }: NamedCandidate,
): WithdrawableCandidate {
  const matches = candidatesOf(currentRecords(group), group.kind).filter((candidate) => {
    const isAsked = question === undefined || question === candidate.wishes[0]!.change.question + 1
    return isAsked && [candidate.name, candidate.fullName].map(nameKey).includes(nameKey(name))
  })
  if (matches.length === 1) return matches[0]!

  // A list has no longer name, so only the question tells it from a candidate who has its name.
  const lists = matches.filter(({ wishes }) => wishes[0]!.change.candidate === undefined)
  const papers = setOf(matches, ({ wishes }) => wishes[0]!.record)
  if (question !== undefined && lists.length === 1 && papers.size === 1) return lists[0]!

  const choices = matches.flatMap(({ wishes, fullName }) =>
    wishes.map(({ record, change }) => ({
      id: group.series ? record.draft.uuid : id,
      question: change.question + 1,
      name: fullName,
    })),
  )
  const message =
    choices.length > 0 ? 'Several have this name.' : `No candidate or list is called "${oneLine(name)}".`
  throw new OfficeError('usage', message).withRemedy('choose-candidate', { id, choices })
}

/** The holder of a vacant seat and the successor, each by a name or the beginning of a key. Default: the only one. */
export interface NamedSuccession {
  readonly leaving?: string | undefined
  readonly joining?: string | undefined
  readonly reason?: string
}

/** Plans to give a vacant seat to a successor. Undefined if no seat is vacant. */
export async function planNamedSuccession(
  session: SigningSession,
  id: string,
  options: NamedSuccession,
): Promise<SuccessionPlan | undefined> {
  const { client, genesis, key } = session
  const decisions = await readDecisions(session)

  const { members } = await readGroupForActs(client, id)
  requireCurrentFor('succeed', members)
  const seats = vacanciesOf(members, decisions).map((vacancy) => ({
    ...vacancy,
    name: nameOf(genesis, vacancy.office, vacancy.leaving),
    publicKey: vacancy.leaving,
  }))
  if (seats.length === 0) return undefined
  const seat = chooseParty(seats, options.leaving, 'leaving')
  const { office, leaving, successors } = seat
  if (successors.length === 0) throw noSuccessorRefusal(seat, genesis)

  const joining = chooseParty(successors, options.joining, 'joining').publicKey
  return planSuccession(members, { office, leaving, joining }, decisions, key, options)
}

/** Returns the only party that fits a name or the beginning of a key. */
function chooseParty<T extends { readonly name: string; readonly publicKey: Uint8Array }>(
  parties: readonly T[],
  typed: string | undefined,
  role: 'leaving' | 'joining',
): T {
  const matches = parties.filter(
    ({ name, publicKey }) =>
      typed === undefined || name === typed || (typed.length >= 8 && toHex(publicKey).startsWith(typed)),
  )
  if (matches.length === 1) return matches[0]!
  const choices = parties.map(({ name, publicKey }) => [name, toHex(publicKey).slice(0, 16)])
  throw new OfficeError('usage', `It is not clear who is ${role}.`).withRemedy('choose-holder', {
    role,
    choices,
  })
}

/** Reads the voters of an election or of ballot papers from their registers, with the changes that the chain has. */
export async function fetchVoterRegister(
  client: Client,
  id: string,
  registers: readonly string[],
): Promise<VoterRegister> {
  return withRegistersOf(client, await fetchVoterGroup(client, id), registers, loadVoterRegister)
}
