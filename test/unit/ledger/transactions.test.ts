import { strict as assert } from 'node:assert'
import { concat, toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { verifySignature } from '../../../core/crypto/signatures.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { isLists } from '../../../core/election/question-types.ts'
import { dependsOnState } from '../../../core/ledger/kinds/kinds.ts'
import { CHUNK_ENTRIES, MAX_TEXT_BYTES, MAX_TRANSACTION_BYTES } from '../../../core/ledger/limits.ts'
import { QUESTIONS } from '../../../core/ledger/record/questions-ssz.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  encodeTransactionForSigning,
  transactionId,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aCeremonyRun, anAttempt, complaintBy } from '../../support/ledger/ceremony-builders.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  privateKeyOf,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../support/ledger/mixing-builders.ts'
import { splitRoll } from '../../support/ledger/plain-transactions.ts'

/** One transaction of each kind, as a node would see them. */
function oneOfEach(): readonly Transaction[] {
  const chain = aChain()
  const uuid = anOpenElection(chain)
  const ballot = cast(aBallot(beleniosOf(chain, uuid), 0))
  extend(chain, [ballot])
  closeElection(chain, uuid)
  const draft = aDraft({ administratorName: 'Ada', credentialAuthorityName: 'Zoë ☂' })
  const { draft: first, keys, chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(3))
  const ceremony = aDraft(thresholdTrustees(2, 1))
  const at = anAttempt(chain.networkId, ceremony)
  const { certificates, commitments, dealings, keys: shares } = aCeremonyRun(chain.networkId, ceremony)
  return [
    first,
    keys.find(({ kind }) => kind === 'trusteeKey')!,
    chunks[0]!,
    signatures[0]!,
    ballot,
    aDecryption(chain, uuid, 'validator 1'),
    certificates[0]!,
    commitments[0]!,
    dealings[0]!,
    shares[0]!,
    complaintBy(at, 'trustee 1', dealings[1]!, 'trustee 2'),
    evidenceAgainst(chain.networkId, 'validator 1'),
    aMotion(chain, 'validator 1'),
    anApproval(chain, 'validator 2', transactionId(first)),
    ...[aChainOfVersion(4).state, chain.state].flatMap((state) => [
      aStrike({ ...chain, state }, uuid, 'registrar 1', [0, 1]),
      aPaperCount({ ...chain, state }, uuid, 'registrar 1', { ballots: 3, counts: [[1n, 2n]] }),
    ]),
  ]
}

describe('a transaction', () => {
  const all = oneOfEach()
  const networkId = sha256('network')

  it('of every kind is read back as it was written', () => {
    assert.deepEqual(
      all.map(({ kind }) => kind),
      [
        'draft',
        'trusteeKey',
        'rollChunk',
        'rollSignature',
        'ballot',
        'partialDecryption',
        'ceremonyCertificate',
        'ceremonyCommitment',
        'ceremonyDealing',
        'ceremonyKey',
        'ceremonyComplaint',
        'evidence',
        'motion',
        'approval',
        'rollStrike',
        'paperTotals',
        'request',
        'request',
      ],
    )
    for (const transaction of all)
      assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(transaction))), transaction)
  })

  it('has one encoding only: shorter and longer bytes are refused', () => {
    for (const transaction of all) {
      const bytes = encodeTransaction(transaction)
      for (const other of [bytes.slice(0, -1), concat(bytes, Uint8Array.of(0)), bytes.slice(1)]) {
        const decoded = decodeTransaction(other)
        if (decoded.ok) assert.notDeepEqual(decoded.value, transaction)
        else assert.equal(decoded.error.code, 'malformed')
      }
    }
  })

  it('is refused where the kind is unknown, the bytes are too many or a text is not UTF-8', () => {
    for (const first of [0, 15, 255])
      assert.equal(decodeTransaction(Uint8Array.of(first, ...new Uint8Array(100))).ok, false)
    assert.equal(decodeTransaction(new Uint8Array()).ok, false)
    const long = decodeTransaction(new Uint8Array(MAX_TRANSACTION_BYTES + 1).fill(5))
    assert.ok(!long.ok && /at most/.test(long.error.detail))
    const bytes = encodeTransaction(all[3]!)
    const uuid = utf8(aDraft().uuid)
    const at = bytes.length - uuid.length
    assert.deepEqual(bytes.slice(at), uuid)
    const decoded = decodeTransaction(bytes.with(at, 0xff))
    assert.ok(!decoded.ok && /UTF-8/.test(decoded.error.detail))
  })

  it('has an id: of a ballot its Belenios id, of the others the tagged hash of its bytes', () => {
    const ballot = all[4]!
    assert.ok(ballot.kind === 'ballot')
    assert.equal(toHex(transactionId(ballot)), toHex(ballotId(ballot.ballot)))
    for (const transaction of all.filter(({ kind }) => kind !== 'ballot'))
      assert.equal(
        toHex(transactionId(transaction)),
        toHex(sha256(concat(utf8('psephos/transaction-id/1'), encodeTransaction(transaction)))),
      )
  })

  it('is signed under domain tag, network id, kind and body', () => {
    for (const transaction of all) {
      if (!('signature' in transaction)) continue
      const bytes = encodeTransactionForSigning(networkId, transaction)
      const body = encodeTransaction(transaction).slice(65)
      const kind = encodeTransaction(transaction).slice(0, 1)
      assert.equal(toHex(bytes), toHex(concat(utf8('psephos/transaction/1'), networkId, kind, body)))
    }
  })

  it('is signed only with the key of its author', () => {
    const draft = all[0]!
    assert.ok(draft.kind === 'draft')
    const again = signTransaction(networkId, draft, privateKeyOf('administrator 1'))
    assert.ok(again.kind === 'draft')
    assert.ok(
      verifySignature(
        encodeTransactionForSigning(networkId, draft),
        again.signature,
        keyOf('administrator 1'),
      ),
    )
    assert.throws(() => signTransaction(networkId, draft, privateKeyOf('registrar 1')), /author/)
  })
})

describe('a roll that is split', () => {
  it('has full chunks, the last one what is left, in the order of the Belenios list', () => {
    const entries = Array.from({ length: CHUNK_ENTRIES + 1 }, (_, i) => ({
      credential: sha256(`credential ${i}`),
      weight: 1n,
    }))
    const chunks = splitRoll(aDraft().uuid, keyOf('registrar 1'), entries, false)
    assert.deepEqual(
      chunks.map((chunk) => chunk.kind === 'rollChunk' && [chunk.index, chunk.count, chunk.entries.length]),
      [
        [0, 2, CHUNK_ENTRIES],
        [1, 2, 1],
      ],
    )
    const reversed = splitRoll(aDraft().uuid, keyOf('registrar 1'), entries.toReversed(), false)
    assert.deepEqual(reversed, chunks)
  })

  it('has chunks that decode only with whole entries, and with no more than their limit', () => {
    const entries = Array.from({ length: CHUNK_ENTRIES }, (_, i) => ({
      credential: sha256(`credential ${i}`),
      weight: 2n ** 64n - 1n,
    }))
    const [chunk] = splitRoll(aDraft().uuid, keyOf('registrar 1'), entries.slice(0, 1), true)
    const full = { ...chunk!, entries, signature: new Uint8Array(64) }
    const bytes = encodeTransaction(full)
    assert.deepEqual(unwrap(decodeTransaction(bytes)), full)
    const longer = encodeTransaction({ ...full, entries: [...entries, entries[0]!] })
    for (const wrong of [longer, bytes.subarray(0, -1), bytes.subarray(0, -39)])
      assert.ok(!decodeTransaction(wrong).ok)
  })
})

describe('the proofs of a transaction', () => {
  it('hold in every later state for a ballot, but not for each other kind', () => {
    assert.deepEqual([dependsOnState('ballot'), dependsOnState('ticketDecryption')], [false, true])
  })
})

describe('a long question of a draft', () => {
  it('is refused if its pieces are cut at another place', () => {
    const long = { ...ALL_TYPES.find(isLists)!, question: 'x'.repeat(MAX_TEXT_BYTES) }
    const plain = QUESTIONS.toSsz([long]) as [{ answers: Uint8Array[] }]
    assert.deepEqual(QUESTIONS.fromSsz(plain), [long])
    const { answers } = plain[0]
    answers.splice(1, 2, answers[1]!.slice(1), concat(answers[1]!.slice(0, 1), answers[2]!))
    assert.throws(() => QUESTIONS.fromSsz(plain), /only form/)
  })
})
