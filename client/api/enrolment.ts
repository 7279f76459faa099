/** The public types of `psephos/client` for elections in which voters enrol by logging in. */
import type { DeskNotice, DeskRefusalCode, EntryReceipt } from './enrolment-messages.ts'
import type { Abortable } from './light-client.ts'

/** A new credential, and the entry to hand in for it after a log-in. */
export interface PreparedLogIn {
  /**
   * The private credential that the voter will vote with. This is the only copy. Store it before the voter
   * leaves the page to log in.
   */
  readonly credential: string
  /** The value that the identity provider signs, so that the log-in is valid for this entry only. */
  readonly nonce: string
  /**
   * The entry to hand in, as JSON, without the log-in token, which is added later. The entry contains no
   * secret. Store it along with the credential, because the voter leaves the page to log in.
   */
  readonly entry: string
  /**
   * Whether an exchange prevents registrars from seeing who votes. If false, tell the voter that the
   * registrars can see this.
   */
  readonly hidesWhoVotes: boolean
}

/** An entry to hand in, and the token of the voter's log-in. */
export interface LoggedIn {
  /** The `entry` field of {@link PreparedLogIn}. */
  readonly entry: string
  /** The log-in's token, from {@link LogInVoter.takeToken}. */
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
   * The server's refusal code, or one of these:
   * - `unreachable`: no response came in time, or the response was not from an enrolment server.
   * - `receipt-invalid`: the server's receipt failed verification.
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

/** The enrolment servers' responses to an entry. */
export interface HandedIn {
  readonly receipts: readonly DeskReceipt[]
  readonly refusals: readonly DeskFailure[]
  /**
   * How many registrars must give a receipt. This is a majority of the enrolment servers, or a majority of
   * the registrars if there are fewer registrars than servers.
   */
  readonly needed: number
  /**
   * Whether at least `needed` registrars gave a receipt. If not, the entry might or might not count. In that
   * case, keep the entry's credential, and enrol again with a new credential through another enrolment
   * server.
   */
  readonly hasMajority: boolean
  /**
   * The person under whose name a majority of enrolment servers stored the entry. The value is `unconfirmed`
   * if too few servers name the same person (older servers send no name). The field is absent if
   * `hasMajority` is false.
   *
   * Show the name to the voter, because the server that handled the log-in might have given the device
   * another person's token. Do not store the name with the credential.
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

/**
 * The methods that let a voter enrol by logging in at an *enrolment server*. Each such server is run by a
 * registrar.
 */
export interface LogInVoter {
  /**
   * Creates a new credential for an election in which voters enrol by logging in. Reads the election's
   * exchanges from the network. Call it anew for each log-in, because an enrolment server that knows the
   * nonce can have an accomplice log in with it first, and so enrol the voter's key under another name.
   *
   * Fails with `not-enrolling` if the roll is already complete, or if the trustees are still generating the
   * keys. Fails with `exchange-invalid` if an exchange would not hide who votes.
   */
  prepareLogIn(
    voter: {
      /** The election, or the id of several ballot papers. One credential is then valid for all of the voter's. */
      readonly election: string
      /** The name of the chosen ballot paper. Required if the series lets voters choose one. */
      readonly paper?: string | undefined
      /**
       * The `entry` from this device's previous attempt. If the exchanges split voters into groups, the new
       * entry stays in the same groups as the previous one. If each attempt picked new groups, an enrolment
       * server could steer a voter into one group by refusing entries for all the others.
       */
      readonly earlierEntry?: string | undefined
    } & Abortable,
  ): Promise<PreparedLogIn>
  /**
   * Asks an enrolment server which election it serves, and when enrolment closes. Fails with `desk-failed` if
   * no enrolment server of this network answers at the address.
   */
  readDesk(address: string, options?: Abortable): Promise<DeskNotice>
  /**
   * Returns the address where the voter logs in. Afterwards the voter is sent back to `returnTo`, with
   * `#log-in-reference=NONCE.REFERENCE` or `#log-in-refused=CODE` appended. Check that NONCE is your own, and
   * trade REFERENCE for the token with {@link LogInVoter.takeToken}. So the token stays out of the browser's
   * history. `returnTo` must be one of the pages listed in the enrolment server's configuration.
   */
  logInAddress(desk: string, nonce: string, returnTo: string): string
  /**
   * Fetches the log-in token from the enrolment server at which the voter logged in. A reference works only
   * once and expires after five minutes. If it is used up or expired, this method fails with `desk-failed`.
   */
  takeToken(logIn: { readonly desk: string; readonly reference: string } & Abortable): Promise<string>
  /**
   * Sends an entry to every enrolment server in `desks`, and verifies their receipts. A server that fails is
   * listed in `refusals`, and does not make the call fail. It is safe to send the same entry again. Wait
   * more than a second after the log-in, so that no server can get an equally old token for the nonce.
   * Otherwise a cheating server can enrol the voter's key under another person's name.
   *
   * An aborted call may have delivered the entry. After the call, show the voter the name in {@link HandedIn.enrolledAs}.
   */
  handIn(entry: LoggedIn & { readonly desks: readonly string[] } & Abortable): Promise<HandedIn>
  /** Asks an enrolment server whether it already has an entry for the person who has logged in. */
  askStanding(entry: LoggedIn & { readonly desk: string } & Abortable): Promise<EnrolmentStanding>
}
