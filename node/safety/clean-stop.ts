/**
 * Records a validator's shutdown in `data/stopped`. A snapshot of a running machine has no record for its
 * last block. The only validator also notes how far each live copy had got, so that a copy that was shut down
 * first is not mistaken for one that has lost blocks.
 *
 * The record does not prove that the disk is the newest one, because a later snapshot has it too. The copy
 * does:
 *
 * 1. The trustee decrypts only after every copy has the blocks that fixed the tally
 *    (`rules.ts`). So a copy that has kept its blocks knows of every decryption.
 * 2. A start takes the copies' blocks first (`rules.ts`). If a decryption came after this disk, the
 *    node thus gets the same tally. It does not matter how far behind a copy is.
 * 3. A copy with fewer blocks than it once had is no such witness. The record tells how many it had. Without
 *    a record for the disk's height, as after a crash, the node expects all of the disk's blocks.
 *
 * Assumptions, because no node can tell these cases from two shutdowns:
 * - The validator and its copies are not all put back to earlier disks.
 * - No snapshot is booted from before the operator gave up a copy, by consent, permission or in the settings.
 * - Blocks that no copy has received are lost with the disk, and their heights are signed again.
 */

import * as z from 'zod'
import type { DurableFiles } from '../../storage/types.ts'
import { MAX_MARK_BYTES } from '../home/limits.ts'
import { encodeJsonFile, loadJsonFile } from '../system/files/json-files.ts'

export interface CleanStop {
  /** The height of the validator's last block. */
  readonly height: number
  /** The height that each copy had last confirmed, by its peer id. */
  readonly copies: Readonly<Record<string, number>>
  /** Whether counts still waited for a missing validator. A restart must not end that wait. */
  readonly isUnchecked?: boolean | undefined
}

const STOP = z.object({
  height: z.number(),
  copies: z.record(z.string(), z.number()),
  isUnchecked: z.boolean().optional(),
})

/** Loads the record. A damaged one counts as missing. */
export function loadCleanStopRecord(path: string, files: DurableFiles): Promise<CleanStop | undefined> {
  return loadJsonFile(files, path, MAX_MARK_BYTES, STOP)
}

/** Saves the record. If the disk refuses it, the next start is treated as one after a crash. */
export function saveCleanStopRecord(path: string, stop: CleanStop, files: DurableFiles): Promise<void> {
  return files.replace(path, encodeJsonFile(stop)).catch(() => undefined)
}
