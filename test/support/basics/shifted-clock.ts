/**
 * A wall clock that a test shares with all its processes and can set forward. Elections can then last for
 * hours, so no command is late on a slow machine, and the test never has to wait. A jump is a standstill
 * for the network, so reach a closing with `skipToClosing` of `test/support/processes/town.ts`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from './temporary-directory.ts'

const START = Date.parse('2026-06-01T00:00:00Z')
const HOOK = new URL('./shifted-date.mjs', import.meta.url)

/** Returns an hour of this clock in the format that drafts use. */
export function atHour(hour: number): string {
  return new Date(START + hour * 3_600_000).toISOString()
}

/** Sets the clock to an hour. The clock keeps running. */
export type SetHour = (hour: number) => void

/** Sets the clock to a time in Unix milliseconds. The clock keeps running. */
export type SkipTo = (time: number) => void

/** Calls `use` while the clock is shifted. It begins at `firstHour`. */
export function withShiftedClock<T>(firstHour: number, use: (setHour: SetHour) => Promise<T>): Promise<T> {
  return withSkippingClock((skipTo) => {
    const setHour: SetHour = (hour) => skipTo(Date.parse(atHour(hour)))
    setHour(firstHour)
    return use(setHour)
  })
}

/** Calls `use` with a clock that begins at the real time. */
export function withSkippingClock<T>(use: (skipTo: SkipTo) => Promise<T>): Promise<T> {
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'shift')
    const { now } = Date
    const skipTo: SkipTo = (time) => writeFileSync(file, Float64Array.of(time - now()), { flag: 'r+' })
    writeFileSync(file, Float64Array.of(0))
    const { shiftDate } = (await import(HOOK.href)) as { shiftDate(file: string): () => void }
    const undo = shiftDate(file)
    const { NODE_OPTIONS: options = '' } = process.env
    process.env.NODE_OPTIONS = `${options} --import=${HOOK.href}?sleep=${encodeURIComponent(file)}`
    try {
      return await use(skipTo)
    } finally {
      process.env.NODE_OPTIONS = options
      undo()
    }
  })
}

/** Calls `use` with a temporary directory, and with a clock that begins at the real time. */
export function withDirectoryAndClock<T>(use: (directory: string, skipTo: SkipTo) => Promise<T>): Promise<T> {
  return inTemporaryDirectory((directory) => withSkippingClock((skipTo) => use(directory, skipTo)))
}
