/** Runs a desk in its own process, so that a test can kill it before any change to a file. */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { MAIN } from '../processes/processes.ts'
import type { DeskSceneOptions } from './desk.ts'

const MORTAL = fileURLToPath(new URL('mortal-process.mjs', import.meta.url))

export interface MortalDesk {
  readonly start: NonNullable<DeskSceneOptions['start']>
  /** The process of the running desk. */
  pid(): number
  /** Kills the running desk now. */
  kill(): void
  /**
   * Kills the running desk before it changes a file for the next time after so many changes; undefined:
   * never.
   */
  dieAfter(changes: number | undefined): Promise<void>
  /** Whether the desk was killed. Waits until its process has ended if a request to it has failed. */
  isDead(hasFailed: boolean): Promise<boolean>
}

/** Desks that a failed test may leave. */
const children = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})

export function aMortalDesk(): MortalDesk {
  let desk: ChildProcess
  return {
    start: async ({ folder = '' }) => {
      const child = spawn(process.execPath, ['--import', MORTAL, MAIN, 'desk', folder, '--json'], {
        stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
      })
      desk = child
      children.add(child)
      child.once('exit', () => children.delete(child))
      const [line] = (await once(createInterface({ input: child.stdout! }), 'line')) as [string]
      const stop = async (): Promise<void> => {
        if (child.exitCode !== null || child.signalCode !== null) return
        const ended = once(child, 'exit')
        child.kill('SIGINT')
        await ended
      }
      return { url: (JSON.parse(line) as { url: string }).url, stop }
    },
    pid: () => desk.pid!,
    kill: () => void desk.kill('SIGKILL'),
    dieAfter: async (changes) => {
      const heard = once(desk, 'message')
      desk.send(changes ?? -1)
      await heard
    },
    isDead: async (hasFailed) => {
      if (hasFailed && desk.signalCode === null) await once(desk, 'exit')
      assert.ok(!hasFailed || desk.signalCode === 'SIGKILL', 'the desk has ended by itself')
      return desk.signalCode !== null
    },
  }
}
