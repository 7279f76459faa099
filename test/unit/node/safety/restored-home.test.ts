import { strict as assert } from 'node:assert'
import { readdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { MAX_ROUND } from '../../../../consensus/limits.ts'
import { hasVotingBar } from '../../../../node/chain/validators/wal-record.ts'
import { type DataPaths, dataPaths } from '../../../../node/home/home.ts'
import { isHomeMarkedRestored, markHomeRestored } from '../../../../node/home/marks.ts'
import { planSkippedHeight } from '../../../../node/safety/restored-home.ts'
import { createSigningBarrier } from '../../../../node/safety/signed-slots.ts'
import { saveLastSigned } from '../../../../storage/last-signed.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { openDoubleSignGuards, openHomeGuards } from '../../../support/storage/guards.ts'

function withMarked(use: (paths: DataPaths) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const paths = dataPaths(join(directory, 'home'))
    await markHomeRestored(paths, 'Restored.')
    await use(paths)
  })
}

describe('the guards of a restored home', () => {
  it('T31 are on disk before the mark goes, and bind the next start', () =>
    withMarked(async (paths) => {
      const { guards, lastSigned: record } = await openHomeGuards(dirname(paths.data), 0)
      assert.equal(await isHomeMarkedRestored(paths), true)
      await guards.unlockSigning(planSkippedHeight(createSigningBarrier(41)))
      assert.equal(await isHomeMarkedRestored(paths), false)
      await guards.wal.close()
      await record.close()
      const { wal, lastSigned } = await openDoubleSignGuards(paths, 39)
      assert.deepEqual(lastSigned.lastSlot(), { height: 41, round: MAX_ROUND, step: 3 })
      assert.deepEqual([wal.height(), hasVotingBar(wal.records())], [42, true])
      await wal.close()
      await lastSigned.close()
    }))

  it('T31 keep the mark of a twin that the node has found while it began to recover', () =>
    withMarked(async (paths) => {
      const { guards } = await openHomeGuards(dirname(paths.data), 0)
      await Promise.all([guards.markKeyUsedElsewhere(), guards.markRestored()])
      await assert.rejects(openHomeGuards(dirname(paths.data), 0), { code: 'key-in-use' })
    }))

  it('T31 begin above a round', () =>
    withMarked(async (paths) => {
      const { guards, lastSigned: record } = await openHomeGuards(dirname(paths.data), 0)
      const slot = { height: 42, round: 3, step: 0 }
      await guards.unlockSigning({
        recorded: { slot, hash: new Uint8Array(32) },
        height: 42,
        isSilent: false,
      })
      await guards.wal.close()
      await record.close()
      assert.deepEqual(await readdir(paths.data), ['journal', 'last-signed'])
      const { wal, lastSigned } = await openDoubleSignGuards(paths, 41)
      assert.deepEqual([lastSigned.lastSlot(), wal.height(), hasVotingBar(wal.records())], [slot, 42, false])
      await wal.close()
      await lastSigned.close()
    }))

  it('T31 never go back behind a record that an attempt before a crash has left', () =>
    withMarked(async (paths) => {
      await saveLastSigned(paths.lastSigned, createSigningBarrier(50))
      const { guards, lastSigned: record } = await openHomeGuards(dirname(paths.data), 0)
      await guards.unlockSigning(planSkippedHeight(createSigningBarrier(41)))
      assert.equal(record.lastSlot()?.height, 50)
      assert.equal(guards.wal.height(), 51)
      await guards.wal.close()
    }))

  it('T31 stay shut, and the home marked, where the disk does not take them', () =>
    withMarked(async (paths) => {
      const { guards, lastSigned: record } = await openHomeGuards(dirname(paths.data), 0)
      await writeFile(paths.lastSigned, 'no record')
      await assert.rejects(guards.unlockSigning(planSkippedHeight(createSigningBarrier(41))), {
        code: 'damaged',
      })
      assert.equal(await isHomeMarkedRestored(paths), true)
      const slot = { height: 100, round: 0, step: 2 }
      assert.equal((await record.sign(slot, new Uint8Array(1), (bytes) => bytes)).ok, false)
    }))
})
