/** Signs the rolls that follow from the enrolment servers' evidence, or from the exchanges. */

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Member } from '../../../../client/group/member.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import type { ApprovedSession } from '../../../office/acts/plan.ts'
import { findExchangeGaps } from '../../../office/acts/roll/exchange-problems.ts'
import { retractOutdated, signIfOpen, signMadeRolls } from '../../../office/acts/roll/source-acts.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Problem } from '../../../office/base/diagnostics/problem.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { isFailure } from '../../../office/base/error.ts'
import { fetchMember } from '../../../office/network/queries/members.ts'
import { writeExchangedRoll } from '../../../office/register/rolls/exchange/roll.ts'
import { REGISTERS_FILE } from '../../../office/register/rolls/series/registers.ts'
import {
  type CountedEvidence,
  evidenceFolder,
  loadRollHashes,
  type MadeRoll,
  rollPath,
} from '../../store/enrolment.ts'
import { fileIn } from '../../store/files.ts'
import { valueIn } from '../failures.ts'
import type { DeskElection } from '../load-election.ts'
import { heldExchanges } from '../tasks/enrolment.ts'
import { loadVoters, viewList } from '../voters/list.ts'
import { findOverlap, otherGroups } from './other-groups.ts'
import { isRegisterStored, storeEnrolmentRegister } from './registers.ts'

/** The clerk's answers in the form. */
interface Answers {
  /** Whether the clerk has stated that no more files will come. */
  readonly isComplete: boolean
  /** Whether the clerk accepts that the named people are on the rolls of two groups. */
  readonly allowsTwice: boolean
}

/**
 * Signs each roll that has no person in common with another group's roll. If signing one roll fails, the
 * remaining rolls are still signed before the error is thrown.
 *
 * A roll might be skipped only because it overlaps an outdated roll that this registrar signed for another
 * group. Signing that group's new roll withdraws the old signature. So the skipped rolls are retried after
 * each pass that signs a roll.
 */
export async function signAll(
  election: DeskElection,
  counted: CountedEvidence,
  { isComplete, allowsTwice }: Answers,
  session: ApprovedSession,
): Promise<void> {
  if (election.papers) return signPapers(election, counted, session)

  /**
   * Signs one roll. Returns false if the roll is skipped because it overlaps, or might overlap, another
   * group's roll.
   */
  const sign = async (roll: MadeRoll): Promise<boolean> => {
    const others = await mapAsync(otherGroups(election, roll), ({ uuid }) =>
      fetchMember(session.client, uuid),
    )
    const { twice, isUnknown } = await findOverlap(election, counted, roll, others)
    if ((twice.length > 0 && !allowsTwice) || (isUnknown && !isComplete)) return false

    if (!(await isRegisterStored(election.folder, counted, roll)))
      await storeEnrolmentRegister(election.folder, counted, roll)
    await signIfOpen(session, roll.election, rollPath(election.folder, counted, roll))
    return true
  }

  const failures: unknown[] = []
  const left = new Set(counted.rolls.filter((roll) => !isSpare(election, roll)))
  let before: number
  do {
    before = left.size
    for (const roll of left) {
      try {
        if (!(await sign(roll))) continue
      } catch (error) {
        if (isFailure(error, 'interrupted')) throw error
        failures.push(error)
      }
      left.delete(roll)
    }
  } while (left.size < before)

  if (failures.length > 0) throw failures[0]
}

/** Signs the rolls of all ballot papers, after the same checks as the command's. */
async function signPapers(
  { uuid, folder, progress }: DeskElection,
  counted: CountedEvidence,
  session: ApprovedSession,
): Promise<void> {
  const hasAccepted = await retractOutdated(session, uuid, await loadRollHashes(folder, counted))
  const store = (): Promise<void> => storeEnrolmentRegister(folder, counted, counted.rolls[0]!)
  if (!hasAccepted) await store()

  const list = await loadVoters(folder, progress.voters!)
  const file = join(evidenceFolder(folder), counted.lists, REGISTERS_FILE)
  // The clerk has seen who has not enrolled, and this desk has made the registers itself.
  await signMadeRolls(session, uuid, file, {
    publishes: true,
    list,
    missing: 'omit',
    seen: ['omitted', 'unsealed'],
  })
  await store()
}

/**
 * Whether a roll belongs to a reserve exchange that is not needed yet. Such a roll must not be signed,
 * because both the reserve and the first exchange would then be decrypted. Comparing the two results would
 * reveal the credentials of voters who took part in only one exchange.
 */
function isSpare({ uuid, snapshot }: DeskElection, roll: MadeRoll): boolean {
  if (roll.election === uuid) return false
  const isOfRoll = (member: Member): boolean => member.uuid === roll.election
  const exchange = snapshot.exchanges?.find(isOfRoll)
  // Do not sign while the exchanges are unknown. Both this check and the check for overlaps between groups
  // need them.
  if (exchange === undefined) throw new Refusal('no-peer', say.exchanges.unknown)
  const isReserve = exchangeIn(exchange.questions)?.isReserve === true
  return isReserve && !heldExchanges(snapshot).some(isOfRoll)
}

/** Computes the election's roll from its exchanges, and signs it. The clerk has agreed to skip abandoned ones. */
export async function signExchanged(
  { uuid, folder, progress }: DeskElection,
  session: ApprovedSession,
): Promise<void> {
  const out = fileIn(folder.path, 'exchanged')
  await rm(out, { recursive: true, force: true })

  const list = progress.voters && (await loadVoters(folder, progress.voters))
  const { file } = await writeExchangedRoll(
    session.client,
    uuid,
    { list, out, withoutAbandoned: true },
    session.reporter,
  )
  await signIfOpen(session, uuid, file, list?.voters)
}

/** Compares the election's exchanges with this desk's list. `rolls` are those that the clerk is about to sign. */
export async function loadExchangeGaps(
  { snapshot, folder, progress, members }: DeskElection,
  rolls?: readonly MadeRoll[],
): Promise<readonly Problem[]> {
  if (!snapshot.exchanges?.length) return []
  const list = progress.voters && (await viewList(folder, progress.voters)).list
  return findExchangeGaps(members[0]!, snapshot.exchanges, valueIn(list)?.voters ?? [], rolls)
}
