/** The types of `psephos/client` for the end of an election's ballots, rolls and files. */

/** How an election's disposal stands. Keys and hashes are in hexadecimal. */
export interface ElectionDisposal<Time = number> {
  /** `done` means that the nodes have deleted the ballots, rolls and files. `none` follows a lifted hold. */
  readonly state: 'none' | 'scheduled' | 'held' | 'done'
  /** The registrars' act, in the states `scheduled` and `done`. */
  readonly decision?: DisposalDecision<Time>
  /** The earliest time at which a scheduled disposal takes effect. An outage moves it. */
  readonly dueAt?: Time
  /** The time at which it took effect. */
  readonly doneAt?: Time
  /** All holds so far, the oldest first. */
  readonly holds: readonly PlacedHold<Time>[]
}

export interface DisposalDecision<Time = number> {
  /** The time of the last signature. */
  readonly time: Time
  /** The registrars' own text. It may be empty. */
  readonly reason: string
  /** The registrars that have signed. */
  readonly signers: readonly DisposalSigner[]
}

export interface DisposalSigner {
  /** The registrar's public key. */
  readonly registrar: string
  /** The SHA-256 of the saved dossier that it says it has verified. Absent if it keeps none. */
  readonly dossier?: string
}

/** Forbids a disposal until it is lifted. */
export interface PlacedHold<Time = number> {
  /** The public key of the party that has placed it. */
  readonly holder: string
  /** That party's office. */
  readonly office: 'registrar' | 'administrator' | 'validator'
  /** When it was placed. */
  readonly time: Time
  /** The holder's own text. */
  readonly reason: string
  /** When it was lifted, if it was. */
  readonly liftedAt?: Time
}
