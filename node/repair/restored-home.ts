/**
 * Keeps a restored home from signing. While the file `data/restored` exists, the node does not know what the
 * validator signed last. So the journal and the last-signed record (the "guards") stay locked until
 * `recovery.ts` has found a safe height. The file is removed only after both guards are on disk. If the node
 * crashes before then, it asks the other validators for their heights again.
 */
import { rm } from 'node:fs/promises'
import { MAX_HEIGHT, MAX_ROUND } from '../../consensus/index.ts'
import { assert, refuse, utf8 } from '../../core/base/index.ts'
import {
  compareSlots,
  type Journal,
  type LastSigned,
  openGuards,
  readLastSigned,
  type SignedSlot,
  saveJournal,
  saveLastSigned,
  syncDirectory,
  systemFiles,
} from '../../storage/index.ts'
import { SILENCE } from '../agreement/journal-record.ts'
import { type DataPaths, exists } from '../home/home.ts'

interface Guards {
  readonly journal: Journal
  readonly lastSigned: LastSigned
}

export interface VotingStart {
  /** The new last-signed record. The validator signs nothing up to the record's height, round and step. */
  readonly recorded: SignedSlot
  readonly height: number
  readonly isSilent: boolean
}

/** Returns a `VotingStart` that also keeps the validator silent at the first height after `recorded`. */
export function afterSilence(recorded: SignedSlot): VotingStart {
  return { recorded, height: recorded.slot.height + 1, isSilent: true }
}

/** A journal and last-signed record that are locked until it is known what this validator may have signed. */
export interface LockedGuards extends Guards {
  /** Whether the operator has decided that this validator votes before the other restored validators. */
  readonly goesFirst: boolean
  open(start: VotingStart): Promise<void>
}

export function lockGuards(make: (start: VotingStart) => Promise<Guards>, goesFirst = false): LockedGuards {
  let guards: Guards | undefined
  const journal = (): Journal => {
    assert(guards !== undefined, 'nothing is written while the guards are locked')
    return guards.journal
  }
  return {
    goesFirst,
    journal: {
      // While locked, the journal reports a height that no chain can reach, so the consensus runner never
      // starts a height.
      height: () => guards?.journal.height() ?? MAX_HEIGHT,
      records: () => guards?.journal.records() ?? [],
      append: (record) => journal().append(record),
      sync: () => journal().sync(),
      reset: (height) => journal().reset(height),
      close: async () => guards?.journal.close(),
    },
    lastSigned: {
      sign: async (slot, bytes, sign) =>
        guards?.lastSigned.sign(slot, bytes, sign) ??
        refuse('slot-regression', 'this home was restored, and it is not known yet what it signed before'),
      last: () =>
        guards === undefined ? { height: MAX_HEIGHT, round: MAX_ROUND, step: 3 } : guards.lastSigned.last(),
      mayHaveSigned: (slot, bytes) => guards?.lastSigned.mayHaveSigned(slot, bytes) ?? true,
      close: async () => guards?.lastSigned.close(),
    },
    open: async (start) => {
      guards ??= await make(start)
    },
  }
}

/**
 * Creates the locked journal and last-signed record of a restored home. Unlocking them writes a last-signed
 * record that covers everything the validator may have signed. It also writes a journal for the height at
 * which the validator resumes.
 */
export async function restoredGuards(paths: DataPaths): Promise<LockedGuards> {
  return lockGuards(
    async (start) => {
      // If a crash interrupted an earlier unlock, a later last-signed record may already be on disk. Keep
      // that one, because the last-signed record must never move backwards.
      const known = (await readLastSigned(paths.lastSigned))?.recorded
      const isHigher = known !== undefined && compareSlots(known.slot, start.recorded.slot) > 0
      const { recorded, height, isSilent } = isHigher ? afterSilence(known) : start
      await saveLastSigned(paths.lastSigned, recorded)
      await saveJournal(paths.journal, height, isSilent ? [SILENCE] : [])
      await unmarkRestored(paths)
      return openGuards(paths, height - 1)
    },
    await exists(paths.goesFirst),
  )
}

export async function markRestored({ restored }: DataPaths, text: string): Promise<void> {
  await systemFiles.prepare(restored)
  await systemFiles.replace(restored, utf8(`${text}\n`))
}

export function isRestored({ restored }: DataPaths): Promise<boolean> {
  return exists(restored)
}

/** Durably records the operator's decision that this validator votes before the other restored validators. */
export async function markFirst({ goesFirst }: DataPaths): Promise<void> {
  await systemFiles.replace(goesFirst, utf8('Goes first of the validators that were restored.\n'))
}

/**
 * Removes the files that mark a home as restored. Call it only when the journal and the last-signed record
 * are on disk.
 */
export async function unmarkRestored({ restored, goesFirst, data }: DataPaths): Promise<void> {
  await rm(restored, { force: true })
  await rm(goesFirst, { force: true })
  await syncDirectory(data)
}
