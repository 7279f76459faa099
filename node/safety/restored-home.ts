/**
 * Keeps a restored home from signing. While the file `data/restored` exists, the node does not know what the
 * validator signed last. So the WAL and the last-signed record (the "guards") stay locked until
 * `signing-recovery.ts` has found a safe height. The file is removed only after both guards are on disk. If
 * the node crashes before then, it asks the other validators for their heights again.
 *
 * The record is behind the key holder (`../keys/signing-record.ts`). This file keeps the WAL in step with it.
 */
import { MAX_HEIGHT } from '../../consensus/limits.ts'
import { assert } from '../../core/base/assert.ts'
import { utf8 } from '../../core/base/bytes.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { systemFiles } from '../../storage/files.ts'
import { compareSlots, type SignedSlot } from '../../storage/last-signed.ts'
import type { DurableFiles, SigningSlot, WriteAheadLog } from '../../storage/types.ts'
import { openWal, saveWal } from '../../storage/wal.ts'
import { SILENCE } from '../chain/validators/wal-record.ts'
import { OperatorConsent } from '../home/consent.ts'
import { type DataPaths, dataPaths } from '../home/home.ts'
import type { RecordRecovery } from '../keys/key-holder.ts'
import { type CleanStop, loadCleanStopRecord, saveCleanStopRecord } from './clean-stop.ts'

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
export class HomeGuards {
  readonly consent: OperatorConsent
  readonly #paths: DataPaths
  readonly #files: DurableFiles
  readonly #record: RecordRecovery
  readonly #writes = new Mutex()
  #wal: WriteAheadLog | undefined

  private constructor(home: string, record: RecordRecovery, files: DurableFiles) {
    this.consent = new OperatorConsent(home, files)
    this.#paths = dataPaths(home)
    this.#record = record
    this.#files = files
  }

  /** Opens the WAL, unless the record is locked. Rejects with `damaged`. */
  static async open(
    home: string,
    record: RecordRecovery,
    files: DurableFiles = systemFiles,
  ): Promise<HomeGuards> {
    const guards = new HomeGuards(home, record, files)
    if (!record.isLocked) guards.#wal = await openWal(guards.#paths.journal, files)
    return guards
  }

  get isLocked(): boolean {
    return this.#record.isLocked
  }

  get hasSigned(): boolean {
    return this.#record.hasSigned
  }

  get savedSlot(): SigningSlot | undefined {
    return this.#record.savedSlot
  }

  readonly wal: WriteAheadLog = {
    // While locked, the WAL reports a height that no chain can reach, so the consensus runner never
    // starts a height.
    height: () => (this.isLocked ? MAX_HEIGHT : this.#openWal.height()),
    records: () => (this.isLocked ? [] : this.#openWal.records()),
    append: (record) => this.#openWal.append(record),
    sync: () => this.#openWal.sync(),
    reset: (height) => this.#openWal.reset(height),
    // Unlocking replaces the whole file.
    dropHistory: () => this.#writes.runExclusive(async () => this.#wal?.dropHistory()),
    close: () => this.#writes.runExclusive(async () => this.#wal?.close()),
  }

  get #openWal(): WriteAheadLog {
    assert(this.#wal !== undefined, 'no height runs in a restored home')
    return this.#wal
  }

  /** Refuses all signatures from now on. The running height may still write to the WAL until `unlockSigning`. */
  lockSigningInMemory(): void {
    this.#record.lock()
  }

  /** Makes the lock last beyond this run. It keeps the mark of a twin, which the node may have found meanwhile. */
  markRestored(): Promise<void> {
    const text = utf8('Older than its own signature.\n')
    return this.#writes.runExclusive(() => this.#files.replace(this.#paths.restored, text))
  }

  /** Loads the record of a shutdown at this height, unless the home is restored. */
  async loadCleanStop(height: number): Promise<CleanStop | undefined> {
    const stop = this.isLocked ? undefined : await loadCleanStopRecord(this.#paths.cleanStop, this.#files)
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
   * height at which it resumes. A start without silence must already take account of `savedSlot`.
   */
  unlockSigning(start: VotingStart): Promise<void> {
    const [{ journal }, files] = [this.#paths, this.#files]
    return this.#writes.runExclusive(async () => {
      await this.#wal?.close()
      this.#wal = undefined

      // If a crash interrupted an earlier unlock, a higher record is on disk, and the holder keeps it.
      const saved = await this.#record.saveBarrier(start.recorded.slot, !start.isSilent)
      const isHigher = compareSlots(saved, start.recorded.slot) > 0
      const { height, isSilent } = isHigher ? { height: saved.height + 1, isSilent: true } : start

      await saveWal(journal, height, isSilent ? [SILENCE] : [], files)
      this.#wal = await openWal(journal, files)
      await this.#record.unlock()
    })
  }
}
