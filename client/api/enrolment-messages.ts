/**
 * The messages between voters' devices and enrolment servers, sent as JSON over HTTPS. Each server is run by
 * a registrar. `docs/reference/http.md` lists the routes under "Enrolment".
 *
 * Binary values are in hexadecimal, and times are in milliseconds since 1970.
 */

/**
 * An enrolment server's description of itself, at `enrolment.json`. A device uses it only to learn where and
 * until when the voter can log in.
 */
export interface DeskNotice {
  readonly version: 1
  readonly network: string
  /** The id (UUID) of the election that voters enrol for. */
  readonly election: string
  readonly opensAt: number
  readonly closesAt: number
  /**
   * The server's time when it answered. Compare the two times above with it. Older servers do not send it.
   */
  readonly time?: number
  /** The addresses of all the election's enrolment servers. A device sends its entry to every one of them. */
  readonly desks: readonly string[]
  /** The name of the registrar that runs this enrolment server, as written in the genesis file. */
  readonly registrar: string
  /** The identity provider's name, as voters know it. */
  readonly provider: string
  /** Where voters can get help, such as a telephone number or an address. */
  readonly contact?: string
  readonly key: DeskKey
}

/**
 * The signing key of an enrolment server. A registrar authorises it with a signature that is valid for one
 * election and has an expiry date. This way the registrar's own key does not have to be on a server.
 */
export interface DeskKey {
  readonly publicKey: string
  readonly registrar: string
  readonly until: number
  readonly signature: string
}

/**
 * A ticket that a voter hands in: a public credential, with a proof that the voter knows its secret. A ticket
 * for an exchange also includes a ballot.
 */
export interface HandedTicket {
  /** The id (UUID) of the election or exchange. */
  readonly election: string
  readonly credential: string
  /**
   * The proof from `createEnrolment`, made with the log-in's nonce in place of the voter's name. Older
   * devices make no proof for a ticket of an exchange.
   */
  readonly proof?: string
  /** The ballot for the exchange, in Belenios' JSON format. */
  readonly ballot?: string
}

/** The entry that a device hands in to each enrolment server after a log-in: `POST entries`. */
export interface Entry {
  readonly network: string
  readonly tickets: readonly HandedTicket[]
  readonly salt: string
  /** The identity provider's signed ID token. Its nonce is `logInNonce(network, tickets, salt)`. */
  readonly token: string
}

/**
 * An enrolment server's response to an entry. It holds the server's signature over the SHA-256 hash of the
 * tickets. The voter keeps it as evidence in case of a complaint.
 */
export interface EntryReceipt {
  readonly tickets: string
  readonly time: number
  readonly key: DeskKey
  readonly signature: string
}

/** Why an enrolment server refuses an entry or a log-in. The code selects the text that the voter sees. */
export type DeskRefusalCode =
  /** The request is malformed. */
  | 'malformed'
  /** Enrolment has not begun, or is over. */
  | 'not-open'
  /** The entry is for another network, election or exchange. */
  | 'other-election'
  /**
   * The token lacks the provider's signature, is too old, is for another enrolment server, or has the wrong
   * nonce or issuer.
   */
  | 'token-invalid'
  /** The voter did not finish the log-in. */
  | 'not-logged-in'
  /** The proof or ballot of a ticket does not verify. */
  | 'ticket-invalid'
  /** The log-in matches no person on the list of voters. */
  | 'not-on-list'
  /** Several people on the list of voters match this log-in. */
  | 'several-on-list'
  /** The enrolment server already has an entry from a more recent log-in by the same person. */
  | 'newer-entry'
  /**
   * This log-in was already used for another entry, and that entry might count. The voter must log in again.
   */
  | 'log-in-used'
  /** The identity provider does not answer. */
  | 'provider-down'
  /** The enrolment server is overloaded, or its disk is full. */
  | 'busy'

/** The body of an error response (HTTP status 400 or higher). */
export interface DeskRefusal {
  readonly code: DeskRefusalCode
  /** An error message in English, for programs. The text that voters see is selected by `code`. */
  readonly message: string
}
