/**
 * Binds a voter's tickets to a log-in at an identity provider (OpenID Connect). One log-in authorises the
 * enrolment of one voter's tickets.
 *
 * Here, a ticket is any public credential whose owner the registrars know by name. It goes on the roll of the
 * election itself, or on the roll of an exchange (`core/election/exchange/exchange.ts`).
 *
 * The voter's device hashes the tickets together with random bytes, and sends the hash to the provider as the
 * nonce. The provider includes the nonce in its signed token. So the token is valid for these tickets only,
 * and the provider learns nothing about them.
 */
import { assert } from '../../base/assert.ts'
import { toHex } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'

/** A public credential for the roll of an election. */
export interface Ticket {
  /** The id (UUID) of the election or of the exchange. */
  readonly election: string
  readonly credential: Uint8Array
}

export const SALT_BYTES = 32
/**
 * Maximum number of tickets for one log-in. Each voting weight has its own exchange and reserve exchange, so
 * a voter needs two tickets per weight.
 */
export const MAX_TICKETS = 64

/** Computes the nonce that binds a log-in to these tickets: 64 hexadecimal digits. */
export function logInNonce(networkId: Uint8Array, tickets: readonly Ticket[], salt: Uint8Array): string {
  assert(salt.length === SALT_BYTES, 'the salt of a log-in has 32 bytes')
  const named = tickets.map(({ election, credential }) => `${election}:${toHex(credential)}`)
  return toHex(sha256(['psephos/log-in/1', toHex(networkId), ...named, toHex(salt)].join('|')))
}
