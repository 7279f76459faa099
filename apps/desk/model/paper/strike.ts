/** Gives the act `STRIKE` the voters who wait in this desk's list, and notes there who is signed. */

import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { without } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { ApprovedPlan } from '../../../office/acts/plan.ts'
import {
  isDraftOfCopy,
  planStrikes,
  type StrikePlan,
  signStrikes,
} from '../../../office/acts/strike/strike.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { takesPaperCodes } from '../../../office/register/turnout/paper-codes.ts'
import type { PaperVoter } from '../../../office/register/turnout/paper-voters.ts'
import { changePaperFile, type KnownVoter, loadPaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { type GroupSelection, provisionsIn, recordsIn, recordsOf } from '../members.ts'
import { loadRegisterElections } from './boxes.ts'
import { uncheckedAmong } from './checked.ts'
import { undecidedIn } from './copies.ts'
import { fetchUnfinished } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { unlapsedIn } from './status.ts'
import { waitingIn, withStrikesSent } from './ticks.ts'
import { withUnstrikesSeen } from './unstrike.ts'

export interface WaitingStrikes extends StrikePlan {
  /** The lines of the desk's list from which `voters` come. */
  readonly lines: readonly KnownVoter[]
  /** Whether an unchecked voter is not signed yet, so that the clerk must decide on it. */
  readonly needsTrust: boolean
}

/** Returns the record that says how far voting on paper is. A copy's draft holds up no other ballot paper. */
export function pollingRecord(election: GroupSelection): ElectionRecord | undefined {
  const record = election.slowest?.record
  return record && isDraftOfCopy(record) ? (recordsOf(election).find(canStrikeVotersOff) ?? record) : record
}

/** Whether the published election rules out paper ballots. */
export function hasNoPaper(election: GroupSelection): boolean {
  return provisionsIn(election).paper === false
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
export async function planWaitingStrikes(
  desk: Desk,
  election: DeskElection,
  isAgain = false,
): Promise<WaitingStrikes | undefined> {
  const file = await loadPaperFile(election)
  if (election.papers && undecidedIn(file, recordsOf(election)).length > 0) return undefined
  if (!isStrikeable(election.snapshot)) return undefined

  const unfinished = isAgain ? await fetchUnfinished(desk, election) : []
  const lines = waitingIn({ waiting: [...unfinished, ...file.waiting] })
  if (lines.length === 0) return undefined

  const people = await loadPaperPeople(election)
  const unchecked = new Set(uncheckedAmong(lines, people))
  const needsTrust = uncheckedAmong(waitingIn(file), people).length > 0
  const voters = lines.map((line) => paperVoterOf(line, unchecked.has(line)))

  const plan = await planStrikes(await desk.network!.client(), await loadRegisterElections(election), voters)
  return { ...plan, isFirst: plan.isFirst && !lines.some(({ source }) => source), lines, needsTrust }
}

export function paperVoterOf(voter: KnownVoter, isUnconfirmed = false): PaperVoter {
  return {
    name: voter.name,
    label: labelOf(voter),
    credential: fromHex(voter.credential)!,
    ...(voter.code !== undefined && { isCode: true, station: voter.about }),
    isUnconfirmed,
    copies: voter.copies ?? {},
  }
}

/** Signs the strikes. A voter who is on no roll goes on waiting. */
export function signWaitingStrikes(
  election: DeskElection,
  plan: ApprovedPlan<WaitingStrikes>,
  session: SigningSession,
): Promise<unknown> {
  return signStrikes(plan, session, (outcomes) => {
    const leftOut = new Set(
      outcomes.flatMap((outcome) => outcome.leftOut).map(({ voter }) => toHex(voter.credential)),
    )

    // A signature lapses with the first one under its strike, and the record does not say which group has a voter.
    const lapses = unlapsedIn(recordsIn(outcomes)).map(({ lapsesAt }) => lapsesAt)
    const lapse = lapses.length > 0 && { lapsesAt: Math.min(...lapses) }
    const done = plan.lines
      .filter(({ credential }) => !leftOut.has(credential))
      .map((line) => ({ ...line, ...lapse }))
    return changePaperFile(election, (before) =>
      withUnstrikesSeen(withStrikesSent(before, done), plan.records),
    )
  })
}

/** Removes the lines that this desk cannot check. A checked line of the same voter stays. */
export async function removeUnchecked(election: DeskElection): Promise<void> {
  const people = await loadPaperPeople(election)
  await changePaperFile(election, (before) => {
    const gone = new Set(uncheckedAmong(before.waiting, people))
    return { ...before, waiting: without(before.waiting, gone) }
  })
}

/** Returns a voter's name, with what tells namesakes apart. */
export function labelOf({ name, about }: Pick<KnownVoter, 'name' | 'about'>): string {
  return about === '' ? name : `${name} (${about})`
}
