/**
 * Checks the register of an accepted roll without a list of voters, for a registrar who has lost its files.
 * A roll has no names, so only the fingerprint that a named maker has signed shows that none were swapped.
 */

import type { Member } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { personKey } from '../../importing/voters/directory.ts'
import {
  linesIn,
  type RegisterEntry,
  type RegisterFile,
  readRegisterFile,
} from '../../register/codes/register.ts'
import { asAccepted, type RollFile, readRoll } from '../../register/codes/roll.ts'
import { compareSpares, isAsMakerSigned } from '../../register/codes/signed-roll.ts'
import type { RollPaths } from '../../register/rolls/series/registers.ts'
import { hasOneLineEach, withFingerprint } from './maker.ts'

export interface AcceptedRegister {
  readonly roll: RollFile
  readonly lines: readonly RegisterEntry[]
  /** `signed`: the roll's signatures cover this register. `sealed`: the holder of the codes has written it. */
  readonly proof: 'signed' | 'sealed' | 'none'
}

/** Fails unless the files have the election's accepted roll, and one line for each of its credentials. */
export async function checkAcceptedRegister({ record }: Member, files: RollPaths): Promise<AcceptedRegister> {
  const { uuid } = record.draft
  const roll = asAccepted(await readRoll(files.roll), record)
  if (!equalBytes(roll.hash, record.roll!.hash)) throw unsignedRefusal(uuid)

  const register = await loadRollRegister(uuid, roll, files.register)
  const lines = linesIn(register)
  if (!provisionsOf(record).maker) return { roll, lines, proof: register.hasSeal ? 'sealed' : 'none' }
  if (!isAsMakerSigned(record, withFingerprint(roll, uuid, [register]))) throw unsignedRefusal(uuid)
  return { roll, lines, proof: 'signed' }
}

/** Checks the register of all voters of a series. Its roll is never published, so the papers vouch for it. */
export async function checkJointRegister(
  id: string,
  files: RollPaths,
  papers: readonly AcceptedRegister[],
): Promise<Omit<AcceptedRegister, 'proof'>> {
  const roll = await readRoll(files.roll)
  const lines = linesIn(await loadRollRegister(id, roll, files.register))
  const people = setOf(lines, personKey)
  const hasAll = papers.every((paper) => paper.lines.every((line) => people.has(personKey(line))))
  if (!hasAll || people.size < lines.length) throw unsignedRefusal(id)
  return { roll, lines }
}

async function loadRollRegister(uuid: string, roll: RollFile, path: string): Promise<RegisterFile> {
  const register = await readRegisterFile(uuid, path)
  const lines = linesIn(register)
  if (lines.some(({ isSecret }) => isSecret))
    throw new Refusal('register-secret', say.roll.errors.secretRegister)

  if (!hasOneLineEach(lines, roll) || (register.hasSeal && register.proven()?.uuid !== uuid))
    throw unsignedRefusal(uuid)
  compareSpares(roll, [register])
  return register
}

function unsignedRefusal(election: string): Refusal {
  return new Refusal('register-unsigned', say.roll.errors.unsigned({ election }))
}
