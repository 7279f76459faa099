/**
 * Puts the codes, registers and lists of a replaced key aside, and brings them back. Meanwhile, the desk lacks
 * them as a lost desk does, and takes a colleague's register. They lie in `old-key-KEY-NUMBER/`, which has the layout
 * of the election's folder. Each step moves or replaces one file or directory, so interrupted work can be repeated.
 */

import { existsSync } from 'node:fs'
import { readdir, readFile, rmdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { setOf } from '../../../core/base/collections.ts'
import { sortDescending, unique, without } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { moveDurably } from '../../../node/system/files/create-files.ts'
import { loadKind, officeOf, reencrypt } from '../../office/base/files/encryption.ts'
import { makePrivateDirectory, readInput, replaceFile } from '../../office/base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../office/base/limits.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { ADDED_FILE, mergeNotes } from '../../office/register/codes/changes/added.ts'
import { reencryptSecrets } from '../../office/register/codes/return-secret.ts'
import { type ElectionFolder, type ElectionProgress, listFolders } from './election.ts'
import { fileIn, keyKindOf, listFilesBelow } from './files.ts'
import type { DeskFolder } from './folder.ts'
import type { DeskOffice } from './keys.ts'
import { inCodesTurn } from './turns.ts'

/** The key is shortened, because Windows limits the length of paths. */
function prefixOf(publicKey: Uint8Array): `old-key-${string}` {
  return `old-key-${toHex(publicKey).slice(0, 8)}-`
}

/** Returns the numbers of a key's directories, the newest first. */
async function findNumbers({ path }: ElectionFolder, publicKey: Uint8Array): Promise<readonly number[]> {
  const prefix = prefixOf(publicKey)
  const names = (await readdir(path)).filter((name) => name.startsWith(prefix))
  return sortDescending(
    names.map((name) => Number(name.slice(prefix.length))),
    Number,
  )
}

export async function hasFilesAside(desk: DeskFolder, publicKey: Uint8Array): Promise<boolean> {
  for (const folder of await listFolders(desk))
    if ((await findNumbers(folder, publicKey)).length > 0) return true
  return false
}

/** Moves the files that an office's key has encrypted, in all elections. It needs no private key. */
export async function putFilesAside(
  desk: DeskFolder,
  office: DeskOffice,
  publicKey: Uint8Array,
): Promise<void> {
  for (const folder of await listFolders(desk))
    await inCodesTurn(folder, async () => {
      if (office === 'registrar') await forgetBackup(folder)
      const names = await findEncrypted(folder.path, office)
      if (names.length === 0) return

      // The page of voters cannot go on with an unfinished import whose file lies aside.
      await forgetField(folder, 'offered')

      const [last = 0] = await findNumbers(folder, publicKey)
      const aside = fileIn(folder.path, `${prefixOf(publicKey)}${last + 1}`)
      for (const name of names) {
        await makePrivateDirectory(dirname(join(aside, name)))
        await moveDurably(join(folder.path, name), join(aside, name))
      }
    })
}

/** Makes the desk ask for a new backup, because the last one opens only with an old key. */
export function forgetBackup(folder: ElectionFolder): Promise<void> {
  return forgetField(folder, 'savedCodes')
}

async function forgetField({ progress }: ElectionFolder, key: keyof ElectionProgress): Promise<void> {
  // One election's damaged file must not keep the clerk from replacing a key.
  if ((await progress.read().catch(ignoreError))?.[key]) await progress.set({ [key]: undefined })
}

/** Finds an office's encrypted files. A set of codes counts as one, with its roll, unless a release has left it plain. */
async function findEncrypted(folder: string, office: DeskOffice): Promise<readonly string[]> {
  const files = (await listFilesBelow(folder)).filter((name) => keyKindOf(name.split('/')) !== 'plain')
  const encrypted = new Set<string>()
  for (const name of files) {
    const kind = await loadKind(join(folder, name))
    if (kind && officeOf(kind) === office) encrypted.add(name)
  }

  const topOf = (name: string): string => name.split('/')[0]!
  const partlyPlain = setOf(without(files, encrypted), topOf)
  return unique([...encrypted].map((name) => (partlyPlain.has(topOf(name)) ? name : topOf(name))))
}

/**
 * Encrypts the files of an `old` key with the `present` one, and moves them back. Newer files stay. The
 * desk must hold the `present` key if it is a registrar's.
 */
export async function bringFilesBack(desk: DeskFolder, old: SigningKey, present: SigningKey): Promise<void> {
  const isOtherKey = !equalBytes(old.publicKey, present.publicKey)
  for (const folder of await listFolders(desk)) {
    for (const number of await findNumbers(folder, old.publicKey))
      await inCodesTurn(folder, async () => {
        const aside = fileIn(folder.path, `${prefixOf(old.publicKey)}${number}`)
        await moveBack(aside, folder.path, async (path) => {
          if (isOtherKey) await reencryptAll(path, old, present)
        })

        // Voters who were added meanwhile are noted beside the colleague's register.
        const added = fileIn(folder.path, ADDED_FILE)
        if (existsSync(added) && folder.roll())
          await mergeNotes(folder.credentials, await readInput(added, VOTERS_BYTES_MAX))
      })
    if (isOtherKey) await takeOverSecrets(folder, old, present)
  }
}

/** Encrypts the secrets of check numbers with the `present` key. Those beside plain codes were never put aside. */
export function takeOverSecrets(folder: ElectionFolder, old: SigningKey, present: SigningKey): Promise<void> {
  return inCodesTurn(folder, async () => {
    for (const entry of await readdir(folder.path, { withFileTypes: true }))
      if (entry.isDirectory() && entry.name.startsWith('credentials'))
        await reencryptSecrets(join(folder.path, entry.name), old, present)
  })
}

async function moveBack(from: string, to: string, prepare: (path: string) => Promise<void>): Promise<void> {
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = join(from, entry.name)
    const target = join(to, entry.name)
    if (!existsSync(target)) {
      await prepare(source)
      await moveDurably(source, target)
    } else if (entry.isDirectory() && !existsSync(join(source, 'roll.json'))) {
      // Only a part of this set of codes was moved. Two different sets must never mix.
      await moveBack(source, target, prepare)
    }
  }

  if ((await readdir(from)).length === 0) await rmdir(from)
}

async function reencryptAll(path: string, old: SigningKey, present: SigningKey): Promise<void> {
  const isDirectory = (await stat(path)).isDirectory()
  for (const file of isDirectory ? (await listFilesBelow(path)).map((name) => join(path, name)) : [path]) {
    const chunks = reencrypt(await readFile(file), old.privateKey, present.privateKey)
    if (chunks) await replaceFile(file, await buffer(chunks), 0o600)
  }
}
