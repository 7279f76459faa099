/** Ends the processes of a terminal. Hanging up is not enough, because SIGHUP makes a node reload its settings. */
import { readdirSync, readFileSync } from 'node:fs'

/** Kills all processes in the session of a shell, and their descendants in other sessions. */
export function killSession(shellPid: number): void {
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger).flatMap(readProcess)
  const pids = new Set(all.filter(({ session }) => session === shellPid).map(({ pid }) => pid))
  for (const pid of pids) {
    for (const child of all) if (child.parent === pid) pids.add(child.pid)
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // The process has just ended.
    }
  }
}

function readProcess(pid: number): { pid: number; parent: number; session: number }[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const [, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return [{ pid, parent: Number(parent), session: Number(session) }]
  } catch {
    return []
  }
}
