/** Holds the trustees' secrets of all key sets of a home (`../files/key-sets.ts`). */
import { toHex } from '../../../core/base/bytes.ts'
import type { KeySet } from '../key-set.ts'
import type { TrusteeKeys } from '../trustee-months.ts'
import type { TrusteeKeyHolder } from '../trustee-port.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { type EnvelopeDependencies, LocalEnvelopeHolder } from './envelopes.ts'
import { type HolderDependencies, type HolderOptions, LocalTrusteeHolder } from './holder.ts'

export class TrusteeHolders {
  readonly envelopes: LocalEnvelopeHolder
  readonly #create: (keys: TrusteeKeys) => TrusteeKeyHolder
  /** By public key in hexadecimal, the oldest first. */
  #held = new Map<string, { readonly keys: TrusteeKeys; readonly holder: TrusteeKeyHolder }>()

  constructor(
    sets: readonly KeySet[],
    options: HolderOptions,
    dependencies: HolderDependencies & EnvelopeDependencies,
  ) {
    this.#create = (keys) => new LocalTrusteeHolder({ ...options, ...keys }, dependencies)
    const trustees = (): TrusteeKeys[] => Array.from(this.#held.values(), ({ keys }) => keys)
    this.envelopes = new LocalEnvelopeHolder({ networkId: options.networkId, trustees }, dependencies)
    this.setKeys(sets)
  }

  /** Lists a holder for each set with a trustee's key, the oldest first. Its user must stop it. */
  list(): readonly TrusteeKeyHolder[] {
    return Array.from(this.#held.values(), ({ holder }) => holder)
  }

  /** Ends the thread that seals envelopes. */
  stop(): Promise<void> {
    return this.envelopes.stop()
  }

  /** Adds the holders of new sets, and drops those of destroyed sets. */
  setKeys(sets: readonly KeySet[]): void {
    const before = this.#held
    this.#held = new Map()
    this.envelopes.forgetShares()
    for (const { trusteeSeed: seed, trusteeMonths: months } of sets) {
      if (seed === undefined) continue
      const [name, keys] = [toHex(deriveTrusteePublicKey(seed)), { seed, months }]
      this.#held.getOrInsertComputed(name, () => before.get(name) ?? { keys, holder: this.#create(keys) })
    }
  }
}

/** The keys of a trustee without a validator. Its board needs the public key before its holder can exist. */
export interface SoleTrustee {
  readonly publicKey: Uint8Array
  createHolder(options: HolderOptions, dependencies: HolderDependencies): TrusteeKeyHolder
}

/** Returns undefined if the set has no trustee's key. */
export function findSoleTrustee(set: KeySet): SoleTrustee | undefined {
  const { trusteeSeed: seed, trusteeMonths: months } = set
  if (seed === undefined) return undefined
  return {
    publicKey: deriveTrusteePublicKey(seed),
    createHolder: (options, dependencies) =>
      new LocalTrusteeHolder({ ...options, seed, months }, dependencies),
  }
}
