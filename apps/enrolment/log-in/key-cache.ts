/**
 * Keeps the identity provider's public keys in memory, to verify tokens. Also stores them in the database as
 * evidence, because a provider stops publishing its old keys.
 */
import type { Logger } from '../../../node/system/index.ts'
import type { EntryStore } from '../entries/entry-store.ts'
import { KEYS_INTERVAL_MS, PROVIDER_PAUSE_MS } from '../limits.ts'
import { type OidcProvider, ProviderError } from './provider.ts'
import { ADVICE } from './provider-failures.ts'
import { ProviderKeys } from './token.ts'

export class ProviderKeyCache {
  readonly keys: ProviderKeys
  readonly #store: EntryStore
  readonly #provider: OidcProvider
  readonly #logger: Logger
  readonly #timer: NodeJS.Timeout
  #reading: Promise<void> | undefined
  #isDown = false

  private constructor(keys: ProviderKeys, store: EntryStore, provider: OidcProvider, logger: Logger) {
    this.keys = keys
    this.#store = store
    this.#provider = provider
    this.#logger = logger
    this.#timer = setInterval(() => void this.read().catch(() => {}), KEYS_INTERVAL_MS)
    this.#timer.unref()
  }

  /** Starts with the stored keys. Works even if the provider is unreachable. */
  static async start(store: EntryStore, provider: OidcProvider, logger: Logger): Promise<ProviderKeyCache> {
    const cache = new ProviderKeyCache(new ProviderKeys(await store.keys()), store, provider, logger)
    await cache.read().catch(() => {})
    return cache
  }

  /** Whether the provider answered the last request. */
  get isUp(): boolean {
    return !this.#isDown
  }

  /**
   * Fetches the keys from the provider again, at most once every few seconds. Rejects with the error code
   * `provider-down` if that fails.
   */
  read(): Promise<void> {
    this.#reading ??= this.#readNow().finally(() => {
      setTimeout(() => {
        this.#reading = undefined
      }, PROVIDER_PAUSE_MS).unref()
    })
    return this.#reading
  }

  async #readNow(): Promise<void> {
    try {
      const newKeys = new ProviderKeys(await this.#provider.keys()).all.filter((key) => this.keys.isNew(key))
      // Store new keys before using them, or the evidence could contain an entry without the key that
      // verifies it.
      if (newKeys.length > 0) await this.#store.keepKeys(newKeys)
      for (const key of newKeys) this.keys.add(key)

      if (this.#isDown) this.#logger.info('the identity provider answers again')
      this.#isDown = false
    } catch (error) {
      const fault = error instanceof ProviderError ? error.fault : undefined
      const reason = fault === undefined ? "the provider's keys cannot be stored" : ADVICE[fault]
      if (!this.#isDown) this.#logger.error('the identity provider does not answer', { fault, reason })
      this.#isDown = true
      throw error
    }
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}
