/** Opens a key file for a check of its home, and tells only the key's public name. */

import { toHex } from '../../../core/base/bytes.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { systemFiles } from '../../../storage/files.ts'
import type { KeyFile, KeyRole } from '../../home/home.ts'
import type { NodeError } from '../../system/error.ts'
import { MAX_KEY_FILE_BYTES } from '../limits.ts'
import { decodeTrusteeRoots } from '../trustee-months.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { decodeKeyFile, type PassphraseProvider } from './key-files.ts'
import { isKeystore } from './keystore.ts'

const PUBLIC_NAMES: Readonly<Record<KeyRole, (secret: Uint8Array) => string>> = {
  network: derivePeerName,
  validator: (secret) => toHex(publicKeyOf(secret)),
  trusteeSeed: (secret) => toHex(deriveTrusteePublicKey(decodeTrusteeRoots(secret).seed)),
}

/** `name` is the peer id, or the public key in hexadecimal. */
export type KeyCondition =
  | { readonly is: 'missing' | 'locked' }
  | { readonly is: 'plain' | 'opened'; readonly name: string }
  | { readonly is: 'damaged' | 'refused'; readonly what: string }

/** Rejects if the file cannot be read. */
export async function inspectKeyFile(
  role: KeyRole,
  { path, purpose }: KeyFile,
  ask: PassphraseProvider | undefined,
): Promise<KeyCondition> {
  try {
    const file = await systemFiles.read(path, MAX_KEY_FILE_BYTES)
    if (file === undefined) return { is: 'missing' }
    return {
      is: isKeystore(file) ? 'opened' : 'plain',
      name: PUBLIC_NAMES[role](await decodeKeyFile(path, file, purpose, ask)),
    }
  } catch (error) {
    if (hasErrorCode(error, 'passphrase-missing')) return { is: 'locked' }
    if (hasErrorCode(error, 'passphrase-wrong'))
      return { is: 'refused', what: `${path} does not open with the passphrase of the other keys` }
    if (hasErrorCode(error, 'key-invalid')) return { is: 'damaged', what: (error as NodeError).message }
    throw error
  }
}
