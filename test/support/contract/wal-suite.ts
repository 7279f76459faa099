/** What every `WriteAheadLog` does. */
import assert from 'node:assert/strict'
import { AssertionFailure } from '../../../core/base/assert.ts'
import { MAX_WAL_RECORD_BYTES } from '../../../storage/limits.ts'
import type { WriteAheadLog } from '../../../storage/types.ts'

/** How a suite gets at journals. */
export interface WalHarness {
  /** Whether it outlives its closing, so that `reopen` may be called. */
  readonly isDurable: boolean
  /** Runs `use` with a new journal and cleans up. `reopen` closes it and opens it again with what it kept. */
  with(use: (wal: WriteAheadLog, reopen: () => Promise<WriteAheadLog>) => Promise<void>): Promise<void>
}

/** Declares the suite for one adapter. */
export function walSuite(name: string, harness: WalHarness): void {
  describe(`the Journal contract: ${name}`, () => {
    it('is empty and of height 0 when new', () =>
      harness.with(async (wal) => {
        assert.equal(wal.height(), 0)
        assert.deepEqual(wal.records(), [])
      }))

    it('keeps records in the order in which they were appended, empty ones too', () =>
      harness.with(async (wal) => {
        await Promise.all([wal.append(record(1)), wal.append(record()), wal.append(record(2, 3))])
        await wal.sync()
        await wal.append(record(4))
        assert.deepEqual(wal.records(), [record(1), record(), record(2, 3), record(4)])
      }))

    it('keeps a copy of a record', () =>
      harness.with(async (wal) => {
        const changing = record(1)
        await wal.append(changing)
        changing[0] = 9
        await wal.sync()
        assert.deepEqual(wal.records(), [record(1)])
      }))

    it('forgets the records when another height begins, and carries calls out in their order', () =>
      harness.with(async (wal) => {
        const done = [wal.append(record(1)), wal.reset(7), wal.append(record(2)), wal.sync()]
        await Promise.all(done)
        assert.equal(wal.height(), 7)
        assert.deepEqual(wal.records(), [record(2)])
      }))

    it('takes a record of the largest size and none that is larger', () =>
      harness.with(async (wal) => {
        await wal.append(new Uint8Array(MAX_WAL_RECORD_BYTES))
        await assert.rejects(wal.append(new Uint8Array(MAX_WAL_RECORD_BYTES + 1)), AssertionFailure)
        await wal.sync()
        assert.equal(wal.records().length, 1)
      }))

    it('refuses a height that is not a count', () =>
      harness.with(async (wal) => {
        await assert.rejects(wal.reset(-1), AssertionFailure)
        await assert.rejects(wal.reset(0.5), AssertionFailure)
      }))

    it('refuses everything after it was closed, and closes twice without complaint', () =>
      harness.with(async (wal) => {
        await wal.append(record(1))
        await wal.close()
        await wal.close()
        const closed = { name: 'StorageError', code: 'closed' }
        await assert.rejects(wal.append(record(1)), closed)
        await assert.rejects(wal.sync(), closed)
        await assert.rejects(wal.reset(1), closed)
      }))

    if (!harness.isDurable) return
    it('has height and records when it is opened again', () =>
      harness.with(async (wal, reopen) => {
        await wal.append(record(9))
        await wal.reset(3)
        await wal.append(record(1))
        await wal.append(record())
        await wal.sync()
        await wal.append(record(2))
        const again = await reopen()
        assert.equal(again.height(), 3)
        assert.deepEqual(again.records(), [record(1), record(), record(2)])
        await again.append(record(3))
        assert.deepEqual((await reopen()).records(), [record(1), record(), record(2), record(3)])
      }))
  })
}

function record(...values: readonly number[]): Uint8Array {
  return Uint8Array.from(values)
}
