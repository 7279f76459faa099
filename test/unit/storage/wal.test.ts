import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { mkdir, readFile, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { NO_FILE, NO_FILES } from '../../../storage/files.ts'
import { MAX_WAL_BYTES, MAX_WAL_HISTORY_BYTES } from '../../../storage/limits.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import type { WriteAheadLog } from '../../../storage/types.ts'
import { FileWal, openWal, readWal } from '../../../storage/wal.ts'
import {
  decodeWal,
  encodeWalFrame,
  encodeWalHeader,
  FRAME_HEADER_BYTES,
  HEADER_BYTES,
  RECORD_HEADER_BYTES,
} from '../../../storage/wal-format.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('a WAL that drops its history', () => {
  it('keeps only the records of its height in the file, synced or not, and goes on', () =>
    inTemporaryDirectory(async (directory) => {
      const [path, earlier] = [join(directory, 'journal'), randomBytes(32)]
      await withJournal(path, async (wal) => {
        for (const [height, written] of [earlier, record(1)].entries()) {
          await wal.reset(height + 1)
          await wal.append(written)
          await wal.sync()
        }
        await wal.append(record(2))
        assert.ok((await readFile(path)).includes(earlier))

        await wal.dropHistory()
        assert.ok(!(await readFile(path)).includes(earlier))
        await wal.append(record(3))
      })
      await withJournal(path, async (wal) => {
        assert.deepEqual([wal.height(), wal.records()], [2, [record(1), record(2), record(3)]])
      })
    }))
})

describe('the WAL after a power cut', () => {
  it('loses only the last frame, wherever the file was cut in it, and goes on', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      const whole = journalFile(4, [[record(1, 2, 3)], [record(4), record(5, 6)]])
      const intact = whole.length - frameBytes([1, 2])
      for (let length = intact; length < whole.length; length++) {
        await writeFile(path, whole.subarray(0, length))
        await withJournal(path, async (wal) => {
          assert.deepEqual(wal.records(), [record(1, 2, 3)])
          await wal.append(record(9))
        })
        await withJournal(path, async (wal) => {
          assert.deepEqual(wal.records(), [record(1, 2, 3), record(9)])
        })
      }
    }))

  it('loses only the last frame when its pages were never written', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      const first = journalFile(4, [[record(1)]])
      const last = encodeWalFrame([randomBytes(1000)])
      for (const tail of [
        new Uint8Array(last.length),
        last.map((byte, i) => (first.length + i < 512 ? byte : 0)),
      ]) {
        await writeFile(path, Buffer.concat([first, tail]))
        await withJournal(path, async (wal) => {
          assert.deepEqual(wal.records(), [record(1)])
        })
        assert.equal((await readFile(path)).length, first.length)
      }
    }))

  it('keeps the old height until the first frame of the new one is whole', async () => {
    const [old, next] = [journalFile(4, [[record(1)]]), encodeWalFrame([record(2)], 5)]
    for (let length = 0; length <= next.length; length++) {
      const read = decodeWal(Uint8Array.of(...old, ...next.subarray(0, length)))
      const expected = length < next.length ? [4, [record(1)]] : [5, [record(2)]]
      assert.deepEqual(read.ok && [read.height, read.records], expected)
    }
  })
})

describe('the WAL over many heights', () => {
  it('has the bytes that release 0.11 writes', async () => {
    const files = createMemoryFiles()
    const wal = await openWal('journal', files)
    for (const height of [4, 5]) {
      await wal.reset(height)
      for (const value of [1, 2]) await Promise.all([wal.append(record(height, value)), wal.sync()])
    }

    const fixture = await readFile('test/fixtures/guards/journal')
    assert.deepEqual(await files.read('journal', MAX_WAL_BYTES), Uint8Array.from(fixture))
    const read = decodeWal(Uint8Array.from(fixture))
    assert.deepEqual(read.ok && [read.height, read.records], [5, [record(5, 1), record(5, 2)]])
  })

  it('drops the finished heights once they are beyond their limit', async () => {
    for (const excess of [0, 1]) {
      const files = createMemoryFiles()
      const length = MAX_WAL_HISTORY_BYTES + excess - HEADER_BYTES - frameBytes([0])
      const wal = await openWal('journal', files)
      await Promise.all([wal.reset(4), wal.append(new Uint8Array(length)), wal.sync(), wal.reset(5)])
      for (const value of [1, 2]) await Promise.all([wal.append(record(value)), wal.sync()])

      const read = await readWal('journal', files)
      assert.ok(read?.ok)
      assert.deepEqual([read.height, read.records], [5, [record(1), record(2)]])
      assert.equal(read.intactBytes < 100, excess === 1)

      await Promise.all([wal.reset(6), wal.close()])
      assert.deepEqual(await files.read('journal', MAX_WAL_BYTES), encodeWalHeader(6))
    }
  })

  it('T31 puts no new height behind a header that release 0.10 can read', async () => {
    const files = createMemoryFiles()
    const old = Buffer.from(journalFile(4, [[record(1)]]))
    old.writeUint32LE(1, 8)
    old.writeUint32LE(crc32(old.subarray(0, 20)), 20)
    await files.replace('journal', Uint8Array.from(old))

    const wal = await openWal('journal', files)
    assert.deepEqual([wal.height(), wal.records()], [4, [record(1)]])
    await Promise.all([wal.reset(5), wal.sync()])
    assert.equal((await files.read('journal', MAX_WAL_BYTES))?.[8], 2)
  })
})

describe('the WAL after a kill', () => {
  it('makes durable what it finds, before anything rests on it', async () => {
    const calls: string[] = []
    const note = async (what: string): Promise<void> => void calls.push(what)
    const wal = await openWal('home/journal', {
      prepare: () => note('prepare'),
      remove: () => note('remove'),
      read: async () => {
        await note('read')
        return journalFile(4, [[record(1)]])
      },
      replace: () => note('replace'),
      open: async () => ({
        write: () => note('write'),
        truncate: () => note('truncate'),
        sync: () => note('sync'),
        close: () => note('close'),
      }),
    })
    assert.deepEqual(wal.records(), [record(1)])
    assert.deepEqual(calls, ['prepare', 'read', 'sync'])
    await wal.close()
  })
})

describe('a damaged WAL', () => {
  it('is refused with file and offset when any bit of it is flipped', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      const whole = journalFile(4, [[record(1, 2, 3)], [record(4)], [record(5)]])
      for (let at = 0; at < whole.length; at++) {
        const flipped = Uint8Array.from(whole)
        flipped[at]! ^= 1 << (at % 8)
        await writeFile(path, flipped)
        await assert.rejects(openWal(path), (error: Error & { code: string }) => {
          assert.equal(error.code, 'damaged')
          assert.match(error.message, /journal: at byte \d+: /)
          return true
        })
        assert.deepEqual(Uint8Array.from(await readFile(path)), flipped, 'the damaged file stays as it is')
      }
    }))

  it('is refused when the length in its last frame is false, which could hide frames', () => {
    const whole = journalFile(4, [[record(1)], [record(2)]])
    const frame = HEADER_BYTES + frameBytes([1])
    for (const at of [frame, frame + 3, frame + 4]) {
      const flipped = Uint8Array.from(whole)
      flipped[at]! ^= 0x40
      assert.deepEqual(pick(decodeWal(flipped)), { ok: false, offset: frame })
    }
  })

  it('is refused when something follows a gap of zeros', () => {
    const whole = Buffer.concat([
      journalFile(4, [[record(1)]]),
      new Uint8Array(40),
      encodeWalFrame([record(2)]),
    ])
    assert.deepEqual(pick(decodeWal(whole)), { ok: false, offset: HEADER_BYTES + frameBytes([1]) })
  })

  it('is refused when it is empty, cut in its header, of another version or of another kind', () => {
    const header = encodeWalHeader(4)
    for (const bytes of [header.subarray(0, 0), header.subarray(0, 23), randomBytes(64)]) {
      assert.deepEqual(pick(decodeWal(bytes)), { ok: false, offset: 0 })
    }
  })

  it('never makes the decoder throw, however many records a frame has', () => {
    const records = new Array<Uint8Array>(200_000).fill(new Uint8Array(0))
    const read = decodeWal(journalFile(4, [records]))
    assert.ok(read.ok && read.records.length === records.length)
  })

  it('never makes the decoder throw, whatever the bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), fc.boolean(), (bytes, hasHeader) => {
        decodeWal(hasHeader ? Buffer.concat([encodeWalHeader(1), bytes]) : bytes)
      }),
      { numRuns: 500 },
    )
  })

  it('gives back every height and all records through its bytes', async () => {
    const frames = fc.array(fc.array(fc.uint8Array({ maxLength: 20 }), { minLength: 1, maxLength: 4 }), {
      maxLength: 4,
    })
    await fc.assert(
      fc.property(fc.maxSafeNat(), frames, (height, written) => {
        const bytes = journalFile(height, written)
        const read = decodeWal(bytes)
        assert.deepEqual(read, { ok: true, height, records: written.flat(), intactBytes: bytes.length })
      }),
      { numRuns: 100 },
    )
  })
})

describe('the WAL and the disk', () => {
  it('is full at its limit, and says so', async () => {
    const intactBytes = MAX_WAL_BYTES - FRAME_HEADER_BYTES - RECORD_HEADER_BYTES - 1
    const wal = new FileWal('journal', NO_FILES, NO_FILE, { height: 4, records: [], intactBytes })
    await wal.append(record(1))
    await assert.rejects(wal.append(record()), { name: 'StorageError', code: 'full' })
    assert.deepEqual(wal.records(), [record(1)])
  })

  it('refuses a file above its limit without reading it', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      await writeFile(path, journalFile(4, []))
      await truncate(path, MAX_WAL_BYTES + 1)
      await assert.rejects(openWal(path), { code: 'damaged' })
    }))

  it('says what failed when its place cannot be used', () =>
    inTemporaryDirectory(async (directory) => {
      await writeFile(join(directory, 'file'), '')
      await assert.rejects(openWal(join(directory, 'file', 'journal')), {
        code: 'failed',
        message: /file/,
      })
      await mkdir(join(directory, 'journal'))
      await assert.rejects(openWal(join(directory, 'journal')), { code: 'failed' })
    }))

  it('takes nothing more after a write failed', async () => {
    const failing = { ...NO_FILE, sync: () => Promise.reject(new Error('ENOSPC')) }
    const wal = new FileWal('journal', NO_FILES, failing, {
      height: 4,
      records: [],
      intactBytes: HEADER_BYTES,
    })
    await wal.append(record(1))
    await assert.rejects(wal.sync(), { code: 'failed', message: /free space/ })
    await assert.rejects(wal.append(record(1)), { code: 'failed' })
    await assert.rejects(wal.reset(5), { code: 'failed' })
    await wal.close()
  })
})

function journalFile(height: number, frames: readonly (readonly Uint8Array[])[]): Uint8Array {
  return Uint8Array.from(
    Buffer.concat([encodeWalHeader(height), ...frames.map((frame) => encodeWalFrame(frame))]),
  )
}

function frameBytes(recordLengths: readonly number[]): number {
  return FRAME_HEADER_BYTES + recordLengths.reduce((sum, length) => sum + RECORD_HEADER_BYTES + length, 0)
}

async function withJournal(path: string, use: (wal: WriteAheadLog) => Promise<void>): Promise<void> {
  const wal = await openWal(path)
  try {
    await use(wal)
  } finally {
    await wal.close()
  }
}

function pick(content: ReturnType<typeof decodeWal>): { readonly ok: boolean; readonly offset?: number } {
  return content.ok ? { ok: true } : { ok: false, offset: content.offset }
}

function record(...values: readonly number[]): Uint8Array {
  return Uint8Array.from(values)
}
