/**
 * The keys of voters who log in, as this browser keeps them: for each election the private credential and
 * what belongs to it. Whoever reads this storage can vote in the voter's place, so the page says where the
 * key is, and removes it when the voter wants that.
 */
import type { DeskReceipt } from '../../../../client/pages.ts'
import { KEYS_NAME } from './needed.ts'

/** The letter of an exchange for which the voter got a key. */
export interface UsedLetter {
  /** The id (UUID) of the exchange that took it. */
  readonly exchange: string
  /** Until when the letter can be exchanged again. */
  readonly closesAt: number
  /** Proves that the exchange has taken the key. Missing as long as the page does not know that. */
  readonly receipt?: string | undefined
  /** Whether somebody had exchanged the letter before. */
  readonly wasExchanged: boolean
  /**
   * Private credentials of earlier tries on this device. One of them counts if the newest has not arrived.
   */
  readonly earlier: readonly string[]
}

/** A key, and how far its enrolment has come. */
export interface Key {
  readonly election: string
  /** The private credential. */
  readonly code: string
  /** What the identity provider signs, so that a log-in finds its key again. */
  readonly nonce: string
  /** What is handed in after the log-in. It contains no secret. */
  readonly entry: string
  readonly hidesWhoVotes: boolean
  /** Web addresses of the desks that get the entry. */
  readonly desks: readonly string[]
  /** The desk at which the voter went to log in last. */
  readonly desk?: string | undefined
  /**
   * The desks at which a log-in led to no entry, or that did not store what most desks stored; the latest
   * last.
   */
  readonly tried?: readonly string[] | undefined
  /** The desks on these hosts have refused an entry that most desks stored, last after a log-in at `desk`. */
  readonly contested?: { readonly desk: string; readonly hosts: readonly string[] } | undefined
  /** Whether the entry was sent. Older pages did not say it. */
  readonly isSpent?: boolean | undefined
  /** Whether the page has no answers of the desks to the entry that it sent. */
  readonly isUnanswered?: boolean | undefined
  /**
   * Keys of this device that were sent, but that have too few receipts; the newest first. One of them may get
   * on the roll.
   */
  readonly unconfirmed?: readonly Pick<Key, 'code' | 'nonce' | 'entry' | 'receipts'>[] | undefined
  /** Whether the key was found on the roll, although it has too few receipts. */
  readonly isFound?: boolean | undefined
  /** Whom to ask for help with the log-in. */
  readonly contact?: string | undefined
  /** Proofs that most enrolment desks have the entry. None: the voter has not enrolled yet. */
  readonly receipts: readonly DeskReceipt[]
  /** If the voter had a letter instead of a log-in. */
  readonly letter?: UsedLetter | undefined
}

/** The keys on this device. */
export interface Keys {
  of(election: string): Key | undefined
  /** Finds the key for whose log-in the provider has signed this nonce. A letter's nonce is public. */
  byNonce(nonce: string): Key | undefined
  /** The key that was stored last. */
  newest(): Key | undefined
  /** Stores a key in place of the election's earlier one. Returns whether the browser really has it now. */
  keep(key: Key): boolean
  remove(election: string): void
}

/** Opens the store of the browser. */
export function openKeys(storage: () => Storage = () => localStorage): Keys {
  const read = (): readonly Key[] => {
    try {
      const stored: unknown = JSON.parse(storage().getItem(KEYS_NAME) ?? '[]')
      return Array.isArray(stored) ? stored.filter(isKey) : []
    } catch {
      return []
    }
  }
  const write = (keys: readonly Key[]): void => {
    if (keys.length === 0) storage().removeItem(KEYS_NAME)
    else storage().setItem(KEYS_NAME, JSON.stringify(keys))
  }
  const without = (election: string): readonly Key[] => read().filter((one) => one.election !== election)
  const of = (election: string): Key | undefined => read().find((one) => one.election === election)
  return {
    of,
    byNonce: (nonce) => read().find((one) => one.nonce === nonce && one.letter === undefined),
    newest: () => read()[0],
    keep: (key) => {
      try {
        write([key, ...without(key.election)])
      } catch {
        // No space, or not allowed.
      }
      return of(key.election)?.code === key.code
    },
    remove: (election) => write(without(election)),
  }
}

function isKey(value: unknown): value is Key {
  const key = (value ?? {}) as Partial<Record<keyof Key, unknown>>
  const texts = [key.election, key.code, key.nonce, key.entry]
  return (
    texts.every((text) => typeof text === 'string') &&
    typeof key.hidesWhoVotes === 'boolean' &&
    [key.contact, key.desk].every((text) => text === undefined || typeof text === 'string') &&
    [key.desks, key.receipts].every(Array.isArray) &&
    [key.unconfirmed, key.tried].every((list) => list === undefined || Array.isArray(list)) &&
    (key.contested === undefined || Array.isArray((key.contested as Key['contested'] | null)?.hosts)) &&
    (key.letter === undefined || Array.isArray((key.letter as Partial<UsedLetter> | null)?.earlier))
  )
}
