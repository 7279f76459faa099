import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { openLastSigned, readLastSigned } from '../../../storage/last-signed.ts'
import { LAST_SIGNED_COPY_BYTES, MAX_LAST_SIGNED_BYTES } from '../../../storage/limits.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import type { LastSigned, SigningSlot } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import { SimulatedFiles } from '../../tools/simulate/world/files.ts'
import { ProcessLife } from '../../tools/simulate/world/life.ts'

const PATH = 'last-signed'
const COPIES = [0, 1, 2, 3]
const SLOT: SigningSlot = { height: 12, round: 3, step: 2 }
const STATEMENT: Uint8Array = Uint8Array.of(7)

describe('the last-signed record in a file', () => {
  it('T31 has the slot on disk before the signature is made', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'last-signed.json')
      const guard = await openLastSigned(path)
      const onDisk: string[] = []
      await guard.sign(SLOT, STATEMENT, (bytes) => {
        // What another process would find if this one were killed here.
        onDisk.push(readFileSync(path, 'utf8'))
        return bytes
      })
      assert.match(onDisk[0] ?? '', /^\{"version":2,"height":12,"round":3,"step":2,"hash":"[0-9a-f]{64}",/)
      await guard.close()
    }))

  it('is one file that its owner alone can read, and leaves nothing beside it', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'last-signed.json')
      await signed(path, SLOT)
      assert.deepEqual(await readdir(directory), ['last-signed.json'])
      assert.equal((await stat(path)).mode & 0o777, 0o600)
      assert.equal((await readFile(path)).length, MAX_LAST_SIGNED_BYTES)
    }))

  it('is the old one when it was cut while it was replaced', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'last-signed.json')
      await signed(path, SLOT)
      await writeFile(`${path}.new`, '{"version":1,"hei')
      const guard = await openLastSigned(path)
      assert.deepEqual(guard.lastSlot(), SLOT)
      await guard.close()
    }))

  it('has the bytes that release 0.11 writes, after those of an earlier release', async () => {
    const files = createMemoryFiles()
    await files.replace(PATH, await readFile('test/fixtures/guards/last-signed-0.10'))
    const guard = await openLastSigned(PATH, files)
    assert.deepEqual(guard.lastSlot(), SLOT)
    assert.ok(guard.mayHaveSigned(SLOT, STATEMENT))
    for (const height of [13, 14]) await guard.sign({ ...SLOT, height }, STATEMENT, echo, [Uint8Array.of(8)])

    const fixture = 'test/fixtures/guards/last-signed'
    assert.deepEqual(await files.read(PATH, MAX_LAST_SIGNED_BYTES), Uint8Array.from(await readFile(fixture)))
    assert.deepEqual((await openLastSigned(fixture)).lastSlot(), { ...SLOT, height: 14, step: 3 })
  })

  it('T31 has the newest record while any copy is intact, and is refused otherwise or when it is cut', async () => {
    const files = createMemoryFiles()
    const guard = await openLastSigned(PATH, files)
    for (const height of [1, 2, 3]) {
      await guard.sign({ ...SLOT, height }, STATEMENT, echo)
      const whole = (await files.read(PATH, MAX_LAST_SIGNED_BYTES))!
      for (let at = 0; at < LAST_SIGNED_COPY_BYTES; at += at < 150 ? 1 : 263) {
        for (const copies of [0, 1, 2, 3].map((intact) => COPIES.toSpliced(intact, 1)))
          assert.equal(await heightIn(flip(whole, copies, at)), height)
        for (const bytes of [flip(whole, COPIES, at), whole.subarray(0, at + 1)])
          await assert.rejects(heightIn(bytes), { name: 'StorageError', code: 'damaged' })
      }
    }
  })

  it('T31 covers all signatures after a power cut at any moment, even if a copy is damaged afterwards', async () => {
    for (let run = 0; run < 400; run++) {
      const [disk, life, moments] = [new SimulatedFiles(), new ProcessLife(), run % 20]
      const guard = await openLastSigned(PATH, disk.opened(life))
      await guard.sign({ ...SLOT, height: 1 }, STATEMENT, echo)
      const ended = Promise.withResolvers<void>()
      life.endAfter(moments, () => ended.resolve(life.end()))

      let signedHeight = 1
      const signOn = async (): Promise<void> => {
        for (; ; signedHeight++) await guard.sign({ ...SLOT, height: signedHeight + 1 }, STATEMENT, echo)
      }
      await Promise.race([ended.promise, signOn()])
      disk.cutPower(createDice(`cut ${run}`))

      const left = disk.durable(PATH)!
      assert.ok([signedHeight, signedHeight + 1].includes((await heightIn(left))!), `run ${run}`)
      for (const copy of COPIES) {
        assert.ok((await heightIn(flip(left, [copy], 20)))! >= signedHeight, `run ${run}, copy ${copy}`)
      }
    }
  })

  it('is refused when it is larger than such a record can be', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'last-signed.json')
      for (const [size, message] of [
        [MAX_LAST_SIGNED_BYTES, /not a last-signed record/],
        [MAX_LAST_SIGNED_BYTES + 1, /16385 bytes/],
      ] as const) {
        await writeFile(path, new Uint8Array(size))
        await assert.rejects(openLastSigned(path), { code: 'damaged', message })
      }
    }))

  it('signs nothing when the disk fails, then or later', () =>
    inTemporaryDirectory(async (directory) => {
      const guard = await openLastSigned(join(directory, 'home', 'last-signed.json'))
      await rm(join(directory, 'home'), { recursive: true })
      let calls = 0
      const sign = (bytes: Uint8Array): Uint8Array => {
        calls += 1
        return bytes
      }
      await assert.rejects(guard.sign(SLOT, STATEMENT, sign), { code: 'failed' })
      await assert.rejects(guard.sign({ ...SLOT, height: 13 }, STATEMENT, sign), { code: 'failed' })
      assert.equal(calls, 0)
      assert.equal(guard.lastSlot(), undefined)
      await guard.close()
    }))
})

function echo(bytes: Uint8Array): Uint8Array {
  return bytes
}

function flip(file: Uint8Array, copies: readonly number[], at: number): Uint8Array {
  const flipped = file.slice()
  for (const copy of copies) flipped[copy * LAST_SIGNED_COPY_BYTES + at]! ^= 1 << (at % 8)
  return flipped
}

async function heightIn(file: Uint8Array): Promise<number | undefined> {
  const content = await readLastSigned(PATH, { ...createMemoryFiles(), read: async () => file })
  return content?.recorded?.slot.height
}

async function signed(path: string, slot: SigningSlot): Promise<void> {
  const guard: LastSigned = await openLastSigned(path)
  await guard.sign(slot, STATEMENT, (bytes) => bytes)
  await guard.close()
}
