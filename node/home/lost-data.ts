/**
 * Tells a home that has lost its `data/` from a new one. The file `has-blocks` lies outside that folder, so it
 * outlasts a deletion and a disk that is not mounted. `start`, `backup`, `repair` and `setup` ask here.
 */

import { readlink } from 'node:fs/promises'
import { join } from 'node:path'
import { utf8 } from '../../core/base/bytes.ts'
import { NodeError } from '../system/error.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import { listFolder } from '../system/files/folders.ts'
import { dataPaths, homeKeyFiles, pathExists } from './home.ts'
import { loadHomeNote } from './notes.ts'

export const BLOCKS_MARK = 'has-blocks'

/** Durably notes that the home's chain has a block, unless that is noted already. */
export async function markHasBlocks(home: string): Promise<void> {
  const path = join(home, BLOCKS_MARK)
  if (await pathExists(path)) return
  await replaceFileAtomically(
    path,
    utf8('This home has had blocks. If data/ has none, they are lost.\n'),
    0o644,
  )
}

/** Whether the home's chain has ever had a block. Before release 0.10, only backups and ceremonies showed that. */
export async function hasHadBlocks(home: string): Promise<boolean> {
  if (await pathExists(join(home, BLOCKS_MARK))) return true
  const { good, keyless } = (await loadHomeNote(home, 'backup')) ?? {}
  if (good?.height || keyless?.height) return true

  // A trustee that runs alone has ceremonies, but never a chain.
  const ceremonies = await listFolder(join(home, 'trustee', 'ceremonies'))
  return ceremonies.length > 0 && pathExists(homeKeyFiles(home).validator.path)
}

/** Fails with `storage-missing` if `data/` or its database is a link that leads nowhere. */
export async function requireLinkedData(home: string): Promise<void> {
  const { data, database } = dataPaths(home)
  for (const path of [data, database]) {
    const target = await readlink(path).catch(() => undefined)
    if (target === undefined || (await pathExists(path))) continue
    throw new NodeError(
      'storage-missing',
      `${path} is a link to ${target}, which cannot be reached: mount its disk. ` +
        'If that disk is lost for good, delete the link',
    )
  }
}

/** Returns the error for a home that has had blocks, and has none now. */
export function createLostDataError(home: string, outcome: string): NodeError {
  return new NodeError(
    'storage-missing',
    `${outcome}, because this home has had blocks, and ${dataPaths(home).data} has none. ` +
      'If they are on another disk, mount it',
  )
}
