/**
 * Stores the registers of the rolls that were made from enrolment evidence. The desk needs them to strike off
 * people who vote on paper.
 *
 * Once this registrar has signed a roll, its register no longer changes. If only other registrars have signed
 * the roll, each new evidence file updates the register. The reason is that a new file can reveal the true
 * owner of a key: a different person, who logged in with that key earlier.
 */

import { existsSync } from 'node:fs'
import { cp, mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { equalBytes, fromHex } from '../../../../core/base/bytes.ts'
import { createDirectoryAtomically } from '../../../../node/system/files/durable-folders.ts'
import { replaceFileAtomically } from '../../../../node/system/files/durable-writes.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../../../office/base/limits.ts'
import { codesIn } from '../../../office/register/codes/forget.ts'
import { readRoll } from '../../../office/register/codes/roll.ts'
import { type ElectionFolder, storedRegisterPath } from '../../store/election.ts'
import {
  type CountedEvidence,
  evidenceFolder,
  findMatchingRolls,
  loadCounted,
  loadRollHashes,
  type MadeRoll,
  registerPath,
  rollPath,
} from '../../store/enrolment.ts'
import { ifExists } from '../../store/small-files.ts'
import type { DeskElection } from '../desk-election.ts'
import { noteRolls } from '../members.ts'
import { acceptedRolls } from '../tasks/enrolment.ts'

/** The rolls that the network has accepted. */
interface Accepted {
  /** The hashes of the accepted rolls in hexadecimal, keyed by election uuid. */
  readonly accepted: ReadonlyMap<string, string>
  /** The uuids of the elections whose accepted roll this registrar has signed. */
  readonly signed: readonly string[]
}

/**
 * Stores the register of each roll in `counted` that the network has accepted. If this registrar has signed a
 * roll and its register is already stored, that register is left unchanged.
 */
export async function storeEnrolmentRegisters(
  folder: ElectionFolder,
  counted: CountedEvidence,
  { accepted, signed }: Accepted,
): Promise<void> {
  const matching = await findMatchingRolls(folder, counted, accepted)
  // The registers of ballot papers are stored together, so they must fit all accepted rolls.
  if (isOfPapers(counted) && matching.length < accepted.size) return
  const own = matching.filter(({ election }) => signed.includes(election))
  for (const roll of isOfPapers(counted) ? [...own, ...matching].slice(0, 1) : matching) {
    const isFixed = signed.includes(roll.election) && (await isRegisterStored(folder, counted, roll))
    if (!isFixed) await storeEnrolmentRegister(folder, counted, roll)
  }
}

function isOfPapers({ isExchange, rolls }: CountedEvidence): boolean {
  return !isExchange && rolls.length > 1
}

/** Stores the register of a roll, and replaces any register that was stored before. */
export async function storeEnrolmentRegister(
  folder: ElectionFolder,
  counted: CountedEvidence,
  roll: MadeRoll,
): Promise<void> {
  if (counted.isExchange) {
    const { hash } = await readRoll(rollPath(folder, counted, roll))
    const register = await readInput(registerPath(folder, counted, roll), CREDENTIALS_BYTES_MAX)
    // It needs no encryption, and so no key, because it follows from the plain evidence.
    return replaceFileAtomically(storedRegisterPath(folder, hash), register, 0o600)
  }

  // If the election has no exchange, copy the roll and its register into the `credentials` folder. Never
  // overwrite voting codes in that folder.
  if ((await codesIn(folder.credentials)).length > 0) return
  await rm(folder.credentials, { recursive: true, force: true })
  await createDirectoryAtomically(folder.credentials, 'file-exists', async (out) => {
    await mkdir(out, { recursive: true })
    await cp(join(evidenceFolder(folder), counted.lists), out, { recursive: true })
  })
  if (!isOfPapers(counted)) return

  const [whole, ...papers] = [...(await loadRollHashes(folder, counted))].map(
    ([uuid, hash]) => [uuid, fromHex(hash)!] as const,
  )
  await noteRolls(folder, whole![1], new Map(papers), true)
}

/** Whether this desk has stored a register of the roll. */
export async function isRegisterStored(
  folder: ElectionFolder,
  counted: CountedEvidence,
  roll: MadeRoll,
): Promise<boolean> {
  const { hash } = await readRoll(rollPath(folder, counted, roll))
  if (counted.isExchange) return existsSync(storedRegisterPath(folder, hash))
  const path = ifExists(
    join(folder.credentials, roll.election === folder.uuid ? '' : roll.election, 'roll.json'),
  )
  return path !== undefined && equalBytes((await readRoll(path)).hash, hash)
}

/**
 * Maps the uuid of each exchange that has an accepted roll to the path of that roll's register. Leaves out an
 * exchange if this desk does not have the register.
 */
export async function findAcceptedRegisters({
  folder,
  snapshot,
}: DeskElection): Promise<ReadonlyMap<string, string>> {
  const accepted = acceptedRolls(snapshot)
  const counted = await loadCounted(folder)
  const matching = counted === undefined ? [] : await findMatchingRolls(folder, counted, accepted)

  const registers = new Map<string, string>()
  for (const [election, hash] of accepted) {
    const roll = matching.find((made) => made.election === election)
    const path =
      ifExists(storedRegisterPath(folder, fromHex(hash)!)) ??
      ifExists(roll && registerPath(folder, counted!, roll))
    if (path) registers.set(election, path)
  }
  return registers
}
