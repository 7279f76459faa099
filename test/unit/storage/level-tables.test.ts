import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sha256 } from '../../../core/crypto/index.ts'
import {
  openLevelDatabase,
  repairLevelDatabase,
  requireWellFormedLevelTables,
} from '../../../storage/index.ts'
import { crc32c, isDamagedTable } from '../../../storage/level-tables.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

/** Makes a database with one table. Its first block is plain, and the others are compressed. */
async function aTable(directory: string): Promise<{ readonly path: string; readonly bytes: Buffer }> {
  const database = await openLevelDatabase(directory)
  const noise = Buffer.concat(Array.from({ length: 130 }, (_, i) => sha256(`noise ${i}`)))
  await database.write(
    Array.from({ length: 60 }, (_, i) => ({
      type: 'put',
      key: Uint8Array.of(1 + i),
      value: i === 0 ? noise : new Uint8Array(200).fill(i),
    })),
  )
  await database.compact()
  await database.close()
  const path = join(directory, readdirSync(directory).find((name) => name.endsWith('.ldb'))!)
  return { path, bytes: readFileSync(path) }
}

function flipped(bytes: Buffer, at: number, bit: number): Buffer {
  const copy = Buffer.from(bytes)
  copy[at]! ^= 1 << bit
  return copy
}

describe("the check of LevelDB's tables", () => {
  it('computes the checksums of RFC 3720', () => {
    const ascending = Uint8Array.from({ length: 32 }, (_, i) => i)
    assert.equal(crc32c(new DataView(new ArrayBuffer(32))), 0x8a9136aa)
    assert.equal(crc32c(new DataView(ascending.buffer)), 0x46dd794e)
    assert.equal(crc32c(new DataView(new TextEncoder().encode('123456789').buffer)), 0xe3069283)
  })

  it('leaves a wrong value and an unfinished table to others', () =>
    inTemporaryDirectory(async (directory) => {
      const { bytes } = await aTable(directory)
      await requireWellFormedLevelTables(directory)
      assert.equal(isDamagedTable(flipped(bytes, 100, 0)), false)
      assert.equal(isDamagedTable(bytes.subarray(0, -1)), false)
      // These bytes lie in a compressed block.
      const verdicts = Array.from({ length: 100 }, (_, at) => isDamagedTable(flipped(bytes, 4200 + at, 3)))
      assert.deepEqual(new Set(verdicts), new Set([true, false]))
    }))

  it('finds a key that is too short or out of order, and a recovery sets the table aside', async () => {
    // The first entry begins with three lengths in four bytes: the second is that of its key.
    for (const [at, bit] of [
      [1, 3],
      [4, 7],
    ] as const)
      await inTemporaryDirectory(async (directory) => {
        const { path, bytes } = await aTable(directory)
        writeFileSync(path, flipped(bytes, at, bit))
        await assert.rejects(requireWellFormedLevelTables(directory), {
          code: 'damaged',
          message: /\.ldb is malformed/,
        })
        await repairLevelDatabase(directory)
        await requireWellFormedLevelTables(directory)
        assert.ok(readdirSync(join(directory, 'lost')).some((name) => path.endsWith(name)))
      })
  })

  it('refuses a database that is open', () =>
    inTemporaryDirectory(async (directory) => {
      const database = await openLevelDatabase(directory)
      await assert.rejects(requireWellFormedLevelTables(directory), { code: 'locked' })
      await database.close()
    }))
})
