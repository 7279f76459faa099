/**
 * Encrypts keys with a passphrase, changes the passphrase, or removes the encryption. All keys are decrypted
 * before the first file is written. If the process is killed, running the command again finishes the work.
 * Copies of the old key files may remain on the disk or in backups.
 */

import {
  homeKeyFiles,
  type KeyFile,
  type KeyPurpose,
  listKeySetFiles,
  readPartialHome,
} from '../../home/home.ts'
import { deleteTemporaryKeyFiles, withKeyFilesLock } from '../../home/key-lock.ts'
import { replaceFileAtomically } from '../../system/files/durable-writes.ts'
import { readKeyFile } from '../private-file.ts'
import {
  decodeKeyFile,
  encodeKeyFile,
  memoizePassphraseProvider,
  type PassphraseProvider,
} from './key-files.ts'
import { isKeystore, type KeyProtection } from './keystore.ts'

export interface ProtectedKeys {
  readonly changed: readonly string[]
  readonly unchanged: readonly string[]
}

/**
 * Encrypts all keys of a home, or stores them unencrypted if `protection` is undefined. `ask` returns the
 * current passphrase.
 */
export async function setHomeKeysPassphrase(
  directory: string,
  protection: KeyProtection | undefined,
  ask?: PassphraseProvider,
): Promise<ProtectedKeys> {
  await readPartialHome(directory)
  return withKeyFilesLock(directory, async () => {
    const files = [homeKeyFiles(directory).network, ...(await listKeySetFiles(directory))]
    const opened = await unlockKeyFiles(files, protection, ask)
    await deleteTemporaryKeyFiles(directory)
    return rewriteKeyFiles(opened, protection)
  })
}

/** Encrypts or decrypts a single key file outside a home, as {@link setHomeKeysPassphrase} does for a home's keys. */
export async function setKeyFilePassphrase(
  path: string,
  purpose: KeyPurpose,
  protection: KeyProtection | undefined,
  ask?: PassphraseProvider,
): Promise<ProtectedKeys> {
  return rewriteKeyFiles(await unlockKeyFiles([{ path, purpose }], protection, ask), protection)
}

interface OpenedFile extends KeyFile {
  readonly key: Uint8Array
  readonly isDone: boolean
}

async function unlockKeyFiles(
  files: readonly KeyFile[],
  protection: KeyProtection | undefined,
  ask: PassphraseProvider | undefined,
): Promise<readonly OpenedFile[]> {
  const askOnce = ask && memoizePassphraseProvider(ask)
  const opened: OpenedFile[] = []
  for (const { path, purpose } of files) {
    const file = await readKeyFile(path)
    const isPlain = !isKeystore(file)
    const keyByNewPassphrase =
      protection === undefined || isPlain
        ? undefined
        : await decodeKeyFile(path, file, purpose, async () => protection.passphrase).catch(() => undefined)
    const key = keyByNewPassphrase ?? (await decodeKeyFile(path, file, purpose, askOnce))
    opened.push({
      path,
      purpose,
      key,
      isDone: keyByNewPassphrase !== undefined || (protection === undefined && isPlain),
    })
  }
  return opened
}

async function rewriteKeyFiles(
  files: readonly OpenedFile[],
  protection: KeyProtection | undefined,
): Promise<ProtectedKeys> {
  const [changed, unchanged]: [string[], string[]] = [[], []]
  for (const { path, purpose, key, isDone } of files) {
    if (isDone) unchanged.push(path)
    else {
      await replaceFileAtomically(path, await encodeKeyFile(key, purpose, protection), 0o600)
      changed.push(path)
    }
  }
  return { changed, unchanged }
}
