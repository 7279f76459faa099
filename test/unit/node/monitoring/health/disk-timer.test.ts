import { strict as assert } from 'node:assert'
import { DiskTimer } from '../../../../../node/monitoring/health/disk-timer.ts'
import { SLOW_WRITE_MS } from '../../../../../node/monitoring/health/limits.ts'
import { aChainDatabase } from '../../../../support/storage/memory-chain.ts'

describe('the timer of the disk', () => {
  it('counts writes that overlap once, and a write that has not ended', async () => {
    let now = 100
    const disk = new DiskTimer({ monotonic: () => now })
    const [first, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const writes = [disk.time(() => first.promise), disk.time(() => second.promise)]
    now = 110
    first.resolve()
    await writes[0]
    now = 130
    second.reject(new Error('failed'))
    await assert.rejects(writes[1]!)

    now = 200
    void disk.time(() => new Promise(() => {}))
    now = 270
    assert.deepEqual(
      [50, 120, 150, 270].map((at) => disk.busyMsUntil(at)),
      [0, 20, 30, 100],
    )
    assert.equal(disk.measureWriteMs(), 58)
  })

  it('finds a slow disk only if many writes in a row are slow', async () => {
    let now = 0
    const meter = new DiskTimer({ monotonic: () => now })
    const database = meter.timeDatabase(aChainDatabase())
    const write = async (times: number, tookMs: number, gapMs: number): Promise<number | undefined> => {
      for (let i = 0; i < times; i++) {
        const writing = database.write([{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(i) }])
        now += tookMs
        await writing
        now += gapMs
      }
      return meter.findSlowWriteMs()
    }

    assert.equal(await write(10, 300, 0), undefined, 'a hiccup')
    assert.equal(await write(100, SLOW_WRITE_MS, 1000), undefined)
    assert.equal(await write(4, 300, 600_000), undefined, 'the few blocks of a rest')
    assert.equal(await write(1, 300, 0), 300)
    assert.equal(await write(1, 5, 0), undefined)
  })
})
