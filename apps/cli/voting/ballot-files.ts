/**
 * Stores the signed ballots of `psephos vote` until they are final. Each ballot is a file in the user's state
 * directory. Only that user can read the files, because they link a public credential to a user account. The
 * files contain no readable answers and no private credential. `return-codes.ts` keeps its encrypted files
 * here, too.
 */
import { readdir, readFile, unlink } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import type { BallotStore } from '../../../client/voting/ballot-store.ts'
import { OfficeError } from '../../office/base/error.ts'
import { makePrivateDirectory, replaceFile } from '../../office/base/files/read-write.ts'

/**
 * The extension of a complete ballot file. If a command is killed, {@link replaceFile} may leave a temporary
 * file behind, but that file does not have this extension.
 */
const ENDING = '.ballot'

/**
 * Returns the path of `psephos/ballots` in the XDG state directory, or in the local application data on
 * Windows.
 */
function ballotDirectory(): string {
  const { XDG_STATE_HOME, LOCALAPPDATA } = process.env
  const state = XDG_STATE_HOME || (process.platform === 'win32' && LOCALAPPDATA)
  return join(state || join(homedir(), '.local', 'state'), 'psephos', 'ballots')
}

/**
 * Opens the store for ballots that are not final yet. It uses the directory `given`, or by default the user's
 * state directory. The directory is created when the first ballot is stored.
 */
export function createBallotFiles(given?: string): BallotStore {
  const directoryOf = (): string => given ?? ballotDirectory()
  const pathOf = (name: string): string => join(directoryOf(), `${name}${ENDING}`)
  return {
    entries: async (prefix, limit) => {
      const directory = directoryOf()
      const names = (await unlessMissing(readdir(directory))) ?? []
      const entries: (readonly [string, Uint8Array])[] = []
      for (const file of names.filter((name) => name.startsWith(prefix) && name.endsWith(ENDING)).sort()) {
        if (entries.length === limit) break
        // Another command may have removed the file in the meantime.
        const value = await unlessMissing(readFile(join(directory, file)))
        if (value !== undefined) entries.push([file.slice(0, -ENDING.length), new Uint8Array(value)])
      }
      return entries
    },
    put: async (name, value) => {
      await makePrivateDirectory(directoryOf())
      await replaceFile(pathOf(name), value, 0o600)
    },
    remove: async (name) => void (await unlessMissing(unlink(pathOf(name)))),
  }
}

function unlessMissing<T>(act: Promise<T>): Promise<T | undefined> {
  return act.catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw new OfficeError('file-unreadable', `the kept ballots cannot be read (${error.code})`, error)
  })
}
