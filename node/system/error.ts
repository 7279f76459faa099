/** Stable error codes for programs. `psephos` prints the code before the message. */
export type NodeErrorCode =
  | 'home-missing'
  | 'home-exists'
  | 'home-in-use'
  | 'wrong-user'
  | 'settings-invalid'
  | 'genesis-invalid'
  /** The home belongs to a founding member of a network, and has no genesis file yet. */
  | 'genesis-missing'
  /** The genesis file does not contain this home's card, or contains a different version of the card. */
  | 'genesis-foreign'
  | 'checkpoint-invalid'
  /** The node's chain contradicts the checkpoint in its home. */
  | 'checkpoint-conflict'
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
  /** A trustee that runs without a validator knows too few peers, so it would have to trust a single peer. */
  | 'too-few-peers'
  | 'storage-failed'
  | 'storage-damaged'
  | 'storage-missing'
  /** The operator has confirmed another block than the home's last one. */
  | 'other-block'
  /** The operator has confirmed a block, but the node does not wait for that. */
  | 'not-waiting'
  /**
   * Another node signs with this validator's key, or this home is an old copy: see
   * `safety/twin-detection.ts`.
   */
  | 'key-in-use'
  /**
   * The next block has a protocol version that this release does not know: see `chain/protocol-upgrade.ts`.
   */
  | 'upgrade-needed'
  /**
   * Two different blocks are certified at the same height, so more validators are faulty than the network
   * tolerates.
   */
  | 'fork'
  /** A quorum certified a block that this node cannot execute. */
  | 'divergence'
  | 'unsupported-platform'
  | 'failed'

/**
 * An error that occurs while operating a node. `message` is a single line that says what is wrong and what to
 * do. It contains no secrets.
 */
export class NodeError extends Error {
  override readonly name = 'NodeError'
  readonly code: NodeErrorCode
  constructor(code: NodeErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.code = code
  }
}

/** The names of the error classes that carry a stable code and a message meant for users. */
const KNOWN: ReadonlySet<string> = new Set([
  'OfficeError',
  'PsephosError',
  'NodeError',
  'StorageError',
  'NetworkError',
])

/** Whether any layer of psephos has thrown `error` on purpose. */
export function hasStableCode(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && KNOWN.has(error.name) && 'code' in error
}
