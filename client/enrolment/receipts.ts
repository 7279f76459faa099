/**
 * Defines the bytes that enrolment servers and registrars sign. The servers and voters' devices share this
 * code.
 *
 * A registrar signs its server's key. That signature is valid for one election and has an expiry date. The
 * server uses its key to sign a receipt for each entry that it stores. A voter who is missing from the roll
 * can show the receipt as evidence.
 */

import { fromHex, utf8 } from '../../core/base/bytes.ts'
import { countDistinct } from '../../core/base/lists.ts'
import { sha256Hex } from '../../core/crypto/hash.ts'
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, verifySignature } from '../../core/crypto/signatures.ts'
import { normaliseWebAddress } from '../../network/http/requests.ts'
import type { DeskFailure, DeskReceipt, HandedIn } from '../api/enrolment.ts'
import type { DeskKey, EntryReceipt, HandedTicket } from '../api/enrolment-messages.ts'
import { enrolmentServerAddress } from './address.ts'

/**
 * Returns the bytes that a registrar signs to authorise its enrolment server's key. `network` is the network
 * id in hexadecimal. `election` is the id (UUID) of the election that voters enrol for.
 */
export function serverKeyBytes(
  network: string,
  election: string,
  { publicKey, registrar, until }: Omit<DeskKey, 'signature'>,
): Uint8Array {
  return utf8(['psephos/enrolment-desk/1', network, election, publicKey, registrar, until].join('|'))
}

/**
 * Returns the hash of an entry's tickets, in hexadecimal. A line break is a safe separator, because proofs
 * and ballots contain no line break.
 */
export function ticketsHash(tickets: readonly HandedTicket[]): string {
  const lines = tickets.map(({ election, credential, proof = '', ballot = '' }) =>
    [election, credential, proof, ballot].join('|'),
  )
  return sha256Hex(['psephos/tickets/1', ...lines].join('\n'))
}

/** Returns the bytes that an enrolment server signs when it has stored an entry. */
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

/** Returns the reason why a receipt is invalid, or undefined if the receipt is valid. */
export function receiptError(
  { tickets, time, key, signature }: EntryReceipt,
  { network, election, ...entry }: ReceiptFacts,
): string | undefined {
  if (tickets !== ticketsHash(entry.tickets)) return 'it is for other tickets'
  if (!entry.registrars.includes(key.registrar)) return 'its server belongs to no registrar of this election'
  if (!isSigned(serverKeyBytes(network, election, key), key.signature, key.registrar))
    return 'no registrar has signed the key of its server'
  if (time > key.until) return 'the key of its server had expired'
  return isSigned(receiptBytes(network, election, { tickets, time }), signature, key.publicKey)
    ? undefined
    : 'its signature is wrong'
}

/**
 * Counts the distinct registrars behind these verified receipts. Counting server addresses would be wrong,
 * because one enrolment server can answer at many addresses.
 */
export function registrarsIn(receipts: readonly DeskReceipt[]): number {
  return countDistinct(receipts, ({ receipt }) => receipt.key.registrar)
}

/**
 * Returns the refusals that cast doubt on an entry even though a majority of registrars gave receipts. `desk`
 * is the enrolment server at which the voter logged in.
 *
 * - If there is no majority without the receipt from `desk`, returns every refusal except `unreachable`. The
 *   risk is that `desk` obtained a second log-in from the voter and used it for a forged entry. `desk` and a
 *   server that refused the real entry could then form a majority for the forged one.
 * - If the other servers form a majority on their own, returns a refusal only if `desk` itself reports
 *   another entry for the same person. The same report from any other server is ignored, because a cheating
 *   server can provoke it by submitting an entry from an earlier log-in just before the voter's entry
 *   arrives.
 *
 * If some server addresses came from a server and not from the voter, pass the voter's addresses as `named`.
 * Only those then count as other servers, because a server can list itself under a second address.
 */
export function warningsIn(
  { receipts, refusals, needed }: HandedIn,
  desk: string,
  named?: readonly string[],
): readonly DeskFailure[] {
  const isNamed = (address: string): boolean =>
    named?.some((namedDesk) => normaliseWebAddress(namedDesk) === address) ?? true
  const others = receipts.filter(
    (receipt) =>
      isNamed(receipt.desk) && enrolmentServerAddress(receipt.desk) !== enrolmentServerAddress(desk),
  )
  if (registrarsIn(others) < needed) return refusals.filter(({ code }) => code !== 'unreachable')

  return refusals.filter(
    (refusal) =>
      OTHER_ENTRY.has(refusal.code) && normaliseWebAddress(refusal.desk) === enrolmentServerAddress(desk),
  )
}

/** The refusal codes that mean that an enrolment server already holds another entry for the same person. */
const OTHER_ENTRY: ReadonlySet<DeskFailure['code']> = new Set(['log-in-used', 'newer-entry'])

/** Verifies a signature. Signature and key are in hexadecimal; returns false if either is malformed. */
export function isSigned(message: Uint8Array, signature: string, publicKey: string): boolean {
  const signed = fromHex(signature, SIGNATURE_BYTES)
  const key = fromHex(publicKey, PUBLIC_KEY_BYTES)
  return signed !== undefined && key !== undefined && verifySignature(message, signed, key)
}
