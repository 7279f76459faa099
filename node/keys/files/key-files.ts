/**
 * Creates, saves and loads a node's keys. A key file is either unencrypted (64 hexadecimal digits and a
 * newline) or an encrypted keystore (`keystore.ts`). Both kinds are written with mode 0600, and a key file is
 * refused if other users have access to it (`../private-file.ts`). Files are written completely or not at
 * all, and new keys never overwrite old ones.
 */

import { fromHex, toHex, utf8 } from '../../../core/base/bytes.ts'
import { unicodeText } from '../../../core/base/unicode.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { PRIVATE_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import type { KeyPurpose } from '../../home/home.ts'
import { NodeError } from '../../system/error.ts'
import { createFileAtomically } from '../../system/files/create-files.ts'
import { systemRandom } from '../../system/random.ts'
import type { NodeKeys } from '../key-set.ts'
import { readKeyFile } from '../private-file.ts'
import {
  decodeKeystore,
  decryptKey,
  encryptKey,
  hasKeyLength,
  isKeystore,
  type KeyProtection,
} from './keystore.ts'

/** Returns the passphrase for the encrypted keys, already normalised with `normalisePassphrase`. */
export type PassphraseProvider = () => Promise<string>

export function memoizePassphraseProvider(ask: PassphraseProvider): PassphraseProvider {
  let answer: Promise<string> | undefined
  return () => (answer ??= ask())
}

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
