/** The in-memory state of the part for enrolment. */
import type {
  DeskFailure,
  DeskNotice,
  Election,
  HandedIn,
  PreparedLogIn,
  VoterStatus,
} from '../../../../client/pages.ts'
import type { Texts } from '../../../locales/compiled/vote-enrolment.ts'
import type { NetworkClient } from '../network.ts'
import type { Visit } from '../visit.ts'
import type { Key, Keys } from './keys.ts'

/**
 * The page's knowledge of the enrolment desks. `away` means that a desk that may serve this election has not
 * answered.
 */
export type Desks =
  | { readonly kind: 'asking' | 'away' }
  /** No enrolment desk serves this election, so its voters have letters. */
  | { readonly kind: 'none' }
  /** The voter logs in through the desk at `address`. The entry is sent to the desks in `all`. */
  | {
      readonly kind: 'there'
      readonly address: string
      readonly notice: DeskNotice
      readonly all: readonly string[]
    }

/** The state of the exchanges in which voters swap their letters for keys. */
export type Letters =
  | { readonly kind: 'asking' }
  | { readonly kind: 'unknown'; readonly error: unknown }
  /** Every exchange was abandoned. */
  | { readonly kind: 'void' }
  | {
      readonly kind: 'early' | 'open' | 'over'
      readonly opensAt: number
      readonly closesAt: number
      /** The exchanges to which a letter can belong. */
      readonly exchanges: readonly string[]
    }

/** The result of a log-in: a reference to the token or, from older desks, the token itself. */
export type LogIn = { readonly token: string } | { readonly reference: string }

/** The state of an enrolment after the voter has come back from the log-in. */
export type Arrival =
  | ({ readonly kind: 'under-way' } & LogIn)
  /** `token` is set if the entry can be handed in again without a new log-in. */
  | {
      readonly kind: 'refused'
      readonly code: DeskFailure['code'] | 'lost' | 'unconfirmed'
      readonly message: string
      readonly token?: string | undefined
    }

/** The state of one election's enrolment. */
export interface State {
  readonly visit: Visit
  readonly election: Election
  readonly keys: Keys
  readonly texts: () => Texts
  /** Web addresses of the enrolment desks that the site names. */
  readonly addresses: readonly string[]
  desks: Desks
  /** A new key, which is stored when the voter goes to log in. */
  prepared?: PreparedLogIn | undefined
  /** The error from making a key, or from looking the key up on the roll. */
  failure?: unknown
  arrival?: Arrival | undefined
  /** The log-in with which this page sent an entry. The entry may be resent only with the same log-in. */
  sent?: { readonly nonce: string; readonly token: string }
  /** Waits for some milliseconds. */
  readonly pause: (ms: number) => Promise<void>
  /** The network's answer about the key on this device. */
  status?: VoterStatus | undefined
  /**
   * A key that this browser sent earlier and that is on the roll. Set only if the latest key is not on the
   * roll.
   */
  earlierKey?: Key
  /** Whether voters with letters get keys in an exchange. */
  readonly hasExchange: boolean
  /** The uuid of the exchange that the link in the voter's letter names. */
  readonly exchange?: string | undefined
  /** The state of the exchanges. Set only while the election is a draft and has an exchange. */
  letters?: Letters | undefined
  /** The name of the polling station, as the voter has typed it. */
  station?: string
  /** Whether all exchanges that received the key are abandoned, so that the key cannot get on the roll. */
  isVoid?: boolean
  /**
   * Whether the page has just enrolled the key. If not, the key may belong to another user of this device.
   */
  hasJustEnrolled?: boolean
  /**
   * The person in whose name the enrolment desks stored the key, and that key's nonce. Kept only in memory,
   * because others may use the device.
   */
  named?: { readonly nonce: string; readonly person: HandedIn['enrolledAs'] }
}

/** Returns this device's key for the election. */
export function keyOf({ keys, election }: Pick<State, 'keys' | 'election'>): Key | undefined {
  return keys.of(election.uuid)
}

/** Returns this device's key, unless it was sent without success or all its exchanges are abandoned. */
export function usableKey(state: State): Key | undefined {
  const key = keyOf(state)
  // A key that was sent without success must not be sent again. A desk that has seen its entry could submit
  // that entry with an earlier token than the voter's, and later replace it
  // (`apps/enrolment/entries/book.ts`).
  const isSpent = (key?.isSpent ?? key?.contested !== undefined) && key?.receipts.length === 0
  return state.isVoid === true || isSpent ? undefined : key
}

/**
 * Whether the key counts as enrolled: it has receipts from most enrolment desks, was found on the roll, or
 * was sent to an exchange in return for a letter.
 */
export function isEnrolled(key: Key | undefined): key is Key {
  return key !== undefined && (key.receipts.length > 0 || key.isFound === true || key.letter !== undefined)
}

/** Returns the client, typed with the methods that enrolment needs. */
export async function clientOf(visit: Visit): Promise<NetworkClient> {
  return (await visit.voter()) as NetworkClient
}

/** Redraws the election's start screen if the voter is still on it. */
export function redrawStart({ visit, election }: State): void {
  if (visit.isBegun && visit.step.name === 'start' && visit.election?.uuid === election.uuid)
    visit.frame.redraw()
}
