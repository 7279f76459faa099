/**
 * Looks up an election's trustees, and combines their published keys into the list of trustees that Belenios
 * uses (the *Belenios structure*). A trustee has two numbers:
 *
 * - Its *place* is its index in the draft, from 0, with the mandatory trustees first. A place never changes.
 * - Its *owner* number (Belenios' word) is its position in the Belenios structure, from 1. The mandatory
 *   trustees come first, each as a `Single` item. The members of the successful key ceremony follow, together
 *   in one `Pedersen` item.
 *
 * A trustee that was left out of the ceremony has a place but no owner number.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { unwrap } from '../../base/result.ts'
import { type Point, pointToHex } from '../../crypto/group.ts'
import { decodeTrusteeCertificate } from '../../election/dkg/certificate.ts'
import { decodeMemberKey } from '../../election/dkg/member-key.ts'
import { thresholdParameters } from '../../election/dkg/messages.ts'
import { decodePublicPolynomial } from '../../election/dkg/polynomial.ts'
import { decodeTrusteeKey, electionKey, verificationKeys } from '../../election/dkg/trustee-keys.ts'
import type { PublicPolynomial, TrusteeCertificate } from '../../election/dkg/types.ts'
import { canCombine } from '../../election/tally/result.ts'
import type { TrusteeKind } from '../../election/types.ts'
import { type Cause, createFailureCause } from '../reasons.ts'
import type { Ceremony, CeremonyMember, ElectionDraft, ElectionRecord, Party } from '../types.ts'

export function allTrustees({ mandatoryTrustees, trustees }: ElectionDraft): readonly Party[] {
  return [...mandatoryTrustees, ...trustees]
}

export function trusteePlace(draft: ElectionDraft, publicKey: Uint8Array): number | undefined {
  const place = allTrustees(draft).findIndex((trustee) => equalBytes(trustee.publicKey, publicKey))
  return place < 0 ? undefined : place
}

/** Formats a trustee's number, name and key for use in an error message (T19). */
export function describeTrustee(draft: ElectionDraft, place: number): string {
  const trustee = allTrustees(draft)[place]
  assert(trustee !== undefined, 'a place is that of a trustee')
  return `trustee ${place + 1} (${trustee.name}, ${toHex(trustee.publicKey)})`
}

export function ownerOf(draft: ElectionDraft, ceremony: Ceremony, place: number): number | undefined {
  if (place < draft.mandatoryTrustees.length) return place + 1
  const memberIndex = ceremony.members.findIndex((member) => member.place === place)
  return memberIndex < 0 ? undefined : draft.mandatoryTrustees.length + memberIndex + 1
}

export function placeOfOwner(draft: ElectionDraft, ceremony: Ceremony, owner: number): number {
  const mandatory = draft.mandatoryTrustees.length
  if (owner <= mandatory) return owner - 1
  const member = ceremony.members[owner - mandatory - 1]
  assert(member !== undefined, 'an owner number is one of the structure')
  return member.place
}

const decodeCertificate = memoize((bytes: Uint8Array) => unwrap(decodeTrusteeCertificate(bytes)))
const decodePolynomial = memoize((bytes: Uint8Array) => unwrap(decodePublicPolynomial(bytes)))

/** Decodes a member's certificate without verifying it; the ledger verified it on arrival. */
export function certificateOf({ certificate }: CeremonyMember): TrusteeCertificate {
  assert(certificate !== undefined, 'every member has a certificate from the second step on')
  return decodeCertificate(certificate)
}

/** Decodes a member's polynomial without verifying it; the ledger verified it on arrival. */
export function polynomialOf({ dealing }: CeremonyMember): PublicPolynomial {
  assert(dealing !== undefined, 'every member has dealt')
  return decodePolynomial(dealing.polynomial)
}

const structures = new WeakMap<Ceremony, readonly TrusteeKind[]>()

/**
 * Builds the Belenios structure from the trustees' published keys. The key ceremony must have ended. Throws
 * if anything that a trustee published is missing or cannot be decoded.
 */
export function buildBeleniosTrustees(draft: ElectionDraft, ceremony: Ceremony): readonly TrusteeKind[] {
  return getOrInsert(structures, ceremony, () => {
    const singles = ceremony.mandatory.map(({ key }): TrusteeKind => {
      assert(key !== undefined, 'every mandatory trustee has published a key')
      return { kind: 'single', key: unwrap(decodeTrusteeKey(key)) }
    })
    return ceremony.members.length === 0 ? singles : [...singles, buildPedersenTrusteeGroup(draft, ceremony)]
  })
}

function buildPedersenTrusteeGroup({ trusteeThreshold }: ElectionDraft, { members }: Ceremony): TrusteeKind {
  const parts = members.map((member) => {
    const { key } = member
    assert(key !== undefined, 'every member went through the ceremony')
    return {
      certificate: certificateOf(member),
      polynomial: polynomialOf(member),
      key: unwrap(decodeMemberKey(key)),
    }
  })

  const context = { size: members.length, threshold: trusteeThreshold }
  return { kind: 'pedersen', parameters: thresholdParameters(context, parts) }
}

/**
 * Returns the reason why the trustees' keys cannot be combined, or undefined if they can. Keys that are each
 * valid can fail this check only if trustees collude. The key ceremony must have ended.
 */
export function findTrusteeKeyConflict(draft: ElectionDraft, ceremony: Ceremony): Cause | undefined {
  const trustees = buildBeleniosTrustees(draft, ceremony)
  // With threshold 1, all members have the same key, because each of them can decrypt alone.
  const doMembersShareKey = draft.trusteeThreshold === 1

  const placeByKey = new Map<string, number>()
  for (const [i, key] of verificationKeys(trustees).entries()) {
    const place = placeOfOwner(draft, ceremony, i + 1)
    const earlierPlace = placeByKey.get(pointToHex(key))
    if (earlierPlace === undefined) placeByKey.set(pointToHex(key), place)
    else if (!doMembersShareKey || earlierPlace < draft.mandatoryTrustees.length) {
      const nameAt = (index: number): string => allTrustees(draft)[index]?.name ?? ''
      return createFailureCause('sameKey', { first: nameAt(earlierPlace), second: nameAt(place) })
    }
  }

  return electionKey(trustees).is0() ? createFailureCause('neutralKey', {}) : undefined
}

export function computeVerificationKey(draft: ElectionDraft, ceremony: Ceremony, owner: number): Point {
  const key = verificationKeys(buildBeleniosTrustees(draft, ceremony))[owner - 1]
  assert(key !== undefined, 'an owner number is one of the structure')
  return key
}

/**
 * The trustees that have published a decryption, or a shuffle. Decrypting and shuffling each need all
 * mandatory trustees and a threshold of the other trustees.
 */
interface GivenParts {
  readonly draft: ElectionDraft
  readonly decryptions: readonly { readonly owner: number }[]
}

/**
 * The places of the trustees whose decryptions are missing. The result needs all trustees in `mandatory`, and
 * any `needed` of the trustees in `members`.
 */
export interface MissingDecryptions {
  readonly mandatory: readonly number[]
  readonly members: readonly number[]
  readonly needed: number
}

export function missingDecryptions(
  { draft, decryptions }: GivenParts,
  ceremony: Ceremony,
): MissingDecryptions {
  const given = new Set(decryptions.map(({ owner }) => placeOfOwner(draft, ceremony, owner)))
  const places = ceremony.members.map(({ place }) => place)
  const needed = Math.max(0, draft.trusteeThreshold - places.filter((place) => given.has(place)).length)
  return {
    mandatory: draft.mandatoryTrustees.flatMap((_, place) => (given.has(place) ? [] : [place])),
    members: needed === 0 ? [] : places.filter((place) => !given.has(place)),
    needed,
  }
}

/** Returns the owner numbers of the trustees whose partial decryptions are still needed, ascending. */
export function neededOwners(record: GivenParts, ceremony: Ceremony): readonly number[] {
  const { mandatory, members } = missingDecryptions(record, ceremony)
  return [...mandatory, ...members].flatMap((place) => ownerOf(record.draft, ceremony, place) ?? [])
}

export function areDecryptionsComplete(record: ElectionRecord, ceremony: Ceremony): boolean {
  return canCombine(
    buildBeleniosTrustees(record.draft, ceremony),
    new Set(record.decryptions.map(({ owner }) => owner)),
  )
}

/** Returns the owner number of the trustee with this key; undefined if the key has no share. */
export function findTrusteeOwnerNumber(
  { draft }: ElectionRecord,
  ceremony: Ceremony,
  trustee: Uint8Array,
): number | undefined {
  const place = trusteePlace(draft, trustee)
  return place === undefined ? undefined : ownerOf(draft, ceremony, place)
}
