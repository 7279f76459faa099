/**
 * Builds the entries that a voter's device hands in at enrolment servers, without a network. An entry has a
 * log-in, and a ticket for the election or for each of its exchanges.
 */

import type { Entry, HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { anyBallotJson } from '../../../core/election/formats/ballot-json.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createEnrolment } from '../../../core/election/voters/enrolment.ts'
import { logInNonce } from '../../../core/election/voters/log-in.ts'
import { systemRandom } from '../../../node/system/random.ts'

/** An entry that still needs its log-in. */
export interface OpenEntry {
  readonly nonce: string
  with(token: string): Entry
}

/** Makes an entry for a private credential, a new one by default. */
export function anOpenEntry(
  { network, election }: { readonly network: string; readonly election: string },
  credential: string = createCredential(systemRandom),
  random: Random = systemRandom,
): OpenEntry {
  const salt = random(32)
  const ticket = { election, credential: publicCredential(credentialSecret(election, credential)) }
  const nonce = logInNonce(fromHex(network, 32)!, [ticket], salt)
  const { proof } = createEnrolment(election, nonce, credential, random)
  const handed: HandedTicket = { election, credential: toHex(ticket.credential), proof: toHex(proof) }
  return { nonce, with: (token) => ({ network, tickets: [handed], salt: toHex(salt), token }) }
}

/** Makes an entry for an election with these exchanges, each of which has one group. */
export function anExchangedEntry(
  { network, election }: { readonly network: string; readonly election: string },
  exchanges: readonly { readonly belenios: AnyElection }[],
  random: Random = systemRandom,
): OpenEntry {
  const salt = random(32)
  const own = publicCredential(credentialSecret(election, createCredential(random)))
  const tickets = exchanges.map(({ belenios }): HandedTicket => {
    const secret = credentialSecret(belenios.uuid, createCredential(random))
    const ballot = createExchangeBallot(belenios, secret, own, random)
    return { election: belenios.uuid, credential: toHex(ballot.credential), ballot: anyBallotJson(ballot) }
  })
  const named = tickets.map((one) => ({ election: one.election, credential: fromHex(one.credential)! }))
  const nonce = logInNonce(fromHex(network, 32)!, named, salt)
  return { nonce, with: (token) => ({ network, tickets, salt: toHex(salt), token }) }
}
