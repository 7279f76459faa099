/**
 * Measures the free space on a home's disk and the delay of the event loop. It measures every few seconds in
 * the background, so that callers can read the values without waiting.
 */
import { statfs } from 'node:fs/promises'
import type { Clock, Timer } from '../../system/time/clock.ts'
import type { Incidents } from './incidents.ts'
import { LAG_SAMPLE_MS, MACHINE_INTERVAL_MS, RESTING_LAG_SAMPLE_MS } from './limits.ts'

/** The last measurements. A value that cannot be measured is absent. */
export interface MachineReadings {
  /** Bytes that the node can still write. */
  readonly diskFreeBytes?: number
  readonly diskBytes?: number
  readonly eventLoopLagMs?: number
  /** Number of failed attempts to get a certificate for the pages since the last success. */
  readonly certificateFailures?: number | undefined
  readonly faults?: Incidents
  /** Number of log lines that could not be written since the start. */
  readonly droppedLogLines?: number
}

export interface MachineMonitor {
  readings(): MachineReadings
  stop(): void
}

/** Starts to measure. Each sample of the event loop wakes the process, so a resting node takes fewer. */
export async function startMachineMonitor(
  directory: string,
  clock: Clock,
  isResting: () => boolean,
): Promise<MachineMonitor> {
  let disk = await readDiskSpace(directory)
  // The longest delays in the current interval and in the one before it.
  let [lagMs, lastLagMs] = [0, 0]
  let isStopped = false
  let sampling: Timer | undefined
  let measuring: Timer | undefined

  const sampleLag = (): void => {
    const afterMs = isResting() ? RESTING_LAG_SAMPLE_MS : LAG_SAMPLE_MS
    const dueAt = clock.monotonic() + afterMs
    sampling = clock.setTimer(afterMs, () => {
      lagMs = Math.max(lagMs, clock.monotonic() - dueAt)
      sampleLag()
    })
  }

  const endInterval = async (): Promise<void> => {
    lastLagMs = lagMs
    lagMs = 0
    disk = await readDiskSpace(directory)
    scheduleEndOfInterval()
  }
  const scheduleEndOfInterval = (): void => {
    if (!isStopped) measuring = clock.setTimer(MACHINE_INTERVAL_MS, () => void endInterval())
  }

  sampleLag()
  scheduleEndOfInterval()
  return {
    readings: () => ({ ...disk, eventLoopLagMs: Math.max(lastLagMs, lagMs) }),
    stop: () => {
      isStopped = true
      sampling?.cancel()
      measuring?.cancel()
    },
  }
}

/**
 * Measures the disk. If the file system does not report its space, the values are absent and raise no alarm.
 */
async function readDiskSpace(
  directory: string,
): Promise<Pick<MachineReadings, 'diskBytes' | 'diskFreeBytes'>> {
  try {
    const { bavail, blocks, bsize } = await statfs(directory)
    return { diskFreeBytes: bavail * bsize, diskBytes: blocks * bsize }
  } catch {
    return {}
  }
}
