/**
 * Verifies under whose name an entry was stored. A dishonest enrolment server could give the voter's device
 * another person's log-in token, and the device cannot detect this by reading the token. So each server signs
 * a statement that names the token's owner.
 *
 * The statement is separate from the receipt, because devices store receipts and must not store names. The
 * statement needs its own signature, because a server could otherwise forward another server's receipt and
 * add a false name.
 *
 * Remaining risks (docs/security/risks.md):
 * - A server can enrol a voter's key under another voter's name. If that other voter's weight is rare, the
 *   result reveals the vote. "You are enrolled", a confirmation and a key on the roll do not rule this out.
 * - The statement does not help if both voters have the same name and weight, or if the server leads the
 *   browser to a false page. Each electorate should have its own site, with all headers that `pages check`
 *   expects.
 * - Each of three servers gets a third of the log-ins. A server gets more if others are down, or if it is
 *   listed under several addresses. Users of the command should vary the order in `--log-in`.
 */

import { utf8 } from '../../core/base/bytes.ts'
import { collect } from '../../core/base/lists.ts'
import { sha256Hex } from '../../core/crypto/hash.ts'
import type { DeskReceipt, EnrolledAs } from '../api/enrolment.ts'
import { isSigned, type ReceiptFacts, registrarsIn, ticketsHash } from './receipts.ts'
import { parsePerson } from './responses.ts'

/** An entry's tickets, log-in token, network and election. */
type TokenFacts = Pick<ReceiptFacts, 'network' | 'election' | 'tickets'> & { readonly token: string }

/** A verified receipt, and the person that the same enrolment server named as the entry's owner. */
export interface NamedReceipt extends DeskReceipt {
  readonly person: EnrolledAs | undefined
}

/** Returns the bytes that an enrolment server signs to state who owns an entry's log-in token. */
export function personBytes(
  { network, election, tickets, token }: TokenFacts,
  { name, votes }: EnrolledAs,
): Uint8Array {
  const entry = [ticketsHash(tickets), sha256Hex(token)]
  return utf8(JSON.stringify(['psephos/enrolled-as/1', network, election, ...entry, votes, name]))
}

/**
 * Returns the entry's owner, as named in an enrolment server's response. Returns undefined unless `deskKey`
 * has signed that name for this entry.
 */
export function verifyPerson(json: unknown, deskKey: string, facts: TokenFacts): EnrolledAs | undefined {
  const parsed = parsePerson(json)
  if (parsed === undefined) return undefined
  const { signature, ...person } = parsed
  return isSigned(personBytes(facts, person), signature, deskKey) ? person : undefined
}

/**
 * Returns the entry's owner if at least `needed` registrars name the same person, and `unconfirmed`
 * otherwise. This keeps a single enrolment server from choosing the name.
 *
 * A receipt without a name never counts as agreement, even though older servers send no name. If it did
 * count, a cheating server could forward other servers' receipts with the names removed.
 */
export function findAgreedPerson(
  receipts: readonly NamedReceipt[],
  needed: number,
): EnrolledAs | 'unconfirmed' {
  const people = collect(receipts, ({ person }) => person)
  const isAgreed = ({ name, votes }: EnrolledAs): boolean =>
    registrarsIn(receipts.filter(({ person }) => person?.name === name && person.votes === votes)) >= needed
  return people.find(isAgreed) ?? 'unconfirmed'
}
