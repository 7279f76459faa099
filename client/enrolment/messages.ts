/**
 * The messages between voters' devices and enrolment servers, as JSON over HTTPS. A registrar runs each
 * server. `docs/log-in.md` lists the routes.
 *
 * All bytes are in hexadecimal, and all times are milliseconds since 1970.
 */

/**
 * An enrolment server's description of itself, at `enrolment.json`. A device uses it only to learn where and
 * until when the voter can log in.
 */
export interface DeskNotice {
  readonly version: 1
  readonly network: string
  /** The id (UUID) of the election whose roll is being made. */
  readonly election: string
  readonly opensAt: number
  readonly closesAt: number
  /** The addresses of all enrolment servers of the election. Each entry goes to all of them. */
  readonly desks: readonly string[]
  /** The name of the registrar that runs this enrolment server, as written in the genesis file. */
  readonly registrar: string
  /** The name under which voters know the identity provider. */
  readonly provider: string
  /** Whom to ask for help: a telephone number, an address. */
  readonly contact?: string
  readonly key: DeskKey
}

/**
 * The key of an enrolment server. A registrar has signed it for one election and until a date, so that the
 * registrar's own key need not be on a server.
 */
export interface DeskKey {
  readonly publicKey: string
  readonly registrar: string
  readonly until: number
  readonly signature: string
}

/**
 * A ticket that a voter hands in. It is a public credential with a proof of ownership. A ticket for an
 * exchange also has a ballot.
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
  /** The ballot of the exchange, as Belenios' JSON. */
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
 * The answer to an entry: an enrolment server's signature over the SHA-256 of the tickets. The voter keeps it
 * as evidence for a complaint.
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
  /** Nobody on the list of voters fits this log-in. */
  | 'not-on-list'
  /** Several people on the list of voters fit this log-in. */
  | 'several-on-list'
  /** The enrolment server has an entry from a later log-in of the same person. */
  | 'newer-entry'
  /** This log-in was already used for another entry, which may count. The voter must log in again. */
  | 'log-in-used'
  /** The identity provider does not answer. */
  | 'provider-down'
  /** The enrolment server is overloaded, or its disk is full. */
  | 'busy'

/** The body of a refusal, with a status of 400 or more. */
export interface DeskRefusal {
  readonly code: DeskRefusalCode
  /** A sentence in English, for programs. */
  readonly message: string
}
