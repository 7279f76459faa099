/** Makes the cards that need a private key (`../../home/card.ts`). */
import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { publicKeyOf, sign } from '../../../core/crypto/signatures.ts'
import {
  encodeCardSigningBytes,
  listCardPublicKeys,
  type OfficeFields,
  requireValidPartyName,
  type Signed,
  type TrusteeCard,
  type ValidatorFields,
} from '../../home/card.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { requireNonPracticeKey } from './practice.ts'

export function signCard<F extends ValidatorFields | OfficeFields>(
  fields: F,
  privateKeys: readonly Uint8Array[],
): F & Signed {
  requireValidPartyName(fields.name)
  for (const key of privateKeys) requireNonPracticeKey(key)
  assert(
    listCardPublicKeys(fields).join() === privateKeys.map((key) => toHex(publicKeyOf(key))).join(),
    'a card is signed by the keys in it',
  )

  const message = encodeCardSigningBytes(fields)
  return { ...fields, signatures: privateKeys.map((key) => toHex(sign(message, key))) }
}

export function createUnsignedTrusteeCard(name: string, seed: Uint8Array): TrusteeCard {
  return { name, publicKey: toHex(deriveTrusteePublicKey(seed)) }
}
