/**
 * A desk in the process of the test that dies as `mortal-desk.ts` does, but starts much sooner. After its death
 * it cannot change a file, so its lock and its temporary files stay.
 */
import { strict as assert } from 'node:assert'
import { AsyncLocalStorage } from 'node:async_hooks'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { startDesk } from '../../../apps/desk/server.ts'
import type { MortalDesk } from './mortal-desk.ts'

/** The same as in `mortal-process.mjs`. */
const CHANGES: readonly string[] = ['rename', 'link', 'unlink', 'rm', 'rmdir', 'writeFile']

export interface SimulatedDesk extends Omit<MortalDesk, 'pid'> {
  /** Whether the desk is dead, but its code still runs. The network must take nothing from it then. */
  isDying(): boolean
}

/** One desk, from its start to its death. */
interface Life {
  changesLeft: number
  state: 'alive' | 'dying' | 'dead'
  stop?: () => Promise<void>
  ended?: Promise<void>
}

export async function withSimulatedDesk(use: (desk: SimulatedDesk) => Promise<void>): Promise<void> {
  const lives = new AsyncLocalStorage<Life>()
  let newest: Life = { changesLeft: 0, state: 'dead' }
  const kill = (life: Life): void => {
    if (life.state !== 'alive') return
    life.state = 'dying'
    life.ended = lives.run(life, async () => {
      await life.stop?.()
      life.state = 'dead'
    })
  }
  const undo = guardFiles((name) => {
    const life = lives.getStore()
    if (life === undefined) return
    if (CHANGES.includes(name) && life.changesLeft-- <= 0) kill(life)
    if (life.state !== 'alive') throw new Error('the desk is dead')
  })
  try {
    await use({
      start: async (options) => {
        const life: Life = { changesLeft: Number.POSITIVE_INFINITY, state: 'alive' }
        const { url, stop } = await lives.run(life, () => startDesk(options))
        life.stop = stop
        newest = life
        return { url, stop: () => life.ended ?? stop() }
      },
      kill: () => kill(newest),
      dieAfter: async (changes) => {
        newest.changesLeft = changes ?? Number.POSITIVE_INFINITY
      },
      isDying: () => newest.state === 'dying',
      isDead: async (hasFailed) => {
        assert.ok(!hasFailed || newest.state !== 'alive', 'a step has failed at a living desk')
        return newest.state !== 'alive'
      },
    })
  } finally {
    undo()
    lives.disable()
  }
}

/** Calls `guard` before each function of `node:fs/promises`. Returns a function that undoes this. */
function guardFiles(guard: (name: string) => void): () => void {
  const originals: readonly (readonly [string, unknown])[] = Object.entries(fs.promises)
  for (const [name, original] of originals)
    if (typeof original === 'function')
      Reflect.set(fs.promises, name, async (...parameters: readonly unknown[]): Promise<unknown> => {
        guard(name)
        return original(...parameters)
      })
  syncBuiltinESMExports()
  return () => {
    for (const [name, original] of originals) Reflect.set(fs.promises, name, original)
    syncBuiltinESMExports()
  }
}
