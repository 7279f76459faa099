import { StorageError } from '../../../storage/errors.ts'
import type { DurableFiles } from '../../../storage/types.ts'

export interface ClosableFiles extends DurableFiles {
  /** Refuses all further changes, and waits for those that have begun. */
  close(): Promise<void>
}

/** Wraps a home's files, so that a part that is late in stopping changes none after the node has let go of the home. */
export function makeClosable(files: DurableFiles): ClosableFiles {
  const changes = new Set<Promise<unknown>>()
  let isClosed = false

  const change = async <T>(path: string, begin: () => Promise<T>): Promise<T> => {
    if (isClosed) throw new StorageError('closed', `${path}: the node has stopped`)
    const changing = begin()
    changes.add(changing)
    return changing.finally(() => changes.delete(changing))
  }

  return {
    read: (path, maxBytes) => files.read(path, maxBytes),
    prepare: (path) => change(path, () => files.prepare(path)),
    replace: (path, bytes) => change(path, () => files.replace(path, bytes)),
    remove: (path) => change(path, () => files.remove(path)),
    open: (path) => change(path, () => files.open(path)),
    close: async () => {
      isClosed = true
      await Promise.allSettled(changes)
    },
  }
}
