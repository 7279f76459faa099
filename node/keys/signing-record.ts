/**
 * Owns the last-signed record of a home (`storage/last-signed.ts`), and locks it while the home may have forgotten
 * signatures. A running node changes the file only here. The record moves down only with the operator's consent,
 * when the blocks that it names are lost for good.
 *
 * While `data/key-in-use` exists, the record does not open. Otherwise a twin that has stopped would recover at its
 * machine's next boot.
 */
import { MAX_HEIGHT, MAX_ROUND } from '../../consensus/limits.ts'
import { assert } from '../../core/base/assert.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { refuse } from '../../core/base/result.ts'
import { prepareDoubleSignGuards } from '../../storage/double-sign-guards.ts'
import { systemFiles } from '../../storage/files.ts'
import {
  compareSlots,
  highestSlotOf,
  openLastSigned,
  readLastSigned,
  saveLastSigned,
} from '../../storage/last-signed.ts'
import type { DurableFiles, LastSigned, SigningSlot } from '../../storage/types.ts'
import { OperatorConsent } from '../home/consent.ts'
import { dataPaths } from '../home/home.ts'
import { MAX_MARK_BYTES } from '../home/limits.ts'
import { createTwinError, unmarkHomeRestored } from '../home/marks.ts'
import type { RecordRecovery } from './key-holder.ts'

const HIGHEST_SLOT: SigningSlot = Object.freeze({ height: MAX_HEIGHT, round: MAX_ROUND, step: 3 })

export interface SigningRecord {
  readonly lastSigned: LastSigned
  readonly recovery: RecordRecovery
}

/** Opens the record, locked if the home is restored. Rejects with `missing`, `damaged` or `key-in-use`. */
export async function openSigningRecord(
  home: string,
  chainHeight: number,
  files: DurableFiles = systemFiles,
): Promise<SigningRecord> {
  const paths = dataPaths(home)
  const hasMark = async (path: string): Promise<boolean> =>
    (await files.read(path, MAX_MARK_BYTES)) !== undefined
  const readSlot = async (): Promise<SigningSlot | undefined> => {
    const recorded = (await readLastSigned(paths.lastSigned, files))?.recorded
    return recorded && highestSlotOf(recorded)
  }
  const openFile = async (height: number): Promise<LastSigned> => {
    await prepareDoubleSignGuards(paths, height, files)
    return openLastSigned(paths.lastSigned, files)
  }
  if (await hasMark(paths.keyInUse))
    throw createTwinError('an earlier run has found another process with this key')

  const writes = new Mutex()
  /** Undefined while the record is locked. */
  let open = (await hasMark(paths.restored)) ? undefined : await openFile(chainHeight)
  let slotAtLock = open === undefined ? await readSlot() : undefined
  let hasBarrier = false
  let hasSigned = false

  const lastSigned: LastSigned = {
    sign: async (...request) => {
      if (open === undefined)
        return refuse('slot-regression', 'this home was restored, and it is not known yet what it signed')
      hasSigned = true
      return open.sign(...request)
    },
    lastSlot: () => (open === undefined ? HIGHEST_SLOT : open.lastSlot()),
    mayHaveSigned: (slot, bytes) => open?.mayHaveSigned(slot, bytes) ?? true,
    close: () => writes.runExclusive(async () => open?.close()),
  }

  const recovery: RecordRecovery = {
    get isLocked() {
      return open === undefined
    },
    get hasSigned() {
      return hasSigned
    },
    get savedSlot() {
      return open === undefined ? slotAtLock : open.lastSlot()
    },

    lock: () => {
      const locked = open
      assert(locked !== undefined, 'only an open record is locked')
      ;[open, slotAtLock, hasBarrier] = [undefined, locked.lastSlot(), false]
      // A barrier must wait for the write of a statement that was already requested.
      void writes.runExclusive(() => locked.close())
    },

    saveBarrier: (slot, givesUpBlocks) =>
      writes.runExclusive(async () => {
        assert(open === undefined, 'only a locked record takes a barrier')
        const known = await readSlot()
        const isHigher = known !== undefined && compareSlots(known, slot) > 0
        const stays = isHigher && !(givesUpBlocks && (await hasConsent(home, slot, files)))
        if (!stays) await saveLastSigned(paths.lastSigned, { slot, hash: new Uint8Array(32) }, files)
        hasBarrier = true
        return stays ? known : slot
      }),

    unlock: () =>
      writes.runExclusive(async () => {
        assert(open === undefined && hasBarrier, 'a locked record opens only with a barrier')
        await unmarkHomeRestored(paths, files)
        open = await openFile(chainHeight)
      }),
  }
  return { lastSigned, recovery }
}

/** Whether the operator has confirmed a last block that the barrier still covers. */
async function hasConsent(home: string, barrier: SigningSlot, files: DurableFiles): Promise<boolean> {
  const consent = new OperatorConsent(home, files)
  const request = await consent.loadRequest()
  if (request === undefined || compareSlots(barrier, { ...HIGHEST_SLOT, height: request.height }) < 0)
    return false
  return consent.isLastBlockConfirmed(request)
}
