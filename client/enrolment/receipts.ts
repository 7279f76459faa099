/**
 * The bytes that enrolment desks and registrars sign. Desks and voters' devices share this code.
 *
 * A registrar signs the key of its desk for one election and until a date. With this key, the desk signs a
 * receipt for each entry that it stores. A voter who is missing on the roll shows the receipt.
 */
import { fromHex, utf8 } from '../../core/base/index.ts'
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, sha256Hex, verifySignature } from '../../core/crypto/index.ts'
import { webAddress } from '../../network/index.ts'
import { deskAddress } from './address.ts'
import type { DeskKey, EntryReceipt, HandedTicket } from './messages.ts'
import type { DeskFailure, DeskReceipt, HandedIn } from './types.ts'

/**
 * Returns the bytes that a registrar signs for the key of its desk. `network` is the network id in
 * hexadecimal, `election` the id (UUID) of the election whose roll is being made.
 */
export function deskKeyBytes(
  network: string,
  election: string,
  { publicKey, registrar, until }: Omit<DeskKey, 'signature'>,
): Uint8Array {
  return utf8(['psephos/enrolment-desk/1', network, election, publicKey, registrar, until].join('|'))
}

/** Returns the hash of an entry's tickets, in hexadecimal. Proofs and ballots have no line breaks. */
export function ticketsHash(tickets: readonly HandedTicket[]): string {
  const lines = tickets.map(({ election, credential, proof = '', ballot = '' }) =>
    [election, credential, proof, ballot].join('|'),
  )
  return sha256Hex(['psephos/tickets/1', ...lines].join('\n'))
}

/** Returns the bytes that a desk signs when it has stored an entry. */
export function receiptBytes(
  network: string,
  election: string,
  { tickets, time }: Pick<EntryReceipt, 'tickets' | 'time'>,
): Uint8Array {
  return utf8(['psephos/enrolment-receipt/1', network, election, tickets, time].join('|'))
}

/** The facts that a receipt is checked against. */
export interface ReceiptFacts {
  readonly network: string
  readonly election: string
  readonly tickets: readonly HandedTicket[]
  /** Public keys of the election's registrars, in hexadecimal. */
  readonly registrars: readonly string[]
}

/** Says why a receipt proves nothing; undefined if it is valid. */
export function receiptProblem(
  { tickets, time, key, signature }: EntryReceipt,
  { network, election, ...entry }: ReceiptFacts,
): string | undefined {
  if (tickets !== ticketsHash(entry.tickets)) return 'it is for other tickets'
  if (!entry.registrars.includes(key.registrar)) return 'its desk belongs to no registrar of this election'
  if (!isSigned(deskKeyBytes(network, election, key), key.signature, key.registrar))
    return 'no registrar has signed the key of its desk'
  if (time > key.until) return 'the key of its desk had expired'
  return isSigned(receiptBytes(network, election, { tickets, time }), signature, key.publicKey)
    ? undefined
    : 'its signature is wrong'
}

/** Counts the registrars behind verified receipts. One desk can answer under many addresses. */
export function registrarsIn(receipts: readonly DeskReceipt[]): number {
  return new Set(receipts.map(({ receipt }) => receipt.key.registrar)).size
}

/**
 * Returns the refusals that cast doubt on an entry although it has a majority of receipts. `desk` is where
 * the voter logged in. If the majority depends on the receipt of `desk`, all refusals but `unreachable`
 * count: `desk` may have obtained a second log-in for an entry of its own, and could form a majority with a
 * refusing desk. Otherwise a refusal counts only if `desk` says that it holds another entry of the person,
 * because an entry from an earlier log-in at a cheating desk can arrive just before the voter's. If a desk
 * supplied some of the addresses, pass the voter's own addresses as `named`. Only these count as other desks,
 * because a desk can list itself under a second address.
 */
export function doubtsIn(
  { receipts, refusals, needed }: HandedIn,
  desk: string,
  named?: readonly string[],
): readonly DeskFailure[] {
  const isNamed = (address: string): boolean => named?.some((one) => webAddress(one) === address) ?? true
  const others = receipts.filter((one) => isNamed(one.desk) && deskAddress(one.desk) !== deskAddress(desk))
  if (registrarsIn(others) < needed) return refusals.filter(({ code }) => code !== 'unreachable')
  return refusals.filter((one) => OTHER_ENTRY.has(one.code) && webAddress(one.desk) === deskAddress(desk))
}

/** Refusals of a desk that holds another entry of the person. */
const OTHER_ENTRY: ReadonlySet<DeskFailure['code']> = new Set(['log-in-used', 'newer-entry'])

/** Verifies a signature. Signature and key are in hexadecimal; returns false if either is malformed. */
export function isSigned(message: Uint8Array, signature: string, publicKey: string): boolean {
  const [signed, key] = [fromHex(signature, SIGNATURE_BYTES), fromHex(publicKey, PUBLIC_KEY_BYTES)]
  return signed !== undefined && key !== undefined && verifySignature(message, signed, key)
}
