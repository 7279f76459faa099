/** A built daemon on a machine with troubles that a test controls: its log, its clock and few files. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createConnection, createServer, type Socket } from 'node:net'
import { MAIN, until } from './processes.ts'
import { statusOf } from './town.ts'

const HOOK = new URL('../basics/shifted-date.mjs', import.meta.url)

export interface TroubledNode {
  /** Makes the wall clock of this process alone wrong by so much. */
  setClock(offsetMs: number): void
  /** Ends the reader of the default log, and makes the daemon log a line. */
  closeLog(): void
  /** Sends SIGTERM, and resolves to the exit code. */
  stop(): Promise<number | null>
}

/** Starts a node that may open 1,024 files. Its stdout and stderr go to the file descriptor `log`. */
export function startTroubledNode(home: string, log: number | 'pipe' = 'pipe'): TroubledNode {
  const shift = `${home}.shift`
  writeFileSync(shift, Float64Array.of(0))
  const node = [process.execPath, `--import=${HOOK.href}?file=${encodeURIComponent(shift)}`, MAIN]
  const words = ['-c', 'ulimit -n 1024 && exec "$@"', 'sh', ...node, 'start', '--home', home]
  const child = spawn('sh', words, { stdio: ['ignore', log, log] })
  child.stderr?.resume()
  const kill = (): boolean => child.kill('SIGKILL')
  process.once('exit', kill)
  const ended = once(child, 'exit').finally(() => process.off('exit', kill))
  return {
    setClock: (offsetMs) => writeFileSync(shift, Float64Array.of(offsetMs), { flag: 'r+' }),
    closeLog: () => child.stderr?.destroy().once('close', () => child.kill('SIGHUP')),
    stop: async () => {
      child.kill('SIGTERM')
      return (await ended)[0]
    },
  }
}

/** Holds a port like another program. Returns a function that frees it. */
export async function occupy(port: number): Promise<() => void> {
  const server = createServer((socket) => socket.destroy()).unref()
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return () => void server.close()
}

/**
 * Opens 1,300 connections from 13 loopback addresses, each in the middle of a request, during `use`. Waits
 * first until the node has refused one, because most of them fit into the kernel's backlog.
 */
export async function withVisitors<T>(home: string, port: number, use: () => Promise<T>): Promise<T> {
  const sockets: Socket[] = []
  try {
    for (let i = 0; i < 1300; i++) {
      const socket = createConnection({ host: '127.0.0.1', port, localAddress: `127.0.0.${2 + (i % 13)}` })
      sockets.push(socket)
      await new Promise((resolve) => socket.on('error', resolve).write('GET / HTTP/1.1\r\n', resolve))
    }
    await until(
      'refusals',
      async () => (await statusOf(home).catch(() => undefined))?.faults?.refusedVisitors,
    )
    return await use()
  } finally {
    for (const socket of sockets) socket.destroy()
  }
}
