/**
 * Writes and checks a register's `seal` column. One cell in that column holds the seal, which is a proof that
 * the register's author knows the private credentials. The seal is needed because the chain cannot show who
 * made a roll: a roll is public, so any registrar can publish it.
 *
 * Remaining risks (docs/security/risks.md):
 * - Registers of log-ins never have a seal. If the draft names no maker, a registrar can substitute its own
 *   codes for log-ins. For an exchange, the clerk's desk warns of a wrong roll only after signing.
 * - If a roll falsely claims to have weights, paper totals are no longer compared with the number of paper
 *   ballots.
 * - A hostile register can exhaust memory. The clerk must then restart without it.
 */
import { fromBase64, toBase64 } from '../../../../core/base/bytes.ts'
import { credentialSecret } from '../../../../core/election/voters/credentials.ts'
import {
  createSeal,
  type SealedLine,
  type SealedRegister,
  sealFingerprint,
  verifySeal,
} from '../../../../core/election/voters/seal.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { type ListedPerson, personKey } from '../../importing/voters/directory.ts'

/** The heading of the register column that holds the seal. */
export const SEAL_COLUMN = 'seal'

/** Matches a seal: the election's uuid, whether the roll has weights, the roll's digest, and the proof. */
const CELL = /^seal:([^:]+):([01]):([\da-f]{64}):([^:]+)$/

/** The roll that a sealed register was made for. */
export type SealedFor = Omit<SealedRegister, 'lines'>

/**
 * Returns the data that a seal covers for one line of a register: the credential, name, voter number and
 * e-mail address.
 */
export function sealedLine(person: ListedPerson, credential: Uint8Array): SealedLine {
  return { credential, owner: personKey(person) }
}

/**
 * Creates a register's seal and returns it as the text of a cell. `credentials` are the private credentials,
 * in the order of the register's lines.
 */
export function sealCell(register: SealedRegister, credentials: readonly string[]): string {
  const { uuid, isWeighted, roll } = register
  const seal = createSeal(register, (i) => credentialSecret(uuid, credentials[i]!), systemRandom)
  return `seal:${uuid}:${Number(isWeighted)}:${roll}:${toBase64(seal)}`
}

/** Returns the election and roll that a seal names, if `cell` is a valid seal of these lines. */
export function openSeal(lines: readonly SealedLine[], cell: string): SealedFor | undefined {
  const { seal, ...sealedFor } = partsOf(cell)
  return seal !== undefined && verifySeal({ ...sealedFor, lines }, seal) ? sealedFor : undefined
}

/** Returns the election that a seal names, without verifying the seal. */
export function uuidInSeal(cell: string): string {
  return partsOf(cell).uuid
}

/** Returns the fingerprint that signatures name, for lines and a cell that have passed {@link openSeal}. */
export function cellFingerprint(
  lines: readonly SealedLine[],
  cell: string,
  rollHash: Uint8Array,
): Uint8Array {
  const { seal, ...sealedFor } = partsOf(cell)
  return sealFingerprint({ ...sealedFor, lines }, seal!, rollHash)
}

function partsOf(cell: string): SealedFor & { readonly seal: Uint8Array | undefined } {
  const [, uuid = '', weighted, roll = '', proof = ''] = CELL.exec(cell) ?? []
  return { uuid, isWeighted: weighted === '1', roll, seal: fromBase64(proof) }
}
