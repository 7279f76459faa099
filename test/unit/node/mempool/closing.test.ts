import { strict as assert } from 'node:assert'
import { Mempool } from '../../../../node/mempool/mempool.ts'
import { NO_METER } from '../../../../node/system/meter.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

describe('a ballot that arrives before the closing, and is verified after it', () => {
  for (const [blockMs, isTaken] of [
    [-100, true],
    [0, false],
  ] as const)
    it(`${isTaken ? 'waits' : 'is refused'} if a block dated ${blockMs} ms from the closing came between`, async () => {
      const on = await aNodeChain()
      const { uuid, closesAt } = await openElectionOn(on, 1)
      let [now, endVerification] = [closesAt - 1, (): void => {}]
      const ended = new Promise<void>((resolve) => (endVerification = resolve))
      const verify: typeof on.verifier.verify = (...args) => ended.then(() => on.verifier.verify(...args))
      const clock = { ...on.clock, now: () => now }
      const mempool = new Mempool({}, { ...on, clock, verifier: { ...on.verifier, verify }, meter: NO_METER })

      const outcome = mempool.add(ballotOn(on, uuid, 0).bytes, undefined, true)
      now = closesAt + 500
      await on.extend([], closesAt + blockMs)
      endVerification()
      assert.equal((await outcome).code === 'accepted', isTaken)
    })
})
