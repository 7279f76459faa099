/**
 * Orders the work that changes several files of an election, which two windows can begin at once. It needs no
 * claims, because only one desk runs in a folder (`instance-lock.ts`). Work that needs both turns takes the long
 * one first.
 */
import { inTurn } from '../../office/base/files/change-file.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'

type Folder = Pick<ElectionFolder, 'path'>

/** Runs background work that makes or restores rolls. It can take minutes, so no page may wait for this turn. */
export function inLongTurn<T>({ path }: Folder, work: () => Promise<T>): Promise<T> {
  return inTurn(path, work)
}

/** Runs work that changes which list of voters or which set of codes is in use. */
export function inCodesTurn<T>({ path }: Folder, work: () => Promise<T>): Promise<T> {
  return inTurn(fileIn(path, 'credentials'), work)
}

/** Makes a function on an election's folder run in {@link inLongTurn}. */
export function inFoldersTurn<F extends Folder, A extends unknown[], T>(
  work: (folder: F, ...args: A) => Promise<T>,
): (folder: F, ...args: A) => Promise<T> {
  return (folder, ...args) => inLongTurn(folder, () => work(folder, ...args))
}
