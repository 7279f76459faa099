/**
 * Checks an entry, which consists of a log-in and the tickets submitted with it. Enrolment servers check an
 * entry when it arrives. Registrars check it again weeks later, when they make the roll. The result depends
 * only on the arguments.
 */
import * as z from 'zod'
import type { DeskRefusalCode, Entry, HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { equalBytes, fromHex } from '../../../core/base/bytes.ts'
import { countDistinct } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { listBallotFaults } from '../../../core/election/ballots/verify-ballot.ts'
import { groupOf } from '../../../core/election/exchange/exchange.ts'
import { parseAnyBallot } from '../../../core/election/formats/ballot-json.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import { verifyEnrolment } from '../../../core/election/voters/enrolment.ts'
import { logInNonce, MAX_TICKETS, SALT_BYTES } from '../../../core/election/voters/log-in.ts'
import { parsePublicCredentials } from '../../../core/election/voters/roll.ts'
import { enrolledUuids } from '../../../core/ledger/record/series.ts'
import { TOKEN_LENGTH_MAX } from '../limits.ts'
import { type ProviderKeys, unverifiedClaims, verifyToken } from '../log-in/token.ts'
import type { IdentityClaims, IndexedVoter, VoterIndex } from './people.ts'
import { type EnrolmentTerms, indexExchanges, type KnownExchange } from './terms.ts'

export type EntryRejection = CodedError<DeskRefusalCode>

/** An entry whose log-in was checked. */
export interface IdentifiedEntry {
  readonly entry: Entry
  readonly nonce: string
  readonly person: IndexedVoter
  /** When the person logged in, in seconds since 1970. */
  readonly at: number
  /** When the provider made the token, in seconds since 1970. The provider has known the nonce since then. */
  readonly issuedAt: number
  /** The client id of the enrolment server through which the person logged in. */
  readonly client: string
  /** The number of the ballot paper that the voter has chosen, if the series lets voters choose. */
  readonly choice?: number
}

/** Whether a person gets the ballot paper with this uuid by the list of voters. */
export type PaperRule = (person: IndexedVoter, uuid: string) => boolean

const CREDENTIAL_BYTES = 32
const PROOF_BYTES = 64
const BALLOT_LENGTH_MAX = 8_192

const HEX = z.string().regex(/^[0-9a-f]+$/)
/** The JSON schema of a ticket. */
export const TICKET: z.ZodType<HandedTicket> = z.object({
  election: z.string().max(64),
  credential: HEX.length(2 * CREDENTIAL_BYTES),
  proof: HEX.length(2 * PROOF_BYTES).exactOptional(),
  ballot: z.string().max(BALLOT_LENGTH_MAX).exactOptional(),
})
const ENTRY: z.ZodType<Entry> = z.object({
  network: HEX.max(64),
  // Check the array's length first. Otherwise zod would report an error for every invalid element of a huge
  // array.
  tickets: z.array(z.unknown()).min(1).max(MAX_TICKETS).pipe(z.array(TICKET)),
  salt: HEX.length(2 * SALT_BYTES),
  token: z.string().max(TOKEN_LENGTH_MAX),
})

/** Reads an entry from JSON, and drops unknown fields. */
export function readEntry(value: unknown): Result<Entry, EntryRejection> {
  const parsed = ENTRY.safeParse(value)
  if (parsed.success) return ok(parsed.data)

  const [issue] = parsed.error.issues
  return refuse(
    'malformed',
    `this is no entry: ${issue?.path.join('.') || 'the body'} is missing or malformed`,
  )
}

/** Returns the one person on the list who fits the verified claims of a log-in. */
export function findPerson(people: VoterIndex, claims: IdentityClaims): Result<IndexedVoter, EntryRejection> {
  if (people.isUnverified(claims))
    return refuse('not-on-list', 'the provider does not say that it has verified the e-mail address')

  const person = people.find(claims)
  if (person === undefined) return refuse('not-on-list', 'nobody on the list of voters fits this log-in')
  if (person === 'several')
    return refuse('several-on-list', 'several people on the list of voters fit this log-in')
  return ok(person)
}

/** Checks entries for one election and one list of voters. */
export class EntryCheck {
  readonly terms: EnrolmentTerms
  readonly people: VoterIndex
  readonly #keys: ProviderKeys
  readonly #exchanges: ReadonlyMap<string, KnownExchange>
  readonly #gets: PaperRule
  /** Maps the joined ids of each valid list of a series' tickets to the choice that it makes. */
  readonly #forms = new Map<string, number | undefined>()

  /** A server gives no `gets`. It keeps the tickets of all papers, so that a corrected ward needs no new log-in. */
  constructor(terms: EnrolmentTerms, people: VoterIndex, keys: ProviderKeys, gets: PaperRule = () => true) {
    const { election, series } = terms
    const choices = choicesIn(series)
    for (const choice of choices.length > 0 ? choices : [undefined])
      if (series) this.#forms.set(JSON.stringify(enrolledUuids(election, series, choice)), choice)
    this.#gets = gets
    this.terms = terms
    this.people = people
    this.#keys = keys
    this.#exchanges = indexExchanges(terms)
  }

  /** Verifies the log-in of an entry, and finds the person. */
  async identify(entry: Entry): Promise<Result<IdentifiedEntry, EntryRejection>> {
    const { terms } = this
    const uuids = entry.tickets.map(({ election }) => election)
    const isKnown = terms.series
      ? uuids[0] === terms.election
      : uuids.every((uuid) =>
          this.#exchanges.size === 0 ? uuid === terms.election : this.#exchanges.has(uuid),
        )
    if (entry.network !== terms.network || !isKnown)
      return refuse('other-election', 'the entry is for another network, election or exchange')
    const form = JSON.stringify(uuids)
    if (terms.series && !this.#forms.has(form))
      return refuse(
        'ticket-invalid',
        'an entry has one ticket for each ballot paper, and only one for a chosen paper',
      )

    const tickets = entry.tickets.map(({ election, credential }) => ({
      election,
      credential: fromHex(credential, CREDENTIAL_BYTES)!,
    }))
    const nonce = logInNonce(fromHex(terms.network, 32)!, tickets, fromHex(entry.salt, SALT_BYTES)!)

    const logIn = await verifyToken(entry.token, nonce, this.#keys, terms)
    if (!logIn.ok) return logIn
    const { claims, at, issuedAt, client } = logIn.value
    if (at * 1000 < terms.opensAt || at * 1000 > terms.closesAt)
      return refuse('not-open', 'the person logged in before enrolment began or after it ended')

    const person = findPerson(this.people, claims)
    if (!person.ok) return person
    return ok({
      entry,
      nonce,
      person: person.value,
      at,
      issuedAt,
      client,
      ...present({ choice: this.#forms.get(form) }),
    })
  }

  /**
   * Verifies and returns the tickets that go on a roll for this person. If the election has no exchange, that
   * is the one ticket for the election itself, or those of the person's ballot papers.
   * Otherwise it is one ticket for the exchange that matches the
   * person's weight, and one ticket for the reserve exchange.
   *
   * A ticket for an exchange may lack a valid proof: older devices made no proofs, an enrolment server can
   * strip them, and older servers stored invalid ones. If any proof is invalid, all tickets are returned
   * without proofs. If the same entry is also submitted with proofs, that copy takes precedence
   * (`entry-store.ts`, `conflicts.ts`).
   */
  tickets({ entry, nonce, person }: IdentifiedEntry): Result<readonly HandedTicket[], EntryRejection> {
    const matching = entry.tickets.flatMap((ticket) => {
      const exchange = this.#exchanges.get(ticket.election)
      const isMatch = exchange ? exchange.weight === person.weight : this.#gets(person, ticket.election)
      return isMatch ? [{ ticket, exchange }] : []
    })

    if (matching.length === 0)
      return refuse('ticket-invalid', 'there is no ticket for the number of votes that the list has')
    if (
      !this.terms.series &&
      countDistinct(matching, ({ exchange }) => exchange?.isReserve) < matching.length
    )
      return refuse('ticket-invalid', 'a voter has one ticket, and one in reserve')
    // The first ticket and the reserve ticket must belong to the same group of voters. Otherwise the person
    // would get two credentials if one group's first exchange and another group's reserve exchange took
    // place.
    if (countDistinct(matching, ({ exchange }) => `${exchange?.group}/${exchange?.groups}`) > 1)
      return refuse('ticket-invalid', 'the ticket in reserve belongs to another group than the first one')

    for (const { ticket, exchange } of matching) {
      const problem =
        (exchange === undefined ? checkProof(ticket, nonce) : checkBallot(ticket, exchange)) ??
        checkRollLine(ticket)
      if (problem !== undefined) return refuse('ticket-invalid', problem)
    }

    const tickets = matching.map(({ ticket }) => ticket)
    if (this.#exchanges.size === 0) return ok(tickets.map(({ ballot: _, ...ticket }) => ticket))
    const isProven = tickets.every((ticket) => checkProof(ticket, nonce) === undefined)
    return ok(isProven ? tickets : tickets.map(({ proof: _, ...ticket }) => ticket))
  }
}

/**
 * Checks that the ticket is valid on a roll, because the network refuses the whole roll if one line is
 * invalid.
 */
function checkRollLine({ credential }: HandedTicket): string | undefined {
  const roll = parsePublicCredentials(JSON.stringify([credential]))
  return roll.ok ? undefined : `no roll can have this ticket (${roll.error.detail})`
}

function checkProof({ election, credential, proof }: HandedTicket, nonce: string): string | undefined {
  if (proof === undefined) return 'the ticket has no proof'

  const enrolment = {
    name: nonce,
    credential: fromHex(credential, CREDENTIAL_BYTES)!,
    proof: fromHex(proof, PROOF_BYTES)!,
  }
  const verified = verifyEnrolment(election, enrolment)
  return verified.ok ? undefined : verified.error.detail
}

function checkBallot(
  { credential, ballot: json }: HandedTicket,
  { belenios, groups, group }: KnownExchange,
): string | undefined {
  if (json === undefined) return 'the ticket has no ballot'

  const credentialBytes = fromHex(credential, CREDENTIAL_BYTES)!
  if (groupOf(credentialBytes, groups) !== group) return 'the ticket belongs to another exchange'
  const ballot = parseAnyBallot(json)
  if (!ballot.ok) return ballot.error.detail
  if (!equalBytes(ballot.value.credential, credentialBytes)) return 'the ballot belongs to another ticket'

  return listBallotFaults(belenios, [ballot.value])[0]?.[0]?.detail
}

/** Returns the one person on the list whom a token names, without verifying the token. */
export function findNamedVoter(people: VoterIndex, token: string): IndexedVoter | undefined {
  const person = people.find(unverifiedClaims(token))
  return person === 'several' ? undefined : person
}
