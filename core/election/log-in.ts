/**
 * Enrolment with a log-in: one log-in at an identity provider (OpenID Connect) authorises the tickets of one
 * voter.
 *
 * A ticket is a public credential whose owner the registrars know by name. It is on the roll of the election
 * itself, or on the roll of an exchange (`exchange/exchange.ts`). The voter's device sends the provider a
 * nonce, and the provider includes the nonce in its signed token. The nonce is a hash of the tickets and of
 * random bytes. So a token is valid for these tickets only, and the provider learns nothing about the
 * tickets.
 */
import { assert, toHex } from '../base/index.ts'
import { sha256 } from '../crypto/index.ts'

/** A public credential for the roll of an election. */
export interface Ticket {
  /** The id (UUID) of the election or of the exchange. */
  readonly election: string
  readonly credential: Uint8Array
}

export const SALT_BYTES = 32
/**
 * Maximum number of tickets for one log-in. For each weight, a voter needs one ticket for the exchange and
 * one for the reserve exchange.
 */
export const MAX_TICKETS = 64

/** Computes the nonce that binds a log-in to these tickets: 64 hexadecimal digits. */
export function logInNonce(networkId: Uint8Array, tickets: readonly Ticket[], salt: Uint8Array): string {
  assert(salt.length === SALT_BYTES, 'the salt of a log-in has 32 bytes')
  const named = tickets.map(({ election, credential }) => `${election}:${toHex(credential)}`)
  return toHex(sha256(['psephos/log-in/1', toHex(networkId), ...named, toHex(salt)].join('|')))
}
