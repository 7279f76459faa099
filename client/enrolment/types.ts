/** The part of `psephos/client` for elections whose voters enrol with a log-in. */
import type { DeskNotice, DeskRefusalCode, EntryReceipt } from './messages.ts'

/** A new credential, and the entry to hand in for it after a log-in. */
export interface PreparedLogIn {
  /**
   * The private credential, with which the voter votes. Nobody else has a copy. Store it before the voter
   * leaves for the log-in.
   */
  readonly credential: string
  /** The value that the identity provider signs, so that the log-in is valid for this entry only. */
  readonly nonce: string
  /**
   * The entry to hand in, as JSON, still without the log-in. It contains no secret. Store it, too: the voter
   * leaves the page to log in.
   */
  readonly entry: string
  /** Whether an exchange prevents registrars from seeing who votes. If not, tell the voter. */
  readonly hidesWhoVotes: boolean
}

/** How the token of a log-in comes back. */
export interface LogInOptions {
  /**
   * Keeps the token out of the browser's history: the voter comes back with
   * `#log-in-reference=NONCE.REFERENCE`, and {@link LogInVoter.takeToken} gets the token. An older desk still
   * answers with `#log-in=TOKEN`.
   */
  readonly isByReference?: boolean
}

/** An entry to hand in, and the log-in that it needs. */
export interface LoggedIn {
  /** `entry` of {@link PreparedLogIn}. */
  readonly entry: string
  /**
   * The log-in's token: the text after `#log-in=` in the return address, or the result of
   * {@link LogInVoter.takeToken}.
   */
  readonly token: string
}

/** A desk that has stored the entry. */
export interface DeskReceipt {
  /** The address of the desk. */
  readonly desk: string
  /**
   * The desk's signature. Keep it: it proves that the voter has enrolled, if the credential is missing on the
   * roll.
   */
  readonly receipt: EntryReceipt
}

/** A desk that has not stored the entry. */
export interface DeskFailure {
  readonly desk: string
  /**
   * The reason. `unreachable`: no answer came in time, or it was not a desk's. `receipt-invalid`: the receipt
   * proves nothing.
   */
  readonly code: DeskRefusalCode | 'unreachable' | 'receipt-invalid'
  readonly message: string
}

/** A person on the list of voters. */
export interface EnrolledAs {
  readonly name: string
  /** The number of votes, in decimal digits. */
  readonly votes: string
}

/** The desks' answers to an entry. */
export interface HandedIn {
  readonly receipts: readonly DeskReceipt[]
  readonly refusals: readonly DeskFailure[]
  /**
   * How many registrars must give a receipt: more than half of the desks. An election has at most one desk
   * for each registrar.
   */
  readonly needed: number
  /**
   * Whether `needed` registrars gave a receipt. If not, it is uncertain whether the entry counts: keep its
   * credential, and enrol with a new one through another desk.
   */
  readonly hasMajority: boolean
  /**
   * The person in whose name most desks stored the entry; `unconfirmed` if too few desks name the same
   * person. Older desks name nobody. Missing without a majority. Show it to the voter, because the desk of
   * the log-in may have given the device another person's token. Do not store it with the credential.
   */
  readonly enrolledAs?: EnrolledAs | 'unconfirmed'
}

/** A desk's record of the person who has logged in. */
export interface EnrolmentStanding {
  /** Whether there is an entry in this person's name. */
  readonly enrolled: boolean
  /**
   * Whether it is the entry that was asked about. If not, somebody has enrolled again, on another device or
   * with a stolen log-in.
   */
  readonly isOwn: boolean
}

/** How voters enrol with a log-in: at an *enrolment desk*, a service of a registrar. */
export interface LogInVoter {
  /**
   * Makes a new credential for an election whose voters log in, and reads the election's exchanges from the
   * network. Fails with `not-enrolling` if the roll is complete already, or if the trustees are still making
   * the keys, and with `exchange-invalid` if an exchange would not hide who votes.
   */
  prepareLogIn(voter: {
    readonly election: string
    /**
     * `entry` of this device's last try. The new one gets the same groups of the exchange, because otherwise
     * a desk could fill one group by refusing the entries for all others.
     */
    readonly earlierEntry?: string | undefined
  }): Promise<PreparedLogIn>
  /**
   * Asks an enrolment desk what it is for, and until when. Fails with `desk-failed` if no desk of this
   * network answers there.
   */
  readDesk(address: string): Promise<DeskNotice>
  /**
   * Returns the address where the voter logs in. The identity provider sends the voter back to `returnTo`, a
   * page that the desk's configuration names, with `#log-in=TOKEN` or `#log-in-refused=CODE` behind it.
   */
  logInAddress(desk: string, nonce: string, returnTo: string, options?: LogInOptions): string
  /**
   * Gets the token of a log-in from the desk at which the voter has logged in. A reference is valid once, for
   * five minutes; then this fails with `desk-failed`.
   */
  takeToken(logIn: { readonly desk: string; readonly reference: string }): Promise<string>
  /**
   * Hands an entry in at all these desks, and checks their receipts. Does not fail if a desk does. The same
   * entry can be handed in again.
   */
  handIn(entry: LoggedIn & { readonly desks: readonly string[] }): Promise<HandedIn>
  /** Asks a desk whether it has an entry in the name of the person who has logged in. */
  askStanding(entry: LoggedIn & { readonly desk: string }): Promise<EnrolmentStanding>
}
