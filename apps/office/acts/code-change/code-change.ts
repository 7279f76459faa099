/**
 * Turns a registrar's decision about one person into a change for each of that person's elections. All of
 * them give out the same spare letter. If an earlier attempt reached only some, the plan completes it.
 *
 * A removed person cannot be added again. So a person who was added to the wrong ballot papers must be
 * removed, and then added under another name and number. If simultaneous requests assign one spare to two
 * voters, the letter's number is not shown, and the registrars must replace one voter's code again.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { collect, includesAll, unique } from '../../../../core/base/lists.ts'
import { isVoterChange, maxVoterRemovals, openRequests } from '../../../../core/ledger/changes/allowed.ts'
import { isSameChange } from '../../../../core/ledger/record/changes-ssz.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import { awaitsCount, isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { VoterChange } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { oneLine } from '../../base/format/text.ts'
import { includesBytes } from '../../base/lists.ts'
import { type ListedPerson, personKey } from '../../importing/voters/directory.ts'
import { fetchPapersAround, findMember, type PaperGroup } from '../../network/queries/papers.ts'
import { draftNames, recordsIn, recordsRead } from '../../network/queries/records.ts'
import {
  type AnyRequested,
  hasSigned,
  requestId,
  waitingRequests,
} from '../../network/queries/request-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import { lookalikesIn } from '../../register/codes/changes/added.ts'
import { buildChange, chooseLetter, progressOf } from '../../register/codes/changes/next-letter.ts'
import { labelOf } from '../../register/codes/compare.ts'
import { givesCodes, isFromSpareLetter } from '../../register/codes/validity.ts'
import {
  currentCodeIn,
  type ElectionCodes,
  isLive,
  type RegisterElection,
  type VoterRegister,
} from '../../register/codes/voter-register.ts'
import { exclusivePapers } from '../../register/rolls/series/allot.ts'
import type { Asker, Scope } from '../offer.ts'
import { toProblems } from '../plan.ts'
import { type ProposedChange, requireSeat } from '../requests/faults.ts'
import { fetchLoweredHurdles } from '../requests/lowered-hurdles.ts'
import { type ChangePlan, changePlan } from '../requests/plan.ts'
import { planRequests, type RequestSigner } from '../requests/requests.ts'
import type { NamedMembers } from '../strike/standing.ts'
import {
  fetchMotionRemovals,
  fetchOpenMotions,
  type LoadMotionRolls,
  requireNoOpenMotion,
} from './motions.ts'
import { viewVoterChange } from './view.ts'
import { endedPaperWarnings } from './voter-group.ts'

export interface VoterDecision {
  readonly kind: VoterChange['kind']
  readonly person: ListedPerson
  /** The weight of a new voter, in the scale of the spares. */
  readonly weight?: bigint
  /** The uuids of a new voter's ballot papers. Default: all. */
  readonly papers?: readonly string[]
  /** Default: the reason of a waiting request for the same change, or else `newReason`. */
  readonly reason?: string | undefined
  readonly newReason?: string
  /** For a meeting, whose running motions a removal must reach. */
  readonly loadMotions?: LoadMotionRolls
}

export interface VoterPlan extends ChangePlan {
  readonly spare: number | undefined
}

/**
 * Plans a change. It has no requests if the person is added already. A new voter must be noted (`notePerson`)
 * before the register is loaded.
 */
export async function planVoterChange(
  client: Client,
  register: VoterRegister,
  decision: VoterDecision,
  signer: RequestSigner,
): Promise<VoterPlan> {
  requireCurrent(recordsIn(register.elections))
  const { kind, person, weight = 1n, newReason } = decision
  const motions = kind === 'add' ? [] : await fetchOpenMotions(client, register.elections[0]!.record)
  const { elections, spare, problems, removed } = await chooseCodes(
    client,
    register,
    decision,
    signer,
    motions,
  )
  const wishes: ProposedChange<VoterChange>[] = elections.map((codes) => ({
    record: codes.record,
    change: buildChange(register, codes, decision, spare ?? 0),
  }))
  if (wishes[0]) wishes.push(...(await fetchMotionRemovals(client, wishes[0], motions, decision.loadMotions)))

  const [waiting] = wishes.flatMap(({ record, change }) =>
    waitingRequests([record]).filter(({ request }) => isSameChange(request.change, change)),
  )
  const reason = decision.reason ?? (newReason && (waiting?.request.reason ?? newReason))

  const summary: TranslatableMessage[] = [say.spares.acts[kind]({ name: labelOf(person) })]
  if (kind === 'add') summary.push(say.spares.weight({ weight: votesText(weight, register.weightScale) }))
  if (removed !== undefined)
    for (const { record } of wishes) summary.push(...(await fetchLoweredHurdles(client, record, removed)))

  const missedPapers = recordsIn(
    register.elections.filter(
      (codes) => awaitsCount(codes.record) && !isLive(codes, kind) && register.currentCode(person, codes),
    ),
  )

  return {
    ...changePlan(planRequests(wishes, reason, signer)),
    acts: wishes.map(({ record, change }) => ({ record, act: change, missedPapers })),
    problems,
    spare,
    view: (_, plan) => viewVoterChange(plan, summary),
  }
}

/** Chooses the elections that lack a person's change, and the spare that they give out. */
async function chooseCodes(
  client: Pick<Client, 'voter' | 'election' | 'group'>,
  register: VoterRegister,
  decision: VoterDecision,
  signer: RequestSigner,
  motions: VoterScope['members'],
): Promise<{
  elections: readonly ElectionCodes[]
  spare?: number | undefined
  problems: readonly Problem[]
  /** The weight of a removed voter. */
  removed?: bigint
}> {
  const { kind, person, papers } = decision
  const name = labelOf(person)
  const isAddition = kind === 'add'
  const problems = isAddition ? [...unseenProblems(register)] : []
  const isNoted = register.added.some((added) => personKey(added) === personKey(person))
  const live = register.elections.filter((codes) => isLive(codes, kind))
  if (isAddition && isNoted && live.length === 0) return { elections: [], problems }
  const check = VOTER_CHECKS[kind]
  const scope = { selected: register.elections.map(({ record }) => memberFor(record)), members: motions }
  const asker = { registrar: signer.publicKey }
  check(scope, asker)

  const group = await fetchPapersAround(client, register.elections[0]!.record)
  // One ballot paper alone, or its copy, cannot see which spares the others gave out.
  const { registers } = register
  if (group && registers.papers.some((paper) => paper.register === registers.all))
    refuseChange(say.spares.ofSeries({ name: group.name, id: group.id }))
  const missed = group ? endedPaperWarnings(group) : []

  const withCode = live.filter((codes) => register.currentCode(person, codes))
  if (isAddition) requireNew(register, person, withCode.length > 0)
  else if (withCode.length === 0)
    refuseChange((t) => [t.spares.noCode({ name }), ...missed.map((warning) => warning(t))].join(' '))

  const isChosen = ({ firsts, record }: ElectionCodes): boolean =>
    !firsts.has(personKey(person)) && (!papers || papers.includes(record.draft.uuid))
  const targets = isAddition ? live.filter(isChosen) : withCode
  const { held, begun, elections } = progressOf(register, decision, targets)
  if (elections.length === 0) return { elections, spare: held, problems }

  if (kind !== 'remove' && !targets.some(({ record }) => givesCodes(memberFor(record))))
    refuseChange(say.spares.fixed)
  let { weight = 1n } = decision
  if (isAddition) {
    requireSamePapers(register, elections, person, signer)
    if (group) requireCompatible(group, register, elections, person)
  } else
    for (const codes of elections) {
      const standing = await client.voter(codes.record.draft.uuid, register.currentCode(person, codes)!)
      check(scope, asker, { name, ...standing })
      if (standing.isOnRoll) weight = standing.weight
    }

  problems.push(...toProblems('missed-paper', missed))
  if (held !== undefined) problems.push({ code: 'has-spare', message: say.spares.held({ number: held }) })
  if (kind === 'remove') return { elections, problems, removed: weight }

  const spare = await chooseLetter(client, register, { person, weight, begun, elections, signer })
  if (spare === undefined)
    refuseChange(say.spares.usedUp({ weight: votesText(weight, register.weightScale) }))

  for (const { record, hasOwnLetters } of elections)
    if (hasOwnLetters)
      problems.push({
        code: 'own-letters',
        message: say.spares.ownLetters({ paper: record.draft.name }),
      })
  return { elections, spare, problems }
}

/** The elections whose voters change, and all members of their group. A `GroupModel` has both. */
interface VoterScope extends NamedMembers {
  readonly members: readonly Pick<Member, 'record'>[]
}

/** What a check must know about the voter whose code is to change. */
export interface VoterStanding {
  readonly name: string
  readonly isOnRoll: boolean
  readonly isStruckOff?: boolean
}

type VoterCheck = (group: VoterScope, asker: Pick<Asker, 'registrar'>, voter?: VoterStanding) => Scope

/** Returns the elections from which a voter can be removed now. */
export const checkVoterRemoval: VoterCheck = ({ selected }, asker, voter) => {
  requireCurrent(selected)
  const scope = requireSome(selected.filter(takesVoterChanges))
  requireSeat(selected, asker.registrar)

  if (voter?.isOnRoll === false) refuseChange(say.spares.noCode({ name: voter.name }))
  if (voter?.isStruckOff) refuseChange(say.spares.onPaper({ name: voter.name }))
  return scope
}

/** Returns the elections that can give a spare code to a further voter now. */
export const checkVoterAddition: VoterCheck = (group, asker, voter) =>
  requireSome(checkVoterRemoval(group, asker, voter).members.filter(givesCodes))

function requireSome(members: readonly Member[]): Scope {
  return members.length > 0 ? { members } : refuseChange(say.spares.fixed)
}

/** Returns the elections in which a voter, or a proxy, can get a new code now. */
export const checkNewCode: VoterCheck = (group, asker, voter) => {
  requireNoOpenMotion(group.members)
  return checkVoterAddition(group, asker, voter)
}

/** The check of each change of a voter. */
export const VOTER_CHECKS: Readonly<Record<VoterChange['kind'], VoterCheck>> = {
  replace: checkNewCode,
  proxy: checkNewCode,
  add: checkVoterAddition,
  remove: checkVoterRemoval,
}

/** Whether an election has a roll whose voters its terms allow to change, at some time. */
export function allowsVoterChanges({ record }: Member): boolean {
  return record.roll !== undefined && maxVoterRemovals(record) > 0
}

/** Whether the registrars can at least remove a voter. */
export function takesVoterChanges(member: Member): boolean {
  return (
    allowsVoterChanges(member) &&
    !member.isExchange &&
    (isBeforeClosing(member) || member.status === 'closed')
  )
}

export function unseenProblems({ unseenAdditions: count }: VoterRegister): readonly Problem[] {
  return count > 0 ? [{ code: 'unseen-additions', message: say.spares.unseen({ count }) }] : []
}

function refuseChange(message: TranslatableMessage): never {
  throw new Refusal('change-invalid', message)
}

/** Fails if a new voter's papers, held or chosen, exclude each other, like those of two wards. */
function requireCompatible(
  group: PaperGroup,
  register: VoterRegister,
  chosen: readonly ElectionCodes[],
  person: ListedPerson,
): void {
  const { papers, cancelled = [] } = register.registers
  // A cancelled paper counts, because its copy takes over its voters.
  const held = recordsRead([...papers, ...cancelled]).filter((record) =>
    madeChanges(record).some(addsPerson(register, person)),
  )
  const numbers = collect([...held, ...recordsIn(chosen)], (record) => findMember(group, record)?.number)
  const names = exclusivePapers(group.series, numbers)
  if (names.length > 0) refuseChange(say.spares.exclusive({ papers: names.join(', ') }))
}

/**
 * Fails if requests wait to add the person to other papers than the chosen ones: only the papers that both
 * have in common would get the voter. A registrar may complete its own interrupted attempt.
 */
function requireSamePapers(
  register: VoterRegister,
  chosen: readonly ElectionCodes[],
  person: ListedPerson,
  signer: RequestSigner,
): void {
  const requests = register.elections
    .filter((codes) => !codes.firsts.has(personKey(person)))
    .flatMap((codes) =>
      waitingRequests([codes.record])
        .filter(addsPerson(register, person))
        .map((status) => ({ codes, isOwn: hasSigned(status, signer) })),
    )

  const asked = unique(requests.map(({ codes }) => codes))
  if (includesAll(chosen, asked) && (asked.length === chosen.length || requests.every(({ isOwn }) => isOwn)))
    return
  const papers = draftNames(recordsIn(asked)).map(oneLine).join(', ')
  refuseChange(say.spares.otherPapers({ name: labelOf(person), papers }))
}

/** Fails if the person may be a voter, or was one. A removed voter may have voted on paper before. */
function requireNew({ people, added, tagOf }: VoterRegister, person: ListedPerson, hasCode: boolean): void {
  if (hasCode && includesBytes(added.map(tagOf), tagOf(person))) return
  const known = lookalikesIn(people)(person)
  if (known !== undefined) refuseChange(say.spares.onList({ name: labelOf(known) }))
}

function addsPerson(
  { tagOf }: VoterRegister,
  person: ListedPerson,
): (asked: Pick<AnyRequested, 'request'>) => boolean {
  const tag = tagOf(person)
  return ({ request: { change } }) => change.kind === 'add' && equalBytes(change.person, tag)
}

/** Returns a value that changes with each request about these elections' voters; undefined if no voter has changed. */
export function describeVoterChanges(members: readonly Member[], now: number): unknown[] | undefined {
  if (!members.some(({ changes }) => changes.some(({ request }) => isVoterChange(request.change))))
    return undefined
  return members.map(({ record, status, changes }) => [
    status,
    [...changes, ...openRequests(record, now)].map(({ request }) => requestId(request)),
    changes.length,
  ])
}

/** Returns the valid credential of a register's voter, and whether it is a spare's; undefined if the voter is removed. */
export function findValidCode(
  election: RegisterElection,
  registered: Uint8Array,
): { readonly credential: Uint8Array; readonly isSpare: boolean } | undefined {
  const credential = currentCodeIn(election, registered)
  return credential && { credential, isSpare: isFromSpareLetter(election.read.record, credential) }
}
