/** Plain data types that describe who can decrypt an election. They are part of `psephos/client`. */

/** A trustee of an election, identified by its key. */
export interface KeyHolder {
  /**
   * The name that the network certified for the key. If the trustee is outside the network, this is the name
   * that the administrator chose.
   */
  readonly name: string
  /** The trustee's public key, in hexadecimal. */
  readonly publicKey: string
  /** Whether the key's institution is a trustee of the network, was one, or never was. New keys do not change that. */
  readonly standing: 'network' | 'former' | 'outside'
}

/** Who can decrypt an election, and who controls its roll. */
export interface Custody {
  /** Trustees that must take part in every decryption. */
  readonly mandatory: readonly KeyHolder[]
  /**
   * The trustees that are not mandatory; `threshold` of them are needed to decrypt. Excludes trustees that
   * were left out of the key ceremony.
   */
  readonly members: readonly KeyHolder[]
  /**
   * Trustees that were left out of the key ceremony, if any. They can still hold key shares of the election's
   * exchanges, which have their own ceremonies.
   */
  readonly leftOut?: readonly KeyHolder[]
  readonly threshold: number
  /**
   * Trustees that can each decrypt alone. The list can include trustees that were left out of the key
   * ceremony.
   */
  readonly alone: readonly KeyHolder[]
  /**
   * Whether the trustees from outside the network can decrypt without the network's own trustees. This
   * matters because one person might hold the keys of all outside trustees. Trustees that were left out of
   * the key ceremony count too.
   */
  readonly outsideSuffice: boolean
  /** The validator that alone keeps the record, or did so at some time since the election opened. */
  readonly loneValidator?: string
  /** The certified names of the election's registrars. */
  readonly registrars: readonly string[]
  readonly registrarThreshold: number
  /**
   * The registrar that prints the check numbers, if the election has return codes. It can compute the numbers
   * of every answer, and so can `threshold` of the `members`, without the mandatory trustees.
   */
  readonly printer?: string
  /**
   * If the draft names a maker: the only registrar that can publish a roll, or the accepted roll's publisher.
   */
  readonly maker?: string
  /** The certified name of the administrator who signed the draft. */
  readonly administrator?: string
  /** The administrator's name as written in the draft, if it differs from the certified name. */
  readonly claimedAdministrator?: string
  /**
   * The credential authority's name as written in the draft, if no registrar of the election has this name.
   */
  readonly claimedCredentialAuthority?: string
}
