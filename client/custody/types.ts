/** Who can decrypt an election, as plain data of `psephos/client`. */

/** A trustee of an election, identified by its key. */
export interface KeyHolder {
  /**
   * The name that the network certified for the key. For an outside trustee, the name that the administrator
   * chose.
   */
  readonly name: string
  /** Hexadecimal. */
  readonly publicKey: string
  /** Whether the key belongs to a trustee of the network, belonged to one earlier, or never did. */
  readonly standing: 'network' | 'former' | 'outside'
}

/** Who can decrypt an election, and who decides on its roll. */
export interface Custody {
  /** Trustees that are always needed. */
  readonly mandatory: readonly KeyHolder[]
  /**
   * The other trustees, of which `threshold` are needed. Excludes trustees that were left out of the key
   * ceremony.
   */
  readonly members: readonly KeyHolder[]
  /** Trustees that were left out of the key ceremony, if any. They can hold shares of an exchange's key. */
  readonly leftOut?: readonly KeyHolder[]
  readonly threshold: number
  /** Trustees that can each decrypt alone, including those that were left out of the key ceremony. */
  readonly alone: readonly KeyHolder[]
  /**
   * Whether the outside trustees, with those that were left out, can decrypt without the others. One person
   * may hold all their keys.
   */
  readonly outsideSuffice: boolean
  /** The certified names of the election's registrars. */
  readonly registrars: readonly string[]
  readonly registrarThreshold: number
  /** The certified name of the administrator who signed the draft. */
  readonly administrator?: string
  /** The name that the draft gives its administrator, if it is not the certified one. */
  readonly claimedAdministrator?: string
  /** The name that the draft gives its credential authority, if it is not that of one of its registrars. */
  readonly claimedCredentialAuthority?: string
}
