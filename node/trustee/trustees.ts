/** Runs one trustee for each key set of a node (`keys/files/key-sets.ts`). Each works in the elections that name it. */
import { toHex } from '../../core/base/index.ts'
import type { KeySet } from '../keys/key-set.ts'
import type { TrusteeKeys } from '../keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../keys/trustee-secrets.ts'
import type { Trustee } from './trustee.ts'

export interface OwnTrustee extends TrusteeKeys {
  readonly publicKey: Uint8Array
}

export class Trustees {
  readonly #create: (keys: TrusteeKeys) => Trustee
  /** By public key in hexadecimal, the oldest first. */
  readonly #running = new Map<string, OwnTrustee & { readonly trustee: Trustee }>()
  #isStarted = false
  /** The trustees pause until the node may sign. */
  #mayAct = false

  constructor(sets: readonly KeySet[], create: (keys: TrusteeKeys) => Trustee) {
    this.#create = create
    void this.setKeys(sets)
  }

  list(): readonly OwnTrustee[] {
    return [...this.#running.values()]
  }

  /** Adds the trustees of new sets at once. Resolves when those of destroyed sets have stopped. */
  async setKeys(sets: readonly KeySet[]): Promise<void> {
    const dropped = new Map(this.#running)
    for (const { trusteeSeed: seed, trusteeMonths: months } of sets) {
      if (seed === undefined) continue
      const publicKey = deriveTrusteePublicKey(seed)
      const name = toHex(publicKey)
      dropped.delete(name)
      if (this.#running.has(name)) continue

      const trustee = this.#create({ seed, months })
      this.#running.set(name, { seed, months, publicKey, trustee })
      trustee.setMayAct(this.#mayAct)
      if (this.#isStarted) trustee.start()
    }

    for (const key of dropped.keys()) this.#running.delete(key)
    for (const { trustee } of dropped.values()) await trustee.stop()
  }

  start(): void {
    this.#isStarted = true
    for (const { trustee } of this.#running.values()) trustee.start()
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.values().map(({ trustee }) => trustee.stop()))
  }

  setMayAct(mayAct: boolean): void {
    this.#mayAct = mayAct
    for (const { trustee } of this.#running.values()) trustee.setMayAct(mayAct)
  }

  refreshDuties(): void {
    for (const { trustee } of this.#running.values()) trustee.refreshDuties()
  }
}
