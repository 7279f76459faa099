/**
 * Keeps a home's unlocked keys in a value that the rest of the node can pass around, but not look into. Its methods
 * are the only ways out: the network key goes to libp2p, and all other keys go to a key holder.
 */
import { assert } from '../../core/base/assert.ts'
import { concat } from '../../core/base/bytes.ts'
import { PRIVATE_KEY_BYTES, publicKeyOf } from '../../core/crypto/signatures.ts'
import { createLibp2pTransport } from '../../network/hosts/libp2p-transport.ts'
import type { Libp2pOptions, Libp2pTransport } from '../../network/peers/host.ts'
import { derivePeerName } from '../../network/peers/peer-id.ts'
import { createMemoryLastSigned } from '../../storage/last-signed.ts'
import type { DurableFiles, LastSigned } from '../../storage/types.ts'
import type { PublicHome } from '../home/home.ts'
import type { Logger } from '../system/log/logger.ts'
import { watchHandOvers } from './hand-over.ts'
import type { KeyHolder, RecordRecovery } from './key-holder.ts'
import { decodeKeySets, encodeKeySets, type HomeKeys, type KeySet, listKeySets } from './key-set.ts'
import { createLocalKeyHolder } from './local-key-holder.ts'
import { openSigningRecord } from './signing-record.ts'
import type { EnvelopeDependencies } from './trustee/envelopes.ts'
import type { HolderDependencies, HolderOptions } from './trustee/holder.ts'
import { findSoleTrustee, type SoleTrustee, TrusteeHolders } from './trustee/holders.ts'

/** A home as a running node or trustee sees it. */
export interface UnlockedHome extends PublicHome {
  readonly peerId: string
  readonly keys: UnlockedKeys
}

/** Both halves of the port. */
export interface KeyPorts {
  readonly keyHolder: KeyHolder
  /** Opens the trustee's half, which reads the chain. A rotation changes its list, and then waits for `onChange`. */
  openTrustees(
    options: HolderOptions,
    dependencies: HolderDependencies & EnvelopeDependencies,
    onChange: () => Promise<void>,
  ): Pick<TrusteeHolders, 'list' | 'envelopes' | 'stop'>
}

/** Creates both halves for one node. `setKeys` replaces the key sets of both. */
export function createKeyPorts(
  networkId: Uint8Array,
  initialSets: readonly KeySet[],
  record: LastSigned,
): KeyPorts & { setKeys(sets: readonly KeySet[]): Promise<void> } {
  const { setKeys, ...keyHolder } = createLocalKeyHolder(networkId, initialSets, record)
  let sets = initialSets
  let trustees: { readonly holders: TrusteeHolders; onChange(): Promise<void> } | undefined

  return {
    keyHolder,
    openTrustees: (options, dependencies, onChange) => {
      assert(trustees === undefined, "the trustee's half opens once, so no second board gets past its guards")
      const holders = new TrusteeHolders(sets, options, dependencies)
      trustees = { holders, onChange }
      return holders
    },
    setKeys: async (next) => {
      sets = next
      setKeys(next)
      trustees?.holders.setKeys(next)
      await trustees?.onChange()
    },
  }
}

export interface HomeKeyPorts extends KeyPorts {
  /** Undefined without a validator's key. */
  readonly recovery: RecordRecovery | undefined
  /** Gives the holder the keys of each rotation (`hand-over.ts`). Returns a function that stops this. */
  watchRotations(logger: Logger): () => Promise<void>
}

export class UnlockedKeys {
  readonly peerId: string
  /** The public key in the home's first set, as it was at the start. Only validators have one. */
  readonly validator: Uint8Array | undefined
  readonly #network: Uint8Array
  #sets: readonly KeySet[]

  constructor(network: Uint8Array, sets: readonly KeySet[]) {
    this.peerId = derivePeerName(network)
    this.validator = sets[0]?.validator && publicKeyOf(sets[0].validator)
    this.#network = network
    this.#sets = sets
  }

  createTransport(options: Omit<Libp2pOptions, 'privateKey'>): Promise<Libp2pTransport> {
    return createLibp2pTransport({ ...options, privateKey: this.#network })
  }

  /**
   * Opens a node's key ports with the home's last-signed record. The caller has the lock of the home's database.
   * Rejects like `openSigningRecord`.
   */
  async openPorts(
    { directory, networkId }: Pick<PublicHome, 'directory' | 'networkId'>,
    chainHeight: number,
    files: DurableFiles,
  ): Promise<HomeKeyPorts> {
    const record = this.validator && (await openSigningRecord(directory, chainHeight, files))
    const { setKeys, ...ports } = createKeyPorts(
      networkId,
      this.#sets,
      record?.lastSigned ?? createMemoryLastSigned(),
    )
    const take = (sets: readonly KeySet[]): Promise<void> => {
      this.#sets = sets
      return setKeys(sets)
    }
    // A node without a record on disk must not get a validator's key.
    const watchRotations = (logger: Logger): (() => Promise<void>) =>
      record === undefined
        ? async () => {}
        : watchHandOvers({ directory, keys: { network: this.#network } }, take, logger)
    return { ...ports, recovery: record?.recovery, watchRotations }
  }

  /** Returns the keys of a trustee that runs without a node; undefined if the home has no trustee. */
  findSoleTrustee(): SoleTrustee | undefined {
    return findSoleTrustee(this.#sets[0] ?? {})
  }
}

/** Hides the keys of a home that a command has loaded. */
export function hideKeys(home: Omit<UnlockedHome, 'keys'> & { readonly keys: HomeKeys }): UnlockedHome {
  return { ...home, keys: new UnlockedKeys(home.keys.network, listKeySets(home.keys)) }
}

/** Encodes the keys for the pipe from the command to the validator. The bytes are secret. */
export function encodeUnlockedKeys(keys: HomeKeys): Uint8Array {
  return concat(keys.network, encodeKeySets(listKeySets(keys)))
}

/** Decodes the keys, and overwrites the bytes with zeros. Fails with `key-invalid`. */
export function decodeUnlockedKeys(bytes: Uint8Array): UnlockedKeys {
  const sets = decodeKeySets(bytes.subarray(PRIVATE_KEY_BYTES))
  const network = Uint8Array.from(bytes.subarray(0, PRIVATE_KEY_BYTES))
  bytes.fill(0)
  return new UnlockedKeys(network, sets)
}
