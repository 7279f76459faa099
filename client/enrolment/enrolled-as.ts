/**
 * Verifies in whose name an entry was stored. The enrolment server at which a voter logs in can give the
 * device another person's token, and the device cannot tell that from the token. So each server signs a
 * statement that names the token's owner.
 *
 * The statement is separate from the receipt, because devices store receipts and must not store names. The
 * statement is signed, because a server can pass on the receipts of other servers as its own answer.
 */
import { utf8 } from '../../core/base/index.ts'
import { sha256Hex } from '../../core/crypto/index.ts'
import { parsePerson } from './answers.ts'
import { isSigned, type ReceiptFacts, registrarsIn, ticketsHash } from './receipts.ts'
import type { DeskReceipt, EnrolledAs } from './types.ts'

/** An entry with its log-in, and the election that it is for. */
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
 * the name. A receipt without a name never counts as agreement, although older servers send no name: a
 * cheating server could pass on other servers' receipts and drop the names.
 */
export function agreedPerson(receipts: readonly NamedReceipt[], needed: number): EnrolledAs | 'unconfirmed' {
  const people = receipts.flatMap(({ person }) => person ?? [])
  const isAgreed = ({ name, votes }: EnrolledAs): boolean =>
    registrarsIn(receipts.filter(({ person }) => person?.name === name && person.votes === votes)) >= needed
  return people.find(isAgreed) ?? 'unconfirmed'
}
