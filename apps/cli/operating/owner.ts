/**
 * Checks which user owns a node's home directory. If root writes files into another user's directory, that
 * user's node cannot read them and no longer starts.
 */
import { stat } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { shell } from '../../../core/base/index.ts'
import { OfficeError } from '../../office/error.ts'

/** Fails with `wrong-user` if the command runs as root and the home directory belongs to another user. */
export async function requireOwner(home: string): Promise<void> {
  if ((await ownerOtherThanRoot(home)) === undefined) return
  throw new OfficeError(
    'wrong-user',
    `${home} belongs to another user, whose node could not read files that root writes there; ` +
      shell`run this command as that user: begin it with runuser -u "$(stat -c %U ${home})" --`,
  )
}

/**
 * If root has created a node's home inside another user's directory, returns advice to change the home's
 * owner. Otherwise returns undefined.
 */
export async function ownerAdvice(home: string): Promise<string | undefined> {
  const parent = dirname(resolve(home))
  return (await ownerOtherThanRoot(parent)) === undefined
    ? undefined
    : `${home} belongs to root, but ${parent} to another user; ` +
        shell`if that user runs the node, run chown -R --reference=${parent} ${home}`
}

async function ownerOtherThanRoot(path: string): Promise<number | undefined> {
  if (process.getuid?.() !== 0) return undefined
  // Ignore a missing path here; the code that reads the path reports the error.
  const owner = await stat(path).then(
    ({ uid }) => uid,
    () => 0,
  )
  return owner === 0 ? undefined : owner
}
