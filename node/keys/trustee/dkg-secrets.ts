/**
 * Derives the secrets with which a trustee takes part in an attempt at a key ceremony. Checks them against
 * the public keys and commitments that the trustee already has on the chain.
 */

import { concat, equalBytes } from '../../../core/base/bytes.ts'
import { ok, type Result, refuse } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR, POINT_BYTES } from '../../../core/crypto/group.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { ceremonyKeys } from '../../../core/election/dkg/certificate.ts'
import { coefficientBytes, coefficientPoints } from '../../../core/election/dkg/coefficients.ts'
import type { CeremonyKeys } from '../../../core/election/dkg/types.ts'
import { commitmentTo } from '../../../core/ledger/dkg/ceremony.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { hashDraft } from '../../safety/view-hashes.ts'
import { deriveMonthKey, formatMonth, type TrusteeKeys, timeToMonthNumber } from '../trustee-months.ts'
import type { NoSecrets } from '../trustee-port.ts'
import {
  type CeremonyKeyContext,
  type DealingKeyContext,
  deriveCeremonySeed,
  deriveMandatoryTrusteeKey,
  derivePolynomial,
  deriveTrusteePublicKey,
} from '../trustee-secrets.ts'

export interface AttemptSecrets {
  /** The key from which both `keys` and `secret` follow. */
  readonly source: 'seed' | 'month'
  readonly keys: CeremonyKeys
  /** A mandatory trustee's private key, or the coefficients of a ceremony member's secret polynomial. */
  readonly secret: readonly bigint[]
  /**
   * For `keys` and for `secret`, whether the value was derived as in older releases. Such values do not
   * depend on the election's draft, and need extra care (`dkg-guard.ts`).
   */
  readonly isEarlier: { readonly keys: boolean; readonly secret: boolean }
}

export interface SecretHolder extends TrusteeKeys {
  readonly networkId: Uint8Array
}

export function buildCeremonyKeyContext(
  networkId: Uint8Array,
  { record, ceremony }: ElectionWithCeremony,
): CeremonyKeyContext {
  return { draftHash: hashDraft(networkId, record), members: ceremony.members.map(({ place }) => place) }
}

export function buildDealingKeyContext(
  networkId: Uint8Array,
  election: ElectionWithCeremony,
): DealingKeyContext {
  const memberKeys = election.ceremony.members.flatMap(
    ({ certificate }) => certificate?.subarray(0, 2 * POINT_BYTES) ?? [],
  )
  return { ...buildCeremonyKeyContext(networkId, election), memberKeys }
}

/** Whether the trustee with this `index` has a certificate, commitment or key in the current attempt. */
export function hasPublishedStep({ ceremony }: ElectionWithCeremony, index: number): boolean {
  const mandatory = ceremony.mandatory[index]
  const member = ceremony.members.find(({ place }) => place === index)
  return (mandatory?.commitment ?? mandatory?.key ?? member?.certificate) !== undefined
}

/**
 * Returns the secrets of the trustee with this `index` in the draft. All secrets of one attempt follow
 * from one source: the one that fits what the trustee has published. If the seed gave only a part of them, it
 * could still open the share after the month is forgotten. A trustee with a month key that is backed up
 * begins each attempt with that key, and never falls back to the seed.
 */
export function deriveCeremonySecrets(
  holder: SecretHolder,
  index: number,
  election: ElectionWithCeremony,
): Result<AttemptSecrets, NoSecrets> {
  const { seed, months } = holder
  // Use the drafted closing, which never changes. The registrars can move the real one.
  const month = timeToMonthNumber(election.record.draft.closesAt)
  const roots = { seed, month: months && deriveMonthKey(months, month) }

  const firstSource = months?.isBackedUp ? 'month' : 'seed'
  const sources = hasPublishedStep(election, index) ? (['month', 'seed'] as const) : ([firstSource] as const)
  for (const source of sources) {
    const root = roots[source]
    const secrets = root && deriveSecretsFromRoot(holder, { source, root }, index, election)
    if (secrets !== undefined) return ok(secrets)
  }

  if (months === undefined) return refuse('other-seed', `${OTHER_KEYS}. ${OLD_BACKUP}`)
  if (roots.month !== undefined) return refuse('other-seed', OTHER_KEYS)
  return month < months.month
    ? refuse('forgotten', `it has forgotten the elections that close before ${formatMonth(months.month)}`)
    : refuse('too-far', 'the election closes too far in the future for its month keys')
}

const OTHER_KEYS =
  'another program has published other keys with the signing key of this seed, or they were made for another draft'
const OLD_BACKUP =
  'If this home comes from a backup that is older than psephos trustee month-keys, restore the newest backup'

/**
 * Derives the secrets from `root`. Returns undefined if they do not match the trustee's keys or commitment on
 * the chain.
 *
 * Older releases derived the secrets differently. The old derivation is used only if its result matches a
 * public key or commitment that is already final. Only an older release can have published such a value, so
 * new elections never use the old derivation.
 */
function deriveSecretsFromRoot(
  holder: SecretHolder,
  { source, root }: { readonly source: AttemptSecrets['source']; readonly root: Uint8Array },
  index: number,
  election: ElectionWithCeremony,
): AttemptSecrets | undefined {
  const { networkId } = holder
  const { record, ceremony } = election
  const { attempt } = ceremony
  const { uuid, trusteeThreshold } = record.draft
  const mandatory = ceremony.mandatory[index]
  const member = ceremony.members.find(({ place }) => place === index)
  const commitment = (mandatory ?? member)?.commitment
  const [bound, earlier] = [buildCeremonyKeyContext(networkId, election), { networkId, uuid }]

  const keys = deriveMatchingSecret(
    (isEarlier) => ceremonyKeys(deriveCeremonySeed(root, isEarlier ? earlier : bound, attempt)),
    ({ signing, decryption }) => beginsWithKeys(member?.certificate, [signing, decryption]),
  )
  if (keys === undefined) return undefined

  const deriveSecret = (isEarlier: boolean): readonly bigint[] =>
    mandatory === undefined
      ? derivePolynomial(
          root,
          isEarlier ? earlier : buildDealingKeyContext(networkId, election),
          attempt,
          trusteeThreshold,
        )
      : [deriveMandatoryTrusteeKey(root, isEarlier ? earlier : bound, attempt)]
  const secret = deriveMatchingSecret(
    deriveSecret,
    (candidate) =>
      beginsWithKeys(mandatory?.key, candidate) &&
      (commitment === undefined ||
        equalBytes(commitment, computeTrusteeKeyCommitment(holder, election, candidate))),
  )
  if (secret === undefined) return undefined

  return {
    source,
    keys: keys.value,
    secret: secret.value,
    isEarlier: { keys: keys.isEarlier, secret: secret.isEarlier },
  }
}

/**
 * Returns the hash with which a trustee commits to its public key or public polynomial before revealing it.
 */
export function computeTrusteeKeyCommitment(
  { networkId, seed }: SecretHolder,
  { record, ceremony: { attempt } }: ElectionWithCeremony,
  secret: readonly bigint[],
): Uint8Array {
  const step = { networkId, uuid: record.draft.uuid, attempt, trustee: deriveTrusteePublicKey(seed) }
  return commitmentTo(step, coefficientBytes(coefficientPoints(secret)))
}

/**
 * Derives a secret in the current way. If `matches` rejects it, derives it as older releases did.
 * Returns undefined if `matches` rejects both secrets.
 */
function deriveMatchingSecret<T>(
  derive: (isEarlier: boolean) => T,
  matches: (value: T) => boolean,
): { readonly value: T; readonly isEarlier: boolean } | undefined {
  for (const isEarlier of [false, true]) {
    const value = derive(isEarlier)
    if (matches(value)) return { value, isEarlier }
  }
  return undefined
}

/** Whether `bytes` begin with the public keys of these private keys. True if `bytes` is undefined. */
function beginsWithKeys(bytes: Uint8Array | undefined, privateKeys: readonly bigint[]): boolean {
  if (bytes === undefined) return true
  const keys = concat(...privateKeys.map((key) => encodePoint(multiplySecret(GENERATOR, key))))
  return equalBytes(bytes.subarray(0, keys.length), keys)
}
