/**
 * Verifies in whose name an entry was stored. The enrolment server at which a voter logs in can give the
 * device another person's token, and the device cannot detect this by reading the token. So each server signs
 * a statement that names the token's owner.
 *
 * The statement is separate from the receipt, because devices store receipts and must not store names. The
 * statement needs its own signature, because a server could forward another server's receipt and add a false
 * name.
 */
import { utf8 } from '../../core/base/index.ts'
import { sha256Hex } from '../../core/crypto/index.ts'
import { parsePerson } from './answers.ts'
import { isSigned, type ReceiptFacts, registrarsIn, ticketsHash } from './receipts.ts'
import type { DeskReceipt, EnrolledAs } from './types.ts'

/** The tickets of an entry, the token of its log-in, and its network and election. */
type TokenFacts = Pick<ReceiptFacts, 'network' | 'election' | 'tickets'> & { readonly token: string }

/** A verified receipt, and the person that the same enrolment server named as the entry's owner. */
export interface NamedReceipt extends DeskReceipt {
  readonly person: EnrolledAs | undefined
}

/**
 * Returns the bytes that an enrolment server signs to name the owner of the token that came with these
 * tickets.
 */
export function personBytes(
  { network, election, tickets, token }: TokenFacts,
  { name, votes }: EnrolledAs,
): Uint8Array {
  const entry = [ticketsHash(tickets), sha256Hex(token)]
  return utf8(JSON.stringify(['psephos/enrolled-as/1', network, election, ...entry, votes, name]))
}

/**
 * Returns the person in an enrolment server's answer to an entry, if `deskKey` has signed it for this entry.
 */
export function signedPerson(json: unknown, deskKey: string, facts: TokenFacts): EnrolledAs | undefined {
  const read = parsePerson(json)
  if (read === undefined) return undefined
  const { signature, ...person } = read
  return isSigned(personBytes(facts, person), signature, deskKey) ? person : undefined
}

/**
 * Returns the person that at least `needed` registrars name, so that a single enrolment server cannot choose
 * the name. A receipt without a name never counts as agreement, although older servers send no name.
 * Otherwise a cheating server could forward other servers' receipts and drop the names.
 */
export function agreedPerson(receipts: readonly NamedReceipt[], needed: number): EnrolledAs | 'unconfirmed' {
  const people = receipts.flatMap(({ person }) => person ?? [])
  const isAgreed = ({ name, votes }: EnrolledAs): boolean =>
    registrarsIn(receipts.filter(({ person }) => person?.name === name && person.votes === votes)) >= needed
  return people.find(isAgreed) ?? 'unconfirmed'
}
