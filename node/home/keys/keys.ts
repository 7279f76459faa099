/**
 * Creates, saves and loads a node's keys. A key file is either unencrypted (64 hexadecimal digits and a
 * newline) or an encrypted keystore (`keystore.ts`). Both kinds are written with mode 0600, and a key file is
 * refused if other users have access to it. Files are written completely or not at all, and new keys never
 * overwrite old ones.
 */

import { open } from 'node:fs/promises'
import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { fromHex, present, shell, toHex, unicodeText, utf8 } from '../../../core/base/index.ts'
import { PRIVATE_KEY_BYTES, type Random } from '../../../core/crypto/index.ts'
import { NodeError } from '../../system/error.ts'
import { createFileAtomically } from '../../system/files/durable-writes.ts'
import { systemRandom } from '../../system/random.ts'
import {
  decodeKeystore,
  decryptKey,
  encryptKey,
  hasKeyLength,
  isKeystore,
  type KeyProtection,
  type KeyPurpose,
} from './keystore.ts'
import { MAX_HTTP_TOKEN_LENGTH, MAX_KEY_FILE_BYTES, MIN_PASSPHRASE_LENGTH } from './limits.ts'
import { decodeTrusteeRoots, encodeTrusteeRoots, type MonthKey } from './trustee-months.ts'

/** The private keys of a node, 32 bytes each. */
export interface NodeKeys {
  /** Private key of the libp2p host. The peer id is derived from it. */
  readonly network: Uint8Array
  /** Ed25519 private key that signs consensus statements. Only validators have one. */
  readonly validator?: Uint8Array
  /** The seed from which the trustee's secrets are derived (`trustee-secrets.ts`). Only trustees have one. */
  readonly trusteeSeed?: Uint8Array
}

/** The keys that a rotation replaces (`../key-sets.ts`). A month key is in the file of its seed. */
export interface KeySet extends Omit<NodeKeys, 'network'> {
  readonly trusteeMonths?: MonthKey | undefined
}

export interface HomeKeys extends NodeKeys, KeySet {
  /** The sets that rotations have added, by their numbers in ascending order. */
  readonly later?: ReadonlyMap<number, KeySet>
}

/** Lists all key sets, the oldest first. */
export function listKeySets(keys: Omit<HomeKeys, 'network'>): readonly KeySet[] {
  return [keys, ...(keys.later?.values() ?? [])]
}

/** Lists the secrets in the files of a key set. */
export function listSecrets(keys: KeySet): readonly (readonly ['validator' | 'trusteeSeed', Uint8Array])[] {
  const { validator, trusteeSeed: seed, trusteeMonths: months } = keys
  return [
    ...(validator ? [['validator', validator] as const] : []),
    ...(seed ? [['trusteeSeed', encodeTrusteeRoots({ seed, months })] as const] : []),
  ]
}

/** Makes a key set from the secrets that {@link listSecrets} has listed. */
export function assembleKeySet(validator: Uint8Array | undefined, trustee: Uint8Array | undefined): KeySet {
  const { seed: trusteeSeed, months: trusteeMonths } = trustee ? decodeTrusteeRoots(trustee) : {}
  return present({ validator, trusteeSeed, trusteeMonths })
}

/** Returns the passphrase for the encrypted keys, already normalised with `normalisePassphrase`. */
export type PassphraseProvider = () => Promise<string>

export function generateNodeKeys(random: Random): Required<NodeKeys> {
  return {
    network: random(PRIVATE_KEY_BYTES),
    validator: random(PRIVATE_KEY_BYTES),
    trusteeSeed: random(PRIVATE_KEY_BYTES),
  }
}

export async function encodeKeyFile(
  key: Uint8Array,
  purpose: KeyPurpose,
  protection?: KeyProtection,
): Promise<Uint8Array> {
  return protection === undefined
    ? utf8(`${toHex(key)}\n`)
    : encryptKey(key, purpose, protection, systemRandom)
}

/** Writes a key file, completely or not at all. Fails with `home-exists` if the file exists. */
export async function saveKey(
  path: string,
  key: Uint8Array,
  purpose: KeyPurpose,
  protection?: KeyProtection,
): Promise<void> {
  await createFileAtomically(path, await encodeKeyFile(key, purpose, protection), 0o600)
}

/**
 * Reads the secret in a key file. Calls `ask` if the key is encrypted. Errors never quote the file's content.
 */
export async function loadKey(
  path: string,
  purpose: KeyPurpose,
  ask?: PassphraseProvider,
): Promise<Uint8Array> {
  return decodeKeyFile(path, await readKeyFile(path), purpose, ask)
}

export async function decodeKeyFile(
  path: string,
  file: Uint8Array,
  purpose: KeyPurpose,
  ask: PassphraseProvider | undefined,
): Promise<Uint8Array> {
  if (!isKeystore(file)) {
    const key = fromHex(unicodeText(file)?.text.trim() ?? '')
    if (key === undefined || !hasKeyLength(purpose, key))
      throw new NodeError('key-invalid', `${path} is neither a key (64 hexadecimal digits) nor a keystore`)
    return key
  }

  const keystore = decodeKeystore(file)
  if (!keystore.ok) throw new NodeError('key-invalid', `${path}: ${keystore.error.detail}`)
  if (ask === undefined)
    throw new NodeError('passphrase-missing', `${path} is encrypted: give --passphrase-file FILE`)

  const key = await decryptKey(keystore.value, purpose, await ask())
  if (!key.ok) throw new NodeError(key.error.code, `${path}: ${key.error.detail}`)
  return key.value
}

export async function readKeyFile(path: string): Promise<Uint8Array> {
  try {
    await using file = await open(path, 'r')
    const stats = await file.stat()
    // Skip the permission check for pipes and devices. Also skip it on Windows, which has no Unix file modes.
    const othersRights = stats.isFile() && process.platform !== 'win32' ? stats.mode & 0o077 : 0
    if (othersRights !== 0) {
      const mode = (stats.mode & 0o777).toString(8)
      throw new NodeError(
        'key-exposed',
        `${path} is open to group or others (mode ${mode}): ${shell`chmod 600 ${path}`}`,
      )
    }

    // Stop one byte past the limit, because a pipe or a device has no size.
    const bytes = new Uint8Array(
      await buffer(file.createReadStream({ end: MAX_KEY_FILE_BYTES, autoClose: false })),
    )
    if (bytes.length > MAX_KEY_FILE_BYTES)
      throw new NodeError('key-invalid', `${path} has more than ${MAX_KEY_FILE_BYTES} bytes: it is no key`)
    return bytes
  } catch (error) {
    if (error instanceof NodeError) throw error
    throw new NodeError('key-missing', `no key can be read at ${path}`, error)
  }
}

/**
 * Reads the HTTP token from `httpTokenFile`, if that setting is present. Fails with `key-missing`,
 * `key-exposed` or `key-invalid`.
 */
export async function readHttpToken({
  directory,
  settings,
}: {
  readonly directory: string
  readonly settings: { readonly httpTokenFile?: string }
}): Promise<string | undefined> {
  if (settings.httpTokenFile === undefined) return undefined

  const path = resolve(directory, settings.httpTokenFile)
  return requireHttpToken(unicodeText(await readKeyFile(path))?.text.trim() ?? '', path)
}

/** Returns the token that was read from `path`, or fails with `key-invalid`. */
export function requireHttpToken(token: string, path: string): string {
  if (
    !/^[\x21-\x7e]+$/.test(token) ||
    token.length < MIN_PASSPHRASE_LENGTH ||
    token.length > MAX_HTTP_TOKEN_LENGTH
  )
    throw new NodeError(
      'key-invalid',
      `${path} is not a token, which has ${MIN_PASSPHRASE_LENGTH} to ${MAX_HTTP_TOKEN_LENGTH} ` +
        'letters, digits and signs in one line',
    )
  return token
}
