/** Strikes off the voters who are ticked off at this desk. An interrupted run can be repeated. */

import { reconciliationOf } from '../../../../client/index.ts'
import { fromHex, toHex } from '../../../../core/base/index.ts'
import { canStrikeVotersOff, type ElectionRecord, provisionsOf } from '../../../../core/ledger/index.ts'
import {
  type ApprovedPlan,
  isDraftOfCopy,
  planStrikeRetraction,
  planStrikes,
  requireAllStruck,
  type StrikeOutcome,
  type StrikePlan,
  sendStrikePlan,
} from '../../../office/acts/index.ts'
import { OfficeError } from '../../../office/base/index.ts'
import type { SigningSession } from '../../../office/network/index.ts'
import { type PaperVoter, takesPaperCodes } from '../../../office/register/index.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { type GroupSelection, recordsIn, recordsOf } from '../members.ts'
import { loadBoxes } from './boxes.ts'
import { uncheckedAmong } from './checked.ts'
import { undecidedIn } from './copies.ts'
import { fetchUnfinished } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { unlapsedIn } from './status.ts'
import { unsigned, waitingIn, withStrikesSent } from './ticks.ts'
import { withUnstrikesSeen } from './unstrike.ts'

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
export async function planStrikesOfTicks(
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
  const outcomes = await sendStrikePlan(plan, session)
  const isMade = ({ record, lists }: StrikeOutcome, i: number): boolean =>
    lists === 0 && struckIn(record) > struckIn(plan.records[i]!)
  if (outcomes.some(isMade)) throw new OfficeError('change-made', 'it is too late: the voter is struck off')
  await paperFileOf(election.folder).change((before) => unsigned(before, [voter]))
}

function struckIn(record: ElectionRecord): number {
  return reconciliationOf(record).struckOff
}

/** Signs the strikes. A voter who is on no roll stays ticked off. */
export async function signStrikesOfTicks(
  election: DeskElection,
  plan: ApprovedPlan<TicksPlan>,
  session: SigningSession,
): Promise<void> {
  const struck = await sendStrikePlan(plan, session)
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
    withUnstrikesSeen(withStrikesSent(before, done), plan.records),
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

/** Returns a voter's name, with what tells namesakes apart. */
export function labelOf({ name, about }: KnownVoter): string {
  return about === '' ? name : `${name} (${about})`
}
