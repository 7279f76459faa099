/**
 * Creates a credential on a voter's device, along with the tickets that put the credential on the roll after
 * a log-in.
 *
 * If the election has exchanges, the device creates one ballot for each exchange that might accept the
 * credential. Each ballot holds the encrypted credential and is signed with a new ticket. The device does not
 * know the voter's weight, so it creates a ticket for every weight.
 *
 * All encryption keys come from certified records. If an enrolment server could supply its own key, it could
 * decrypt the credential.
 */

import { assert } from '../../core/base/assert.ts'
import { bigEndian, fromHex, toHex } from '../../core/base/bytes.ts'
import { itemsAt, tabulate, unique } from '../../core/base/lists.ts'
import type { Random } from '../../core/crypto/random.ts'
import { createExchangeBallot } from '../../core/election/exchange/ballot.ts'
import { groupOf } from '../../core/election/exchange/exchange.ts'
import { anyBallotJson } from '../../core/election/formats/ballot-json.ts'
import type { AnyElection } from '../../core/election/question-types.ts'
import { choicesIn } from '../../core/election/rules/choice.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
  publicCredentials,
} from '../../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../../core/election/voters/enrolment.ts'
import { logInNonce, MAX_TICKETS, SALT_BYTES } from '../../core/election/voters/log-in.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { enrolledUuids, firstUuidOf, isSeriesId } from '../../core/ledger/record/series.ts'
import type { PreparedLogIn } from '../api/enrolment.ts'
import type { HandedTicket } from '../api/enrolment-messages.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes } from '../queries/certified-reads.ts'
import { openExchanges, type ReadyExchange } from './open-exchanges.ts'

/** A ticket that has no proof yet, together with the ticket's private code. */
interface DrawnTicket {
  readonly code: string
  readonly ticket: HandedTicket
}

/**
 * Creates the credential, its tickets and the nonce for the log-in. If the voters are split into groups for
 * an exchange, the new ticket is in the same group as the ticket in `earlierEntry`.
 */
export async function prepareLogIn(
  reader: ChainReader & { readonly random: Random },
  uuid: string,
  earlierEntry = '',
  paper?: string,
): Promise<PreparedLogIn> {
  const { random, trust } = reader
  const uuids = await fetchTicketUuids(reader, uuid, paper)
  const exchanges = isSeriesId(uuid) ? [] : await openExchanges(reader, uuid)

  const credential = createCredential(random)
  const pointIn = (election: string): Uint8Array => publicCredential(credentialSecret(election, credential))
  const point = pointIn(uuid)
  const hidesWhoVotes = exchanges.length > 0
  const drawn: readonly DrawnTicket[] = hidesWhoVotes
    ? chooseExchanges(exchanges, earlierEntry, random).map((exchange) =>
        createExchangeTicket(exchange, point, random),
      )
    : uuids.map((election) => ({
        code: credential,
        ticket: { election, credential: toHex(pointIn(election)) },
      }))

  const salt = random(SALT_BYTES)
  const nonce = logInNonce(
    trust.networkId,
    drawn.map(({ ticket }) => ({ election: ticket.election, credential: fromHex(ticket.credential)! })),
    salt,
  )

  // Enrolment servers see tickets and ballots. The proof binds each ticket to this log-in's nonce, so that a
  // server cannot submit the ticket under another person's log-in.
  const proven = drawn.map(({ code, ticket }) => {
    const { proof } = enrolmentTexts(createEnrolment(ticket.election, nonce, code, random))
    return { ...ticket, proof }
  })

  const entry = { network: toHex(trust.networkId), tickets: proven, salt: toHex(salt) }
  return { credential, nonce, entry: JSON.stringify(entry), hidesWhoVotes }
}

/** Returns the ids for which the credential itself is a ticket. Fails unless `paper` is one of the choices, if any. */
async function fetchTicketUuids(reader: ChainReader, id: string, paper?: string): Promise<readonly string[]> {
  const first = isSeriesId(id) ? (await electionWithoutVotes(reader, firstUuidOf(id))).record : undefined
  const series = first && companionOf(first).series
  if (series?.kind === 'meeting')
    throw new PsephosError('unknown-election', `${id} is a meeting, which needs voting codes`)
  if (first?.roll !== undefined)
    throw new PsephosError(
      'not-enrolling',
      `the rolls of the ballot papers ${id} are complete, so enrolment is over`,
    )

  const names = itemsAt(series?.papers ?? [], choicesIn(series))
  if (paper === undefined ? names.length > 0 : !names.includes(paper))
    throw new PsephosError(
      'answers-invalid',
      names.length === 0
        ? `voters of ${id} choose no ballot paper`
        : `choose one of these ballot papers: ${names.map((name) => JSON.stringify(name)).join(', ')}`,
    )
  return series ? enrolledUuids(id, series, series.papers.indexOf(paper ?? '')) : [id]
}

/**
 * Chooses one group for each weight, and returns that group's exchange and reserve exchange. Keeps the group
 * of the earlier entry; without an earlier entry, picks a group at random.
 */
function chooseExchanges(
  exchanges: readonly ReadyExchange[],
  earlierEntry: string,
  random: Random,
): readonly ReadyExchange[] {
  const weights = unique(exchanges.map(({ weight }) => weight))
  const chosen = weights.flatMap((weight) => {
    const ofWeight = exchanges.filter((exchange) => exchange.weight === weight)
    const earlier = ofWeight.find(({ belenios }) => earlierEntry.includes(`"${belenios.uuid}"`))
    const group = earlier?.group ?? Number(bigEndian(random(8)) % BigInt(ofWeight[0]!.groups))
    return ofWeight.filter((exchange) => exchange.group === group)
  })

  if (chosen.length > MAX_TICKETS)
    throw new PsephosError(
      'exchange-invalid',
      `the election has exchanges for ${weights.length} weights, more than one log-in can stand for`,
    )
  return chosen
}

function createExchangeTicket(exchange: ReadyExchange, credential: Uint8Array, random: Random): DrawnTicket {
  const { belenios, group, groups } = exchange
  const code = drawTicket(belenios, group, groups, random)
  const secret = credentialSecret(belenios.uuid, code)
  const ballot = createExchangeBallot(belenios, secret, credential, random)
  const ticket = {
    election: belenios.uuid,
    credential: toHex(ballot.credential),
    ballot: anyBallotJson(ballot),
  }
  return { code, ticket }
}

/**
 * Generates random private codes until it finds one whose ticket belongs to `group`. Works in batches for
 * speed.
 */
function drawTicket({ uuid }: AnyElection, group: number, groups: number, random: Random): string {
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const codes = tabulate(groups, () => createCredential(random))
    const encoded = publicCredentials(codes.map((code) => credentialSecret(uuid, code)))
    const size = encoded.length / groups
    const index = codes.findIndex(
      (_, i) => groupOf(encoded.slice(i * size, (i + 1) * size), groups) === group,
    )
    if (index !== -1) return codes[index]!
  }
  assert(false, 'a thousand draws for each group contain a ticket of each')
}

/**
 * Maximum number of batches that `drawTicket` tries. About two in three batches contain a ticket in the
 * wanted group.
 */
const TRIES_MAX = 1000
