/**
 * Manages the keys of the clerk's offices. An office is a role in the network: administrator or registrar.
 */

import { existsSync } from 'node:fs'
import { join, parse } from 'node:path'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { equalBytes, fromHex } from '../../../core/base/bytes.ts'
import { flatMapAsync } from '../../../core/base/lists.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import { decodeCard } from '../../../node/home/card.ts'
import { MAX_CARD_BYTES } from '../../../node/home/limits.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { normalisePassphrase } from '../../../node/keys/files/keystore.ts'
import { MAX_KEY_FILE_BYTES } from '../../../node/keys/limits.ts'
import { createDirectoryAtomically } from '../../../node/system/files/durable-folders.ts'
import { ofFile } from '../../office/base/error.ts'
import type { SecretKind } from '../../office/base/files/encryption.ts'
import { cardFileOf, createOfficeKey, saveOfficeKey } from '../../office/founding/officer-keys.ts'
import type { DeskFolder } from './folder.ts'
import { readDeskFile } from './small-files.ts'

export const OFFICES = ['administrator', 'registrar'] as const
export type DeskOffice = (typeof OFFICES)[number]

/** An office whose key is on this desk. */
export interface HeldOffice {
  readonly office: DeskOffice
  readonly name: string
  readonly publicKey: Uint8Array
  /** Whether the desk has checked a backup copy of the key file. */
  readonly isBackedUp: boolean
}

/** A key file, with what its card says. */
export interface StoredKey extends Omit<HeldOffice, 'isBackedUp'> {
  readonly path: string
}

export function keyPath({ path }: DeskFolder, office: DeskOffice): string {
  return join(path, 'keys', office, `${office}.key`)
}

export function loadKeyFile(folder: DeskFolder, office: DeskOffice): Promise<Uint8Array> {
  return readDeskFile(keyPath(folder, office), MAX_KEY_FILE_BYTES)
}

/** Whether two keys are known and equal. */
export function isSameKey(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return !!a && !!b && equalBytes(a, b)
}

/** Returns the kind of new lists of names. It needs the registrar's key, or else the administrator's. */
export function findListKind(folder: DeskFolder): SecretKind {
  const [isAdministrator, isRegistrar] = OFFICES.map((office) => existsSync(keyPath(folder, office)))
  return isAdministrator && !isRegistrar ? 'names' : 'register'
}

/** Returns the offices whose keys are stored on this desk. */
export async function heldOffices(folder: DeskFolder): Promise<readonly HeldOffice[]> {
  const genesis = await folder.readGenesis()
  // Practice keys have no card, and need no backup.
  if (genesis?.practice)
    return OFFICES.map((office) => ({ office, ...genesis[`${office}s`][0]!, isBackedUp: true }))

  const { backups } = await folder.settings.read()
  return flatMapAsync(OFFICES, async (office): Promise<readonly HeldOffice[]> => {
    const path = keyPath(folder, office)
    if (!existsSync(path)) return []
    const isBackedUp = backups[office] === sha256Hex(await loadKeyFile(folder, office))
    return [{ ...(await loadHolder(path, office)), isBackedUp }]
  })
}

export async function loadHolder(path: string, office: DeskOffice): Promise<StoredKey> {
  const cardPath = cardFileOf(path)
  const { name, publicKey } = ofFile(cardPath, decodeCard(await readDeskFile(cardPath, MAX_CARD_BYTES)))
  return { office, name, publicKey: fromHex(publicKey)!, path }
}

/**
 * Stores the key that the clerk imports, or else a new one, encrypted with the passphrase. Fails if the office has one
 * already. The key file and its public card come in a new directory, so that either both exist or neither.
 */
export async function storeKey(
  folder: DeskFolder,
  holder: Pick<HeldOffice, 'office' | 'name'>,
  passphrase: string,
  key?: Uint8Array,
): Promise<void> {
  const { dir, base } = parse(keyPath(folder, holder.office))
  await createDirectoryAtomically(
    dir,
    'file-exists',
    (draft): Promise<unknown> =>
      key
        ? saveOfficeKey(join(draft, base), key, holder, { passphrase })
        : createOfficeKey(join(draft, base), holder, { passphrase }),
  )
}

/** Decrypts the key of an office. Returns undefined if the passphrase is wrong. */
export function openKey(
  folder: DeskFolder,
  office: DeskOffice,
  passphrase: string,
): Promise<Uint8Array | undefined> {
  return unlockKey({ office, path: keyPath(folder, office) }, passphrase)
}

/** Like {@link openKey}, for any key file. */
export async function unlockKey(
  { office, path }: Pick<StoredKey, 'office' | 'path'>,
  passphrase: string,
): Promise<Uint8Array | undefined> {
  try {
    return await loadKey(path, office, async () => normalisePassphrase(passphrase))
  } catch (error) {
    if (hasErrorCode(error, 'passphrase-wrong')) return undefined
    throw error
  }
}

/** Records that the clerk has a copy of this office's key. */
export async function noteKeyBackup(folder: DeskFolder, office: DeskOffice): Promise<void> {
  const hash = sha256Hex(await loadKeyFile(folder, office))
  await folder.settings.change((settings) => ({
    ...settings,
    backups: { ...settings.backups, [office]: hash },
  }))
}

/**
 * Returns the name that the network lists for a key in the given office; undefined if the key does not hold
 * that office.
 */
export function nameInNetwork(
  { next }: Pick<CertifiedGenesis, 'next'>,
  office: DeskOffice,
  publicKey: Uint8Array,
): string | undefined {
  return next[`${office}s`].find(hasPublicKey(publicKey))?.name
}

/** Returns a test for the holder of a key. */
export function hasPublicKey(
  key: Uint8Array | undefined,
): (party: { readonly publicKey: Uint8Array }) => boolean {
  return ({ publicKey }) => isSameKey(publicKey, key)
}

/** Whether the validators have taken an office from this key. It then signs nothing. */
export function isRemoved(offices: CertifiedGenesis, office: DeskOffice, publicKey: Uint8Array): boolean {
  return (
    offices.everyone(office).some(hasPublicKey(publicKey)) &&
    nameInNetwork(offices, office, publicKey) === undefined
  )
}

/** Returns the public key with which this desk holds an office, if it does. */
export async function heldKey(folder: DeskFolder, office: DeskOffice): Promise<Uint8Array | undefined> {
  return (await heldOffices(folder)).find((held) => held.office === office)?.publicKey
}
