/** The secrets of a home as plain values. Only this folder and the commands see them. */
import { concatAll } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { PRIVATE_KEY_BYTES } from '../../core/crypto/signatures.ts'
import { NodeError } from '../system/error.ts'
import {
  decodeTrusteeRoots,
  encodeTrusteeRoots,
  type MonthKey,
  SEED_WITH_MONTHS_BYTES,
} from './trustee-months.ts'

/** The private keys of a node, 32 bytes each. */
export interface NodeKeys {
  /** Private key of the libp2p host. The peer id is derived from it. */
  readonly network: Uint8Array
  /** Ed25519 private key that signs consensus statements. Only validators have one. */
  readonly validator?: Uint8Array
  /** The seed from which the trustee's secrets are derived (`trustee-secrets.ts`). Only trustees have one. */
  readonly trusteeSeed?: Uint8Array
}

/** The keys that a rotation replaces (`files/key-sets.ts`). A month key is in the file of its seed. */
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

/** Encodes each set as its validator's key and its trustee's secret, each after a byte with its length. */
export function encodeKeySets(sets: readonly KeySet[]): Uint8Array {
  const secrets = sets.flatMap((set) => {
    const byRole = new Map(listSecrets(set))
    return [byRole.get('validator'), byRole.get('trusteeSeed')]
  })
  return concatAll(secrets.map((secret = new Uint8Array(0)) => Uint8Array.of(secret.length, ...secret)))
}

/** Decodes at least one key set into memory of its own. Fails with `key-invalid`, and never quotes the bytes. */
export function decodeKeySets(bytes: Uint8Array): readonly KeySet[] {
  let offset = 0
  const readSecret = (...lengths: readonly number[]): Uint8Array | undefined => {
    const length = bytes[offset++] ?? -1
    if (length === 0) return undefined
    if (!lengths.includes(length) || offset + length > bytes.length)
      throw new NodeError('key-invalid', 'the keys that were handed to the node are damaged')
    offset += length
    return Uint8Array.from(bytes.subarray(offset - length, offset))
  }

  const sets: KeySet[] = []
  do
    sets.push(
      assembleKeySet(readSecret(PRIVATE_KEY_BYTES), readSecret(PRIVATE_KEY_BYTES, SEED_WITH_MONTHS_BYTES)),
    )
  while (offset < bytes.length)
  return sets
}
