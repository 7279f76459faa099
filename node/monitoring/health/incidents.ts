/**
 * Collects the faults that a daemon outlives, from which tasks follow (`operator-tasks.ts`). A passing fault
 * is remembered for a while, so that its alert fires and the operator still finds it.
 */

import { present } from '../../../core/base/present.ts'
import type { ClockFaults } from '../../safety/clock-check.ts'
import type { ClosedPort } from '../../system/http/closed-port.ts'
import { INCIDENT_MEMORY_MS } from '../../system/limits.ts'
import type { Clock } from '../../system/time/clock.ts'

/** A loss that has happened lately. */
interface Loss {
  /** The number since the node started. */
  readonly count: number
  /** Milliseconds since the last one. */
  readonly agoMs: number
}

export interface Incidents extends ClockFaults {
  /** The ports that the node keeps trying to open. */
  readonly closedPorts: readonly ClosedPort[]
  /** Log lines that could not be written. */
  readonly droppedLogLines?: Loss
  /** Connections to the pages that were closed for lack of room. */
  readonly refusedVisitors?: Loss
  /** Whether the limit of open files allows the pages fewer connections than usual. */
  readonly isShortOfFiles: boolean
}

export interface IncidentSources {
  readonly clock: Pick<Clock, 'monotonic'>
  readonly isShortOfFiles: boolean
  closedPorts(): readonly ClosedPort[]
  droppedLogLines(): number
  refusedVisitors(): number
}

/**
 * Returns a function that reads the faults, except those of `safety/clock-check.ts`. The health checks call it every
 * few seconds.
 */
export function createFaultReader(sources: IncidentSources): () => Incidents {
  const readLogLoss = createCounterGrowthReader(sources.droppedLogLines, sources.clock)
  const readVisitorLoss = createCounterGrowthReader(sources.refusedVisitors, sources.clock)
  return () =>
    present({
      closedPorts: sources.closedPorts(),
      isShortOfFiles: sources.isShortOfFiles,
      droppedLogLines: readLogLoss(),
      refusedVisitors: readVisitorLoss(),
    })
}

function createCounterGrowthReader(
  readCount: () => number,
  clock: Pick<Clock, 'monotonic'>,
): () => Loss | undefined {
  let count = 0
  let grownAt = Number.NEGATIVE_INFINITY
  return () => {
    if (readCount() > count) {
      count = readCount()
      grownAt = clock.monotonic()
    }
    const agoMs = clock.monotonic() - grownAt
    return agoMs > INCIDENT_MEMORY_MS ? undefined : { count, agoMs }
  }
}
