/** Signs the rolls that were made from the enrolment desks' evidence. */

import type { ElectionWithCeremony } from '../../../../client/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import { type ElectionRecord, isVoid } from '../../../../core/ledger/index.ts'
import { isFailure, OfficeError } from '../../../office/error.ts'
import { warn } from '../../../office/message.ts'
import { withNetwork } from '../../../office/network.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { readRoll } from '../../../office/voters/roll.ts'
import { publishRollFile, signRollFile } from '../../../office/voters/roll-signing.ts'
import type { PageRequest } from '../../pages/page.ts'
import { signingOptions } from '../../store/keys.ts'
import type { DeskElection } from '../situation.ts'
import { heldExchanges } from '../tasks/enrolment.ts'
import { type Counted, type MadeRoll, rollPath } from './counted.ts'
import { otherGroups, overlapOf } from './other-groups.ts'
import { isKept, keepRegister } from './registers.ts'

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
  request: PageRequest,
  election: DeskElection,
  counted: Counted,
  { isComplete, allowsTwice }: Answers,
  prompter: Prompter,
): Promise<void> {
  const readAgain = async ({ draft }: ElectionRecord): Promise<ElectionRecord> =>
    withNetwork(
      request.network!.options,
      prompter,
      async ({ client }) => (await client.election(draft.uuid)).record,
    )
  /**
   * Signs one roll. Returns false if the roll is skipped because it overlaps, or might overlap, another
   * group's roll.
   */
  const sign = async (roll: MadeRoll): Promise<boolean> => {
    const others = await Promise.all(otherGroups(election, roll).map(readAgain))
    const { twice, isUnknown } = await overlapOf(election, counted, roll, others)
    if ((twice.length > 0 && !allowsTwice) || (isUnknown && !isComplete)) return false
    if (!(await isKept(election.folder, counted, roll))) await keepRegister(election.folder, counted, roll)
    await signOnce(request, roll.election, rollPath(election.folder, counted, roll), prompter)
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

/**
 * Whether a roll belongs to a reserve exchange that is not needed yet. Such a roll must not be signed,
 * because both the reserve and the first exchange would then be decrypted. Comparing the two results would
 * reveal the credentials of voters who took part in only one exchange.
 */
function isSpare({ uuid, situation }: DeskElection, roll: MadeRoll): boolean {
  if (roll.election === uuid) return false
  const isIt = ({ record }: ElectionWithCeremony): boolean => record.draft.uuid === roll.election
  const exchange = situation.exchanges?.find(isIt)
  // Do not sign while the exchanges are unknown. Both this check and the check for overlaps between groups
  // need them.
  if (exchange === undefined)
    throw new OfficeError('no-peer', 'the network has not said which exchanges there are; try again')
  const isReserve = exchangeIn(exchange.record.draft.questions)?.isReserve === true
  return isReserve && !heldExchanges(situation).some(isIt)
}

/**
 * Signs a roll, publishing it first if it is not on the network yet. Does nothing if the network has already
 * accepted a roll, or if the exchange was abandoned.
 */
export async function signOnce(
  request: PageRequest,
  uuid: string,
  file: string,
  prompter: Prompter,
): Promise<void> {
  const { network } = request
  const { hash } = await readRoll(file)
  const { record } = await withNetwork(
    network!.options,
    prompter,
    async ({ client }) => await client.election(uuid),
  )
  if (record.roll !== undefined && toHex(record.roll.hash) !== toHex(hash))
    warn(prompter, (t) => t.otherListAccepted({ election: uuid }))
  if (record.roll !== undefined || isVoid(record)) return
  const isThere = record.rolls.some((one) => toHex(one.hash) === toHex(hash) && one.received === one.chunks)
  // Signing a reserve's roll is safe here, because `signAll` has left out the reserves that are not needed.
  const choices = { withoutAbandoned: true, earlyReserve: 'sign' } as const
  const options = { ...signingOptions(request, 'registrar'), ...choices }
  try {
    await (isThere ? signRollFile : publishRollFile)(uuid, file, options, prompter)
  } finally {
    network!.forget(uuid)
  }
}
