/**
 * Derives the secrets with which a trustee takes part in an attempt at a key ceremony. Checks them against
 * the public keys and commitments that the trustee already has on the chain.
 */

import type { ElectionWithCeremony } from '../../client/index.ts'
import { concat, equalBytes } from '../../core/base/index.ts'
import { encodePoint, GENERATOR, multiplySecret, POINT_BYTES } from '../../core/crypto/index.ts'
import {
  type CeremonyKeys,
  ceremonyKeys,
  coefficientBytes,
  coefficientPoints,
} from '../../core/election/index.ts'
import { commitmentTo } from '../../core/ledger/index.ts'
import {
  type CeremonyPlace,
  ceremonyPolynomial,
  ceremonySeed,
  type DealingPlace,
  mandatoryPrivateKey,
  trusteePublicKey,
} from '../keys/trustee-secrets.ts'
import { draftHash } from './views.ts'

export interface AttemptSecrets {
  readonly keys: CeremonyKeys
  /** A mandatory trustee's private key, or the coefficients of a ceremony member's secret polynomial. */
  readonly secret: readonly bigint[]
  /**
   * For `keys` and for `secret`, whether the value was derived as in older releases. Such values do not
   * depend on the election's draft, and need extra care (`answers.ts`).
   */
  readonly isEarlier: { readonly keys: boolean; readonly secret: boolean }
}

interface Holder {
  readonly networkId: Uint8Array
  readonly seed: Uint8Array
}

export function ceremonyPlace(
  networkId: Uint8Array,
  { record, ceremony }: ElectionWithCeremony,
): CeremonyPlace {
  return { draftHash: draftHash(networkId, record), members: ceremony.members.map(({ place }) => place) }
}

export function dealingPlace(networkId: Uint8Array, election: ElectionWithCeremony): DealingPlace {
  const memberKeys = election.ceremony.members.flatMap(
    ({ certificate }) => certificate?.subarray(0, 2 * POINT_BYTES) ?? [],
  )
  return { ...ceremonyPlace(networkId, election), memberKeys }
}

/**
 * Returns the secrets of the trustee with the index `place` in the draft. Returns undefined if the trustee's
 * keys or commitment on the chain do not match its seed and this draft.
 *
 * Older releases derived the secrets differently. The old derivation is used only if its result matches a
 * public key or commitment that is already final. Only an older release can have published such a value, so
 * new elections never use the old derivation.
 */
export function attemptSecrets(
  holder: Holder,
  place: number,
  election: ElectionWithCeremony,
): AttemptSecrets | undefined {
  const { networkId, seed } = holder
  const { record, ceremony } = election
  const { attempt } = ceremony
  const { uuid, trusteeThreshold } = record.draft
  const single = ceremony.mandatory[place]
  const member = ceremony.members.find((one) => one.place === place)
  const commitment = (single ?? member)?.commitment
  const [bound, earlier] = [ceremonyPlace(networkId, election), { networkId, uuid }]
  const keys = fitting(
    (isEarlier) => ceremonyKeys(ceremonySeed(seed, isEarlier ? earlier : bound, attempt)),
    ({ signing, decryption }) => beginsWithKeys(member?.certificate, [signing, decryption]),
  )
  const secretOf = (isEarlier: boolean): readonly bigint[] =>
    single === undefined
      ? ceremonyPolynomial(
          seed,
          isEarlier ? earlier : dealingPlace(networkId, election),
          attempt,
          trusteeThreshold,
        )
      : [mandatoryPrivateKey(seed, isEarlier ? earlier : bound, attempt)]
  const secret = fitting(
    secretOf,
    (one) =>
      beginsWithKeys(single?.key, one) &&
      (commitment === undefined || equalBytes(commitment, commitmentOf(holder, election, one))),
  )
  if (keys === undefined || secret === undefined) return undefined
  return {
    keys: keys.value,
    secret: secret.value,
    isEarlier: { keys: keys.isEarlier, secret: secret.isEarlier },
  }
}

/**
 * Returns the hash with which a trustee commits to its public key or public polynomial before revealing it.
 */
export function commitmentOf(
  { networkId, seed }: Holder,
  { record, ceremony: { attempt } }: ElectionWithCeremony,
  secret: readonly bigint[],
): Uint8Array {
  const step = { networkId, uuid: record.draft.uuid, attempt, trustee: trusteePublicKey(seed) }
  return commitmentTo(step, coefficientBytes(coefficientPoints(secret)))
}

/**
 * Derives a secret in the current way. If `fits` rejects that secret, derives it as older releases did.
 * Returns undefined if `fits` rejects both secrets.
 */
function fitting<T>(
  derive: (isEarlier: boolean) => T,
  fits: (value: T) => boolean,
): { readonly value: T; readonly isEarlier: boolean } | undefined {
  for (const isEarlier of [false, true]) {
    const value = derive(isEarlier)
    if (fits(value)) return { value, isEarlier }
  }
  return undefined
}

/** Whether `bytes` begin with the public keys of these private keys. True if `bytes` is undefined. */
function beginsWithKeys(bytes: Uint8Array | undefined, privateKeys: readonly bigint[]): boolean {
  if (bytes === undefined) return true
  const keys = concat(...privateKeys.map((key) => encodePoint(multiplySecret(GENERATOR, key))))
  return equalBytes(bytes.subarray(0, keys.length), keys)
}
