import { strict as assert } from 'node:assert'
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { sha256 } from '../../../core/crypto/hash.ts'
import {
  openLevelDatabase,
  repairLevelDatabase,
  requireWellFormedLevelTables,
} from '../../../storage/level-database.ts'
import { openScrubbedLevelDatabase } from '../../../storage/level-scrub.ts'
import { crc32c, findMalformedBlocks, isDamagedTable } from '../../../storage/level-tables.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { LINUX, skipWithout } from '../../support/programs/needs.ts'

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

  it('names only real blocks, which a scrub may mark, if the index or the footer is damaged', () =>
    inTemporaryDirectory(async (directory) => {
      const { bytes } = await aTable(directory)
      for (let at = bytes.length - 200; at < bytes.length; at++)
        for (let bit = 0; bit < 8; bit++)
          for (const { offset, size } of findMalformedBlocks(flipped(bytes, at, bit)) ?? []) {
            const checksum = crc32c(new DataView(bytes.buffer, bytes.byteOffset + offset, size + 1))
            const masked = (((checksum >>> 15) | (checksum << 17)) + 0xa282ead8) >>> 0
            assert.equal(bytes.readUInt32LE(offset + size + 1), masked, `bit ${bit} of byte ${at}`)
          }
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

describe('the scrub of a database', () => {
  /** Opens a database. `found` resolves to the first table that the scrub reports. */
  async function openAndListen(path: string) {
    const reported: string[] = []
    let report = (_: string): void => {}
    const found = new Promise<string>((resolve) => {
      report = resolve
    })
    const database = await openScrubbedLevelDatabase(path, {
      onDamagedTable: (name) => {
        reported.push(name)
        report(name)
      },
      onScrubFailure: (reason) => report(reason),
    })
    return { database, reported, found }
  }

  /** Makes a database with one table, as a killed process leaves it. */
  async function aKilledDatabase(directory: string) {
    const [running, killed] = [join(directory, 'running'), join(directory, 'killed')]
    const { path, bytes } = await aTable(running)
    const { database } = await openAndListen(running)
    cpSync(running, killed, { recursive: true })
    await database.close()
    return { killed, table: join(killed, basename(path)), bytes }
  }

  /** Without a scrub, LevelDB ends the process when it reads the first key of this table. */
  const zeroed = (bytes: Buffer): Buffer => Buffer.from(bytes).fill(0, 0, 4096)

  it('lets LevelDB refuse a malformed block after a clean stop, without holding up the start', () =>
    inTemporaryDirectory(async (directory) => {
      const { path, bytes } = await aTable(directory)
      await (await openAndListen(directory)).database.close()
      writeFileSync(path, zeroed(bytes))

      const { database, reported, found } = await openAndListen(directory)
      assert.deepEqual(reported, [])
      assert.equal(await found, basename(path))
      await assert.rejects(database.get(Uint8Array.of(1)), { code: 'damaged' })
      await database.close()
    }))

  it('comes before the first read after an unclean end, and changes one byte', () =>
    inTemporaryDirectory(async (directory) => {
      const { killed, table, bytes } = await aKilledDatabase(directory)
      const damaged = zeroed(bytes)
      writeFileSync(table, damaged)

      const { database, reported } = await openAndListen(killed)
      assert.deepEqual(reported, [basename(table)])
      await assert.rejects(database.get(Uint8Array.of(1)), { code: 'damaged' })
      assert.deepEqual(await database.get(Uint8Array.of(60)), new Uint8Array(200).fill(59))
      await database.close()

      assert.equal(readFileSync(table).filter((byte, at) => byte !== damaged[at]).length, 1)
      await assert.rejects(requireWellFormedLevelTables(killed), { code: 'damaged' })
    }))

  it('refuses every start after an unclean end while a footer points outside its table', () =>
    inTemporaryDirectory(async (directory) => {
      const { killed, table, bytes } = await aKilledDatabase(directory)
      writeFileSync(table, Buffer.from(bytes).fill(0xff, bytes.length - 48, bytes.length - 44))
      for (const _ of ['first', 'second']) await assert.rejects(openAndListen(killed), { code: 'damaged' })
    }))

  it('calls a table damaged if the disk cannot read it', function () {
    skipWithout(this, LINUX)
    return inTemporaryDirectory(async (directory) => {
      const { killed } = await aKilledDatabase(directory)
      // Linux answers a read of the process's own address 0 with EIO.
      symlinkSync('/proc/self/mem', join(killed, '000099.ldb'))
      await assert.rejects(openAndListen(killed), { code: 'damaged', message: /000099/ })
      await repairLevelDatabase(killed)
      await (await openAndListen(killed)).database.close()
    })
  })
})
