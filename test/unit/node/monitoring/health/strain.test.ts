import { strict as assert } from 'node:assert'
import { SLOW_WRITE_MS, STRAIN_MS } from '../../../../../node/monitoring/health/limits.ts'
import { StrainMeter } from '../../../../../node/monitoring/health/strain.ts'
import { aChainDatabase } from '../../../../support/storage/memory-chain.ts'

describe('the strain on a node', () => {
  it('is a backlog only if blocks fall behind without a break', () => {
    let now = 0
    const meter = new StrainMeter({ monotonic: () => now })
    const makeBlocks = (ms: number, size: number, waiting: number, neededAt = 0): number | undefined => {
      const mempool = { waitingBallotCount: waiting, nextBlockNeededAt: () => neededAt }
      for (const end = now + ms; now <= end; now += 1000) meter.recordBlock(size, mempool)
      return meter.read().backlog
    }

    assert.equal(makeBlocks(STRAIN_MS - 1, 64, 5000), undefined, 'a burst')
    assert.equal(makeBlocks(10 * STRAIN_MS, 1000, 1500), undefined, 'large blocks keep up')
    assert.equal(makeBlocks(10 * STRAIN_MS, 1, 64), undefined, 'few ballots')
    assert.equal(makeBlocks(10 * STRAIN_MS, 0, 500, Infinity), undefined, 'an election on hold')
    assert.equal(makeBlocks(STRAIN_MS, 64, 719), 719)
    assert.equal(makeBlocks(0, 719, 0), undefined)
  })

  it('is a slow disk only if many writes in a row are slow', async () => {
    let now = 0
    const meter = new StrainMeter({ monotonic: () => now })
    const database = meter.timeWrites(aChainDatabase())
    const write = async (times: number, tookMs: number, gapMs: number): Promise<number | undefined> => {
      for (let i = 0; i < times; i++) {
        const writing = database.write([{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(i) }])
        now += tookMs
        await writing
        now += gapMs
      }
      return meter.read().slowWriteMs
    }

    assert.equal(await write(10, 300, 0), undefined, 'a hiccup')
    assert.equal(await write(100, SLOW_WRITE_MS, 1000), undefined)
    assert.equal(await write(4, 300, 600_000), undefined, 'the few blocks of a rest')
    assert.equal(await write(1, 300, 0), 300)
    assert.equal(await write(1, 5, 0), undefined)
  })
})
