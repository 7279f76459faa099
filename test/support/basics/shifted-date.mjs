/**
 * Shifts the wall clock of a process by the milliseconds in a file, which a test changes. Timers are not
 * affected. With `?sleep=FILE`, the uptime moves too, as if the machine had slept, so a daemon follows at
 * once. With `?file=FILE`, the clock is merely wrong.
 */
import { closeSync, openSync, readSync } from 'node:fs'
import os from 'node:os'

/** Replaces `Date`, and returns a function that undoes it. */
export function shiftDate(file, isSleep = true) {
  const { uptime } = os
  const Real = Date
  const shift = new Float64Array(1)
  let descriptor = openSync(file)
  const shiftMs = () => {
    if (descriptor !== undefined) readSync(descriptor, shift, 0, shift.byteLength, 0)
    return shift[0]
  }
  const now = () => Real.now() + shiftMs()
  if (isSleep) os.uptime = () => uptime() + shiftMs() / 1000
  globalThis.Date = new Proxy(Real, {
    construct: (_, values, kind) => Reflect.construct(Real, values.length === 0 ? [now()] : values, kind),
    get: (_, name) => (name === 'now' ? now : Real[name]),
  })
  return () => {
    globalThis.Date = Real
    os.uptime = uptime
    closeSync(descriptor)
    // A module may have kept `Date.now`.
    descriptor = undefined
    shift[0] = 0
  }
}

for (const [name, file] of new URL(import.meta.url).searchParams)
  if (name === 'sleep' || name === 'file') shiftDate(file, name === 'sleep')
