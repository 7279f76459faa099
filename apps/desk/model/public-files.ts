/** Collects an election's files for the town's archive. All these files are public. */
import { createReadStream, existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { statusFileOf } from '../../../client/index.ts'
import { utf8 } from '../../../core/base/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { companionPath, proofsPath } from '../../office/audit/index.ts'
import { streamZip, ZIP_BYTES_MAX, type ZippedFile } from '../../office/base/index.ts'
import type { ElectionFolder } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import { rollHash } from '../store/roll-hash.ts'
import type { Desk } from './desk.ts'
import type { DeskElection } from './load-election.ts'

/** Returns the paths of the public record and the report. */
export function recordFiles({ path }: ElectionFolder): { readonly report: string; readonly archive: string } {
  return { report: fileIn(path, 'report.html'), archive: fileIn(path, 'election.bel') }
}

export interface PublicFile extends ZippedFile {
  /** The name of the file's kind in an address, such as `report`. */
  readonly id: string
  readonly bytes: number
}

/**
 * Returns the existing files that belong in the town's archive. The record and the report exist only after a
 * recount. `table` is the result as a spreadsheet.
 */
export async function listPublicFiles(
  { folder: desk }: Desk,
  { folder, acceptedRoll }: DeskElection,
  record: ElectionRecord,
  table: Uint8Array,
): Promise<readonly PublicFile[]> {
  const { report, archive } = recordFiles(folder)
  const roll = acceptedRoll && (await findRollFile(folder, acceptedRoll))
  const status = existsSync(archive) ? statusFileOf(record) : undefined

  const files: readonly (PublicFile | undefined)[] = await Promise.all([
    findOnDisk('declaration', 'declaration.html', fileIn(folder.path, 'declaration.html')),
    findOnDisk(
      'superseded',
      'superseded-declaration.html',
      fileIn(folder.path, 'superseded-declaration.html'),
    ),
    findOnDisk('record', 'election.bel', archive),
    findOnDisk('proofs', 'election.proofs', proofsPath(archive)),
    findOnDisk('companion', 'election.companion', companionPath(archive)),
    status && { id: 'status', name: 'election.status', bytes: status.length, content: [status] },
    findOnDisk('report', 'report.html', report),
    { id: 'table', name: 'result.xlsx', bytes: table.length, content: [table] },
    roll === undefined ? undefined : findOnDisk('roll', 'roll.json', roll),
    findOnDisk('network', 'genesis.json', desk.genesisPath),
  ])
  return files.filter((file) => file !== undefined)
}

/** Returns the joint declaration and report of several ballot papers; nothing before their recount. */
export async function listSeriesFiles({ path }: ElectionFolder): Promise<readonly PublicFile[]> {
  const files = await Promise.all([
    findOnDisk('declaration', 'declaration.html', fileIn(path, 'declaration.html')),
    findOnDisk('report', 'report.html', fileIn(path, 'series-report.html')),
  ])
  return files.filter((file) => file !== undefined)
}

/**
 * Finds the file that contains the roll with this hash. The hash must be checked, because the desk may have
 * stored a roll that was never accepted.
 */
async function findRollFile({ path }: ElectionFolder, hash: string): Promise<string | undefined> {
  for (const file of [join(path, 'credentials/roll.json'), fileIn(path, 'roll-of-others.json')])
    if (existsSync(file) && (await rollHash(file, hash)) === hash) return file
  return undefined
}

async function findOnDisk(id: string, name: string, path: string): Promise<PublicFile | undefined> {
  const stats = await stat(path).catch(() => undefined)
  // The file is opened only when its content is read.
  const content = { [Symbol.asyncIterator]: () => createReadStream(path)[Symbol.asyncIterator]() }
  return stats && { id, name, bytes: stats.size, content }
}

/**
 * Returns the files that go into the zip. Leaves out the public record if the total size would exceed the
 * limit for a zip file.
 */
export function zippedFiles(files: readonly PublicFile[]): readonly PublicFile[] {
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0)
  return bytes <= ZIP_BYTES_MAX ? files : files.filter(({ id }) => id !== 'record')
}

/** Packs the files into a zip, and adds `story` as `README.txt`. */
export function zipWith(story: string, files: readonly PublicFile[]): AsyncIterable<Uint8Array> {
  return streamZip([{ name: 'README.txt', content: [utf8(story)] }, ...zippedFiles(files)])
}
