/**
 * Named trustees for tests, and the key material that their ceremony must produce. It is computed only from
 * their seeds, and compared with what is on the chain (T23).
 */
import { concat, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { ceremonyKeys } from '../../../core/election/dkg/certificate.ts'
import { coefficientPoints, combinedCoefficients } from '../../../core/election/dkg/coefficients.ts'
import { decodePublicPolynomial } from '../../../core/election/dkg/polynomial.ts'
import type { Ceremony, ElectionDraft, ElectionRecord, Party } from '../../../core/ledger/types.ts'
import {
  type CeremonyKeyContext,
  type DealingKeyContext,
  deriveCeremonySeed,
  deriveMandatoryTrusteeKey,
  derivePolynomial,
  deriveTrusteePublicKey,
} from '../../../node/keys/trustee-secrets.ts'
import { hashDraft } from '../../../node/safety/view-hashes.ts'
import { keyOf } from '../basics/parties.ts'

/** Returns the seed of a trustee. The trustee in a validator's daemon has the validator's name. */
export function seedOf(name: string): Uint8Array {
  return sha256(`trustee seed of ${name}`)
}

/** Returns a trustee for a draft. */
export function trusteeNamed(name: string): Party {
  return { name, publicKey: deriveTrusteePublicKey(seedOf(name)) }
}

/** Returns the part of a draft that names these trustees. */
export function heldBy(
  threshold: number,
  trustees: readonly string[],
  mandatory: readonly string[] = [],
): Pick<ElectionDraft, 'mandatoryTrustees' | 'trustees' | 'trusteeThreshold'> {
  return {
    mandatoryTrustees: mandatory.map(trusteeNamed),
    trustees: trustees.map(trusteeNamed),
    trusteeThreshold: threshold,
  }
}

/** The output of a ceremony that is determined by seeds: points in hexadecimal, by member. */
export interface KeyMaterial {
  readonly members: readonly string[]
  /** Verification and encryption key. */
  readonly certificates: readonly string[]
  readonly coefficients: readonly (readonly string[])[]
  readonly mandatoryKeys: readonly string[]
  /** The key share of each member. */
  readonly keys: readonly string[]
  readonly electionKey: string
}

const pointOf = (secret: bigint): string => toHex(encodePoint(multiplySecret(GENERATOR, secret)))

/** Returns the context that the members' secrets are bound to in one attempt. */
export function contextsOf(
  networkId: Uint8Array,
  draft: ElectionDraft,
  attempt: number,
  members: readonly string[],
  seed: (name: string) => Uint8Array = seedOf,
  administrator: Uint8Array = keyOf('administrator 1'),
): { readonly place: CeremonyKeyContext; readonly dealing: DealingKeyContext } {
  const names = [...draft.mandatoryTrustees, ...draft.trustees].map(({ name }) => name)
  const place = {
    draftHash: hashDraft(networkId, { draft, administrator }),
    members: members.map((name) => names.indexOf(name)),
  }
  const memberKeys = members.map((name) => {
    const { signing, decryption } = ceremonyKeys(deriveCeremonySeed(seed(name), place, attempt))
    return concat(...[signing, decryption].map((key) => encodePoint(multiplySecret(GENERATOR, key))))
  })
  return { place, dealing: { ...place, memberKeys } }
}

/** Computes the material of one attempt with these members from their seeds. */
export function materialFromSeeds(
  networkId: Uint8Array,
  draft: ElectionDraft,
  attempt = 1,
  members: readonly string[] = draft.trustees.map(({ name }) => name),
  seed: (name: string) => Uint8Array = seedOf,
  administrator?: Uint8Array,
): KeyMaterial {
  const { place, dealing } = contextsOf(networkId, draft, attempt, members, seed, administrator)
  const keys = members.map((name) => ceremonyKeys(deriveCeremonySeed(seed(name), place, attempt)))
  const points = members.map((name) =>
    coefficientPoints(derivePolynomial(seed(name), dealing, attempt, draft.trusteeThreshold)),
  )
  const singles = draft.mandatoryTrustees.map(({ name }) =>
    deriveMandatoryTrusteeKey(seed(name), place, attempt),
  )
  const combined = combinedCoefficients(points)
  const all = singles.map((secret) => multiplySecret(GENERATOR, secret))
  return {
    members,
    certificates: keys.map(({ signing, decryption }) => pointOf(signing) + pointOf(decryption)),
    coefficients: points.map((list) => list.map((point) => toHex(encodePoint(point)))),
    mandatoryKeys: singles.map(pointOf),
    keys: members.map((_, i) => {
      const x = BigInt(i + 1)
      const key = combined.reduceRight((sum, point) => sum.multiplyUnsafe(x).add(point))
      return toHex(encodePoint(key))
    }),
    electionKey: toHex(encodePoint(all.reduce((sum, point) => sum.add(point), combined[0]!))),
  }
}

/** Reads the same material from the chain. The election must be frozen or in a later phase. */
export function materialOnChain(record: ElectionRecord, ceremony: Ceremony): KeyMaterial {
  const { draft } = record
  const first = (bytes: Uint8Array | undefined, length: number): string =>
    toHex((bytes ?? new Uint8Array(0)).subarray(0, length))
  return {
    members: ceremony.members.map(
      ({ place }) => draft.trustees[place - draft.mandatoryTrustees.length]?.name ?? '',
    ),
    certificates: ceremony.members.map(({ certificate }) => first(certificate, 64)),
    coefficients: ceremony.members.map(({ dealing }) =>
      dealing === undefined
        ? []
        : unwrap(decodePublicPolynomial(dealing.polynomial)).coefficients.map((point) =>
            toHex(encodePoint(point)),
          ),
    ),
    mandatoryKeys: ceremony.mandatory.map(({ key }) => first(key, 32)),
    keys: ceremony.members.map(({ key }) => first(key, 32)),
    electionKey: first(record.electionKey, 32),
  }
}
