import { strict as assert } from 'node:assert'
import { setTimeout as sleep } from 'node:timers/promises'
import { GATHERED_BYTES } from '../../../network/limits.ts'
import { coalesceSmallChunks } from '../../../network/rpc/coalesce.ts'

async function lengthsOf(source: AsyncIterable<Uint8Array>): Promise<readonly number[]> {
  const lengths: number[] = []
  for await (const pieces of coalesceSmallChunks(source)) lengths.push(pieces.byteLength)
  return lengths
}

describe('gathered chunks', () => {
  it('travel together while there are more at once, up to a size', async () => {
    async function* many(): AsyncGenerator<Uint8Array> {
      for (let i = 0; i < 10; i++) yield new Uint8Array(GATHERED_BYTES / 4)
    }
    assert.deepEqual(await lengthsOf(many()), [GATHERED_BYTES, GATHERED_BYTES, GATHERED_BYTES / 2])
    async function* none(): AsyncGenerator<Uint8Array> {}
    assert.deepEqual(await lengthsOf(none()), [])
  })

  it('keep their bytes and order', async () => {
    async function* three(): AsyncGenerator<Uint8Array> {
      for (const byte of [1, 2, 3]) yield Uint8Array.of(byte)
    }
    for await (const pieces of coalesceSmallChunks(three()))
      assert.deepEqual([...pieces.subarray()], [1, 2, 3])
  })

  it('do not wait for what is not there yet', async () => {
    let isLate = false
    async function* slow(): AsyncGenerator<Uint8Array> {
      yield Uint8Array.of(1)
      await sleep(50)
      isLate = true
      yield Uint8Array.of(2)
    }
    const seen: boolean[] = []
    for await (const _ of coalesceSmallChunks(slow())) seen.push(isLate)
    assert.deepEqual(seen, [false, true])
  })

  it('come before the error of their source, which is let go when nobody reads on', async () => {
    let isOver = false
    async function* endless(): AsyncGenerator<Uint8Array> {
      try {
        while (true) yield new Uint8Array(GATHERED_BYTES)
      } finally {
        isOver = true
      }
    }
    for await (const _ of coalesceSmallChunks(endless())) break
    await sleep(0)
    assert.ok(isOver)
    async function* failing(): AsyncGenerator<Uint8Array> {
      yield Uint8Array.of(1)
      await sleep(20)
      throw new Error('broken')
    }
    const lengths: number[] = []
    await assert.rejects(async () => {
      for await (const { byteLength } of coalesceSmallChunks(failing())) lengths.push(byteLength)
    }, /broken/)
    assert.deepEqual(lengths, [1])
  })
})
