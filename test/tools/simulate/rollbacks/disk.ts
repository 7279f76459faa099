/**
 * A disk that remembers all its writes in order, so that it can be put back to the moment after any of them.
 */

import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import type { ChainDatabase, DurableFiles, OpenFile } from '../../../../storage/types.ts'
import { aChainDatabase } from '../../../support/storage/memory-chain.ts'

interface Content {
  readonly files: DurableFiles
  readonly database: ChainDatabase
}

export type Write = (content: Content) => Promise<void>

/** Opens a disk with these writes, and adds all further ones to the list. Each first awaits `seek`. */
export async function openDisk(writes: Write[], seek: () => Promise<void>): Promise<Content> {
  const content = { files: createMemoryFiles(), database: aChainDatabase() }
  for (const write of writes) await write(content)
  const add = async (write: Write): Promise<void> => {
    await seek()
    writes.push(write)
    await write(content)
  }
  const nothing = async (): Promise<void> => {}
  const open = async (path: string): Promise<OpenFile> => ({
    write: (bytes, position) => add(async ({ files }) => (await files.open(path)).write(bytes, position)),
    truncate: (length) => add(async ({ files }) => (await files.open(path)).truncate(length)),
    sync: nothing,
    close: nothing,
  })
  return {
    files: {
      ...content.files,
      replace: (path, bytes) => add(({ files }) => files.replace(path, bytes)),
      remove: (path) => add(({ files }) => files.remove(path)),
      open,
    },
    database: {
      ...content.database,
      segments: {
        ...content.database.segments,
        append: (...parameters) => add(({ database }) => database.segments.append(...parameters)),
        remove: (segment) => add(({ database }) => database.segments.remove(segment)),
      },
      write: (batch) => add(({ database }) => database.write(batch)),
      close: nothing,
    },
  }
}
