import { strict as assert } from 'node:assert'
import { KeptStates } from '../../../../node/state-sync/kept-states.ts'
import * as limits from '../../../../node/state-sync/limits.ts'
import { aNodeChain } from '../../../support/node/node-chain.ts'

async function someKeptStates() {
  const on = await aNodeChain()
  const states = new KeptStates(on.chain, on.clock)
  const grow = async (blocks: number): Promise<void> => {
    for (let i = 0; i < blocks; i++) await on.extend([])
  }
  /** Lets time pass while a peer keeps asking for these heights. */
  const useFor = async (ms: number, heights: readonly number[]): Promise<void> => {
    for (let left = ms; left > 0; left -= limits.KEPT_IDLE_MS / 2) {
      for (const height of heights) states.keep(height)
      await on.clock.advance(limits.KEPT_IDLE_MS / 2)
    }
  }
  await grow(1)
  return { ...on, states, grow, useFor, has: (height: number) => states.keep(height)?.head.height === height }
}

describe('the states that a node keeps for peers', () => {
  it('are only the newest ones while no peer asks', async () => {
    const { grow, has } = await someKeptStates()
    await grow(limits.MAX_RECENT_STATES)
    assert.deepEqual([1, 2].map(has), [false, true])
  })

  it('include an older one until no peer asks for it, or until it is too old', async () => {
    const { clock, states, grow, useFor, has } = await someKeptStates()
    await grow(1)
    await useFor(1, [1, 2])
    await grow(limits.MAX_RECENT_STATES)
    assert.deepEqual([1, 2].map(has), [true, true])

    await useFor(limits.KEPT_IDLE_MS, [2])
    assert.deepEqual([1, 2].map(has), [false, true])
    await useFor(limits.KEPT_LIFE_MS, [2])
    await clock.advance(1)
    assert.equal(states.keep(2), undefined)
  })

  it('are shared if there is no room, until the oldest has had its time', async () => {
    const { chain, states, grow, useFor, has } = await someKeptStates()
    const kept: number[] = []
    while (kept.length < limits.MAX_KEPT_STATES) {
      kept.push(states.keepAny()!.head.height)
      await grow(limits.MAX_RECENT_STATES)
    }
    assert.equal(states.keepAny()?.head.height, kept.at(-1))

    await useFor(limits.KEPT_SAFE_MS, kept)
    assert.equal(states.keepAny()?.head.height, chain.height())
    assert.deepEqual(kept.map(has), [false, true, true])
  })
})
