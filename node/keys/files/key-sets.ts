/**
 * Adds and destroys the key sets of a home.
 *
 * A home begins with one *key set*: a validator's key, a trustee's seed and their card. Each rotation adds a set
 * in a numbered folder of `keys/`. No file says which set is in use, so no restore can get that wrong. The chain
 * selects the validator's key for each height, and a draft selects the trustee's.
 *
 * The network key belongs to no set and stays, because genesis files and clients name its peer id.
 */
import { readFile } from 'node:fs/promises'
import { encodeCard, type ValidatorCard } from '../../home/card.ts'
import { cardPath, homeKeyFiles, keySetPath, listKeySetNumbers } from '../../home/home.ts'
import { deleteTemporaryKeyFiles } from '../../home/key-lock.ts'
import { createFileAtomically, moveDurably } from '../../system/files/create-files.ts'
import { createDirectoryAtomically } from '../../system/files/durable-folders.ts'
import { replaceFileAtomically } from '../../system/files/durable-writes.ts'
import { type KeySet, listSecrets } from '../key-set.ts'
import { encodeKeyFile } from './key-files.ts'
import type { KeyProtection } from './keystore.ts'

/** Adds a key set durably, completely or not at all. Returns its number. The caller holds the keys' lock. */
export async function addKeySet(
  directory: string,
  keys: KeySet,
  card: ValidatorCard,
  protection: KeyProtection | undefined,
): Promise<number> {
  const number = Math.max(...(await listKeySetNumbers(directory))) + 1
  const [folder, files] = [keySetPath(directory, number), homeKeyFiles(directory, number)]

  await createDirectoryAtomically(folder, 'file-exists', async (draft) => {
    const save = (path: string, content: Uint8Array, mode: number): Promise<void> =>
      createFileAtomically(draft + path.slice(folder.length), content, mode)
    for (const [role, secret] of listSecrets(keys))
      await save(files[role].path, await encodeKeyFile(secret, files[role].purpose, protection), 0o600)
    await save(cardPath(directory, number), encodeCard(card), 0o644)
  })
  return number
}

/**
 * Destroys key sets, and keeps at least one. If the first set goes, the lowest other set takes its place file by
 * file, and loses its own folder last. So a kill leaves some keys twice, and loses none. The caller holds the
 * keys' lock.
 */
export async function destroyKeySets(directory: string, numbers: readonly number[]): Promise<void> {
  const kept = (await listKeySetNumbers(directory)).filter((number) => !numbers.includes(number))
  const heir = kept[0] ?? 0
  const listFiles = (number: number): readonly string[] => {
    const { validator, trusteeSeed } = homeKeyFiles(directory, number)
    return [validator.path, trusteeSeed.path, cardPath(directory, number)]
  }

  if (heir > 0)
    for (const [i, path] of listFiles(heir).entries())
      await replaceFileAtomically(listFiles(0)[i]!, await readFile(path), i < 2 ? 0o600 : 0o644)
  for (const number of [...numbers, heir].filter((number) => number > 0)) {
    const folder = keySetPath(directory, number)
    await moveDurably(folder, `${folder}.new`)
  }
  await deleteTemporaryKeyFiles(directory)
}
