/** Finds the web server of a daemon, on Linux. */
import { readFileSync } from 'node:fs'

/** Returns the id of the daemon's child that runs the web server. Undefined if there is none. */
export function findWebProcess(pid: number): number | undefined {
  const read = (path: string): string => {
    try {
      return readFileSync(`/proc/${path}`, 'utf8')
    } catch {
      return ''
    }
  }
  const children = read(`${pid}/task/${pid}/children`).split(' ').filter(Boolean).map(Number)
  return children.find((child) => read(`${child}/cmdline`).endsWith('/web/main.js\0'))
}
