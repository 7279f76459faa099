/** Limits of the files in a home. */
import { KIB } from '../limits.ts'

/** Fits into one line of `psephos status`. The genesis file has the same limit. */
export const MAX_NAME_LENGTH = 64
/** A host needs only a few addresses: TCP and WebSockets, for IPv4 and IPv6. */
export const MAX_LISTEN_ADDRESSES = 16
/** Characters of one address. The genesis file has the same limit. */
export const MAX_ADDRESS_LENGTH = 256
/** Peers besides the validators that a node stays connected with. libp2p allows more connections. */
export const MAX_PEER_ADDRESSES = 64
/** Characters of `node.yaml`: room for every list at its limit, and as much again for comments. */
export const MAX_SETTINGS_CHARACTERS: number = 64 * KIB

/** Enough for a card with the most and longest addresses and a few signatures. */
export const MAX_CARD_BYTES: number = 8 * KIB
/** Founders agree within weeks. An older card comes from an earlier attempt, and its keys may be lost. */
export const CARD_LIFETIME_MS: number = 90 * 24 * 3_600_000
