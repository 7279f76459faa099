/** Stable error codes for programs. `psephos` prints the code before the message. */
export type NodeErrorCode =
  | 'home-missing'
  | 'home-exists'
  | 'home-in-use'
  | 'wrong-user'
  | 'settings-invalid'
  | 'genesis-invalid'
  /** This founder's home has no genesis file yet. */
  | 'genesis-missing'
  /** The genesis file does not contain this home's card, or contains a different version of the card. */
  | 'genesis-foreign'
  | 'card-invalid'
  | 'card-forged'
  | 'key-missing'
  | 'key-invalid'
  | 'key-exposed'
  | 'passphrase-missing'
  | 'passphrase-wrong'
  | 'passphrase-invalid'
  | 'backup-invalid'
  | 'file-exists'
  | 'disk-full'
  | 'trustee-missing'
  | 'trustee-exists'
  | 'wrong-network'
  | 'wrong-schema'
  | 'address-in-use'
  | 'address-invalid'
  /** A trustee without a validator has too few peers: it would have to trust a single one. */
  | 'too-few-peers'
  | 'storage-failed'
  | 'storage-damaged'
  | 'storage-missing'
  /**
   * Another node signs with this validator's key, or this home is an old copy: see `agreement/own-key.ts`.
   */
  | 'key-in-use'
  /**
   * The next block has a protocol version that this release does not know: see `chain/protocol-upgrade.ts`.
   */
  | 'upgrade-needed'
  /** Two certified blocks exist at one height, so more than f validators are faulty. */
  | 'fork'
  /** A quorum certified a block that this node cannot execute. */
  | 'divergence'
  | 'failed'

/**
 * An operating error of a node. `message` is one line without secrets that says what is wrong and what to do.
 */
export class NodeError extends Error {
  override readonly name = 'NodeError'
  readonly code: NodeErrorCode
  constructor(code: NodeErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.code = code
  }
}
