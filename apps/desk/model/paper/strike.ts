/** Gives the act `STRIKE` the voters who wait in this desk's list, and notes there who is signed. */

import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { minOf, setOf } from '../../../../core/base/collections.ts'
import { canStrikeVotersOff, isDraft } from '../../../../core/ledger/record/status.ts'
import { type Offer, offerOf } from '../../../office/acts/offer.ts'
import { checkStrike } from '../../../office/acts/strike/standing.ts'
import { planStrikes, type StrikePlan } from '../../../office/acts/strike/strike.ts'
import type { GroupSelection } from '../../../office/network/queries/selection.ts'
import { takesPaperCodes } from '../../../office/register/turnout/paper-codes.ts'
import type { PaperVoter } from '../../../office/register/turnout/paper-voters.ts'
import { changePaperFile, type KnownVoter, loadPaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { loadRegisterElections } from './boxes.ts'
import { loadUncheckedTest } from './checked.ts'
import { undecidedIn } from './copies.ts'
import { fetchUnfinished } from './late.ts'
import { unlapsedIn } from './status.ts'
import { distinctVoters, waitingIn, withStrikesSent } from './ticks.ts'
import { withUnstrikesSeen } from './unstrike.ts'

export interface WaitingStrikes extends StrikePlan {
  /** Whether an unchecked voter is not signed yet, so that the clerk must decide on it. */
  readonly needsTrust: boolean
}

/** Returns the member that says how far voting on paper is. A copy's draft holds up no other ballot paper. */
export function pollingMember({ slowest, members }: GroupSelection): Member | undefined {
  return isDraft(slowest) && slowest!.corrects ? (members.find(canStrikeVotersOff) ?? slowest) : slowest
}

/** Whether the published election rules out paper ballots. */
export function hasNoPaper(election: GroupSelection): boolean {
  return election.slowest?.terms.paper === false
}

/** Whether the desk may take codes from voters' phones, from a scanner or from another registrar's file. */
export function takesCodes(election: GroupSelection): boolean {
  return election.members.every(takesPaperCodes)
}

/** Whether this desk's registrar can strike off voters now. */
export function isStrikeable(snapshot: DeskElection['snapshot']): boolean {
  return offerAt(checkStrike, snapshot).ok
}

/** Runs the check of an act about strikes for this desk's registrar. */
export function offerAt(check: typeof checkStrike, snapshot: DeskElection['snapshot']): Offer {
  return offerOf(() => check({ selected: snapshot.members }, snapshot))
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
  if (election.papers && undecidedIn(file, election.members).length > 0) return undefined
  if (!isStrikeable(election.snapshot)) return undefined

  const unfinished = isAgain ? await fetchUnfinished(desk, election) : []
  const lines = distinctVoters([...unfinished, ...file.waiting])
  if (lines.length === 0) return undefined

  const isUnchecked = await loadUncheckedTest(election)
  const needsTrust = waitingIn(file).some(isUnchecked)
  const plan = await planTicks(await desk.network!.client(), election, lines, isUnchecked)
  return { ...plan, isFirst: plan.isFirst && !lines.some(({ source }) => source), needsTrust }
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

/** Plans the strikes of these lines. Once they are final, the lines count as signed. A voter on no roll goes on waiting. */
export async function planTicks(
  client: Client,
  election: DeskElection,
  lines: readonly KnownVoter[],
  isUnchecked?: (voter: KnownVoter) => boolean,
): Promise<StrikePlan> {
  const voters = lines.map((line) => paperVoterOf(line, isUnchecked?.(line)))
  const plan = await planStrikes(client, await loadRegisterElections(election), voters)

  const onSent: StrikePlan['onSent'] = (outcomes) => {
    const leftOut = setOf(
      outcomes.flatMap((outcome) => outcome.leftOut),
      ({ voter }) => toHex(voter.credential),
    )
    // A signature lapses with the first one under its strike, and the network does not say which group has a voter.
    const lapsesAt = minOf(unlapsedIn(outcomes.map(({ member }) => member)), (group) => group.lapsesAt)
    const lapse = lapsesAt < Infinity && { lapsesAt }
    const done = lines
      .filter(({ credential }) => !leftOut.has(credential))
      .map((line) => ({ ...line, ...lapse }))
    return changePaperFile(election, (before) =>
      withUnstrikesSeen(withStrikesSent(before, done), plan.members),
    )
  }
  return { ...plan, onSent }
}

/** Removes the lines that this desk cannot check. A checked line of the same voter stays. */
export async function removeUnchecked(election: DeskElection): Promise<void> {
  const isUnchecked = await loadUncheckedTest(election)
  await changePaperFile(election, (file) => ({
    ...file,
    waiting: file.waiting.filter((line) => !isUnchecked(line)),
  }))
}

/** Returns a voter's name, with what tells namesakes apart. */
export function labelOf({ name, about }: Pick<KnownVoter, 'name' | 'about'>): string {
  return about === '' ? name : `${name} (${about})`
}
