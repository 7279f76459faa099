/** Plans the release of a count, with all its checks. */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberFor, memberOf } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact, includesAll } from '../../../../core/base/lists.ts'
import { countUnfinishedVoterStrikes } from '../../../../core/ledger/count/closed.ts'
import { countUncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { companionOf, type WithCompanion } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { canOpenSealedBallots } from '../../../../core/ledger/record/secrecy.ts'
import { awaitsCount, hasCountBegun } from '../../../../core/ledger/record/status.ts'
import { findObstacle } from '../../../../core/ledger/requests/acts.ts'
import { releaseFigures } from '../../../../core/ledger/requests/figures.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { WholeAct } from '../../../../core/ledger/types/requests.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { recordsIn, uuidsOf } from '../../network/queries/records.ts'
import { hasSigned, outcomeOf, waitingActs } from '../../network/queries/request-status.ts'
import { hasSealedBallots } from '../../network/queries/sealed-totals.ts'
import { requireCurrent } from '../../network/require-version.ts'
import {
  fetchMissedRevocations,
  type MissedRevocation,
  mayMissRevocations,
} from '../../register/codes/changes/later-changes.ts'
import { labelOf } from '../../register/codes/compare.ts'
import type { VoterRegister } from '../../register/codes/voter-register.ts'
import type { Asker, Scope } from '../offer.ts'
import {
  type ProposedChange,
  rejectionError,
  requireNoObstacle,
  requireSeat,
  type SortedWishes,
  sortWishes,
} from '../requests/faults.ts'
import { fetchLoweredHurdles } from '../requests/lowered-hurdles.ts'
import { type AnyPlan, changePlan, withLeftOut } from '../requests/plan.ts'
import { planRequests, type RequestSigner } from '../requests/requests.ts'
import { groupForActs, hasPapers, isOfMeeting, withoutRoster } from '../requests/subjects.ts'
import { viewOpening, viewRelease } from './view.ts'

export interface ReleasePlan extends AnyPlan {
  /** Set if the plan revokes a code instead, because its ballot would count. Plan again after the signature. */
  readonly revocation?: MissedRevocation & {
    readonly isSigned: boolean
    /** Whether another such code lacks this registrar's signature. */
    readonly hasNext: boolean
  }
}

/** A registrar's own knowledge of people. Its adapters read the desk's folder, or the notes beside a key. */
export interface Registers<Voter = unknown> {
  /** Loads the voters of a series of ballot papers; undefined without their register. `warn` gets any doubt. */
  loadVoters(series: string, warn: (warning: Problem) => void): Promise<VoterRegister | undefined>
  /** Finds the paper voters of a copy's original who lack their strike; undefined if it cannot tell. */
  findUncarried(copy: Member): Promise<readonly Voter[] | undefined>
}

/** What the checks need beside the released elections. {@link loadReleaseFacts} returns it. */
export interface ReleaseFacts<Voter = unknown> {
  /** All elections of the poll, series or meeting. */
  readonly group: readonly Member[]
  readonly originals: readonly Member[]
  /** For each copy that was compared with its original by person, the voters who lack their strike. */
  readonly uncarried: ReadonlyMap<string, readonly Voter[]>
  /** The ballots of revoked codes that can be removed, with the hurdles that each removal lowers. */
  readonly missed: readonly (MissedRevocation & { readonly hurdles: readonly TranslatableMessage[] })[]
  /** The ballots of revoked codes whose removal the ledger refuses. */
  readonly unremovable: readonly (MissedRevocation & { readonly why: string })[]
  readonly registerWarnings: readonly Problem[]
  /** Whether a revoked code may have voted, and the registers that could show it are missing. */
  readonly mayHaveMissed: boolean
}

/** What a registrar states about the paper voters from before a correction, if the registers cannot show it. */
export interface EarlierPaperOptions {
  /** `struck`: the registrar has compared their names with the strikes. `void`: their ballots do not count. */
  readonly earlierPaper?: 'struck' | 'void' | undefined
}

export interface ReleaseOptions extends Partial<ReleaseFacts>, EarlierPaperOptions {
  /** Default: the reason of a waiting request, or else none. */
  readonly reason?: string | undefined
  /** Whether the release also names the elections whose ballots are sealed, or too few for a count. */
  readonly acceptDisclosure?: boolean | undefined
  readonly now?: number
}

/** Loads the facts about all members of a group, because the release of one member can start all counts. */
export async function loadReleaseFacts<Voter>(
  client: Client,
  whole: GroupModel,
  registers: Registers<Voter>,
): Promise<ReleaseFacts<Voter>> {
  const { id, members: group, live } = whole
  const copies = group.filter((member) => member.corrects && awaitsCount(member))

  const originals: Member[] = []
  const uncarried = new Map<string, readonly Voter[]>()
  for (const copy of copies) {
    originals.push(...(await readOriginals(client, copy.record)).map(memberOf))
    const voters = await registers.findUncarried(copy)
    if (voters !== undefined) uncarried.set(copy.uuid, voters)
  }

  const hasCopiedPaper = hasPapers(whole) && copies.length > 0
  const registerWarnings: Problem[] = []
  const voters = hasCopiedPaper
    ? await registers.loadVoters(id, (warning) => registerWarnings.push(warning))
    : undefined
  const isComplete = includesAll(uuidsOf(recordsIn(voters?.elections)), uuidsOf(live))

  return {
    group,
    originals,
    uncarried,
    ...(await fetchRemovals(client, voters)),
    registerWarnings,
    mayHaveMissed: hasCopiedPaper && !isComplete && mayMissRevocations(recordsIn(group)),
  }
}

/** Finds the ballots of revoked codes, and what the removal of each would meet. */
async function fetchRemovals(
  client: Client,
  voters: VoterRegister | undefined,
): Promise<Pick<ReleaseFacts, 'missed' | 'unremovable'>> {
  const missed: ReleaseFacts['missed'][number][] = []
  const unremovable: ReleaseFacts['unremovable'][number][] = []
  for (const ballot of voters ? await fetchMissedRevocations(client, voters) : []) {
    const { record, change } = ballot
    const why = findObstacle(record, change, Date.now())?.detail
    if (why !== undefined) {
      unremovable.push({ ...ballot, why })
      continue
    }
    const standing = await client.voter(record.draft.uuid, change.credential)
    const weight = standing.isOnRoll ? standing.weight : 0n
    missed.push({ ...ballot, hurdles: await fetchLoweredHurdles(client, record, weight) })
  }
  return { missed, unremovable }
}

/** Returns the members whose count the asker can release now. */
export function checkRelease(group: GroupModel, { registrar, now }: Asker): Scope {
  const members = withoutRoster(groupForActs(group).selected)
  const { possible } = checkReleases(members, registrar, { now })
  const { record, releasedAt } = members[0]!
  if (possible.length === 0) throw rejectionError(record, { code: releasedAt ? 'released' : 'counting' })
  return { members: recordsIn(possible).map(memberFor) }
}

/** The check that offer and plan share. It finds nothing possible, without failing, if no count needs a release. */
function checkReleases(
  members: readonly Member[],
  registrar: Uint8Array | undefined,
  { acceptDisclosure, now = Date.now() }: ReleaseOptions,
): SortedWishes<ProposedChange<WholeAct>> {
  const wishes = members
    .filter((member) =>
      hasCountBegun(member) ? acceptDisclosure && needsAcceptance(member, now) : !member.releasedAt,
    )
    .map(({ record }) => ({ record, change: { kind: 'release', figures: releaseFigures(record) } as const }))
  requireCurrent(recordsIn(wishes))

  // Too few ballots need an acceptance. If no other count waits, the plan goes on, so that its refusal says so.
  const plain = sortWishes(wishes, now, '')
  const { possible, leftOut } =
    acceptDisclosure || plain.leftOut.length === members.length ? sortWishes(wishes, now) : plain
  if (leftOut.length === members.length) {
    requireSeat(wishes, registrar)
    requireNoObstacle(leftOut)
  }
  if (possible.length > 0) requireSeat(possible, registrar)
  return { possible, leftOut }
}

/**
 * Plans to release those of the elections that are closed, with the figures that they have now. The plan has no
 * requests if all counts are released or have begun. Fails if none can be released.
 */
export function planRelease(
  members: readonly Member[],
  signer: RequestSigner,
  options: ReleaseOptions = {},
): ReleasePlan {
  const { reason, missed = [], now } = options
  if (missed.length > 0) return planRevocation(signer, options)

  const { possible, leftOut } = checkReleases(withoutRoster(members), signer.publicKey, options)
  const plan = changePlan(planRequests(possible, reason, signer, now))
  return withLeftOut(withReleaseChecks(plan, signer, options), leftOut)
}

/** Plans to repeat a revocation in a corrected ballot paper. After the closing, only a removal can do that. */
export function planRevocation(
  signer: RequestSigner,
  { missed = [], registerWarnings = [], now = Date.now() }: ReleaseOptions,
): ReleasePlan {
  const removals = missed.map((ballot) => {
    const requests = planRequests([ballot], ballot.reason, signer, now)
    const isSigned = hasSigned(outcomeOf(requests[0]!, now), signer)
    return { ...ballot, requests, isSigned }
  })
  const unsigned = removals.filter(({ isSigned }) => !isSigned)
  const { requests, hurdles, ...next } = unsigned[0] ?? removals[0]!

  const problem: Problem = {
    code: 'revoked-ballot',
    field: [next.record.draft.uuid],
    message: say.ending.revoked({ name: labelOf(next.person) }),
  }
  return {
    ...changePlan(requests),
    acts: [{ record: next.record, act: next.change, isBallotNamed: true }],
    problems: [problem, ...hurdles.map((message) => ({ code: 'hurdle-lowered', message, isAdvisory: true }))],
    warnings: registerWarnings,
    view: () => ({
      title: say.totals.release,
      action: say.request.sign,
      parts: [
        (_, { changes }) => changes.kinds.remove,
        { facts: [[say.request.appliesTo, next.record.draft.name]] },
      ],
    }),
    revocation: { ...next, hasNext: unsigned.length > 1 },
  }
}

/** Returns the most voters that one original of a copy has struck off; 0 if the copy takes no paper. */
export function earlierPaperVoters(
  copy: WithCompanion | Member,
  lineage: readonly Member[],
  withHalfSigned = false,
): number {
  const { corrects, provisions } = companionOf('record' in copy ? copy.record : copy)
  const original = lineage.find(({ uuid }) => uuid === corrects)
  if (original === undefined || provisions?.paper === false) return 0
  const { struckOff, halfSigned } = reconciliationOf(original.record)
  return Math.max(
    struckOff + (withHalfSigned ? halfSigned : 0),
    earlierPaperVoters(original, lineage, withHalfSigned),
  )
}

/** Gives a plan of requests the problems, warnings and view of a release. */
export function withReleaseChecks(
  plan: AnyPlan,
  signer: RequestSigner,
  options: ReleaseOptions,
): ReleasePlan {
  const { group = [], mayHaveMissed, unremovable = [], registerWarnings = [] } = options
  const records = recordsIn(plan.requests)
  if (records.length === 0) return plan
  if (records.every(hasCountBegun)) return { ...plan, view: viewOpening }

  const t = say.ending
  // A meeting's motions are counted one by one, so none waits for the copy of another.
  const uncorrected = group.filter((member) => member.status === 'cancelled' && !isOfMeeting(member))
  const problems: Problem[] = [
    ...records.flatMap((record) => [
      ...findUnfinishedWork(record, signer, options),
      ...findDifference(record),
    ]),
    ...uncorrected.map(({ uuid, title: name }) => ({
      code: 'paper-cancelled',
      field: [uuid],
      message: t.uncorrected({ name }),
    })),
    ...group.filter(awaitsTotals).map(({ uuid, title: name }) => ({
      code: 'totals-missing',
      field: [uuid],
      message: t.uncounted({ name }),
      isAdvisory: true,
    })),
    // These have a code of their own, because a program that accepts a removal has not accepted a release.
    ...unremovable.map(({ record, person, why }) => ({
      code: 'revoked-ballot-counts',
      field: [record.draft.uuid],
      message: t.unremovable({ name: labelOf(person) }),
      advice: why,
    })),
  ]
  const warnings = compact<Problem>([
    ...registerWarnings,
    mayHaveMissed && { code: 'revocations-unchecked', message: t.mayBeRevoked, remedy: 'give-register' },
  ])
  return { ...plan, problems, warnings, view: (viewer, final) => viewRelease(final, group, viewer) }
}

/** Whether the count cannot begin, because a result of so few ballots would reveal votes. */
export function hasTooFewBallots({ waitsFor, shortage }: Member): boolean {
  return waitsFor === 'ballots' && shortage?.isFatal === true
}

/** Whether only an accepting release gets an election's ballots counted: they are sealed, or too few for a count. */
export function needsAcceptance(member: Member, now: number): boolean {
  const { record } = member
  return hasTooFewBallots(member)
    ? applies('secrecy', record)
    : canOpenSealedBallots(record, now) && hasSealedBallots(record)
}

/** Whether a closed election lacks its paper totals, and could take them now. */
export function awaitsTotals(member: Member): boolean {
  const { status, lacksPaperTotals, waitsFor } = member
  return status === 'closed' && lacksPaperTotals && waitsFor !== 'voting' && !hasTooFewBallots(member)
}

function findUnfinishedWork(
  record: ElectionRecord,
  signer: RequestSigner,
  { originals = [], uncarried, earlierPaper, now = Date.now() }: ReleaseOptions,
): readonly Problem[] {
  const { uuid, name } = record.draft
  const missing = earlierPaper === 'void' ? 0 : uncarried?.get(uuid)?.length
  const count =
    missing !== undefined
      ? undecidedStrikes(record)
      : countUnfinishedVoterStrikes(
          record,
          (id) => originals.find((original) => original.uuid === id)?.record,
        )
  // The registrars of another electorate settle its paper voters.
  const isBarring = registrarSeatOf(record, signer.publicKey) >= 0
  const isCutOff = waitingActs([record], now).some(
    ({ request }) => !['release', 'totals', 'succeed'].includes(request.change.kind),
  )

  return compact([
    count > 0 && {
      code: 'strikes-unfinished',
      field: [uuid, count],
      message: say.ending.strikes({ name, count }),
    },
    missing === undefined &&
      earlierPaper !== 'struck' &&
      earlierPaperVoters(record, originals, true) > 0 && {
        code: 'copy-unchecked',
        field: [uuid],
        message: say.ending.uncompared({ name }),
        remedy: 'compare-paper',
        isBarring,
      },
    !!missing && {
      code: 'strikes-uncarried',
      field: [uuid, missing],
      message: say.ending.uncarried({ name, count: missing }),
      remedy: 'carry-paper',
      isBarring,
    },
    isCutOff && { code: 'request-waits', field: [uuid], message: say.ending.request({ name }) },
  ])
}

/** Returns a problem if an election's paper ballots and strikes differ in number or weight. */
function findDifference(record: ElectionRecord): readonly Problem[] {
  const { struckOff: voters, paperBallots: ballots = voters } = reconciliationOf(record)
  const { weightDifference, sealedPaper } = countUncertainBallots(record)
  if (ballots === voters && (sealedPaper || !weightDifference)) return []

  const name = oneLine(record.draft.name)
  const message: Problem['message'] = ({ ending: t }) =>
    ballots === voters ? t.weightDiffers({ name }) : t.differs({ name, ballots, voters })
  const isAdvisory = !provisionsOf(record).reconcile
  const problem = { code: 'paper-differs', field: [record.draft.uuid, ballots, voters], message, isAdvisory }
  if (ballots === voters) return [problem]
  return [{ ...problem, shared: { name, message: (names) => say.ending.severalDiffer({ names }) } }]
}

/** Returns the figures that registrars compare before a release, as JSON. */
export function reconciliationJson({ record, uuid }: Member): object {
  const { deadline, releasedAt, ...figures } = reconciliationOf(record)
  return {
    election: uuid,
    ...figures,
    deadline: deadline && isoTime(deadline),
    releasedAt: releasedAt && isoTime(releasedAt),
  }
}

/** Whether the totals of an election leave out paper ballots that are sealed. */
export function hasSealedPaper({ record }: Member): boolean {
  return Boolean(record.secrecy?.sealedPaper)
}
