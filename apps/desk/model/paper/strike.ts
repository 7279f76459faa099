/** Strikes off the voters who are ticked off at this desk. An interrupted run can be repeated. */

import { readOriginals, reconciliationOf } from '../../../../client/index.ts'
import { fromHex, toHex } from '../../../../core/base/index.ts'
import {
  canStrikeVotersOff,
  type ElectionRecord,
  isCorrectedElectionCopy,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../../office/error.ts'
import {
  isDraftOfCopy,
  planStrikeRetraction,
  planStrikes,
  requireAllStruck,
  type StrikeOutcome,
  type StrikePlan,
  signStrikes,
} from '../../../office/plans/voters/strike.ts'
import { takesPaperCodes } from '../../../office/register/turnout/paper-codes.ts'
import type { PaperVoter } from '../../../office/register/turnout/paper-voters.ts'
import { type ApprovedPlan, type ApprovedSession, coveredBy } from '../../../office/signing/plan.ts'
import type { SigningSession } from '../../../office/signing/session.ts'
import { type KnownVoter, type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { type DeskElection, loadElection } from '../load-election.ts'
import { type GroupSelection, originalsIn, recordsIn, recordsOf } from '../members.ts'
import { fetchVotersHome } from '../spares.ts'
import { loadBoxes } from './boxes.ts'
import { findUncarriedTicks } from './carried.ts'
import { uncheckedAmong } from './checked.ts'
import { copiesAmong, findUncopiedVoters, namedIn, undecidedIn, withClerkDecision } from './copies.ts'
import { fetchUnfinished, fetchUnstruck } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { unlapsedIn } from './status.ts'
import { struckOff, ticked, tickOf, unsigned, waitingIn } from './ticks.ts'
import { findTakenBack, withUnstrikesSeen } from './unstrike.ts'

export interface TicksPlan extends StrikePlan {
  readonly ticks: readonly KnownVoter[]
  /** The ticks whose names come only from another registrar. */
  readonly unchecked: ReadonlySet<KnownVoter>
  /** Whether an unchecked tick is not signed yet, so that the clerk must decide on it. */
  readonly needsTrust: boolean
}

/** Returns the record that says how far voting on paper is. A copy's draft holds up no other ballot paper. */
export function pollingRecord(election: GroupSelection): ElectionRecord | undefined {
  const record = election.slowest?.record
  return record && isDraftOfCopy(record) ? (recordsOf(election).find(canStrikeVotersOff) ?? record) : record
}

/** Whether the published election rules out paper ballots. */
export function hasNoPaper({ slowest }: GroupSelection): boolean {
  return slowest !== undefined && provisionsOf(slowest.record).paper === false
}

/** Whether the desk may take codes from voters' phones, from a scanner or from another registrar's file. */
export function takesCodes(election: GroupSelection): boolean {
  return recordsOf(election).every(takesPaperCodes)
}

/** Whether the clerk can still strike off voters. */
export function isStrikeable(snapshot: DeskElection['snapshot']): boolean {
  return (
    snapshot.registrar !== undefined && !hasNoPaper(snapshot) && canStrikeVotersOff(pollingRecord(snapshot))
  )
}

/**
 * Plans the strikes. Returns undefined if no voter can be struck off now. With `isAgain`, the plan also has
 * the strikes that this registrar has signed and that still lack other signatures.
 */
export async function planTicks(
  desk: Desk,
  election: DeskElection,
  isAgain = false,
): Promise<TicksPlan | undefined> {
  const file = await paperFileOf(election.folder).read()
  if (election.papers && undecidedIn(file, recordsOf(election)).length > 0) return undefined
  if (!isStrikeable(election.snapshot)) return undefined

  const unfinished = isAgain ? await fetchUnfinished(desk, election) : []
  const ticks = waitingIn({ waiting: [...unfinished, ...file.waiting] })
  if (ticks.length === 0) return undefined

  const people = await loadPaperPeople(election)
  const unchecked = new Set(uncheckedAmong(ticks, people))
  const needsTrust = uncheckedAmong(waitingIn(file), people).length > 0
  const voters = ticks.map((tick) => paperVoterOf(tick, unchecked.has(tick)))

  const plan = await planStrikes(await desk.network!.connection(), await loadBoxes(election), voters)
  const problems = [...plan.problems]
  if (unchecked.size > 0) problems.push({ code: 'names-unchecked', message: (t) => t.uncheckedNames })
  return { ...plan, problems, ticks, unchecked, needsTrust }
}

export function paperVoterOf(tick: KnownVoter, isUnconfirmed = false): PaperVoter {
  return {
    name: tick.name,
    label: labelOf(tick),
    credential: fromHex(tick.credential)!,
    isCode: tick.code !== undefined,
    isUnconfirmed,
    copies: tick.copies ?? {},
  }
}

/** Plans to take back this registrar's signature under one voter's strike. */
export async function planTickRetraction(
  desk: Desk,
  election: DeskElection,
  voter: KnownVoter,
): Promise<StrikePlan> {
  return planStrikeRetraction(await desk.network!.connection(), await loadBoxes(election), [
    paperVoterOf(voter),
  ])
}

/** Signs the retraction, and forgets the voter's tick. Fails if the strike was made first. */
export async function signTickRetraction(
  election: DeskElection,
  voter: KnownVoter,
  plan: ApprovedPlan<StrikePlan>,
  session: SigningSession,
): Promise<void> {
  const outcomes = await signStrikes(plan, session)
  const isMade = ({ record, lists }: StrikeOutcome, i: number): boolean =>
    lists === 0 && struckIn(record) > struckIn(plan.records[i]!)
  if (outcomes.some(isMade)) throw new OfficeError('change-made', 'it is too late: the voter is struck off')
  await paperFileOf(election.folder).change((before) => unsigned(before, [voter]))
}

function struckIn(record: ElectionRecord): number {
  return reconciliationOf(record).struckOff
}

/** Signs the strikes. A voter who is on no roll stays ticked off. */
export async function signTicks(
  election: DeskElection,
  plan: ApprovedPlan<TicksPlan>,
  session: SigningSession,
): Promise<void> {
  const struck = await signStrikes(plan, session)
  const leftOut = new Set(
    struck.flatMap((outcome) => outcome.leftOut).map(({ voter }) => toHex(voter.credential)),
  )

  // A signature lapses with the first one under its strike, and the record does not say which group has a voter.
  const lapses = unlapsedIn(recordsIn(struck)).map(({ lapsesAt }) => lapsesAt)
  const lapse = lapses.length > 0 && { lapsesAt: Math.min(...lapses) }
  const done = plan.ticks
    .filter(({ credential }) => !leftOut.has(credential))
    .map((tick) => ({ ...tick, ...lapse }))

  await paperFileOf(election.folder).change((before) =>
    withUnstrikesSeen(struckOff(before, done), plan.records),
  )
  requireAllStruck(struck)
}

/** Removes the lines that this desk cannot check. A checked line of the same voter stays. */
export async function untickUnchecked(election: DeskElection): Promise<void> {
  const people = await loadPaperPeople(election)
  await paperFileOf(election.folder).change((before) => {
    const gone = new Set(uncheckedAmong(before.waiting, people))
    return { ...before, waiting: before.waiting.filter((line) => !gone.has(line)) }
  })
}

function labelOf({ name, about }: KnownVoter): string {
  return about === '' ? name : `${name} (${about})`
}

/** Decides on the paper voters from before a correction. If their ballots still count, ticks them off again. */
export async function carryOver(
  desk: Desk,
  election: DeskElection,
  stillCount: boolean,
  copy: string,
): Promise<void> {
  const copies = recordsOf(election).filter((record) =>
    copiesAmong([record]).some((id) => !copy || id === copy),
  )
  const lineages = copies.map((record) => [record, ...originalsIn(election, record)] as const)
  // An original can still have ticks whose strikes were taken back.
  for (const { draft } of lineages.flat().filter(({ unstrikes }) => unstrikes))
    await findTakenBack(desk, (await loadElection(desk, draft.uuid))!, true)
  const { ticks: earlier, ...uncopied } = await findUncopiedVoters(desk, election.uuid, copies)

  // A corrected election has other credentials. A label that fits several people identifies none.
  const people = new Map<string, KnownVoter | undefined>()
  for (const voter of (await loadPaperPeople(election)) ?? [])
    people.set(labelOf(voter), people.has(labelOf(voter)) ? undefined : voter)
  const matched = earlier.flatMap((voter) => people.get(labelOf(voter)) ?? [])
  const unclear = earlier.map(labelOf).filter((label) => people.get(label) === undefined)
  const agreed: KnownVoter[] = []
  for (const record of stillCount ? copies.filter(({ draft }) => draft.uuid in uncopied.named) : [])
    agreed.push(...((await findUncarriedTicks(desk, election, record)) ?? []))

  await paperFileOf(election.folder).change((before) => {
    const decided = { ...before, copies: [...(before.copies ?? []), ...Object.keys(uncopied.named)] }
    const file = withCarried(decided, uncopied.named, stillCount)
    if (election.papers) return ticked(withClerkDecision(file, lineages, stillCount), agreed)
    if (!stillCount) return file
    const names = new Set([...file.unclear, ...uncopied.unclear, ...unclear])
    return { ...ticked(file, [...matched, ...agreed]), unclear: [...names] }
  })
}

/** Notes whether earlier paper ballots count in some copies. `named` has the number of their voters. */
function withCarried(
  file: PaperFile,
  named: Readonly<Record<string, number>>,
  stillCount: boolean,
): PaperFile {
  const others = Object.entries(file.carried ?? {}).filter(([uuid]) => !(uuid in named))
  return { ...file, carried: { ...Object.fromEntries(others), ...(stillCount && named) } }
}

/**
 * Records the answer that came with the signature under a copy's roll, and signs the strikes that the
 * registrars had agreed on in the original. If the copy takes no strikes yet, they become a task later.
 */
export async function settleEarlierPaper(
  desk: Desk,
  uuid: string,
  stillCount: boolean,
  session: ApprovedSession,
): Promise<void> {
  desk.network!.forgetAll()
  const { record: copy } = await session.client.election(uuid)
  const home = (await loadElection(desk, await fetchVotersHome(desk, copy)))!
  // The copy has no place among the ballot papers before its roll is accepted.
  const originals = (await readOriginals(session.client, copy)).map(({ record }) => record).reverse()

  const paper = paperFileOf(home.folder)
  await paper.change((before) => {
    const others = (before.copies ?? []).filter((id) => id !== uuid)
    const file = withCarried(
      { ...before, copies: stillCount ? others : [...others, uuid] },
      { [uuid]: namedIn(originals[0]!) },
      stillCount,
    )
    return home.papers && !stillCount ? withClerkDecision(file, [[copy, ...originals]], false) : file
  })

  if (!stillCount || !canStrikeVotersOff(copy)) return
  await carryOver(desk, home, true, uuid)
  const agreed = new Set((await findUncarriedTicks(desk, home, copy))?.map(tickOf))
  const carried = waitingIn(await paper.read()).filter((tick) => agreed.has(tickOf(tick)))
  // A tick is for all ballot papers, but the clerk has approved no new strike outside the copy.
  const unapproved = new Set(
    await fetchUnstruck(
      desk,
      home,
      carried,
      (record) => canStrikeVotersOff(record) && !isCorrectedElectionCopy(record),
    ),
  )
  const ticks = carried.filter((tick) => !unapproved.has(tick))
  if (ticks.length === 0) return

  const boxes = await loadBoxes(home)
  const strikes = await planStrikes(
    session,
    boxes,
    ticks.map((tick) => paperVoterOf(tick)),
  )
  const plan = { ...strikes, ticks, unchecked: new Set<KnownVoter>(), needsTrust: false }
  await signTicks(home, coveredBy(session.approved, plan), session)
}
