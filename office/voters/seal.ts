/**
 * The column `seal` of a register. One of its cells proves that the holder of the private credentials wrote
 * the register. A roll is public and any registrar can publish it, so the chain does not show who that is.
 */
import { fromBase64, toBase64 } from '../../base/index.ts'
import { createSeal, credentialSecret, type SealedLine, verifySeal } from '../../election/index.ts'
import { systemRandom } from '../../node/random.ts'
import { type Person, personKey } from './directory.ts'

/** The heading of the column. */
export const SEAL_COLUMN = 'seal'

/** Keeps a spreadsheet program from taking the cell for a formula. */
const PREFIX = 'seal:'

/** Returns what a seal covers of a line: all by which a voter is found, in any spelling. */
export function sealedLine(person: Person, credential: Uint8Array): SealedLine {
  return { credential, owner: personKey(person) }
}

/** Returns the cell with the seal. `credentials` are the private ones, in the order of the lines. */
export function sealCell(uuid: string, lines: readonly SealedLine[], credentials: readonly string[]): string {
  return PREFIX + toBase64(createSeal(lines, (i) => credentialSecret(uuid, credentials[i]!), systemRandom))
}

/** Whether a cell has the seal of these lines. */
export function isSealOf(lines: readonly SealedLine[], cell: string): boolean {
  const seal = fromBase64(cell.slice(PREFIX.length))
  return seal !== undefined && verifySeal(lines, seal)
}

/** Says that nothing shows who wrote a register, and what to do. */
export function unprovenText(file: string): string {
  return (
    `NOT CHECKED: who wrote ${file}. It has no valid seal, so any registrar could have invented it, ` +
    'also the one that published the roll. Use it only if you made it yourself. Otherwise ask every other ' +
    'registrar who made the codes, and use it only if all name the one that gave it to you.'
  )
}
