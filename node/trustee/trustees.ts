/** Runs one trustee for each key holder of a node. Each works in the elections that name it. */
import type { TrusteeKeyHolder } from '../keys/trustee-port.ts'
import { Trustee, type TrusteeDependencies } from './trustee.ts'

export class Trustees {
  readonly #dependencies: TrusteeDependencies
  /** The oldest first. */
  readonly #running = new Map<TrusteeKeyHolder, Trustee>()
  #isStarted = false
  #isStopped = false
  /** The trustees pause until the node may sign. */
  #mayAct = false

  constructor(holders: readonly TrusteeKeyHolder[], dependencies: TrusteeDependencies) {
    this.#dependencies = dependencies
    void this.setHolders(holders)
  }

  list(): readonly { readonly publicKey: Uint8Array }[] {
    return [...this.#running.keys()]
  }

  /** Adds the trustees of new holders at once. Resolves when those of dropped holders have stopped. */
  async setHolders(holders: readonly TrusteeKeyHolder[]): Promise<void> {
    if (this.#isStopped) return
    for (const holder of holders) {
      if (this.#running.has(holder)) continue

      const trustee = new Trustee(holder, this.#dependencies)
      this.#running.set(holder, trustee)
      trustee.setMayAct(this.#mayAct)
      if (this.#isStarted) trustee.start()
    }

    const dropped = [...this.#running].filter(([holder]) => !holders.includes(holder))
    for (const [holder] of dropped) this.#running.delete(holder)
    for (const [, trustee] of dropped) await trustee.stop()
  }

  start(): void {
    this.#isStarted = true
    for (const trustee of this.#running.values()) trustee.start()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#running.values().map((trustee) => trustee.stop()))
  }

  setMayAct(mayAct: boolean): void {
    this.#mayAct = mayAct
    for (const trustee of this.#running.values()) trustee.setMayAct(mayAct)
  }

  refreshDuties(): void {
    for (const trustee of this.#running.values()) trustee.refreshDuties()
  }
}
