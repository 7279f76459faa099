/** Types for the tickets that registrars have named for striking off. */

/** The part of an election's record that tracks the tickets of paper voters; see tickets.ts. */
export interface Tickets {
  /**
   * The SSZ root of a list that holds the SHA-256 of each encoded `NamedTicket`. The list is in the order in
   * which registrars first named the tickets.
   */
  readonly entriesRoot: Uint8Array
  /** For each registrar, in the draft's order, the number of ticket lists that it has submitted. */
  readonly lists: readonly number[]
  /**
   * Number of tickets that at least one registrar has named. `waiting`, `absent` and `opened` include only
   * tickets that `registrarThreshold` registrars have named.
   */
  readonly named: number
  /**
   * Number of tickets whose credentials are not struck off yet. The election is tallied only once this number
   * is 0.
   */
  readonly waiting: number
  /** Number of tickets that have no ballot on their exchange's board, and so stand for no credential. */
  readonly absent: number
  /** Number of tickets whose credentials the trustees have decrypted. */
  readonly opened: number
  /** Number of batches so far. */
  readonly batches: number
  /** The batches of tickets that the trustees are still shuffling or decrypting. */
  readonly open: readonly TicketBatch[]
}

/** Tickets of one exchange that the trustees shuffle and decrypt together; see ticket-batches.ts. */
export interface TicketBatch {
  /** The batch's number, from 1. */
  readonly number: number
  /** The exchange's number among the election's exchanges. */
  readonly exchange: number
  readonly tickets: readonly Uint8Array[]
  /** For each ticket, the id of its ballot on the exchange's board. */
  readonly ballots: readonly Uint8Array[]
  /** Ids of the transactions in which registrars named these tickets. */
  readonly lists: readonly Uint8Array[]
  /** The registrars that have named any of the tickets: bit n is registrar n of the draft. */
  readonly strikers: number
  /**
   * The tickets' ciphertexts. Each shuffle replaces them with its output. A ciphertext is encoded as alpha
   * followed by beta.
   */
  readonly ciphertexts: Uint8Array
  /** The accepted shuffles, in order, with the ids of their transactions. */
  readonly shuffles: readonly { readonly owner: number; readonly transaction: Uint8Array }[]
  /** The partial decryptions: a factor for each ciphertext. */
  readonly decryptions: readonly { readonly owner: number; readonly factors: Uint8Array }[]
}
