/** Notices while an enrolment server runs that its election has been cancelled or abandoned. */
import { setTimeout as wait } from 'node:timers/promises'
import type { Logger } from '../../../node/system/log/logger.ts'
import { CANCELLATION_PAUSE_MS } from '../limits.ts'
import type { EnrolmentServer } from './enrolment-server.ts'

export interface CancellationOptions {
  /** Asks the network whether the election is cancelled. If it fails, voters can still enrol. */
  readonly ask: () => Promise<boolean>
  readonly pauseMs?: number
}

/** Asks at intervals until the election is cancelled, and then tells the server. `signal` ends the watch. */
export async function watchForCancellation(
  { ask, pauseMs = CANCELLATION_PAUSE_MS }: CancellationOptions,
  enrolment: EnrolmentServer,
  { logger, signal }: { readonly logger: Logger; readonly signal: AbortSignal },
): Promise<void> {
  while (await wait(pauseMs, true, { signal }).catch(() => false)) {
    if (!(await ask().catch(() => false))) continue
    logger.error('the election is cancelled or abandoned, so the server enrols no more voters; stop it')
    return enrolment.cancel()
  }
}
