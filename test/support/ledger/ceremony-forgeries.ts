/**
 * Creates the messages of a dishonest member of a key ceremony. They can have any content, but are correctly
 * signed as transactions. Without changes, these functions return what an honest member would publish.
 */
import { strict as assert } from 'node:assert'
import { concat } from '../../../core/base/bytes.ts'
import { GENERATOR, type Point, pointToHex } from '../../../core/crypto/group.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { coefficientBytes, coefficientPoints } from '../../../core/election/dkg/coefficients.ts'
import { encodeMemberKey } from '../../../core/election/dkg/member-key.ts'
import {
  writeCertificate,
  writeCertificateMessages,
  writeCoefficients,
  writeSeenCertificates,
} from '../../../core/election/dkg/messages.ts'
import { createTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import type { CeremonyContext, TrusteeCertificate } from '../../../core/election/dkg/types.ts'
import { encodeProof } from '../../../core/election/formats/compact.ts'
import { signMessage } from '../../../core/election/proofs/schnorr.ts'
import { commitmentTo } from '../../../core/ledger/dkg/ceremony.ts'
import type {
  Transaction,
  TransactionKind,
  TransactionOf,
} from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { seededRandom, signed } from '../basics/parties.ts'
import {
  type CeremonyAttempt,
  dealingBy,
  memberCertificates,
  memberKeys,
  memberPolynomial,
  memberShare,
} from './ceremony-builders.ts'

type Step = Extract<TransactionKind, `ceremony${string}`>
/** The content of a step, without its author and attempt. */
type Content = { [K in Step]: Omit<Unsigned<TransactionOf<K>>, 'uuid' | 'trustee' | 'attempt'> }[Step]

/** Creates a step of a ceremony with any content, signed by its author. */
export function stepBy<C extends Content>(
  at: CeremonyAttempt,
  name: string,
  content: C,
): TransactionOf<C['kind']> {
  const member = at.draft.trustees.find((trustee) => trustee.name === name)
  assert.ok(member, `${name} is a trustee`)
  const { attempt, draft, networkId } = at
  const body: Unsigned<Transaction> = { ...content, uuid: draft.uuid, trustee: member.publicKey, attempt }
  return signed(networkId, body, name) as TransactionOf<C['kind']>
}

/** Returns the number of a member, counted from 1. */
export function indexOf({ members }: CeremonyAttempt, name: string): number {
  const index = members.findIndex((member) => member.name === name) + 1
  assert.ok(index > 0, `${name} is a member`)
  return index
}

const contextOf = ({ members, draft }: CeremonyAttempt): CeremonyContext => ({
  size: members.length,
  threshold: draft.trusteeThreshold,
})

/** How a certificate differs from an honest one. */
export interface CertificateChanges {
  readonly context?: CeremonyContext
  readonly index?: number
  readonly verification?: Point
  readonly encryption?: Point
  /** The private key that signs it. */
  readonly signing?: bigint
}

export function certificateOf(
  at: CeremonyAttempt,
  name: string,
  changes: CertificateChanges = {},
): TrusteeCertificate {
  const keys = memberKeys(at, name)
  const verification = changes.verification ?? multiplySecret(GENERATOR, keys.signing)
  const encryption = changes.encryption ?? multiplySecret(GENERATOR, keys.decryption)
  const text = writeCertificate(changes.context ?? contextOf(at), changes.index ?? indexOf(at, name), {
    verification,
    encryption,
  })
  const signature = signMessage(changes.signing ?? keys.signing, text, seededRandom(`${name} certifies`))
  return { verification, encryption, signature }
}

/** How a dealer's published polynomial differs from an honest one. */
export interface RevealChanges {
  readonly certificates?: readonly TrusteeCertificate[]
  /** The private key that signs the coefficients. */
  readonly signing?: bigint
  /** The private key that signs the certificates and the coefficients together. */
  readonly overall?: bigint
  /** The coefficients that are signed, if others are revealed. */
  readonly signed?: readonly Point[]
}

/** Returns a dealer's encoded polynomial with these coefficients, signed. */
export function revealed(
  at: CeremonyAttempt,
  name: string,
  coefficients: readonly Point[] = coefficientPoints(memberPolynomial(at, name)),
  changes: RevealChanges = {},
): Uint8Array {
  const { signing } = memberKeys(at, name)
  const random = seededRandom(`${name} reveals`)
  const messages = writeCertificateMessages(contextOf(at), changes.certificates ?? memberCertificates(at))
  const signed = changes.signed ?? coefficients
  return concat(
    encodeProof(signMessage(changes.signing ?? signing, writeCoefficients(signed), random)),
    encodeProof(signMessage(changes.overall ?? signing, writeSeenCertificates(messages, signed), random)),
    coefficientBytes(coefficients),
  )
}

/** Creates a dealer's commitment to any bytes. */
export function commitmentWith(
  at: CeremonyAttempt,
  name: string,
  coefficients: Uint8Array,
): TransactionOf<'ceremonyCommitment'> {
  const member = at.draft.trustees.find((trustee) => trustee.name === name)!
  const { attempt, draft, networkId } = at
  const place = { networkId, uuid: draft.uuid, attempt, trustee: member.publicKey }
  return stepBy(at, name, { kind: 'ceremonyCommitment', commitment: commitmentTo(place, coefficients) })
}

/** Creates a member's dealing with any polynomial and shares. */
export function dealingWith(
  at: CeremonyAttempt,
  name: string,
  content: { readonly polynomial?: Uint8Array; readonly shares?: readonly Uint8Array[] },
): TransactionOf<'ceremonyDealing'> {
  const { polynomial, shares } = dealingBy(at, name)
  return stepBy(at, name, { kind: 'ceremonyDealing', polynomial, shares, ...content })
}

/** Creates a member's key share from another share, or signed with another key. */
export function keyWith(
  at: CeremonyAttempt,
  name: string,
  changes: { readonly share?: bigint; readonly signing?: bigint },
): TransactionOf<'ceremonyKey'> {
  const random = seededRandom(`${name} has a key`)
  const key = createTrusteeKey(changes.share ?? memberShare(at, name), random)
  const signing = changes.signing ?? memberKeys(at, name).signing
  const signature = signMessage(signing, pointToHex(key.publicKey), random)
  return stepBy(at, name, { kind: 'ceremonyKey', key: encodeMemberKey({ ...key, signature }) })
}
