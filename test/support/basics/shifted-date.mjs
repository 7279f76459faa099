/** Shifts the wall clock of a process by the milliseconds in a file, which a test changes. Timers are not affected. */
import { readFileSync } from 'node:fs'

/** Replaces `Date`, and returns a function that undoes it. */
export function shiftDate(file) {
  const Real = Date
  const now = () => Real.now() + Number(readFileSync(file, 'utf8'))
  globalThis.Date = new Proxy(Real, {
    construct: (_, values, kind) => Reflect.construct(Real, values.length === 0 ? [now()] : values, kind),
    get: (_, name) => (name === 'now' ? now : Real[name]),
  })
  return () => {
    globalThis.Date = Real
  }
}

const file = new URL(import.meta.url).searchParams.get('file')
if (file !== null) shiftDate(file)
