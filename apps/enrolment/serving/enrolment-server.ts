/**
 * Implements the logic of an enrolment server, which is a registrar's service where voters log in to get onto
 * a roll. The server sends people to the identity provider and checks the entries that their devices send. It
 * stores the entries as evidence for the other registrars. The HTTP routes are in `server.ts`.
 */

import type { EnrolledAs, EnrolmentStanding } from '../../../client/api/enrolment.ts'
import type {
  DeskKey,
  DeskNotice,
  EntryReceipt,
  HandedTicket,
} from '../../../client/api/enrolment-messages.ts'
import { personBytes } from '../../../client/enrolment/enrolled-as.ts'
import { receiptBytes, ticketsHash } from '../../../client/enrolment/receipts.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { LruMap } from '../../../core/base/lru-map.ts'
import { RateLimiter } from '../../../core/base/rate-limiter.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import { RequestQueue } from '../../../node/system/request-queue.ts'
import { ownVotes } from '../../office/importing/voters/scale.ts'
import { type EntryCheck, type IdentifiedEntry, readEntry } from '../entries/entry.ts'
import { type EntryStore, entryId, type StoreOutcome } from '../entries/entry-store.ts'
import { orReject, RejectedEntryError } from '../error.ts'
import {
  LATE_ENTRY_MS,
  LOG_INS_MAX,
  PERSON_BURST,
  PERSON_PER_HOUR,
  RATE_LIMITED_PERSONS_MAX,
  RETURN_LENGTH_MAX,
  WAITING_MAX,
} from '../limits.ts'
import type { ProviderKeyCache } from '../log-in/key-cache.ts'
import type { LogInStates } from '../log-in/log-in-state.ts'
import { type OidcProvider, ProviderError } from '../log-in/provider.ts'
import { findTokenFailures, type ProviderFailureLog } from '../log-in/provider-failures.ts'
import { createTokenReferences, type TokenReferences } from '../log-in/references.ts'
import { ageError } from '../log-in/token.ts'

/** The key of an enrolment server, with its private part. */
export interface EnrolmentSigner extends DeskKey {
  readonly privateKey: Uint8Array
}

/** The response to an entry. It contains the receipt, and names the enrolled voter. */
export interface EntryResponse extends EntryReceipt {
  /** The voter who matches the log-in. The server signs this statement separately from the receipt. */
  readonly person: EnrolledAs & { readonly signature: string }
}

/** A request for the token of a log-in. */
export interface TokenRequest {
  /** The text after the dot in `#log-in-reference=NONCE.REFERENCE`. */
  readonly reference: string
}

/** The response to a request for a token. */
export interface TokenResponse {
  /** The identity provider's signed ID token. */
  readonly token: string
}

export interface EnrolmentParts {
  /** The public description of the enrolment server, without its key. */
  readonly notice: Omit<DeskNotice, 'key'>
  readonly key: EnrolmentSigner
  /** The id of this enrolment server at the identity provider. */
  readonly clientId: string
  /** The pages to which the browser may be sent back after a log-in. */
  readonly pages: readonly string[]
  readonly check: EntryCheck
  readonly book: EntryStore
  readonly keys: ProviderKeyCache
  readonly provider: OidcProvider
  readonly faults: ProviderFailureLog
  readonly logInStates: LogInStates
  readonly now: () => number
  /** Called for each new entry. Only set if this enrolment server sends confirmation e-mails. */
  readonly onEntry?: (id: string) => void
}

/** The error for each reason why `EntryStore.enter` refuses an entry. */
const REFUSED: Readonly<Record<Exclude<StoreOutcome, 'new' | 'same'>, RejectedEntryError>> = {
  'newer-entry': new RejectedEntryError('newer-entry', 'an entry from a later log-in of this person stands'),
  'log-in-used': new RejectedEntryError(
    'log-in-used',
    'another entry came from the same log-in, so neither stands; the person must log in again',
  ),
  'log-in-early': new RejectedEntryError(
    'log-in-used',
    'another entry of this person arrived after this log-in, and stands; the person must log in again, ' +
      'through another server',
  ),
  'ticket-taken': new RejectedEntryError('ticket-invalid', 'another person has handed in this ticket'),
}

export class EnrolmentServer {
  readonly #parts: EnrolmentParts
  #isCancelled = false
  /**
   * The log-ins that have already been counted against a person's rate limit. Each log-in is counted only
   * once, because other enrolment servers see every log-in and could replay one to use up the limit.
   */
  readonly #charged = new LruMap<true>(RATE_LIMITED_PERSONS_MAX)
  readonly #ofPersons = new RateLimiter({
    perSecond: PERSON_PER_HOUR / 3600,
    burst: PERSON_BURST,
    keys: RATE_LIMITED_PERSONS_MAX,
  })
  readonly #references: TokenReferences
  readonly #entries = createQueue(WAITING_MAX)
  readonly #logIns = createQueue(LOG_INS_MAX)

  constructor(parts: EnrolmentParts) {
    this.#parts = parts
    this.#references = createTokenReferences(parts.now)
  }

  get notice(): DeskNotice {
    const { notice, key, now } = this.#parts
    return { ...notice, time: now(), key: publicPart(key) }
  }

  /** Returns the address at which a person logs in. {@link returnAddress} must have accepted `returnTo`. */
  async logIn(nonce: string, returnTo: string): Promise<string> {
    const { logInStates, provider } = this.#parts
    if (!/^[0-9a-f]{64}$/.test(nonce))
      throw new RejectedEntryError('malformed', 'the nonce has 64 hexadecimal digits')
    this.#requireOpen(0)

    const encrypted = logInStates.encrypt({ nonce, returnTo })
    try {
      return await provider.logInAddress({ redirect: this.#redirect, nonce, ...encrypted })
    } catch (error) {
      throw this.#refusalOf(error)
    }
  }

  /**
   * Handles the redirect back from the identity provider. Returns the address to which the browser is sent
   * next. That address carries a reference to the token, or the reason for a refusal. `query` begins
   * with a question mark.
   */
  async loggedIn(query: string, host = ''): Promise<string> {
    const { logInStates, provider, check, faults, now } = this.#parts
    const logInState = logInStates.open(new URLSearchParams(query).get('state') ?? '')
    if (logInState === undefined)
      throw new RejectedEntryError('not-logged-in', 'it was not begun at this server, or took too long')

    const { returnTo } = logInState
    const releaseSlot = await this.#logIns.acquireSlot(host)
    if (releaseSlot === undefined) return `${returnTo}#log-in-refused=busy`

    try {
      const token = await provider.token(new URL(query, this.#redirect), logInState)
      // Log why an entry with this token, which came straight from the provider, will be refused.
      for (const fault of findTokenFailures(token, check, now())) faults.add(fault)
      return `${returnTo}#log-in-reference=${logInState.nonce}.${this.#references.keep(token)}`
    } catch (error) {
      return `${returnTo}#log-in-refused=${this.#refusalOf(error).code}`
    } finally {
      releaseSlot()
    }
  }

  /** Returns the log-in token that belongs to the reference in `body`. A reference can be used only once. */
  token(body: unknown): TokenResponse {
    const { reference } = (body ?? {}) as Partial<Record<keyof TokenRequest, unknown>>
    if (typeof reference !== 'string') throw new RejectedEntryError('malformed', 'the body has no reference')
    const token = this.#references.take(reference)
    if (token !== undefined) return { token }
    throw new RejectedEntryError(
      'not-logged-in',
      'the reference was used before or is too old; a new log-in is needed',
    )
  }

  /**
   * Checks the address to which the browser is to return after a log-in, and returns it without its fragment.
   * Returns undefined unless the address points to a page named in the settings or to a program on the
   * voter's own machine.
   */
  returnAddress(text: string): string | undefined {
    const url = text.length > RETURN_LENGTH_MAX ? null : URL.parse(text)
    if (url === null || url.username !== '' || url.password !== '') return undefined

    url.hash = ''
    const place = url.origin + url.pathname
    const isOwnMachine = url.protocol === 'http:' && url.hostname === '127.0.0.1' && url.port !== ''
    const isPage = this.#parts.pages.some((page) => new URL(page).href === place)
    return isOwnMachine || isPage ? url.href : undefined
  }

  /**
   * Checks and stores the entry that a device sends after a log-in. Returns the receipt once the entry is on
   * disk.
   */
  async enter(body: unknown, host = ''): Promise<EntryResponse> {
    const { check, book, now, onEntry, clientId } = this.#parts
    this.#requireOpen(LATE_ENTRY_MS)
    const identified = await this.#identify(body, host)
    const { entry, nonce, person, at, client } = identified
    // A token still verifies after whitespace is added to it. Refuse whitespace, or another enrolment server
    // could pad tokens to inflate this server's database and exports.
    if (/\s/.test(entry.token)) throw new RejectedEntryError('token-invalid', 'the token has blanks in it')

    const { place } = person
    if (!book.has(place, nonce, at)) {
      const isFromElsewhere = client !== clientId
      const logIn = `${place} ${client} ${nonce} ${at}`
      // A person has a separate rate limit for each server through which they log in. So a cheating server
      // cannot use up the person's limit for other servers. The error code `log-in-used` warns the person
      // that another entry in their name might be the one that counts.
      if (!this.#charged.has(logIn) && !this.#ofPersons.consume(`${place} ${client}`, 1, now()))
        throw isFromElsewhere && book.standing(place) !== undefined
          ? new RejectedEntryError(
              'log-in-used',
              'too many entries of this person came through that server; log in through another one',
            )
          : new RejectedEntryError(
              'busy',
              'there were too many entries from this person; try again in an hour',
            )
      this.#charged.set(logIn, true)

      const stored = {
        ...entry,
        tickets: stripOtherTickets(entry.tickets, orReject(check.tickets(identified))),
      }
      const isTold = onEntry !== undefined
      const arrivedAt = Math.floor(now() / 1000)

      // Check the deadline again, because verifying the token can take seconds. No entry may be stored after
      // the deadline, because evidence exported after the deadline must be complete.
      this.#requireOpen(LATE_ENTRY_MS)
      const entered = await book.enter({ entry: stored, nonce, place, at, arrivedAt, isTold })
      if (entered === 'new') onEntry?.(entryId(nonce, entry))
      else if (entered !== 'same') throw REFUSED[entered]
    }

    return this.#signResponse(identified)
  }

  /**
   * Returns whether the person who logged in is enrolled, and whether the entry in `body` is the entry that
   * counts for this person.
   */
  async standing(body: unknown, host = ''): Promise<EnrolmentStanding> {
    const { nonce, person } = await this.#identify(body, host)
    const standing = this.#parts.book.standing(person.place)
    return { enrolled: standing !== undefined, isOwn: standing === nonce }
  }

  #refusalOf(error: unknown): RejectedEntryError {
    if (!(error instanceof ProviderError)) throw error
    if (error.fault !== undefined) this.#parts.faults.add(error.fault)
    return new RejectedEntryError(error.code, error.message)
  }

  get #redirect(): string {
    return new URL('logged-in', this.#parts.notice.desks[0]).href
  }

  /** Refuses all further log-ins and entries, because the election is cancelled. */
  cancel(): void {
    this.#isCancelled = true
  }

  #requireOpen(lateMs: number): void {
    if (this.#isCancelled) throw new RejectedEntryError('not-open', 'the election is cancelled or abandoned')
    const { check, now } = this.#parts
    const { opensAt, closesAt } = check.terms
    if (now() < opensAt) throw new RejectedEntryError('not-open', 'enrolment has not begun')
    if (now() > closesAt + lateMs) throw new RejectedEntryError('not-open', 'enrolment is over')
  }

  async #identify(body: unknown, host: string): Promise<IdentifiedEntry> {
    const { check, keys, now } = this.#parts
    const entry = orReject(readEntry(body))

    const releaseSlot = await this.#entries.acquireSlot(host)
    if (releaseSlot === undefined)
      throw new RejectedEntryError('busy', 'many people are enrolling now; try again in a minute')

    try {
      if (!keys.keys.mayKnow(entry.token))
        await keys.read().catch(() => {
          throw new RejectedEntryError(
            'provider-down',
            'the provider does not answer, so this log-in cannot be verified',
          )
        })

      const identified = orReject(await check.identify(entry))
      const problem = ageError(identified.at, now())
      if (problem !== undefined) throw new RejectedEntryError('token-invalid', problem)
      return identified
    } finally {
      releaseSlot()
    }
  }

  #signResponse({ entry: { tickets, token }, person }: IdentifiedEntry): EntryResponse {
    const { key, check, now } = this.#parts
    const { network, election } = check.terms
    const signatureOf = (bytes: Uint8Array): string => toHex(sign(bytes, key.privateKey))

    const receipt = { tickets: ticketsHash(tickets), time: now() }
    const named = { name: person.name, votes: ownVotes(person) }
    return {
      ...receipt,
      key: publicPart(key),
      signature: signatureOf(receiptBytes(network, election, receipt)),
      person: { ...named, signature: signatureOf(personBytes({ network, election, tickets, token }, named)) },
    }
  }
}

/**
 * Creates a request queue that a single host, such as a proxy, is allowed to fill. When the queue is full,
 * hosts take turns.
 */
function createQueue(places: number): RequestQueue {
  return new RequestQueue({ atOnce: places, atOncePerHost: places, waiting: places, waitingPerHost: places })
}

function publicPart({ privateKey: _, ...key }: EnrolmentSigner): DeskKey {
  return key
}

/**
 * Drops the proofs and ballots of the tickets that are not in `matching`, to save space. `matching` holds the tickets
 * that match the person's weight. The other tickets stay in the list, because the log-in's nonce is computed
 * from all tickets.
 */
function stripOtherTickets(
  tickets: readonly HandedTicket[],
  matching: readonly HandedTicket[],
): readonly HandedTicket[] {
  return tickets.map(
    ({ election, credential }) =>
      matching.find((ticket) => ticket.election === election) ?? { election, credential },
  )
}
