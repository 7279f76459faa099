/**
 * Stores the keys of enrolled voters in the browser: for each election, the private credential and the state
 * of its enrolment. Anybody who reads this storage can vote in the voter's place, so the page tells the voter
 * where the key is stored and offers to remove it.
 */
import type { DeskReceipt } from '../../../../client/pages.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { KEYS_NAME } from './needed.ts'

/** A letter that the voter has exchanged for a key. */
export interface UsedLetter {
  /** The uuid of the exchange that accepted the letter. */
  readonly exchange: string
  /** The time until which the letter can be exchanged again. */
  readonly closesAt: number
  /** The proof that the exchange has accepted the key. Undefined until the page has received that proof. */
  readonly receipt?: string | undefined
  /** Whether somebody had already exchanged the letter before this attempt. */
  readonly wasExchanged: boolean
  /**
   * The private credentials from earlier attempts to exchange the letter on this device. If the newest
   * attempt has not reached the network, one of these credentials may be the valid key.
   */
  readonly earlier: readonly string[]
}

/** A key and the state of its enrolment. */
export interface VoterKey {
  readonly election: string
  /** The private credential. */
  readonly code: string
  /**
   * The value that the identity provider includes in the signed log-in token. It links the log-in to this
   * key.
   */
  readonly nonce: string
  /** The data that the page sends to the enrolment servers after the log-in. It contains no secret. */
  readonly entry: string
  readonly hidesWhoVotes: boolean
  /** The name of the ballot paper that the voter has chosen. */
  readonly paper?: string | undefined
  /** The web addresses of the enrolment servers that get the entry. */
  readonly desks: readonly string[]
  /** The enrolment server through which the voter most recently logged in. */
  readonly desk?: string | undefined
  /**
   * The enrolment servers to avoid for the next log-in, most recent last. A server is listed if the voter has
   * already logged in through it, or if it refused an entry that a majority of the servers stored.
   */
  readonly tried?: readonly string[] | undefined
  /**
   * Set if a majority of the enrolment servers stored an entry but other servers refused it. `hosts` lists
   * the servers that refused. `desk` is the server through which the voter had logged in when this last
   * happened.
   */
  readonly contested?: { readonly desk: string; readonly hosts: readonly string[] } | undefined
  /**
   * Whether the entry was sent to the enrolment servers. Undefined in keys that were stored by earlier
   * releases.
   */
  readonly isSpent?: boolean | undefined
  /** Whether the entry was sent, but the servers' answers never arrived. */
  readonly isUnanswered?: boolean | undefined
  /**
   * The keys that this device has sent without getting receipts from enough enrolment servers, newest first.
   * Any of these keys might still get on the roll.
   */
  readonly unconfirmed?: readonly Pick<VoterKey, 'code' | 'nonce' | 'entry' | 'receipts'>[] | undefined
  /** Whether the key was found on the roll, although too few enrolment servers gave receipts for it. */
  readonly isFound?: boolean | undefined
  /** Whether the voter has shown the page a copy of the key. Earlier releases did not ask for one. */
  readonly isCopied?: boolean | undefined
  /** The contact for help with the log-in. */
  readonly contact?: string | undefined
  /**
   * The receipts that prove that a majority of the enrolment servers have the entry. Empty until the voter
   * has enrolled.
   */
  readonly receipts: readonly DeskReceipt[]
  /** Set if the voter used a letter instead of a log-in. */
  readonly letter?: UsedLetter | undefined
}

/** The keys on this device. */
export interface VoterKeyStore {
  of(election: string): VoterKey | undefined
  /**
   * Finds the key that belongs to a log-in's nonce. Skips keys that were obtained with a letter, because
   * their nonces are public.
   */
  byNonce(nonce: string): VoterKey | undefined
  /** Returns the key that was stored last. */
  newest(): VoterKey | undefined
  /**
   * Stores a key, and replaces any earlier key for the same election. Returns whether the browser stored the
   * key.
   */
  keep(key: VoterKey): boolean
  remove(election: string): void
}

/** Opens the store of keys in the browser's local storage. */
export function openKeys(storage: () => Storage = () => localStorage): VoterKeyStore {
  const read = (): readonly VoterKey[] => {
    try {
      const stored: unknown = JSON.parse(storage().getItem(KEYS_NAME) ?? '[]')
      return Array.isArray(stored) ? stored.filter(isKey) : []
    } catch {
      return []
    }
  }
  const write = (keys: readonly VoterKey[]): void => {
    if (keys.length === 0) storage().removeItem(KEYS_NAME)
    else storage().setItem(KEYS_NAME, JSON.stringify(keys))
  }

  const without = (election: string): readonly VoterKey[] =>
    read().filter((stored) => stored.election !== election)
  const of = (election: string): VoterKey | undefined => read().find((stored) => stored.election === election)

  return {
    of,
    byNonce: (nonce) => read().find((stored) => stored.nonce === nonce && stored.letter === undefined),
    newest: () => read()[0],
    keep: (key) => {
      try {
        write([key, ...without(key.election)])
      } catch {
        // The storage is full, or the browser blocks it.
      }
      return of(key.election)?.code === key.code
    },
    remove: (election) => write(without(election)),
  }
}

/** Asks the browser not to delete the keys by itself. The answer is ignored, because voters keep a copy. */
export function requestPersistence(): void {
  globalThis.navigator?.storage?.persist?.().catch(ignoreError)
}

function isKey(value: unknown): value is VoterKey {
  const key = (value ?? {}) as Partial<Record<keyof VoterKey, unknown>>
  const texts = [key.election, key.code, key.nonce, key.entry]
  return (
    texts.every((text) => typeof text === 'string') &&
    typeof key.hidesWhoVotes === 'boolean' &&
    [key.contact, key.desk, key.paper].every((text) => text === undefined || typeof text === 'string') &&
    [key.desks, key.receipts].every(Array.isArray) &&
    [key.unconfirmed, key.tried].every((list) => list === undefined || Array.isArray(list)) &&
    (key.contested === undefined || Array.isArray((key.contested as VoterKey['contested'] | null)?.hosts)) &&
    (key.letter === undefined || Array.isArray((key.letter as Partial<UsedLetter> | null)?.earlier))
  )
}
