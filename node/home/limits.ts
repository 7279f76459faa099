/** Limits of the files in a home. */
import { KIB, MIB } from '../system/limits.ts'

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

/** How long the list of tasks waits for the disk of the last backup. */
export const PRESENCE_TIMEOUT_MS = 1000

/** Maximum value of the setting `trusteeMinVoters`. It equals the maximum number of voters on a roll. */
export const MAX_TRUSTEE_MIN_VOTERS: number = 2 ** 20
/**
 * Maximum bytes of `decrypted.json`, which about 160 elections share. It is small, because each decryption
 * reads and rewrites the whole file.
 */
export const MAX_SHARED_RECORD_BYTES: number = 64 * KIB
/**
 * Maximum size of each of a trustee's record files, in bytes. The limit exceeds `MAX_SHARED_RECORD_BYTES`,
 * because older releases let `decrypted.json` grow just past 32 MiB.
 */
export const MAX_DECRYPTIONS_BYTES: number = 64 * MIB

/** Maximum number of threads that verify ballots. No validator's machine has more cores to spare. */
export const MAX_VERIFIER_THREADS = 64

/** Maximum number of other nodes that a web page may query: one for each institution of a large network. */
export const MAX_HOSTS = 32
/** Maximum number of enrolment servers in the settings: enough for the registrars of several elections. */
export const MAX_ENROLMENT_SERVERS = 32
/** Maximum length of a setting that holds a URL, a path, or a contact detail of the election office. */
export const MAX_TEXT_LENGTH = 256

/** Maximum number of elections that are named before a consent. */
export const MAX_NAMED_ELECTIONS = 100
/** Maximum size of a file that marks a home. The largest one lists the peers of the settings. */
export const MAX_MARK_BYTES = 1_048_576
