/**
 * Creates the transactions with which a trustee fulfils its duties. They are built from the trustee's keys
 * and the finalised state. If a transaction is created again after a restart, it has the same keys,
 * coefficients and shares (T23). Only the randomness in its proofs is new. `dkg-guard.ts` and
 * `safety/decryption-gate.ts` decide whether a transaction may be sent.
 */

import { assert } from '../../../core/base/assert.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { ok, type Result, refuse } from '../../../core/base/result.ts'
import { modOrder } from '../../../core/crypto/group.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { createCertificate, encodeTrusteeCertificate } from '../../../core/election/dkg/certificate.ts'
import { polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createComplaint, encodeComplaint } from '../../../core/election/dkg/complaint.ts'
import { createMemberKey, encodeMemberKey } from '../../../core/election/dkg/member-key.ts'
import {
  createPublicPolynomial,
  encodePublicPolynomial,
  verifyPublicPolynomial,
} from '../../../core/election/dkg/polynomial.ts'
import { createShare, decodeShare, openShare } from '../../../core/election/dkg/share.ts'
import { createTrusteeKey, encodeTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import { encodePartialDecryption } from '../../../core/election/formats/decryption-ssz.ts'
import { proveFactors } from '../../../core/election/proofs/factor-proof.ts'
import { decodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import { contextOf, memberNumber, proveShare, sharesRoot } from '../../../core/ledger/dkg/ceremony.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { allTrustees, certificateOf, polynomialOf } from '../../../core/ledger/record/trustees.ts'
import { signTransaction, verifyAuthor } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { TrusteeDuty } from '../../safety/view-hashes.ts'
import type { DutyRejection, DutyResult } from '../trustee-port.ts'
import { deriveTrusteePublicKey, deriveTrusteeSigningKey } from '../trustee-secrets.ts'
import {
  type AttemptSecrets,
  computeTrusteeKeyCommitment,
  deriveCeremonySecrets,
  type SecretHolder,
} from './dkg-secrets.ts'

export interface TrusteeIdentity extends SecretHolder {
  readonly random: Random
  readonly pause: () => Promise<void>
  readonly transaction: (id: Uint8Array) => Promise<Transaction | undefined>
}

export async function createDutyTransaction(
  actor: TrusteeIdentity,
  { kind, index }: TrusteeDuty,
  election: ElectionWithCeremony,
): Promise<DutyResult> {
  assert(kind !== 'shuffle', 'a mixer makes the shuffles')
  const secrets = deriveCeremonySecrets(actor, index, election)
  if (!secrets.ok) return secrets

  const { record, ceremony } = election
  const { keys, secret } = secrets.value
  const attempt = { actor, index, record, ceremony, keys, secret }
  switch (kind) {
    case 'key': {
      const key = mandatoryKeyOf(attempt)
      assert(key !== undefined, 'only mandatory trustees publish a key of their own')
      return signStep(attempt, {
        kind: 'trusteeKey',
        key: encodeTrusteeKey(createTrusteeKey(key, actor.random)),
      })
    }
    case 'certificate': {
      const context = contextOf(record.draft, ceremony)
      const certificate = createCertificate(context, memberIndexOf(attempt) + 1, keys, actor.random)
      return signStep(attempt, {
        kind: 'ceremonyCertificate',
        certificate: encodeTrusteeCertificate(certificate),
      })
    }
    case 'commitment': {
      const commitment = computeTrusteeKeyCommitment(actor, election, secret)
      return signStep(attempt, { kind: 'ceremonyCommitment', commitment })
    }
    case 'dealing':
      return createDealing(attempt)
    case 'share':
      return createKeyOrComplaint(attempt)
    case 'decryption':
      return createDecryption(attempt)
  }
}

export async function deriveDecryptionKey(
  actor: TrusteeIdentity,
  { index }: TrusteeDuty,
  election: ElectionWithCeremony,
): Promise<Result<bigint, DutyRejection>> {
  const secrets = deriveCeremonySecrets(actor, index, election)
  return secrets.ok ? await computeDecryptionKey({ ...election, ...secrets.value, actor, index }) : secrets
}

/** Signs a transaction with the signing key of the trustee's seed. */
export function signAsTrustee({ networkId, seed }: SecretHolder, body: Unsigned<Transaction>): Transaction {
  return signTransaction(networkId, body, deriveTrusteeSigningKey(seed))
}

/**
 * A key share that cannot be decrypted or fails verification. `dealer` is the ceremony member that sent it to
 * this trustee.
 */
interface BadShare {
  readonly dealer: number
  readonly dealt: TransactionOf<'ceremonyDealing'>
}

/** One trustee in one attempt at an election's key ceremony. */
interface Attempt extends ElectionWithCeremony, Pick<AttemptSecrets, 'keys' | 'secret'> {
  readonly actor: TrusteeIdentity
  /** The trustee's place in the draft. */
  readonly index: number
}

/** The fields of a ceremony's transaction that depend on its kind. */
type StepFields<T = Unsigned<Transaction>> = T extends { readonly attempt: number }
  ? Omit<T, 'uuid' | 'trustee' | 'attempt'>
  : never

function signStep({ actor, record, ceremony: { attempt } }: Attempt, fields: StepFields): DutyResult {
  const trustee = deriveTrusteePublicKey(actor.seed)
  return ok(signAsTrustee(actor, { ...fields, uuid: record.draft.uuid, trustee, attempt }))
}

/** Returns undefined if the trustee holds a share of the key. */
function mandatoryKeyOf({ index, ceremony, secret }: Attempt): bigint | undefined {
  return index < ceremony.mandatory.length ? secret[0] : undefined
}

function memberIndexOf({ ceremony, index }: Attempt): number {
  const number = memberNumber(ceremony, index)
  assert(number !== undefined, "a duty in a ceremony is a member's")
  return number
}

function dealingContextOf(
  { record, ceremony }: Attempt,
  dealer: number,
): Parameters<typeof createPublicPolynomial>[0] {
  const certificates = ceremony.members.map(certificateOf)
  return { context: contextOf(record.draft, ceremony), certificates, index: dealer + 1 }
}

async function createDealing(attempt: Attempt): Promise<DutyResult> {
  const { actor, keys, secret } = attempt
  const context = dealingContextOf(attempt, memberIndexOf(attempt))
  const polynomial = encodePublicPolynomial(createPublicPolynomial(context, keys, secret, actor.random))

  const shares: Uint8Array[] = []
  for (const [i, { encryption }] of context.certificates.entries()) {
    shares.push(createShare(keys, encryption, polynomialAt(secret, i + 1), actor.random))
    await actor.pause()
  }
  return signStep(attempt, { kind: 'ceremonyDealing', polynomial, shares })
}

async function createKeyOrComplaint(attempt: Attempt): Promise<DutyResult> {
  const share = await sumReceivedShares(attempt)
  if (share === undefined) return LATER
  if (typeof share !== 'bigint')
    return isSignedByDealer(attempt, share) ? createComplaintStep(attempt, share) : FORGED

  const key = encodeMemberKey(createMemberKey(attempt.keys.signing, share, attempt.actor.random))
  return signStep(attempt, { kind: 'ceremonyKey', key })
}

async function createDecryption(attempt: Attempt): Promise<DutyResult> {
  const { actor, record } = attempt
  const { draft, tally: encoded } = record
  const election = electionOf(record)
  assert(election !== undefined, 'an election that is being decrypted was opened')
  assert(encoded !== undefined, 'an election that is being decrypted has a tally')
  const tally = decodeTally(draft.questions, encoded)
  assert(tally.ok, 'a finalised tally is well-formed')

  const key = await computeDecryptionKey(attempt)
  if (!key.ok) return key

  const decryption = createPartialDecryption(election, tally.value, key.value, actor.random)
  const body = {
    kind: 'partialDecryption',
    uuid: draft.uuid,
    trustee: deriveTrusteePublicKey(actor.seed),
    decryption: encodePartialDecryption(decryption),
  } as const

  if (!applies('factorProofs', record)) return ok(signAsTrustee(actor, body))
  const factorProof = proveFactors(election, tally.value, decryption.factors, key.value, actor.random)
  return ok(signAsTrustee(actor, { ...body, factorProof }))
}

async function computeDecryptionKey(attempt: Attempt): Promise<Result<bigint, DutyRejection>> {
  const key = mandatoryKeyOf(attempt) ?? (await sumReceivedShares(attempt))
  if (key === undefined) return LATER
  return typeof key === 'bigint'
    ? ok(key)
    : refuse('other-seed', 'the shares of this election do not open with the keys of this seed')
}

/**
 * Returns this trustee's share of the election's private key, which is the sum of the shares that all
 * members sent to this trustee. If any of those shares is bad, returns the first bad one instead. Returns
 * undefined if the transaction that carries a member's shares cannot be read.
 */
async function sumReceivedShares(attempt: Attempt): Promise<bigint | BadShare | undefined> {
  const { actor, ceremony, keys } = attempt
  const ownIndex = memberIndexOf(attempt)
  const ownMember = ceremony.members[ownIndex]
  assert(ownMember !== undefined, "a member's number is an index of the members")
  const recipient = certificateOf(ownMember)

  let sum = 0n
  for (const [dealer, member] of ceremony.members.entries()) {
    const { dealing } = member
    assert(dealing !== undefined, 'every member has dealt')

    const dealt = await actor.transaction(dealing.transaction)
    // The transaction may come from an untrusted peer, so check its shares against their Merkle root in the
    // certified state.
    if (dealt?.kind !== 'ceremonyDealing' || !equalBytes(sharesRoot(dealt.shares), dealing.sharesRoot))
      return undefined

    const { coefficients } = polynomialOf(member)
    const shareContext = { dealer: certificateOf(member), recipient, index: ownIndex + 1, coefficients }
    const opened = openShare(shareContext, decodeFinalShare(dealt.shares[ownIndex]), keys.decryption)
    await actor.pause()
    if (!opened.ok) return { dealer, dealt }
    sum += opened.value
  }
  return modOrder(sum)
}

function decodeFinalShare(bytes: Uint8Array = new Uint8Array(0)): Parameters<typeof openShare>[1] {
  const share = decodeShare(bytes)
  assert(share.ok, 'finalised shares have points of the group')
  return share.value
}

/**
 * Whether a bad share was really signed by its alleged sender, for this attempt at the ceremony and this
 * list of members. The trustee checks this itself instead of trusting a quorum's certificate, because a
 * complaint reveals a secret share.
 */
function isSignedByDealer(attempt: Attempt, { dealer, dealt }: BadShare): boolean {
  const { actor, record, ceremony } = attempt
  const member = ceremony.members[dealer]
  assert(member?.dealing !== undefined, 'a bad share comes from a member that has dealt')
  const trustee = allTrustees(record.draft)[member.place]
  assert(trustee !== undefined, 'each member is a trustee of the draft')

  return (
    dealt.uuid === record.draft.uuid &&
    dealt.attempt === ceremony.attempt &&
    equalBytes(dealt.trustee, trustee.publicKey) &&
    equalBytes(dealt.polynomial, member.dealing.polynomial) &&
    verifyAuthor(actor.networkId, dealt).ok &&
    verifyPublicPolynomial(dealingContextOf(attempt, dealer), polynomialOf(member)).ok
  )
}

function createComplaintStep(attempt: Attempt, { dealer, dealt: { shares } }: BadShare): DutyResult {
  const { actor, ceremony, keys } = attempt
  const ownIndex = memberIndexOf(attempt)
  const member = ceremony.members[dealer]
  const share = shares[ownIndex]
  assert(member !== undefined && share !== undefined, 'a bad share was dealt by a member to this trustee')

  return signStep(attempt, {
    kind: 'ceremonyComplaint',
    dealer: member.place,
    share,
    branch: proveShare(shares, ownIndex),
    complaint: encodeComplaint(createComplaint(keys.decryption, decodeFinalShare(share), actor.random)),
  })
}

const LATER = refuse('later', 'a dealing of the ceremony cannot be read yet')
const FORGED = refuse('refused', 'it is shown a bad share that its dealer has not signed for this ceremony')
