/** Handles how a long-running service, such as a daemon, stops or fails. */

import { shell } from '../../../core/base/shell.ts'
import { NetworkError, type NetworkErrorCode } from '../../../network/network-error.ts'
import { StorageError, type StorageErrorCode } from '../../../storage/errors.ts'
import { NodeError, type NodeErrorCode } from '../error.ts'
import type { Logger } from '../log/logger.ts'
import { systemClock } from '../time/clock.ts'
import { PartStack } from './part-stack.ts'

export interface Service {
  /** Resolves when the service has stopped. Rejects with its first error, as a `NodeError`, if it has failed. */
  readonly done: Promise<void>
  /** Stops all parts, and rejects if one of them fails to stop. Idempotent. */
  stop(): Promise<void>
}

/**
 * Starts a service, which runs until a part fails, the signal is aborted or `stop` is called. If it cannot
 * start, this function stops what has started, and rejects with a `NodeError`. The advice in errors names the
 * home `directory`.
 */
export async function startService<Started extends object>(
  name: string,
  options: {
    readonly logger: Logger
    readonly directory?: string
    readonly signal?: AbortSignal | undefined
  },
  startParts: (stack: PartStack) => Promise<Started>,
): Promise<Started & Service> {
  const { logger, directory, signal } = options
  const { promise: done, resolve, reject } = Promise.withResolvers<void>()
  // Prevents an unhandled rejection if the caller does not use `done`.
  done.catch(() => undefined)

  const advise = (error: unknown): NodeError => toAdvisedError(error, directory)
  const settle = (): void => (stack.failure ? reject(advise(stack.failure.error)) : resolve())
  const stop = (): Promise<void> => stack.stop().finally(settle).catch(rethrowAsNodeError)
  const beginStop = (): void => void stop().catch(() => undefined)
  const onFailure = (error: unknown): void => {
    const { code, message } = advise(error)
    logger.error(`the ${name} stops`, { code, reason: message })
    beginStop()
  }
  const stack = new PartStack({ clock: systemClock, logger, onFailure })

  const started = await stack
    .start(() => startParts(stack))
    .catch((error: unknown) => Promise.reject(advise(error)))
  if (signal?.aborted === true) await stop()
  else signal?.addEventListener('abort', beginStop, { once: true })
  return { ...started, stop, done }
}

/**
 * Converts any error to a `NodeError`. If `directory` is given and `psephos repair` can help, the message
 * names that command.
 */
export function toAdvisedError(error: unknown, directory?: string): NodeError {
  const failure = toNodeError(error)
  if (directory === undefined || !REPAIRABLE.has(failure.code)) return failure
  const advice = shell`to see what is wrong and repair it, run psephos repair --home ${directory}`
  return new NodeError(failure.code, `${failure.message}; ${advice}`, error)
}

export function rethrowAsNodeError(error: unknown): never {
  throw toAdvisedError(error)
}

const REPAIRABLE: ReadonlySet<NodeErrorCode> = new Set([
  'storage-damaged',
  'storage-missing',
  'key-in-use',
  'fork',
])

function toNodeError(error: unknown): NodeError {
  if (error instanceof NodeError) return error
  if (error instanceof StorageError) return new NodeError(STORAGE_CODES[error.code], error.message, error)
  if (error instanceof NetworkError)
    return new NodeError(NETWORK_CODES[error.code] ?? 'failed', error.message, error)
  return new NodeError('failed', error instanceof Error ? error.message : 'the node failed', error)
}

const STORAGE_CODES: Readonly<Record<StorageErrorCode, NodeErrorCode>> = {
  lacking: 'storage-failed',
  closed: 'storage-failed',
  failed: 'storage-failed',
  full: 'storage-failed',
  damaged: 'storage-damaged',
  missing: 'storage-missing',
  locked: 'home-in-use',
  'wrong-schema': 'wrong-schema',
  'wrong-network': 'wrong-network',
}
const NETWORK_CODES: Readonly<Partial<Record<NetworkErrorCode, NodeErrorCode>>> = {
  'address-in-use': 'address-in-use',
  malformed: 'address-invalid',
}
