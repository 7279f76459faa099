/**
 * Lets root work as the owner of a home. The node can then read the new files, and links that the owner has
 * put into the home do not lead to root's files.
 *
 * The user is a state of the whole process. So a command must do nothing else during {@link accessNamedPath}.
 */
import { join, resolve, sep } from 'node:path'
import { assert } from '../../core/base/assert.ts'

export interface HomeOwner {
  readonly uid: number
  readonly gid: number
}

/** Set while root works as an owner. `named` are the paths that keep root's rights. */
let acting: (HomeOwner & { readonly named: readonly string[] }) | undefined

type IdCalls =
  'getuid' | 'geteuid' | 'getegid' | 'getgroups' | 'setuid' | 'seteuid' | 'setgid' | 'setegid' | 'setgroups'
type PosixProcess = Required<Pick<NodeJS.Process, IdCalls>> & { initgroups(uid: number, gid: number): void }

function requirePosixProcess(): PosixProcess {
  assert(process.seteuid !== undefined, 'only a system with user ids has a root')
  return process as unknown as PosixProcess
}

/** Whether a path is this folder, or lies in it. Does not follow links. */
export function isPathInFolder(path: string, folder: string): boolean {
  return join(resolve(path), sep).startsWith(join(resolve(folder), sep))
}

/** Runs `act` with the owner's user and groups. Only root may call it. */
export async function runAsHomeOwner<T>(
  owner: HomeOwner,
  named: readonly string[],
  act: () => Promise<T>,
): Promise<T> {
  const posix = requirePosixProcess()
  const [groups, gid] = [posix.getgroups(), posix.getegid()]
  try {
    posix.initgroups(owner.uid, owner.gid)
  } catch {
    // The owner of a container's volume may be no user of this machine.
    posix.setgroups([owner.gid])
  }
  posix.setegid(owner.gid)
  posix.seteuid(owner.uid)
  acting = { uid: owner.uid, gid: owner.gid, named }

  try {
    return await act()
  } finally {
    acting = undefined
    if (posix.getuid() === 0) {
      posix.seteuid(0)
      posix.setegid(gid)
      posix.setgroups(groups)
    }
  }
}

/** Runs `act`, which uses `path`. If root has named that path, `act` has root's rights. */
export async function accessNamedPath<T>(path: string, act: () => Promise<T>): Promise<T> {
  const owner = acting
  if (!owner?.named.some((named) => isPathInFolder(path, named))) return act()
  const posix = requirePosixProcess()
  if (posix.geteuid() === 0) return act()

  posix.seteuid(0)
  try {
    return await act()
  } finally {
    posix.seteuid(owner.uid)
  }
}

/** Gives up root's rights for good, if root works as an owner. */
export function dropRootPermanently(): void {
  if (acting === undefined) return
  const posix = requirePosixProcess()
  posix.seteuid(0)
  posix.setgid(acting.gid)
  posix.setuid(acting.uid)
  acting = undefined
}
