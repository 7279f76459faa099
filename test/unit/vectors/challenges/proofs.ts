/**
 * The challenges of proofs. If prover and verifier share a function for the hashed text, its text is the
 * output.
 */

import { bigEndian, concat, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256Hex } from '../../../../core/base/sha256.ts'
import { encodePoint, GENERATOR, modOrder, multiply, type Point } from '../../../../core/crypto/group.ts'
import { deriveShortWeights } from '../../../../core/crypto/hash.ts'
import { deriveSubsetLabels } from '../../../../core/crypto/kernel/kernel-bulk.ts'
import { drawWeights } from '../../../../core/crypto/weights.ts'
import { signAnyBallot } from '../../../../core/election/ballots/create-ballot.ts'
import { signReplacement } from '../../../../core/election/ballots/replacement.ts'
import { computeChallenge } from '../../../../core/election/budgets/limit-statement.ts'
import { createComplaint } from '../../../../core/election/dkg/complaint.ts'
import { createMemberKey } from '../../../../core/election/dkg/member-key.ts'
import {
  writeCertificate,
  writeCoefficients,
  writeSeenCertificates,
} from '../../../../core/election/dkg/messages.ts'
import { sendMessage } from '../../../../core/election/dkg/share.ts'
import { createTrusteeKey } from '../../../../core/election/dkg/trustee-keys.ts'
import { buildProofPrefixes, buildS0 } from '../../../../core/election/homomorphic/proofs.ts'
import {
  buildListsPrefixes,
  buildNonzeroPrefix,
  layOutLists,
} from '../../../../core/election/lists/proofs.ts'
import { decodeLongDecryption, encodeLongDecryption } from '../../../../core/election/mixnet/bytes.ts'
import { deriveChallenge, deriveChallenges } from '../../../../core/election/mixnet/challenges.ts'
import { getGenerators } from '../../../../core/election/mixnet/generators.ts'
import { decryptionSeed } from '../../../../core/election/mixnet/proved-decryption.ts'
import { scalarWords, wordAt } from '../../../../core/election/mixnet/record-list.ts'
import { flatRow } from '../../../../core/election/mixnet/rows.ts'
import { weightsSeed } from '../../../../core/election/mixnet/verify-shuffle.ts'
import { encodeRow } from '../../../../core/election/numbers/tally.ts'
import { buildNumbersPrefix } from '../../../../core/election/numbers/verify.ts'
import { proveFactors } from '../../../../core/election/proofs/factor-proof.ts'
import { signMessage } from '../../../../core/election/proofs/schnorr.ts'
import type { AnyElection } from '../../../../core/election/question-types.ts'
import { createPartialDecryption } from '../../../../core/election/tally/partial-decryption.ts'
import type { EncryptedTally } from '../../../../core/election/types.ts'
import { createEnrolment } from '../../../../core/election/voters/enrolment.ts'
import { createPaperCode } from '../../../../core/election/voters/paper-code.ts'
import {
  createTicketDecryption,
  verifyTicketDecryption,
} from '../../../../core/ledger/tickets/ticket-proofs.ts'
import { aQuestion } from '../../../support/election/builders.ts'
import { aFalseDecryption } from '../../../support/election/false-factors.ts'
import { type ChallengeInputs, type ChallengeRow, sameRandom } from './inputs.ts'

const ANY_POINT = encodePoint(GENERATOR)
const ANY_PROOF = { challenge: 1n, response: 1n }

const s0 = (the: ChallengeInputs): string => buildS0(the.text('fingerprint'), the.text('credential'))
const tallyOf = (alpha: Point, beta = GENERATOR): EncryptedTally => ({ ciphertexts: [[{ alpha, beta }]] })
const challengeIn = (proof: Uint8Array): string => toHex(proof.subarray(0, 32))

/**
 * The text of the proof with this index in an answer with one choice, and a blank one before it if `blank`.
 */
function answerText(the: ChallengeInputs, blank: boolean, index: number, sum = (): string => ''): string {
  const ciphertexts = [...(blank ? ['blank'] : []), the.text('ciphertexts')]
  return buildProofPrefixes(aQuestion({ blank }), s0(the), ciphertexts, sum)[index]!
}

const before = (the: ChallengeInputs): Uint8Array => flatRow([the.ciphertext('before')])

/** The record of a shuffle of one ciphertext. */
function shuffled(
  the: ChallengeInputs,
  cHat: Uint8Array = ANY_POINT,
  tHat: Uint8Array = ANY_POINT,
): Uint8Array {
  return concat(flatRow([the.ciphertext('after')]), the.encoded('c'), cHat, tHat, scalarWords([0n, 0n]))
}

function factorProof(the: ChallengeInputs, key: bigint, random = sameRandom()): Uint8Array {
  const ciphertexts = [{ alpha: the.point('alphas'), beta: GENERATOR }]
  const inRows = <T>(row: readonly T[]): readonly (readonly T[])[] =>
    the.either('lengths', [row, []], [[], row])
  const tally = { ciphertexts: inRows(ciphertexts) }
  return proveFactors(
    { fingerprint: the.text('fingerprint') },
    tally,
    inRows([the.encoded('factors')]),
    key,
    random,
  )
}

/**
 * The challenge of a decryption of tickets, and whether it verifies. Other factors come with the forgery that
 * Belenios accepts.
 */
function ticketDecryption(the: ChallengeInputs): unknown {
  const exchange = { fingerprint: the.text('fingerprint') } as AnyElection
  const [key, tally] = [the.scalar('key'), tallyOf(GENERATOR, the.point('ciphertexts'))]
  const ciphertexts = flatRow(encodeRow(tally.ciphertexts[0]!))
  const right = createTicketDecryption(exchange, ciphertexts, key, sameRandom())
  const { factors, proofs } = unwrap(decodeLongDecryption(right, [1]))
  const fingerprint = `${exchange.fingerprint}|tickets|${sha256Hex(concat(ciphertexts, ...factors.flat()))}`
  const forged = encodeLongDecryption(aFalseDecryption({ fingerprint }, tally, key, sameRandom()))
  const sent = the.either('factors', right, forged)
  return [
    proofs[0]![0]!.challenge,
    verifyTicketDecryption(exchange, multiply(GENERATOR, key), ciphertexts, sent).ok,
  ]
}

export const PROOFS: Readonly<Record<string, ChallengeRow>> = {
  'a choice is 0 or 1': (the) => answerText(the, false, 0),
  'the number of choices': (the) => answerText(the, false, 1, () => the.text('sum')),
  'blank, or an allowed number': (the) => answerText(the, true, 2),
  'not blank, or nothing chosen': (the) => answerText(the, true, 3),
  'one list is chosen': (the) =>
    buildListsPrefixes(layOutLists([1]), s0(the), [[the.text('ciphertexts')]], the.text('sum'))[1],
  'no candidate of another list': (the) =>
    buildListsPrefixes(layOutLists([1]), s0(the), [[the.text('ciphertexts')]], '')[2],
  'a candidate is chosen': (the) => buildNonzeroPrefix(s0(the), [[the.text('ciphertexts')]]),
  'a ranking, grades or a ticket': (the) =>
    buildNumbersPrefix(the.point('election key'), s0(the), the.ciphertext('ciphertext')),
  'the signature of a ballot': (the) => {
    const secret = the.scalar('credential')
    const unsigned = {
      uuid: the.either('uuid', 'TheBridgeVote27', 'TheBridgeVote28'),
      electionHash: the.bytes('fingerprint'),
      credential: encodePoint(multiply(GENERATOR, secret)),
      answers: [
        { choices: the.ciphertext('ciphertexts'), proof: { challenge: 1n, response: the.scalar('proofs') } },
      ],
    }
    return signAnyBallot(unsigned, secret, sameRandom()).signature.challenge
  },
  'a replacement': (the) => {
    const signature = { challenge: 1n, response: the.scalar('ballot') }
    const about = {
      uuid: 'TheBridgeVote27',
      electionHash: new Uint8Array(32),
      credential: the.encoded('credential'),
    }
    const ballot = { ...about, answers: [], signature }
    return signReplacement(ballot, the.bytes('replaced ballot'), 1n, sameRandom()).signature.subarray(0, 32)
  },
  'a limit proof': (the) => {
    const limit = { question: 0, weights: [1n], min: 0n, max: BigInt(the.number('limits')), digits: [] }
    const ballot = { id: the.bytes('ballot'), credential: the.encoded('credential') }
    return computeChallenge(the.text('fingerprint'), [limit], ballot, the.encoded('its points'))
  },
  "a trustee's key": (the) => createTrusteeKey(the.scalar('key'), sameRandom()).proof.challenge,
  'a certificate': (the) => {
    const keys = { verification: the.point('verification key'), encryption: the.point('encryption key') }
    const context = { size: 3 + the.number('size'), threshold: the.number('threshold') }
    return signMessage(1n, writeCertificate(context, the.number('index'), keys), sameRandom()).challenge
  },
  'the coefficients of a dealer': (the) => writeCoefficients([the.point('coefficients')]),
  'the certificates that a dealer saw': (the) =>
    writeSeenCertificates(
      [{ message: the.text('certificates'), signature: ANY_PROOF }],
      [the.point('coefficients')],
    ),
  'a share': (the) => sendMessage(1n, the.point('recipient'), the.text('share'), sameRandom()).data,
  "a member's key": (the) => createMemberKey(1n, the.scalar('key'), sameRandom()).signature?.challenge,
  'a complaint': (the) => {
    const share = { alpha: the.point('alpha'), beta: the.point('beta'), data: the.bytes('data') }
    return createComplaint(the.scalar('key'), share, sameRandom()).proof.challenge
  },
  'the generators of a shuffle': (the) => wordAt(getGenerators(4).points, the.number('index')),
  'the first challenges of a shuffle': (the) => {
    const election = { fingerprint: the.text('fingerprint'), publicKey: GENERATOR }
    const row = { head: new Uint8Array(), records: shuffled(the) }
    return deriveChallenges(election, before(the), row)([0, 4])[the.number('index')]
  },
  'the last challenge of a shuffle': (the) => {
    const election = { fingerprint: the.text('fingerprint'), publicKey: the.point('election key') }
    const head = concat(...['t1', 't2', 't3', 't41', 't42'].map((name) => the.encoded(name)))
    return deriveChallenge(election, before(the), {
      head,
      records: shuffled(the, the.encoded('c^'), the.encoded('t^')),
    })
  },
  'the weights of a shuffle': (the) => {
    const afterPoints = (...names: string[]): Uint8Array =>
      concat(...Array(5).fill(ANY_POINT), scalarWords(names.map((name) => the.scalar(name))))
    const row = { head: afterPoints('s1', 's2', 's3', 's4'), records: afterPoints('s^', "s'") }
    return deriveShortWeights(weightsSeed(the.scalar('last challenge'), row), the.number('index'), 1)
  },
  'the weights of a decryption': (the) => {
    const points = ['factors', 'A', 'B'].map((name) => the.encoded(name))
    const seed = decryptionSeed(the.text('digest'), concat(...points, scalarWords([the.scalar('responses')])))
    return deriveShortWeights(seed, the.number('index'), 1)
  },
  'the subsets of a subgroup check': (the) => deriveSubsetLabels(flatRow([the.ciphertext('points')])),
  "Belenios' decryption": (the) =>
    createPartialDecryption(
      { fingerprint: the.text('fingerprint') },
      tallyOf(GENERATOR),
      the.scalar('key'),
      sameRandom(),
    ).proofs[0]![0]!.challenge,
  'a factor proof': (the) => challengeIn(factorProof(the, the.scalar('key'))),
  'the nonce of a factor proof': (the) => {
    const key = the.scalar('key')
    const proof = factorProof(the, key, the.random('randomness'))
    return modOrder(bigEndian(proof.subarray(32)) + key * bigEndian(proof.subarray(0, 32)))
  },
  'a decryption of tickets': ticketDecryption,
  'an enrolment, or a ticket of a log-in': (the) =>
    challengeIn(
      createEnrolment(the.text('uuid'), the.text('name'), the.credential('credential'), sameRandom()).proof,
    ),
  'a paper code': (the) =>
    challengeIn(
      createPaperCode(the.text('uuid'), the.text('station'), the.credential('credential'), sameRandom())
        .proof,
    ),
  'the weights of a batch of ballots': (the) => drawWeights(the.random('randomness'), 1),
}
