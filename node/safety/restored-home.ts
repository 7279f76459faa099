/**
 * Keeps a restored home from signing. While the file `data/restored` exists, the node does not know what the
 * validator signed last. So the WAL and the last-signed record (the "guards") stay locked until
 * `signing-recovery.ts` has found a safe height. The file is removed only after both guards are on disk. If
 * the node crashes before then, it asks the other validators for their heights again.
 *
 * While `data/key-in-use` exists, the validator does not start. Otherwise a twin that has stopped would
 * recover at its machine's next boot.
 */
import { MAX_HEIGHT, MAX_ROUND } from '../../consensus/index.ts'
import { assert, Mutex, refuse, utf8 } from '../../core/base/index.ts'
import {
  compareSlots,
  type DurableFiles,
  type LastSigned,
  openDoubleSignGuards,
  readLastSigned,
  type SignedSlot,
  type SigningSlot,
  saveLastSigned,
  saveWal,
  systemFiles,
  type WriteAheadLog,
} from '../../storage/index.ts'
import { SILENCE } from '../chain/validators/wal-record.ts'
import { type DataPaths, dataPaths, pathExists } from '../home/home.ts'
import { type CleanStop, loadCleanStopRecord, saveCleanStopRecord } from './clean-stop.ts'
import { OperatorConsent } from './consent.ts'
import { MAX_MARK_BYTES } from './limits.ts'
import { createTwinError } from './twin-detection.ts'

interface Guards {
  readonly wal: WriteAheadLog
  readonly lastSigned: LastSigned
}

export interface VotingStart {
  /** The new last-signed record. The validator signs nothing up to the record's height, round and step. */
  readonly recorded: SignedSlot
  readonly height: number
  readonly isSilent: boolean
}

/** Returns a `VotingStart` that also keeps the validator silent at the first height after `recorded`. */
export function planSkippedHeight(recorded: SignedSlot): VotingStart {
  return { recorded, height: recorded.slot.height + 1, isSilent: true }
}

/** A home's WAL and last-signed record, which are locked while it is unknown what its key has signed. */
export class HomeGuards implements Guards {
  readonly consent: OperatorConsent
  readonly #paths: DataPaths
  readonly #files: DurableFiles
  readonly #writes = new Mutex()
  #inner: Guards | undefined
  #isLocked = true
  #hasSigned = false
  #slotAtLock: SigningSlot | undefined

  private constructor(home: string, files: DurableFiles) {
    this.consent = new OperatorConsent(home, files)
    this.#paths = dataPaths(home)
    this.#files = files
  }

  /** Opens the guards, locked if the home is restored. Rejects like `openDoubleSignGuards`, or with `key-in-use`. */
  static async open(
    home: string,
    chainHeight: number,
    files: DurableFiles = systemFiles,
  ): Promise<HomeGuards> {
    const guards = new HomeGuards(home, files)
    const paths = guards.#paths
    const hasMark = async (path: string): Promise<boolean> =>
      (await files.read(path, MAX_MARK_BYTES)) !== undefined
    if (await hasMark(paths.keyInUse))
      throw createTwinError('an earlier run has found another process with this key')

    guards.#isLocked = await hasMark(paths.restored)
    if (guards.#isLocked) {
      guards.#slotAtLock = (await readLastSigned(paths.lastSigned, files))?.recorded?.slot
    } else guards.#inner = await openDoubleSignGuards(paths, chainHeight, files)
    return guards
  }

  get isLocked(): boolean {
    return this.#isLocked
  }

  /** Whether the validator has begun to sign in this run. */
  get hasSigned(): boolean {
    return this.#hasSigned
  }

  /** The slot in the last-signed record on disk when the guards were locked. */
  get slotAtLock(): SigningSlot | undefined {
    return this.#slotAtLock
  }

  readonly wal: WriteAheadLog = {
    // While locked, the WAL reports a height that no chain can reach, so the consensus runner never
    // starts a height.
    height: () => (this.#isLocked ? MAX_HEIGHT : this.#openedGuards.wal.height()),
    records: () => (this.#isLocked ? [] : this.#openedGuards.wal.records()),
    append: (record) => this.#openedGuards.wal.append(record),
    sync: () => this.#openedGuards.wal.sync(),
    reset: (height) => this.#openedGuards.wal.reset(height),
    close: () => this.#writes.runExclusive(async () => this.#inner?.wal.close()),
  }

  readonly lastSigned: LastSigned = {
    sign: async (slot, bytes, sign) => {
      if (this.#isLocked)
        return refuse('slot-regression', 'this home was restored, and it is not known yet what it signed')
      this.#hasSigned = true
      return this.#openedGuards.lastSigned.sign(slot, bytes, sign)
    },
    lastSlot: () =>
      this.#isLocked
        ? { height: MAX_HEIGHT, round: MAX_ROUND, step: 3 }
        : this.#openedGuards.lastSigned.lastSlot(),
    mayHaveSigned: (slot, bytes) =>
      this.#isLocked || this.#openedGuards.lastSigned.mayHaveSigned(slot, bytes),
    close: () => this.#writes.runExclusive(async () => this.#inner?.lastSigned.close()),
  }

  get #openedGuards(): Guards {
    assert(this.#inner !== undefined, 'no height runs in a restored home')
    return this.#inner
  }

  /**
   * Refuses all signatures from now on. The running height may still write to the WAL until
   * `unlockSigning`.
   */
  lockSigningInMemory(): void {
    this.#slotAtLock = this.#openedGuards.lastSigned.lastSlot()
    this.#isLocked = true
  }

  /** Makes the lock last beyond this run. It keeps the mark of a twin, which the node may have found meanwhile. */
  markRestored(): Promise<void> {
    const text = utf8('Older than its own signature.\n')
    return this.#writes.runExclusive(() => this.#files.replace(this.#paths.restored, text))
  }

  /** Loads the record of a shutdown at this height, unless the home is restored. */
  async loadCleanStop(height: number): Promise<CleanStop | undefined> {
    const stop = this.#isLocked ? undefined : await loadCleanStopRecord(this.#paths.cleanStop, this.#files)
    return stop?.height === height ? stop : undefined
  }

  saveCleanStop(stop: CleanStop): Promise<void> {
    return saveCleanStopRecord(this.#paths.cleanStop, stop, this.#files)
  }

  /** Keeps the validator from starting until `psephos repair` has run. */
  markKeyUsedElsewhere(): Promise<void> {
    const text = utf8('Another process has signed with the key of this validator.\n')
    return this.#writes.runExclusive(() => this.#files.replace(this.#paths.keyInUse, text))
  }

  /**
   * Writes a last-signed record that covers everything the validator may have signed, and a WAL for the
   * height at which it resumes. A start without silence must already take account of `slotAtLock`.
   */
  unlockSigning(start: VotingStart): Promise<void> {
    const [paths, files] = [this.#paths, this.#files]
    return this.#writes.runExclusive(async () => {
      await this.#inner?.wal.close()
      await this.#inner?.lastSigned.close()
      this.#inner = undefined

      // If a crash interrupted an earlier unlock, a later last-signed record may already be on disk. Keep
      // that one, because the last-signed record must never move backwards.
      const known = (await readLastSigned(paths.lastSigned, files))?.recorded
      const isHigher = known !== undefined && compareSlots(known.slot, start.recorded.slot) > 0
      const { recorded, height, isSilent } = isHigher && start.isSilent ? planSkippedHeight(known) : start

      await saveLastSigned(paths.lastSigned, recorded, files)
      await saveWal(paths.journal, height, isSilent ? [SILENCE] : [], files)
      await unmarkHomeRestored(paths, files)

      this.#inner = await openDoubleSignGuards(paths, height - 1, files)
      this.#isLocked = false
    })
  }
}

/** Durably marks a home as restored. Its node then looks out for a twin again, so it may start. */
export async function markHomeRestored(
  paths: DataPaths,
  text: string,
  files: DurableFiles = systemFiles,
): Promise<void> {
  await files.prepare(paths.restored)
  await files.replace(paths.restored, utf8(`${text}\n`))
  await files.remove(paths.keyInUse)
}

export function isHomeMarkedRestored({ restored }: DataPaths): Promise<boolean> {
  return pathExists(restored)
}

/**
 * Removes the file that marks a home as restored. Call it only when the WAL and the last-signed record
 * are on disk.
 */
export async function unmarkHomeRestored(paths: DataPaths, files: DurableFiles = systemFiles): Promise<void> {
  await files.remove(paths.restored)
}
