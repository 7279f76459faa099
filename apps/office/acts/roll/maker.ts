/**
 * Checks the roll of a draft that names the maker of its codes (core/ledger/roll/maker.ts). A signature there
 * vouches for a register. So the fingerprint comes from a register that the signer has compared or made,
 * never from the chain, and no option skips that.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { rollEntries } from '../../../../core/election/voters/roll.ts'
import { rollDigest } from '../../../../core/election/voters/seal.ts'
import { MAX_ROLL_REPLACEMENTS } from '../../../../core/ledger/limits.ts'
import { isNamedCodeMaker, lacksMakerSignature, MAKER_SEAT } from '../../../../core/ledger/record/maker.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { say } from '../../base/diagnostics/message.ts'
import { listProblems, type Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { pollRecord } from '../../network/transactions.ts'
import { credentialsIn } from '../../register/codes/credentials-file.ts'
import {
  linesIn,
  type RegisterEntry,
  type RegisterFile,
  readRegisterFile,
} from '../../register/codes/register.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import type { SealedFor } from '../../register/codes/seal.ts'
import { isAsMakerSigned } from '../../register/codes/signed-roll.ts'
import { otherMakerRefusal } from './checks.ts'
import { rollStatusOf } from './roll-transactions.ts'

const { errors } = say.roll

/** An election that names a maker, and what a registrar is about to do in it. */
export interface MakersElection {
  readonly client: Client
  readonly record: ElectionRecord
  /** Undefined if the roll is only checked. */
  readonly registrar: Uint8Array | undefined
  /** The id of the series, if the election is one of its ballot papers and no copy. */
  readonly series: string | undefined
}

/** Adds its register's fingerprint to a roll. Fails unless one register is sealed for exactly this roll. */
export function withFingerprint(roll: RollFile, uuid: string, registers: readonly RegisterFile[]): RollFile {
  const register = registers.length === 1 ? registers[0] : undefined
  const sealed = register?.proven()
  if (
    register &&
    sealed?.uuid === uuid &&
    isSealedRoll(sealed, roll) &&
    hasOneLineEach(linesIn(register), roll)
  )
    return { ...roll, fingerprint: register.fingerprint(roll.hash)! }
  throw new Refusal('register-unsealed', errors.unsealed({ election: uuid }))
}

/** Whether a register has exactly one line for each entry of a roll. */
export function hasOneLineEach(lines: readonly RegisterEntry[], roll: RollFile): boolean {
  const listed = setOf(lines, (line) => toHex(line.credentialOf()))
  return (
    lines.length === roll.voters && rollEntries(roll).every(({ credential }) => listed.has(toHex(credential)))
  )
}

/** Fails unless a registrar may publish or sign this roll. `id` is the election or series that it names. */
export function requireMakerFirst(
  { record, registrar, series }: MakersElection,
  roll: RollFile,
  { id, publishes }: { readonly id: string; readonly publishes?: boolean | undefined },
): void {
  if (registrar === undefined || record.roll !== undefined) return

  // A new roll drops signatures. Papers that are signed one by one could end up with different codes.
  if (series !== undefined && id !== series) throw new Refusal('usage', errors.papersTogether({ id: series }))
  if (publishes && isNewRoll(record, roll) && rollsLeft(memberFor(record)) === 0)
    throw new Refusal('refused', errors.rollsUsed({ count: MAX_ROLL_REPLACEMENTS }))
}

/**
 * Returns a roll with the fingerprint of `register`, for a signer that has compared no register. Only the
 * maker may do without that, if the secret codes lie in the same `directory`.
 */
export async function withOwnRegister(
  { record, registrar, series }: MakersElection,
  roll: RollFile,
  directory: string,
  register: string,
): Promise<RollFile> {
  const { uuid } = record.draft
  if (registrar === undefined || roll.fingerprint !== undefined) return roll
  if (isNamedCodeMaker(record, registrar) && (await pathExists(await credentialsIn(directory))))
    return withFingerprint(roll, uuid, [await readRegisterFile(uuid, register)])
  throw new Refusal('usage', errors.coversRegister({ election: uuid }), series ? 'add-voters' : 'add-lists')
}

/** Fails unless the maker has signed the roll's register, or is about to sign it. */
export async function requireMakersRegister(
  { client, record, registrar }: MakersElection,
  roll: RollFile,
): Promise<void> {
  if (roll.fingerprint === undefined) return
  if (record.roll === undefined) {
    const isUnsigned = lacksMakerSignature(record) || isNewRoll(record, roll)
    if (registrar === undefined ? isUnsigned : isNamedCodeMaker(record, registrar)) return
  }

  // The maker's signature follows its roll, and may not have reached these peers yet.
  const now = lacksMakerSignature(record)
    ? await pollRecord(client, record.draft.uuid, (latest) => !lacksMakerSignature(latest))
    : record

  if (lacksMakerSignature(now))
    throw otherMakerRefusal(memberFor(record), { genesis: await client.genesis() })
  if (isAsMakerSigned(now, roll)) return
  throw new Refusal('register-differs', errors.otherRegister)
}

/** Whether the maker has not begun to publish this roll, or has replaced it. */
function isNewRoll({ roll, rolls }: ElectionRecord, { hash }: Pick<RollFile, 'hash'>): boolean {
  return roll === undefined && !rolls.some((begun) => equalBytes(begun.hash, hash))
}

/** Counts the rolls that the maker's seat can still begin. */
export function rollsLeft({ record }: Member): number {
  return 1 + MAX_ROLL_REPLACEMENTS - record.safeguards!.rollSteps[MAKER_SEAT]!
}

/** Returns what a maker must know before it signs these rolls. Without a `roll`, it makes new codes. */
export function replacementProblems(
  rolls: readonly { readonly member: Member; readonly roll?: RollFile }[],
): readonly Problem[] {
  const open = rolls.filter(({ member }) => member.terms.maker && member.roll === undefined)
  const replaced = open.filter(
    ({ member, roll }) => !roll || !rollStatusOf(member.record, roll)?.signers.length,
  )

  const dropsSignatures = replaced.some(({ member }) =>
    member.pendingRolls.some(({ signers }) => signers.length > 1),
  )
  const isLast = open.some(
    ({ member, roll }) => rollsLeft(member) === 1 && (!roll || isNewRoll(member.record, roll)),
  )
  return listProblems({
    'signatures-lapse': dropsSignatures && say.maker.lapses,
    'last-roll': isLast && say.maker.lastRoll,
  })
}

/** Whether a seal names exactly this roll, in this form. */
export function isSealedRoll(sealed: Partial<SealedFor>, roll: RollFile): boolean {
  return sealed.isWeighted === roll.isWeighted && sealed.roll === rollDigest(rollEntries(roll))
}

/** Whether a registrar has signed an earlier roll of a named maker, and must sign the new one. */
export function hasSignedBefore({ record, terms }: Member, registrar: Uint8Array): boolean {
  return terms.maker === true && record.safeguards!.signatureSteps[registrarSeatOf(record, registrar)]! > 0
}
