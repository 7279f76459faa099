/**
 * Builds key ceremonies for tests. The members' secrets are derived from their names. A test can replace any
 * transaction of a ceremony by a bad one. The code uses the functions of `core/election/`, not the daemon's
 * trustee.
 */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { modOrder } from '../../../core/crypto/group.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import {
  ceremonyKeys,
  createCertificate,
  encodeTrusteeCertificate,
  trusteeSeedOf,
} from '../../../core/election/dkg/certificate.ts'
import { coefficientBytes, coefficientPoints, polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createComplaint, encodeComplaint } from '../../../core/election/dkg/complaint.ts'
import { createMemberKey, encodeMemberKey } from '../../../core/election/dkg/member-key.ts'
import { createPublicPolynomial, encodePublicPolynomial } from '../../../core/election/dkg/polynomial.ts'
import { createShare, decodeShare } from '../../../core/election/dkg/share.ts'
import type { CeremonyKeys, TrusteeCertificate } from '../../../core/election/dkg/types.ts'
import { commitmentTo, proveShare } from '../../../core/ledger/dkg/ceremony.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { Ceremony, ElectionDraft, Party } from '../../../core/ledger/types.ts'
import { privateKeyOf, seededRandom, signed } from '../basics/parties.ts'

/** One attempt at a ceremony, and its members. */
export interface CeremonyAttempt {
  readonly networkId: Uint8Array
  readonly draft: ElectionDraft
  /** In the order of the draft. */
  readonly members: readonly Party[]
  readonly attempt: number
}

/**
 * Creates an attempt of a draft. The first attempt has all trustees; a later one lacks those in `without`.
 */
export function anAttempt(
  networkId: Uint8Array,
  draft: ElectionDraft,
  attempt = 1,
  without: readonly string[] = [],
): CeremonyAttempt {
  return { networkId, draft, members: draft.trustees.filter(({ name }) => !without.includes(name)), attempt }
}

const label = ({ draft, attempt }: CeremonyAttempt, name: string): string =>
  `${draft.uuid}/${attempt}/${name}`

/** Returns a member's private keys. */
export function memberKeys(at: CeremonyAttempt, name: string): CeremonyKeys {
  return ceremonyKeys(trusteeSeedOf(seededRandom(`seed ${label(at, name)}`)(64)))
}

/** Returns a member's secret polynomial. */
export function memberPolynomial(at: CeremonyAttempt, name: string): readonly bigint[] {
  return Array.from({ length: at.draft.trusteeThreshold }, (_, k) =>
    deriveScalar(privateKeyOf(name), `polynomial ${label(at, name)}/${k}`),
  )
}

const contextOf = ({
  members,
  draft,
}: CeremonyAttempt): { readonly size: number; readonly threshold: number } => ({
  size: members.length,
  threshold: draft.trusteeThreshold,
})

const certificates = new WeakMap<CeremonyAttempt, readonly TrusteeCertificate[]>()

/** Returns the certificates of all members. They are always the same for an attempt. */
export function memberCertificates(at: CeremonyAttempt): readonly TrusteeCertificate[] {
  const made =
    certificates.get(at) ??
    at.members.map(({ name }, i) => {
      const random = seededRandom(`certificate ${label(at, name)}`)
      return createCertificate(contextOf(at), i + 1, memberKeys(at, name), random)
    })
  certificates.set(at, made)
  return made
}

const numberOf = ({ members }: CeremonyAttempt, name: string): number => {
  const number = members.findIndex((member) => member.name === name)
  assert.ok(number >= 0, `${name} is a member`)
  return number
}

const actOf = (
  { draft, members, attempt }: CeremonyAttempt,
  name: string,
): { readonly uuid: string; readonly trustee: Uint8Array; readonly attempt: number } => {
  const member = members.find((one) => one.name === name)
  assert.ok(member, `${name} is a member`)
  return { uuid: draft.uuid, trustee: member.publicKey, attempt }
}

/** Returns a member's certificate. Another `seed` gives another signature. */
export function certificateBy(at: CeremonyAttempt, name: string, seed?: string): Transaction {
  const number = numberOf(at, name)
  const made =
    seed === undefined
      ? memberCertificates(at)[number]!
      : createCertificate(contextOf(at), number + 1, memberKeys(at, name), seededRandom(seed))
  const body = {
    kind: 'ceremonyCertificate',
    ...actOf(at, name),
    certificate: encodeTrusteeCertificate(made),
  } as const
  return signed(at.networkId, body, name)
}

export function commitmentBy(
  at: CeremonyAttempt,
  name: string,
  polynomial: readonly bigint[] = memberPolynomial(at, name),
): Transaction {
  const act = actOf(at, name)
  const coefficients = coefficientBytes(coefficientPoints(polynomial))
  const commitment = commitmentTo({ networkId: at.networkId, ...act }, coefficients)
  return signed(at.networkId, { kind: 'ceremonyCommitment', ...act, commitment }, name)
}

/** The ways in which a dealer can deviate from the protocol. */
export interface DealingChanges {
  readonly polynomial?: readonly bigint[]
  /**
   * Replaces encrypted shares. The key is the recipient's number, counted from 0; the function gets the
   * correct share.
   */
  readonly shares?: Readonly<Record<number, (right: Uint8Array) => Uint8Array>>
}

export function dealingBy(
  at: CeremonyAttempt,
  name: string,
  changes: DealingChanges = {},
): TransactionOf<'ceremonyDealing'> {
  const random = seededRandom(`dealing ${label(at, name)}`)
  const keys = memberKeys(at, name)
  const all = memberCertificates(at)
  const secret = changes.polynomial ?? memberPolynomial(at, name)
  const polynomial = createPublicPolynomial(
    { context: contextOf(at), certificates: all, index: numberOf(at, name) + 1 },
    keys,
    secret,
    random,
  )
  const shares = all.map(({ encryption }, i) => {
    const right = createShare(keys, encryption, polynomialAt(secret, i + 1), random)
    return changes.shares?.[i]?.(right) ?? right
  })
  const transaction = signed(
    at.networkId,
    { kind: 'ceremonyDealing', ...actOf(at, name), polynomial: encodePublicPolynomial(polynomial), shares },
    name,
  )
  assert.ok(transaction.kind === 'ceremonyDealing')
  return transaction
}

/** Returns a member's share of the key, if all members dealt honestly. */
export function memberShare(at: CeremonyAttempt, name: string): bigint {
  const index = numberOf(at, name) + 1
  const dealt = at.members.map((dealer) => polynomialAt(memberPolynomial(at, dealer.name), index))
  return modOrder(dealt.reduce((sum, share) => sum + share, 0n))
}

export function keyBy(at: CeremonyAttempt, name: string, share: bigint = memberShare(at, name)): Transaction {
  const random = seededRandom(`key ${label(at, name)}`)
  const key = encodeMemberKey(createMemberKey(memberKeys(at, name).signing, share, random))
  return signed(at.networkId, { kind: 'ceremonyKey', ...actOf(at, name), key }, name)
}

/** Creates a member's complaint about the share from a dealer, justified or not. */
export function complaintBy(
  at: CeremonyAttempt,
  name: string,
  dealing: TransactionOf<'ceremonyDealing'>,
  dealer: string,
): TransactionOf<'ceremonyComplaint'> {
  const number = numberOf(at, name)
  const share = dealing.shares[number]!
  const random = seededRandom(`complaint ${label(at, name)}`)
  const complaint = createComplaint(memberKeys(at, name).decryption, unwrap(decodeShare(share)), random)
  const { mandatoryTrustees, trustees } = at.draft
  const place = [...mandatoryTrustees, ...trustees].findIndex((trustee) => trustee.name === dealer)
  const transaction = signed(
    at.networkId,
    {
      kind: 'ceremonyComplaint',
      ...actOf(at, name),
      dealer: place,
      share,
      branch: proveShare(dealing.shares, number),
      complaint: encodeComplaint(complaint),
    },
    name,
  )
  assert.ok(transaction.kind === 'ceremonyComplaint')
  return transaction
}

/** All transactions of an honest attempt, by step. They fit into one block, in this order. */
export interface CeremonyRun {
  readonly certificates: readonly Transaction[]
  readonly commitments: readonly Transaction[]
  readonly dealings: readonly TransactionOf<'ceremonyDealing'>[]
  readonly keys: readonly Transaction[]
  readonly all: readonly Transaction[]
}

export function aCeremonyRun(
  networkId: Uint8Array,
  draft: ElectionDraft,
  attempt?: number,
  without?: readonly string[],
): CeremonyRun {
  const at = anAttempt(networkId, draft, attempt, without)
  const names = at.members.map(({ name }) => name)
  const certified = names.map((name) => certificateBy(at, name))
  const commitments = names.map((name) => commitmentBy(at, name))
  const dealings = names.map((name) => dealingBy(at, name))
  const keys = names.map((name) => keyBy(at, name))
  return {
    certificates: certified,
    commitments,
    dealings,
    keys,
    all: [...certified, ...commitments, ...dealings, ...keys],
  }
}

/** Returns a member's share of the key that a finished ceremony made. */
export function shareOf(draft: ElectionDraft, ceremony: Ceremony, name: string): bigint {
  const mandatory = draft.mandatoryTrustees.length
  const members = ceremony.members.map(({ place }) => draft.trustees[place - mandatory]!)
  return memberShare({ networkId: new Uint8Array(32), draft, members, attempt: ceremony.attempt }, name)
}
