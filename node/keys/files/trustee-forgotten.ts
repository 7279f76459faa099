/**
 * Records when a home's trustee has forgotten old month keys (docs/guides/forgetting.md). Each record is a
 * file such as `trustee/forgotten/2031-03.json`, named after the first month that was kept. Only the key file
 * decides what is forgotten. A record is the operator's own statement, and proves no erasure.
 *
 * The record is written before the key is replaced, because only the old key shows which elections it opens.
 * Until then its name ends in `.begun.json`.
 */

import { readdir, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { fromJson } from '../../../core/base/bytes.ts'
import { systemFiles } from '../../../storage/files.ts'
import { pathExists } from '../../home/home.ts'
import { MAX_DECRYPTIONS_BYTES } from '../../home/limits.ts'
import { NodeError } from '../../system/error.ts'
import { moveDurably } from '../../system/files/create-files.ts'
import { encodeJsonFile } from '../../system/files/json-files.ts'
import { formatMonth } from '../trustee-months.ts'

export const FORGOTTEN_FOLDER = 'trustee/forgotten'
const BEGUN = '.begun.json'

interface NamedElection {
  readonly uuid: string
  readonly name: string
  readonly status: string
  readonly month: string
}

/** Months are texts such as `2031-03`, and ids and keys are hexadecimal. */
export interface ForgettingRecord {
  readonly version: 1
  readonly network: string
  readonly trustee: { readonly name: string; readonly publicKey: string }
  /** The first month that was forgotten. */
  readonly from: string
  /** The first month that was kept. */
  readonly before: string
  /** When the operator agreed, in ISO 8601. */
  readonly at: string
  /** The block that showed that no election needs the keys. */
  readonly height: number
  /** Where the new backup was written. */
  readonly backup: string
  readonly forgotten: readonly NamedElection[]
  /** The elections of the forgotten or earlier months that the seed still opens. */
  readonly keptBySeed: readonly NamedElection[]
  /** The elections that the network did not have, and that the operator gave up. */
  readonly givenUp: readonly string[]
}

const ELECTIONS = z.array(
  z.object({ uuid: z.string(), name: z.string(), status: z.string(), month: z.string() }),
)
const RECORD: z.ZodType<ForgettingRecord> = z.object({
  version: z.literal(1),
  network: z.string(),
  trustee: z.object({ name: z.string(), publicKey: z.string() }),
  from: z.string(),
  before: z.string(),
  at: z.string(),
  height: z.number(),
  backup: z.string(),
  forgotten: ELECTIONS,
  keptBySeed: ELECTIONS,
  givenUp: z.array(z.string()),
})

export function keyForgettingRecordPath(home: string, before: string): string {
  return join(home, FORGOTTEN_FOLDER, `${before}.json`)
}

/** Saves a record durably, as begun. */
export async function savePendingForgettingRecord(home: string, record: ForgettingRecord): Promise<void> {
  const path = join(home, FORGOTTEN_FOLDER, `${record.before}${BEGUN}`)
  await systemFiles.prepare(path)
  await systemFiles.replace(path, encodeJsonFile(record, 2))
}

/** Completes a begun record if the stored key has its month, and deletes any other begun record. */
export async function settlePendingForgettingRecords(home: string, storedMonth: number): Promise<void> {
  const [folder, before] = [join(home, FORGOTTEN_FOLDER), formatMonth(storedMonth)]
  for (const name of (await pathExists(folder)) ? await readdir(folder) : []) {
    if (name === `${before}${BEGUN}`)
      await moveDurably(join(folder, name), keyForgettingRecordPath(home, before))
    else if (name.includes(BEGUN)) await unlink(join(folder, name))
  }
}

/** Loads the completed record that names this month; undefined if there is none. */
export async function loadKeyForgettingRecord(
  home: string,
  before: string,
): Promise<ForgettingRecord | undefined> {
  const path = keyForgettingRecordPath(home, before)
  const bytes = await systemFiles.read(path, MAX_DECRYPTIONS_BYTES)
  if (bytes === undefined) return undefined

  const { data } = RECORD.safeParse(fromJson(bytes))
  if (data !== undefined) return data
  throw new NodeError('storage-damaged', `${path} is damaged or of a later release: restore it from a backup`)
}
