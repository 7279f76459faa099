/** Tells the sandbox what the web server must not reach, and the operator whether that holds. */
import { access, constants, realpath, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { reasonOf } from '../../core/base/text.ts'
import { dataPaths, homeKeyFiles, listKeySetFiles } from '../home/home.ts'
import { removeHomeNote, saveHomeNote } from '../home/notes.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Confinement } from '../system/sandbox/confinement.ts'

/** Lists the keys, the database and the passphrase's file, as they are now. */
export async function listSecretPaths(home: string, passphraseFile: string | undefined): Promise<string[]> {
  const { database } = dataPaths(home)
  const keys = [homeKeyFiles(home).network, ...(await listKeySetFiles(home).catch(() => []))]
  const paths = [...keys.map(({ path }) => path), database]

  // A practice network has no LevelDB. The passphrase's file may be a pipe, root's, or deleted after the start.
  for (const path of [join(database, 'CURRENT'), passphraseFile])
    if (path !== undefined && (await isReadableFile(path))) paths.push(await realpath(path).catch(() => path))
  return paths
}

async function isReadableFile(path: string): Promise<boolean> {
  try {
    await access(path, constants.R_OK)
    return (await stat(path)).isFile()
  } catch {
    return false
  }
}

/** Logs the result of a start, and notes it for `psephos status`. Never rejects. */
export async function recordConfinement(
  { directory, genesis }: { readonly directory: string; readonly genesis: { readonly practice?: boolean } },
  confinement: Confinement,
  logger: Pick<Logger, 'info' | 'warn'>,
): Promise<void> {
  if (confinement.isConfined) logger.info('the web server is confined')
  else {
    const { reason, detail } = confinement
    logger[genesis.practice ? 'info' : 'warn']('the web server is not confined', { reason, detail })
  }

  try {
    // If the disk is full, no note is better than that of an earlier start.
    await removeHomeNote(directory, 'confinement')
    await saveHomeNote(directory, 'confinement', confinement)
  } catch (error) {
    logger.warn("the web server's confinement cannot be noted", { reason: reasonOf(error) })
  }
}
