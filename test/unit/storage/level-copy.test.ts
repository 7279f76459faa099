import assert from 'node:assert/strict'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { encodeUint64 } from '../../../storage/buckets.ts'
import { copyLevelDatabase } from '../../../storage/level-copy.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import type { Database } from '../../../storage/types.ts'
import { seededRandom } from '../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const WHOLE = { from: Uint8Array.of(0), to: Uint8Array.of(255) }

describe('a copy of a database that is being written to', () => {
  it('has all batches up to one, whenever it is taken', () =>
    inTemporaryDirectory(async (directory) => {
      const from = join(directory, 'chain')
      const database = await openLevelDatabase(from)
      const writer = startWriting(database)
      const lengths: number[] = []
      for (let copy = 0; copy < 8; copy++) {
        await writer.written((copy + 1) * 40)
        const atLeast = writer.batches()
        const to = join(directory, `copy-${copy}`)
        await copyLevelDatabase({ from, staging: join(directory, 'staging'), to })
        lengths.push(await batchesIn(to))
        assert.ok(lengths.at(-1)! >= atLeast, 'what was durable before is in the copy')
      }
      await writer.stop()
      assert.ok((await readdir(from)).filter((name) => name.endsWith('.ldb')).length > 3, 'tables were made')
      assert.equal(await batchesIn(from, database), writer.batches(), 'the original is as it was')
      await database.close()
      assert.equal(await batchesIn(from), writer.batches())
    }))

  it('leaves nothing of its staging, says how large it is, and may be refused for it', () =>
    inTemporaryDirectory(async (directory) => {
      const from = join(directory, 'chain')
      const database = await openLevelDatabase(from)
      await database.write([{ type: 'put', key: encodeUint64(1), value: new Uint8Array(1000) }])
      const copy = { from, staging: join(directory, 'staging'), to: join(directory, 'to') }
      const onSize = async (bytes: number): Promise<void> => {
        assert.ok(bytes > 1000)
        throw new Error('too large')
      }
      await assert.rejects(copyLevelDatabase({ ...copy, onSize }), /too large/)
      assert.deepEqual(await readdir(directory), ['chain'])
      await database.close()
    }))

  it('is not made of a directory without a database, or with an index that is none', () =>
    inTemporaryDirectory(async (directory) => {
      const copy = { from: join(directory, 'chain'), staging: join(directory, 's'), to: join(directory, 't') }
      await assert.rejects(copyLevelDatabase(copy), { code: 'missing' })
      await mkdir(copy.from)
      await writeFile(join(copy.from, 'CURRENT'), '../../etc/passwd\n')
      await assert.rejects(copyLevelDatabase(copy), { code: 'damaged' })
      await writeFile(join(copy.from, 'CURRENT'), 'MANIFEST-000001\n')
      await assert.rejects(copyLevelDatabase(copy), { code: 'damaged' })
      assert.equal(await readFile(join(copy.from, 'CURRENT'), 'utf8'), 'MANIFEST-000001\n')
    }))
})

interface Writer {
  /** Batches that are durable. */
  batches(): number
  written(batches: number): Promise<void>
  stop(): Promise<void>
}

/**
 * Writes batches of 64 kB one after the other, each with its number in every entry, and over the ones before,
 * so that tables are merged all the time.
 */
function startWriting(database: Database): Writer {
  let batches = 0
  let isStopped = false
  const waiting: { readonly from: number; readonly resolve: () => void }[] = []
  const run = async (): Promise<void> => {
    while (!isStopped) {
      const number = encodeUint64(batches + 1)
      const entries = Array.from({ length: 8 }, (_, index) => ({
        type: 'put' as const,
        key: Uint8Array.of(1 + index, ...encodeUint64(batches % 100)),
        value: noise(8192, batches * 8 + index),
      }))
      await database.write([
        { type: 'put', key: Uint8Array.of(0), value: number },
        ...entries,
        { type: 'put', key: Uint8Array.of(9), value: number },
      ])
      batches++
      for (const { from, resolve } of waiting) if (batches >= from) resolve()
    }
  }
  const running = run()
  return {
    batches: () => batches,
    written: (from) => new Promise((resolve) => waiting.push({ from, resolve })),
    stop: () => {
      isStopped = true
      return running
    },
  }
}

const NOISE = seededRandom('noise')(2 ** 17)

/** Returns bytes that do not compress. Neighbouring seeds give bytes that do not overlap. */
function noise(length: number, seed: number): Uint8Array {
  const from = (seed * 8209) % (NOISE.length - length)
  return NOISE.slice(from, from + length)
}

/**
 * How many batches a database has, after a look at all of it: the last one is there whole, and so is every
 * one before that was not written over.
 */
async function batchesIn(path: string, open?: Database): Promise<number> {
  const database = open ?? (await openLevelDatabase(path))
  try {
    const [first, last] = await Promise.all([database.get(Uint8Array.of(0)), database.get(Uint8Array.of(9))])
    assert.deepEqual(first, last)
    const batches = Number(new DataView(first!.buffer, first!.byteOffset).getBigUint64(0))
    let entries = 0
    for await (const [key, value] of database.entries(WHOLE)) {
      if (key.length === 1) continue
      const place = Number(new DataView(key.buffer, key.byteOffset + 1).getBigUint64(0))
      const newest = place + 100 * Math.floor((batches - 1 - place) / 100)
      assert.ok(Buffer.compare(value, noise(8192, newest * 8 + key[0]! - 1)) === 0, `entry ${toHex(key)}`)
      entries++
    }
    assert.equal(entries, 8 * Math.min(100, batches))
    return batches
  } finally {
    if (open === undefined) await database.close()
  }
}
