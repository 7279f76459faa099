/** Keeps the keys that the clerk has replaced, each with its card and notes, in `keys/old/OFFICE-RANDOM/`. */

import { existsSync } from 'node:fs'

import { dirname, join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { MAX_KEY_FILE_BYTES } from '../../../node/keys/limits.ts'
import { moveDurably } from '../../../node/system/files/create-files.ts'
import { systemRandom } from '../../../node/system/random.ts'
import type { HandoverFiles } from '../../office/acts/handover.ts'
import { makePrivateDirectory, readInput } from '../../office/base/files/read-write.ts'
import { cardFileOf } from '../../office/founding/officer-keys.ts'
import { listFilesBelow } from './files.ts'
import type { DeskFolder } from './folder.ts'
import { type DeskOffice, heldKey, keyPath, loadHolder, OFFICES, type StoredKey } from './keys.ts'
import { putFilesAside } from './old-files.ts'
import { listDeskFolder, writeOnce } from './small-files.ts'

const OLD = 'keys/old'
/** The path of an old key or of its card, in the desk's folder and in a backup. */
const OLD_FILE = /^keys\/old\/(administrator|registrar)-[0-9a-f]+\/\1\.(?:key|card\.json)$/

export async function listOldKeys(folder: DeskFolder): Promise<StoredKey[]> {
  const keys: StoredKey[] = []
  for (const name of listDeskFolder(join(folder.path, OLD)))
    for (const office of OFFICES) {
      const path = join(folder.path, OLD, name, `${office}.key`)
      if (existsSync(path) && existsSync(cardFileOf(path))) keys.push(await loadHolder(path, office))
    }
  return keys
}

/** Frees an office for another key, if the desk has one for it. It needs no passphrase, and deletes nothing. */
export async function putKeyAside(folder: DeskFolder, office: DeskOffice): Promise<void> {
  const publicKey = await heldKey(folder, office)
  if (publicKey === undefined) return

  // The files go first, because a new key must never find files that it cannot open.
  await putFilesAside(folder, office, publicKey)
  await makePrivateDirectory(join(folder.path, OLD))
  await moveDurably(
    dirname(keyPath(folder, office)),
    join(folder.path, OLD, `${office}-${toHex(systemRandom(4))}`),
  )
}

/** Makes an old key the desk's key again. The present key is put aside. */
export async function useKeyAgain(folder: DeskFolder, { office, path }: StoredKey): Promise<void> {
  await putKeyAside(folder, office)
  await moveDurably(dirname(path), dirname(keyPath(folder, office)))
}

/** Returns the old keys for a backup. They stay encrypted with their passphrases. */
export async function packOldKeys(folder: DeskFolder): Promise<HandoverFiles> {
  const names = (await listFilesBelow(join(folder.path, OLD))).map((name) => `${OLD}/${name}`)
  const parts: Record<string, Uint8Array> = {}
  for (const name of names)
    if (OLD_FILE.test(name)) parts[name] = await readInput(join(folder.path, name), MAX_KEY_FILE_BYTES)
  return parts
}

/** Adds the old keys of a backup that the desk lacks. */
export async function restoreOldKeys(folder: DeskFolder, parts: HandoverFiles): Promise<void> {
  for (const [name, bytes] of Object.entries(parts))
    if (OLD_FILE.test(name)) await writeOnce(join(folder.path, name), bytes)
}
