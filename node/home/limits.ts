/** Limits of the files in a home. */
import { KIB } from '../limits.ts'

/**
 * Maximum length of a node's or party's name, so that it fits on a line of `psephos status`. The genesis file
 * has the same limit.
 */
export const MAX_NAME_LENGTH = 64
/** Maximum number of addresses to listen on. A host needs only TCP and WebSockets, for IPv4 and IPv6. */
export const MAX_LISTEN_ADDRESSES = 16
/** Maximum length of a network address. The genesis file has the same limit. */
export const MAX_ADDRESS_LENGTH = 256
/**
 * Maximum number of peers, besides the validators, that a node stays connected to. This is below libp2p's
 * connection limit.
 */
export const MAX_PEER_ADDRESSES = 64
/**
 * Maximum length of `node.yaml`: twice the length of a file with every list at its limit, to leave room for
 * comments.
 */
export const MAX_SETTINGS_CHARACTERS: number = 64 * KIB

/**
 * Maximum size of a card in bytes. This is enough for the signatures and the maximum number of addresses,
 * each of maximum length.
 */
export const MAX_CARD_BYTES: number = 8 * KIB
/**
 * How long a founder's card is valid. Founding a network takes weeks at most, so an older card comes from an
 * abandoned attempt, and the card's private keys may be lost.
 */
export const CARD_LIFETIME_MS: number = 90 * 24 * 3_600_000
