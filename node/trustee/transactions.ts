/**
 * Creates the transactions with which a trustee fulfils its duties. They are built from the trustee's keys
 * and the finalised state. If a transaction is created again after a restart, it has the same keys,
 * coefficients and shares (T23). Only the randomness in its proofs is new. `dkg-guard.ts` and
 * `safety/decryption-gate.ts` decide whether a transaction may be sent.
 */

import type { ElectionWithCeremony } from '../../client/index.ts'
import { assert, type CodedError, equalBytes, ok, type Result, refuse } from '../../core/base/index.ts'
import { modOrder, type Random } from '../../core/crypto/index.ts'
import {
  type CeremonyKeys,
  createCertificate,
  createComplaint,
  createMemberKey,
  createPartialDecryption,
  createPublicPolynomial,
  createShare,
  createTrusteeKey,
  decodeShare,
  decodeTally,
  encodeComplaint,
  encodeMemberKey,
  encodePartialDecryption,
  encodePublicPolynomial,
  encodeTrusteeCertificate,
  encodeTrusteeKey,
  openShare,
  polynomialAt,
  proveFactors,
  verifyPublicPolynomial,
} from '../../core/election/index.ts'
import {
  allTrustees,
  applies,
  certificateOf,
  contextOf,
  electionOf,
  memberNumber,
  polynomialOf,
  proveShare,
  sharesRoot,
  signTransaction,
  type Transaction,
  type TransactionOf,
  type Unsigned,
  verifyAuthor,
} from '../../core/ledger/index.ts'
import { deriveTrusteePublicKey, deriveTrusteeSigningKey } from '../home/keys/trustee-secrets.ts'
import type { TrusteeDuty } from '../safety/view-hashes.ts'
import {
  type AttemptSecrets,
  computeTrusteeKeyCommitment,
  deriveCeremonySecrets,
  type NoSecrets,
  type SecretHolder,
} from './dkg-secrets.ts'

export interface TrusteeIdentity extends SecretHolder {
  readonly random: Random
  readonly pause: () => Promise<void>
  readonly transaction: (id: Uint8Array) => Promise<Transaction | undefined>
}

/**
 * The transaction that was created, or the reason why none was:
 * - `later`: try again later.
 * - `refused`: the trustee must not create the transaction.
 * - a code of {@link NoSecrets}: the trustee lacks the key.
 */
export type DutyResult = Result<Transaction, DutyRejection>
export type DutyRejection = CodedError<'later' | 'refused'> | NoSecrets

export async function createDutyTransaction(
  actor: TrusteeIdentity,
  duty: TrusteeDuty,
  election: ElectionWithCeremony,
): Promise<DutyResult> {
  assert(duty.kind !== 'shuffle', 'a mixer makes the shuffles')
  const secrets = deriveCeremonySecrets(actor, duty.index, election)
  if (!secrets.ok) return secrets

  const transactions = new DutyTransactions(actor, duty, election, secrets.value)
  switch (duty.kind) {
    case 'key':
      return ok(transactions.createMandatoryKeyTransaction())
    case 'certificate':
      return ok(transactions.createCertificateTransaction())
    case 'commitment':
      return ok(transactions.createCommitmentTransaction())
    case 'dealing':
      return ok(await transactions.createDealingTransaction())
    case 'share':
      return transactions.createKeyOrComplaint()
    case 'decryption':
      return transactions.createDecryptionTransaction()
  }
}

export async function deriveDecryptionKey(
  actor: TrusteeIdentity,
  duty: TrusteeDuty,
  election: ElectionWithCeremony,
): Promise<Result<bigint, DutyRejection>> {
  const secrets = deriveCeremonySecrets(actor, duty.index, election)
  return secrets.ok
    ? await new DutyTransactions(actor, duty, election, secrets.value).deriveDecryptionKey()
    : secrets
}

/**
 * A key share that cannot be decrypted or fails verification. `dealer` is the ceremony member that sent it to
 * this trustee.
 */
interface BadShare {
  readonly dealer: number
  readonly dealt: TransactionOf<'ceremonyDealing'>
}

/**
 * Creates one trustee's transactions for an election: the steps of one attempt at the key ceremony, and the
 * partial decryption.
 */
class DutyTransactions {
  readonly #actor: TrusteeIdentity
  readonly #trusteeIndex: number
  readonly #record: ElectionWithCeremony['record']
  readonly #ceremony: ElectionWithCeremony['ceremony']
  readonly #step: { readonly uuid: string; readonly trustee: Uint8Array; readonly attempt: number }
  readonly #keys: CeremonyKeys
  /** Undefined if the trustee holds a share of the key. */
  readonly #mandatoryKey: bigint | undefined
  /** A mandatory trustee's private key, or the coefficients of a ceremony member's secret polynomial. */
  readonly #secret: readonly bigint[]

  constructor(
    actor: TrusteeIdentity,
    { index }: TrusteeDuty,
    { record, ceremony }: ElectionWithCeremony,
    secrets: AttemptSecrets,
  ) {
    this.#actor = actor
    this.#trusteeIndex = index
    this.#record = record
    this.#ceremony = ceremony
    this.#step = {
      uuid: record.draft.uuid,
      trustee: deriveTrusteePublicKey(actor.seed),
      attempt: ceremony.attempt,
    }
    this.#keys = secrets.keys
    this.#mandatoryKey = index < ceremony.mandatory.length ? secrets.secret[0] : undefined
    this.#secret = secrets.secret
  }

  createMandatoryKeyTransaction(): Transaction {
    assert(this.#mandatoryKey !== undefined, 'only mandatory trustees publish a key of their own')
    const key = encodeTrusteeKey(createTrusteeKey(this.#mandatoryKey, this.#actor.random))
    return this.#sign({ kind: 'trusteeKey', ...this.#step, key })
  }

  createCertificateTransaction(): Transaction {
    const context = contextOf(this.#record.draft, this.#ceremony)
    const certificate = createCertificate(context, this.#ownMemberIndex + 1, this.#keys, this.#actor.random)
    const encoded = encodeTrusteeCertificate(certificate)
    return this.#sign({ kind: 'ceremonyCertificate', ...this.#step, certificate: encoded })
  }

  createCommitmentTransaction(): Transaction {
    const commitment = computeTrusteeKeyCommitment(
      this.#actor,
      { record: this.#record, ceremony: this.#ceremony },
      this.#secret,
    )
    return this.#sign({ kind: 'ceremonyCommitment', ...this.#step, commitment })
  }

  async createDealingTransaction(): Promise<Transaction> {
    const { random, pause } = this.#actor
    const certificates = this.#ceremony.members.map(certificateOf)
    const context = contextOf(this.#record.draft, this.#ceremony)
    const dealingContext = { context, certificates, index: this.#ownMemberIndex + 1 }
    const polynomial = createPublicPolynomial(dealingContext, this.#keys, this.#secret, random)

    const shares: Uint8Array[] = []
    for (const [i, { encryption }] of certificates.entries()) {
      shares.push(createShare(this.#keys, encryption, polynomialAt(this.#secret, i + 1), random))
      await pause()
    }

    const encoded = encodePublicPolynomial(polynomial)
    return this.#sign({ kind: 'ceremonyDealing', ...this.#step, polynomial: encoded, shares })
  }

  async createKeyOrComplaint(): Promise<DutyResult> {
    const share = await this.#sumReceivedShares()
    if (share === undefined) return LATER
    if (typeof share !== 'bigint')
      return this.#isSignedByDealer(share) ? ok(this.#createComplaintTransaction(share)) : FORGED

    const key = encodeMemberKey(createMemberKey(this.#keys.signing, share, this.#actor.random))
    return ok(this.#sign({ kind: 'ceremonyKey', ...this.#step, key }))
  }

  async createDecryptionTransaction(): Promise<DutyResult> {
    const { draft, tally: encoded } = this.#record
    const election = electionOf(this.#record)
    assert(election !== undefined, 'an election that is being decrypted was opened')
    assert(encoded !== undefined, 'an election that is being decrypted has a tally')
    const tally = decodeTally(draft.questions, encoded)
    assert(tally.ok, 'a finalised tally is well-formed')

    const key = await this.deriveDecryptionKey()
    if (!key.ok) return key

    const { random } = this.#actor
    const decryption = createPartialDecryption(election, tally.value, key.value, random)
    const { uuid, trustee } = this.#step
    const body = { uuid, trustee, decryption: encodePartialDecryption(decryption) }

    if (!applies('factorProofs', this.#record)) return ok(this.#sign({ kind: 'partialDecryption', ...body }))
    const factorProof = proveFactors(election, tally.value, decryption.factors, key.value, random)
    return ok(this.#sign({ kind: 'partialDecryption', ...body, factorProof }))
  }

  async deriveDecryptionKey(): Promise<Result<bigint, DutyRejection>> {
    const key = this.#mandatoryKey ?? (await this.#sumReceivedShares())
    if (key === undefined) return LATER
    return typeof key === 'bigint'
      ? ok(key)
      : refuse('other-seed', 'the shares of this election do not open with the keys of this seed')
  }

  get #ownMemberIndex(): number {
    const number = memberNumber(this.#ceremony, this.#trusteeIndex)
    assert(number !== undefined, "a duty in a ceremony is a member's")
    return number
  }

  #sign(body: Unsigned<Transaction>): Transaction {
    return signTransaction(this.#actor.networkId, body, deriveTrusteeSigningKey(this.#actor.seed))
  }

  /**
   * Returns this trustee's share of the election's private key, which is the sum of the shares that all
   * members sent to this trustee. If any of those shares is bad, returns the first bad one instead. Returns
   * undefined if the transaction that carries a member's shares cannot be read.
   */
  async #sumReceivedShares(): Promise<bigint | BadShare | undefined> {
    const { members } = this.#ceremony
    const ownMember = members[this.#ownMemberIndex]
    assert(ownMember !== undefined, "a member's number is an index of the members")
    const recipient = certificateOf(ownMember)
    const index = this.#ownMemberIndex + 1

    let sum = 0n
    for (const [dealer, member] of members.entries()) {
      const { dealing } = member
      assert(dealing !== undefined, 'every member has dealt')

      const dealt = await this.#actor.transaction(dealing.transaction)
      // The transaction may come from an untrusted peer, so check its shares against their Merkle root in the
      // certified state.
      if (dealt?.kind !== 'ceremonyDealing' || !equalBytes(sharesRoot(dealt.shares), dealing.sharesRoot))
        return undefined

      const { coefficients } = polynomialOf(member)
      const shareContext = { dealer: certificateOf(member), recipient, index, coefficients }
      const opened = openShare(
        shareContext,
        this.#decodeOwnEncryptedShare(dealt.shares),
        this.#keys.decryption,
      )
      await this.#actor.pause()
      if (!opened.ok) return { dealer, dealt }
      sum += opened.value
    }
    return modOrder(sum)
  }

  #decodeOwnEncryptedShare(shares: readonly Uint8Array[]): Parameters<typeof openShare>[1] {
    const share = decodeShare(shares[this.#ownMemberIndex] ?? new Uint8Array(0))
    assert(share.ok, 'finalised shares have points of the group')
    return share.value
  }

  /**
   * Whether a bad share was really signed by its alleged sender, for this attempt at the ceremony and this
   * list of members. The trustee checks this itself instead of trusting a quorum's certificate, because a
   * complaint reveals a secret share.
   */
  #isSignedByDealer({ dealer, dealt }: BadShare): boolean {
    const { draft } = this.#record
    const { members, attempt } = this.#ceremony
    const member = members[dealer]
    assert(member?.dealing !== undefined, 'a bad share comes from a member that has dealt')
    const trustee = allTrustees(draft)[member.place]
    assert(trustee !== undefined, 'each member is a trustee of the draft')

    const context = contextOf(draft, this.#ceremony)
    const dealingContext = { context, certificates: members.map(certificateOf), index: dealer + 1 }

    return (
      dealt.uuid === draft.uuid &&
      dealt.attempt === attempt &&
      equalBytes(dealt.trustee, trustee.publicKey) &&
      equalBytes(dealt.polynomial, member.dealing.polynomial) &&
      verifyAuthor(this.#actor.networkId, dealt).ok &&
      verifyPublicPolynomial(dealingContext, polynomialOf(member)).ok
    )
  }

  #createComplaintTransaction({ dealer, dealt: { shares } }: BadShare): Transaction {
    const complaint = createComplaint(
      this.#keys.decryption,
      this.#decodeOwnEncryptedShare(shares),
      this.#actor.random,
    )
    const member = this.#ceremony.members[dealer]
    const share = shares[this.#ownMemberIndex]
    assert(member !== undefined && share !== undefined, 'a bad share was dealt by a member to this trustee')

    return this.#sign({
      kind: 'ceremonyComplaint',
      ...this.#step,
      dealer: member.place,
      share,
      branch: proveShare(shares, this.#ownMemberIndex),
      complaint: encodeComplaint(complaint),
    })
  }
}

const LATER = refuse('later', 'a dealing of the ceremony cannot be read yet')
const FORGED = refuse('refused', 'it is shown a bad share that its dealer has not signed for this ceremony')
