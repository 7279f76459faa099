/**
 * Keeps the identity provider's public keys in memory, to verify tokens. Also stores them in the database as
 * evidence, because a provider stops publishing its old keys.
 */

import { ignoreError } from '../../../core/base/unknown.ts'
import type { Logger } from '../../../node/system/log/logger.ts'
import type { EntryStore } from '../entries/entry-store.ts'
import { KEYS_INTERVAL_MS, PROVIDER_PAUSE_MS } from '../limits.ts'
import { type OidcProvider, ProviderError } from './provider.ts'
import { ADVICE } from './provider-failures.ts'
import { ProviderKeys } from './token.ts'

export interface ProviderKeyCache {
  readonly keys: ProviderKeys
  /** Whether the provider answered the last request. */
  isUp(): boolean
  /**
   * Fetches the keys from the provider again, at most once every few seconds. Rejects with the error code
   * `provider-down` if that fails.
   */
  read(): Promise<void>
  stop(): void
}

/** Starts with the stored keys. Works even if the provider is unreachable. */
export async function startKeyCache(
  store: EntryStore,
  provider: OidcProvider,
  logger: Logger,
): Promise<ProviderKeyCache> {
  const keys = new ProviderKeys(await store.keys())
  let isUp = true
  const readNow = async (): Promise<void> => {
    try {
      const newKeys = new ProviderKeys(await provider.keys()).all.filter((key) => keys.isNew(key))
      // Store new keys before using them, or the evidence could contain an entry without the key that
      // verifies it.
      if (newKeys.length > 0) await store.keepKeys(newKeys)
      for (const key of newKeys) keys.add(key)

      if (!isUp) logger.info('the identity provider answers again')
      isUp = true
    } catch (error) {
      const fault = error instanceof ProviderError ? error.fault : undefined
      const reason = fault === undefined ? "the provider's keys cannot be stored" : ADVICE[fault]
      if (isUp) logger.error('the identity provider does not answer', { fault, reason })
      isUp = false
      throw error
    }
  }

  let reading: Promise<void> | undefined
  const read = (): Promise<void> => {
    reading ??= readNow().finally(() => {
      setTimeout(() => {
        reading = undefined
      }, PROVIDER_PAUSE_MS).unref()
    })
    return reading
  }
  const refresh = (): Promise<void> => read().catch(ignoreError)

  const timer = setInterval(refresh, KEYS_INTERVAL_MS).unref()
  await refresh()
  return { keys, read, isUp: () => isUp, stop: () => clearInterval(timer) }
}
