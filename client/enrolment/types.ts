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
   * The entry to hand in, as JSON, still without the log-in's token. It contains no secret. Store it along
   * with the credential, because the voter leaves the page to log in.
   */
  readonly entry: string
  /**
   * Whether an exchange prevents registrars from seeing who votes. If false, tell the voter that the
   * registrars can see this.
   */
  readonly hidesWhoVotes: boolean
}

/** Options for how the voter's device receives the token of a log-in. */
export interface LogInOptions {
  /**
   * Keeps the token out of the browser's history: the voter comes back with
   * `#log-in-reference=NONCE.REFERENCE`, and {@link LogInVoter.takeToken} gets the token. An older enrolment
   * server still answers with `#log-in=TOKEN`.
   */
  readonly isByReference?: boolean
}

/** An entry to hand in, and the token of the voter's log-in. */
export interface LoggedIn {
  /** `entry` of {@link PreparedLogIn}. */
  readonly entry: string
  /**
   * The log-in's token: the text after `#log-in=` in the return address, or the result of
   * {@link LogInVoter.takeToken}.
   */
  readonly token: string
}

/** The receipt of an enrolment server that has stored the entry. */
export interface DeskReceipt {
  /** The address of the enrolment server. */
  readonly desk: string
  /**
   * The enrolment server's signed receipt. Keep it: if the credential is missing from the roll, the receipt
   * proves that the voter enrolled.
   */
  readonly receipt: EntryReceipt
}

/** Why an enrolment server has not stored the entry. */
export interface DeskFailure {
  readonly desk: string
  /**
   * The reason. `unreachable`: no answer came in time, or the answer was not from an enrolment server.
   * `receipt-invalid`: the receipt proves nothing.
   */
  readonly code: DeskRefusalCode | 'unreachable' | 'receipt-invalid'
  readonly message: string
}

/** A person on the list of voters. */
export interface EnrolledAs {
  readonly name: string
  /** The number of votes that this person has, in decimal digits. */
  readonly votes: string
}

/** The enrolment servers' answers to an entry. */
export interface HandedIn {
  readonly receipts: readonly DeskReceipt[]
  readonly refusals: readonly DeskFailure[]
  /**
   * How many registrars must give a receipt: more than half of the number of enrolment servers, or of
   * registrars if there are fewer registrars.
   */
  readonly needed: number
  /**
   * Whether `needed` registrars gave a receipt. If not, it is uncertain whether the entry counts. Then keep
   * the entry's credential, and enrol with a new credential through another enrolment server.
   */
  readonly hasMajority: boolean
  /**
   * The person in whose name most enrolment servers stored the entry, or `unconfirmed` if too few servers
   * name the same person. Older servers name nobody. Missing if `hasMajority` is false. Show the name to the
   * voter, because the server at which the voter logged in may have given the device another person's token.
   * Do not store the name with the credential.
   */
  readonly enrolledAs?: EnrolledAs | 'unconfirmed'
}

/** An enrolment server's record of the person who has logged in. */
export interface EnrolmentStanding {
  /** Whether there is an entry in this person's name. */
  readonly enrolled: boolean
  /**
   * Whether the stored entry is the entry in the request. If not, somebody has enrolled again in this
   * person's name, on another device or with a stolen log-in.
   */
  readonly isOwn: boolean
}

/** The methods with which voters enrol by logging in at an *enrolment server*, which a registrar runs. */
export interface LogInVoter {
  /**
   * Makes a new credential for an election whose voters log in, and reads the election's exchanges from the
   * network. Fails with `not-enrolling` if the roll is complete already, or if the trustees are still making
   * the keys, and with `exchange-invalid` if an exchange would not hide who votes.
   */
  prepareLogIn(voter: {
    readonly election: string
    /**
     * The `entry` of this device's previous attempt. If the exchanges split voters into groups, the new entry
     * stays in the previous entry's groups. Otherwise an enrolment server could steer voters into one group
     * by refusing entries for all other groups.
     */
    readonly earlierEntry?: string | undefined
  }): Promise<PreparedLogIn>
  /**
   * Asks an enrolment server for which election it enrols voters, and until when. Fails with `desk-failed` if
   * no enrolment server of this network answers at the address.
   */
  readDesk(address: string): Promise<DeskNotice>
  /**
   * Returns the address where the voter logs in. Afterwards the voter is sent back to `returnTo`, with
   * `#log-in=TOKEN` or `#log-in-refused=CODE` appended. `returnTo` must be a page that the enrolment server's
   * configuration names.
   */
  logInAddress(desk: string, nonce: string, returnTo: string, options?: LogInOptions): string
  /**
   * Fetches the token of a log-in from the enrolment server at which the voter logged in. A reference can be
   * used once, within five minutes; otherwise this method fails with `desk-failed`.
   */
  takeToken(logIn: { readonly desk: string; readonly reference: string }): Promise<string>
  /**
   * Sends an entry to all these enrolment servers, and checks their receipts. A server that fails is listed
   * in `refusals`, and does not make the call fail. The same entry can be sent again.
   */
  handIn(entry: LoggedIn & { readonly desks: readonly string[] }): Promise<HandedIn>
  /** Asks an enrolment server whether it has an entry in the name of the person who has logged in. */
  askStanding(entry: LoggedIn & { readonly desk: string }): Promise<EnrolmentStanding>
}
