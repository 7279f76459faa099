/**
 * Creates the keys of administrators and registrars. Each key file has a card file beside it, such as
 * `clerk.card.json` for `clerk.key`.
 */
import { toHex } from '../../../core/base/bytes.ts'
import { PRIVATE_KEY_BYTES, publicKeyOf } from '../../../core/crypto/signatures.ts'
import { encodeCard, type OfficeCard } from '../../../node/home/card.ts'
import { signCard } from '../../../node/keys/files/cards.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import type { KeyProtection } from '../../../node/keys/files/keystore.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { writeNewFile } from '../base/files/read-write.ts'

/** The role (administrator or registrar) and the name on an office's card. */
export type OfficeHolder = Pick<OfficeCard, 'office' | 'name'>

/** Creates a key, and writes it and its card into new files. */
export function createOfficeKey(
  path: string,
  holder: OfficeHolder,
  protection?: KeyProtection,
): Promise<OfficeCard> {
  return saveOfficeKey(path, systemRandom(PRIVATE_KEY_BYTES), holder, protection)
}

/** Writes a private key and its card into new files. */
export async function saveOfficeKey(
  path: string,
  key: Uint8Array,
  { office, name }: OfficeHolder,
  protection?: KeyProtection,
): Promise<OfficeCard> {
  const fields = { office, name, publicKey: toHex(publicKeyOf(key)), made: new Date().toISOString() }
  const card = signCard(fields, [key])
  await saveKey(path, key, office, protection)
  await writeNewFile(cardFileOf(path), encodeCard(card), 0o644)
  return card
}

/** Returns the path of the card: `clerk.card.json` for `clerk.key`. */
export function cardFileOf(path: string): string {
  return `${path.replace(/\.key$/, '')}.card.json`
}
