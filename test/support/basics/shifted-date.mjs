/** Shifts the wall clock of a process by the milliseconds in a file, which a test changes. Timers are not affected. */
import { closeSync, openSync, readSync } from 'node:fs'

/** Replaces `Date`, and returns a function that undoes it. */
export function shiftDate(file) {
  const Real = Date
  const shift = new Float64Array(1)
  let descriptor = openSync(file)
  const now = () => {
    if (descriptor !== undefined) readSync(descriptor, shift, 0, shift.byteLength, 0)
    return Real.now() + shift[0]
  }
  globalThis.Date = new Proxy(Real, {
    construct: (_, values, kind) => Reflect.construct(Real, values.length === 0 ? [now()] : values, kind),
    get: (_, name) => (name === 'now' ? now : Real[name]),
  })
  return () => {
    globalThis.Date = Real
    closeSync(descriptor)
    // A module may have kept `Date.now`.
    descriptor = undefined
    shift[0] = 0
  }
}

const file = new URL(import.meta.url).searchParams.get('file')
if (file !== null) shiftDate(file)
