/** Collects the stored files of a vote for its dossier. All these files are public. */
import { createReadStream, existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import type { ZippedFile } from '../../office/base/files/zip.ts'
import { ZIP_BYTES_MAX } from '../../office/base/limits.ts'
import { listStatusFiles } from '../../office/documents/report/certified.ts'
import { fileIn } from '../store/files.ts'
import { rollHash } from '../store/roll-hash.ts'
import type { Desk } from './desk.ts'
import type { WholeVote } from './recount.ts'

export interface PublicFile extends ZippedFile {
  readonly bytes: number
}

/** Maximum number of characters that a file's name takes from the name of its vote. */
const NAME_CHARACTERS_MAX = 40

/** Names a download after its vote, such as `Town-council-ID.zip`. The id tells votes of one name apart. */
export function downloadName({ name, id }: Pick<WholeVote, 'name' | 'id'>, ending: string): string {
  const words =
    [...name]
      .slice(0, NAME_CHARACTERS_MAX)
      .join('')
      .match(/[\p{L}\p{N}\p{M}]+/gu) ?? []
  return [...words, id].join('-') + ending
}

export function fileOf(name: string, content: Uint8Array): PublicFile {
  return { name, bytes: content.length, content: [content] }
}

/** Returns the files about the whole vote. */
export function listVoteFiles({ folder }: Desk, { home, group }: WholeVote): Promise<readonly PublicFile[]> {
  return findOnDisk({
    'declaration.html': fileIn(home.path, 'declaration.html'),
    'superseded-declaration.html': fileIn(home.path, 'superseded-declaration.html'),
    'report.html': fileIn(home.path, group ? 'series-report.html' : 'report.html'),
    'genesis.json': folder.genesisPath,
  })
}

/** Returns the files about one election, apart from its report. */
export async function listElectionFiles(part: WholeVote['counted'][number]): Promise<readonly PublicFile[]> {
  const { path } = part.folder
  const files = await findOnDisk({
    'election.bel': fileIn(path, 'election.bel'),
    'election.proofs': fileIn(path, 'election.proofs'),
    'election.companion': fileIn(path, 'election.companion'),
    'roll.json': await findRollFile(path, toHex(part.roll!.hash)),
  })
  return [...files, ...listStatusFiles(part).map(({ name, content }) => fileOf(name, content))]
}

/**
 * Finds the file that contains the roll with this hash. The hash must be checked, because the desk may have
 * stored a roll that was never accepted.
 */
async function findRollFile(path: string, hash: string): Promise<string | undefined> {
  for (const file of [join(path, 'credentials/roll.json'), fileIn(path, 'roll-of-others.json')])
    if (existsSync(file) && (await rollHash(file, hash)) === hash) return file
  return undefined
}

/** Returns the files that exist, under the names that are the keys of `paths`. */
export async function findOnDisk(paths: Record<string, string | undefined>): Promise<readonly PublicFile[]> {
  const files: PublicFile[] = []
  for (const [name, path = ''] of Object.entries(paths)) {
    const stats = await stat(path).catch(ignoreError)
    // The file is opened only when its content is read.
    const content = { [Symbol.asyncIterator]: () => createReadStream(path)[Symbol.asyncIterator]() }
    if (stats) files.push({ name, bytes: stats.size, content })
  }
  return files
}

/** Returns the archives, if the files are too large for one zip. */
export function oversizedFiles(files: readonly PublicFile[]): readonly PublicFile[] {
  return sumOf(files, ({ bytes }) => bytes) > ZIP_BYTES_MAX
    ? files.filter(({ name }) => name.endsWith('.bel'))
    : []
}
