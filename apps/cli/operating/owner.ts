/**
 * Checks who owns a home. If root writes files into another user's home, that user's node cannot read them
 * and no longer starts.
 */
import { stat } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { OfficeError } from '../../office/error.ts'

/** Fails with `wrong-user` if root is about to write into a home of another user. */
export async function requireOwner(home: string): Promise<void> {
  if ((await ownerOtherThanRoot(home)) === undefined) return
  throw new OfficeError(
    'wrong-user',
    `${home} belongs to another user, whose node could not read files that root writes there; ` +
      `run this command as that user: put runuser -u "$(stat -c %U ${home})" -- before it`,
  )
}

/**
 * Returns advice to change the owner if root has created a home inside another user's directory; otherwise
 * undefined.
 */
export async function ownerAdvice(home: string): Promise<string | undefined> {
  const parent = dirname(resolve(home))
  return (await ownerOtherThanRoot(parent)) === undefined
    ? undefined
    : `${home} belongs to root, but ${parent} to another user; ` +
        `if that user runs the node, run chown -R --reference=${parent} ${home}`
}

async function ownerOtherThanRoot(path: string): Promise<number | undefined> {
  if (process.getuid?.() !== 0) return undefined
  // If the path is missing, the code that reads it reports the error.
  const owner = await stat(path).then(
    ({ uid }) => uid,
    () => 0,
  )
  return owner === 0 ? undefined : owner
}
