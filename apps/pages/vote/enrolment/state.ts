/** The in-memory state of enrolment on the voters' page. */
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
import { shownId, type VoterSession } from '../session.ts'
import type { VoterKey, VoterKeyStore } from './keys.ts'
import type { EnrolmentView } from './part.ts'

/**
 * What the page knows about the enrolment servers. `away` means that a server has not answered, and that this
 * server might serve the election.
 */
export type ServersState =
  | { readonly kind: 'asking' | 'away' }
  /** No enrolment server serves this election, so voters get their voting codes by letter. */
  | { readonly kind: 'none' }
  /** The voter logs in through the server at `address`. The entry is sent to the servers in `all`. */
  | {
      readonly kind: 'there'
      readonly address: string
      readonly notice: DeskNotice
      readonly all: readonly string[]
    }

/** The state of the exchanges, in which voters swap the tickets from their letters for keys. */
export type LettersState =
  | { readonly kind: 'asking' }
  | { readonly kind: 'unknown'; readonly error: unknown }
  /** Every exchange was abandoned. */
  | { readonly kind: 'void' }
  | {
      readonly kind: 'early' | 'open' | 'over'
      readonly opensAt: number
      readonly closesAt: number
      /** The exchanges that a voter's letter may be for. */
      readonly exchanges: readonly string[]
    }

/** The result of a log-in: a reference to the token or, for a second attempt, the token itself. */
export type LogInToken = { readonly token: string } | { readonly reference: string }

/** The state of an enrolment after the voter has come back from the log-in. */
export type LogInReturn =
  | ({ readonly kind: 'under-way' } & LogInToken)
  /** `token` is set if the entry can be handed in again without a new log-in. */
  | {
      readonly kind: 'refused'
      readonly code: DeskFailure['code'] | 'lost' | 'unconfirmed'
      readonly message: string
      readonly token?: string | undefined
    }

/** What the roll says about a key. For ballot papers, it speaks for all of them. */
export type KeyStatus = Pick<VoterStatus, 'isOnRoll' | 'isStruckOff'>

/** The state of one election's enrolment. */
export interface EnrolmentState {
  readonly session: VoterSession
  readonly election: Election
  readonly keys: VoterKeyStore
  readonly texts: () => Texts
  /** Web addresses of the enrolment servers, as listed by the site. */
  readonly addresses: readonly string[]
  desks: ServersState
  /** A newly made key. It is stored only when the voter leaves the page to log in. */
  prepared?: (PreparedLogIn & Pick<VoterKey, 'paper'>) | undefined
  /** The name of the ballot paper that the voter has ticked. */
  paper?: string
  /** Whether an enrolled voter wants to log in again for another ballot paper. */
  isChanging?: boolean
  /** The error from making a key, or from looking the key up on the roll. */
  failure?: unknown
  arrival?: LogInReturn | undefined
  /** The log-in with which this page sent an entry. The entry may be resent only with the same log-in. */
  sent?: { readonly nonce: string; readonly token: string }
  /** Waits for `ms` milliseconds. */
  readonly pause: (ms: number) => Promise<void>
  /** The network's answer about the key on this device. */
  status?: KeyStatus | undefined
  /**
   * A key that this browser sent earlier and that is on the roll. Set only if the latest key is not on the
   * roll.
   */
  earlierKey?: VoterKey
  /** Whether the election has an exchange, in which voters swap the tickets from their letters for keys. */
  readonly hasExchange: boolean
  /** The uuid of the exchange, taken from the link in the voter's letter. */
  readonly exchange?: string | undefined
  /** The state of the exchanges. Set only while the election is a draft and has an exchange. */
  letters?: LettersState | undefined
  /** The name of the polling station, as the voter has typed it. */
  station?: string
  /** Whether all exchanges that received the key are abandoned, so that the key cannot get on the roll. */
  isVoid?: boolean
  /**
   * Whether the page has just enrolled the key. If not, the key may belong to another user of this device.
   */
  hasJustEnrolled?: boolean
  /**
   * The person under whose name the enrolment servers stored the key, and the key's nonce. This is kept only
   * in memory, because other people may use the device.
   */
  named?: { readonly nonce: string; readonly person: HandedIn['enrolledAs'] }
}

/** Returns this device's key for the election. */
export function keyOf({ keys, election }: Pick<EnrolmentState, 'keys' | 'election'>): VoterKey | undefined {
  return keys.of(election.uuid)
}

/**
 * Returns this device's key. Returns undefined if the key was sent but not accepted, or if all its exchanges
 * were abandoned.
 */
export function findUsableKey(state: EnrolmentState): VoterKey | undefined {
  const key = keyOf(state)
  // Never resend a key that was sent but not accepted. A server that has seen the key's entry could submit it
  // with a log-in token older than the voter's, and later replace the entry (see
  // `apps/enrolment/entries/entry-store.ts`).
  const isSpent = (key?.isSpent ?? key?.contested !== undefined) && key?.receipts.length === 0
  return state.isVoid === true || isSpent ? undefined : key
}

/**
 * Whether the key counts as enrolled: it has receipts from a majority of the enrolment servers, was found on
 * the roll, or was sent to an exchange with the ticket from the voter's letter.
 */
export function isEnrolled(key: VoterKey | undefined): key is VoterKey {
  return key !== undefined && (key.receipts.length > 0 || key.isFound === true || key.letter !== undefined)
}

/** Returns the client, typed with the methods that enrolment needs. */
export async function loadClient(session: VoterSession): Promise<NetworkClient> {
  return (await session.voter()) as NetworkClient
}

/** Returns a function that goes to a screen of the enrolment module. */
export function goTo({ session }: Pick<EnrolmentState, 'session'>, view: EnrolmentView): () => void {
  return () => session.go({ name: 'enrolment', view })
}

/** Redraws the election's start screen if the voter is still on it. */
export function redrawStart({ session, election }: EnrolmentState): void {
  if (session.isBegun && session.step.name === 'start' && shownId(session) === election.uuid)
    session.frame.redraw()
}
