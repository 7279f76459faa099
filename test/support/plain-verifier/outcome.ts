/**
 * From the ballots that count to the result (specification 4.18 to 4.21; "Rankings and grades", "Factor
 * proofs").
 */
import { hexToBytes } from '@noble/hashes/utils.js'
import type { PlainArchive } from './archive.ts'
import {
  bigEndian,
  demand,
  demandSame,
  type Hex,
  hash,
  hashHex,
  hexOf,
  numberOf,
  reversed,
} from './basics.ts'
import {
  type CiphertextJson,
  ciphertext,
  ciphertextJson,
  combine,
  divide,
  G,
  type LogarithmClaim,
  modQ,
  type PlainCiphertext,
  type PlainPoint,
  type PlainProof,
  point,
  provesOneOf,
  show,
  sumCiphertexts,
  times,
} from './group.ts'
import type { PlainRecord } from './record.ts'
import type { PlainSetupElection, PlainSetupQuestion } from './setup.ts'
import { checkShuffle, type PlainShuffleProof, shuffleBytes } from './shuffle.ts'

type List<T> = readonly T[]
/** Ciphertexts by question, with the rows of lists joined. */
type Tally = List<List<PlainCiphertext>>
type Owned = Readonly<{ owner: number; payload: Hex }>
type Decryption = Readonly<{ decryption_factors: List<List<Hex>>; decryption_proofs: List<List<PlainProof>> }>

export type CountedBallot = Readonly<{ weight: number; ciphertexts: Tally }>
/** For each question the counts, the counts of each list, or each voter's numbers. */
export type PlainResult = List<List<number> | List<List<number>>>
export type OutcomeInputs = Readonly<{
  election: PlainSetupElection
  record: PlainRecord
  archive: PlainArchive
}>

const isShuffled = (question: PlainSetupQuestion): boolean => question.type === 'NonHomomorphic'

/** Cuts the values of a question about lists into its rows. */
function inRows<T>(question: PlainSetupQuestion, values: List<T>): List<T> | List<List<T>> {
  const rest = [...values]
  return question.type === 'Lists' ? question.value.answers.map((row) => rest.splice(0, row.length)) : values
}

function addUp(
  question: PlainSetupQuestion,
  index: number,
  counted: List<CountedBallot>,
): List<PlainCiphertext> {
  if (question.type === 'NonHomomorphic') {
    demand(
      counted.every(({ weight }) => weight === 1),
      'a ranking has a weight',
    )
    const order = ({ alpha, beta }: PlainCiphertext) => reversed(show(alpha)) + reversed(show(beta))
    return counted
      .map(({ ciphertexts }) => ciphertexts[index]![0]!)
      .sort((a, b) => (order(a) < order(b) ? -1 : 1))
  }
  const choices = question.type
    ? question.value.answers.flat()
    : [...(question.blank ? [''] : []), ...question.answers]
  return choices.map((_, choice) =>
    sumCiphertexts(
      counted.map(({ weight, ciphertexts }) => {
        const { alpha, beta } = ciphertexts[index]![choice]!
        return { alpha: times(alpha, weight), beta: times(beta, weight) }
      }),
    ),
  )
}

function checkTally({ election, record, archive }: OutcomeInputs, counted: List<CountedBallot>): Tally {
  const tally = election.questions.map((question, index) => addUp(question, index, counted))
  const json = election.questions.map((question, index) =>
    inRows(question, tally[index]!.map(ciphertextJson)),
  )
  const weight = counted.reduce((all, one) => all + one.weight, 0)
  demandSame(
    archive.read(archive.payloads('EncryptedTally')[0]!),
    { num_tallied: counted.length, total_weight: weight, encrypted_tally: hash(JSON.stringify(json)) },
    'the encrypted tally is not that of the ballots',
  )
  const sums = tally.filter((_, index) => !isShuffled(election.questions[index]!)).flat()
  demandSame(
    [record.voted, record.votedWeight, record.tally[0]],
    [counted.length, weight, sums.map(({ alpha, beta }) => show(alpha) + show(beta)).join('')],
    'the record has another tally than the archive',
  )
  return tally
}

/**
 * Tells whether the owners are distinct, with every mandatory trustee and just as many members as the
 * threshold.
 */
function canDecrypt({ owners, threshold }: PlainSetupElection, acts: List<Owned>): boolean {
  const present = owners.filter((_, place) => acts.some(({ owner }) => owner === place + 1))
  const needed = owners.filter(({ index }) => index === 0).length + threshold
  return (
    acts.length === needed &&
    present.length === needed &&
    present.filter(({ index }) => index > 0).length === threshold
  )
}

function checkShuffles({ election, record, archive }: OutcomeInputs, tally: Tally): Tally {
  const shuffled = election.questions.flatMap((question, index) => (isShuffled(question) ? [index] : []))
  const acts = archive.payloads('Shuffle').map((name) => archive.read<Owned>(name))
  demand(
    shuffled.length === 0 ? acts.length === 0 : canDecrypt(election, acts),
    'other trustees must shuffle',
  )
  const current = [...tally]
  const published = acts.map(({ owner, payload }) => {
    const { ciphertexts, proofs } = archive.read<{
      ciphertexts: CiphertextJson[][]
      proofs: PlainShuffleProof[]
    }>(payload)
    const parts = shuffled.map((index, i) => {
      const after = ciphertexts[i]!.map(ciphertext)
      checkShuffle(election, current[index]!, after, proofs[i]!)
      current[index] = after
      return shuffleBytes(ciphertexts[i]!, proofs[i]!)
    })
    return [owner, hashHex(parts.join(''))]
  })
  const certified = record.mixing[0]?.shuffles.map((shuffle) => [shuffle.owner, shuffle.hash])
  demandSame(published, certified ?? [], 'the record has other shuffles than the archive')
  return current
}

const decrypts = (key: PlainPoint, alpha: PlainPoint, factor: PlainPoint): LogarithmClaim => [
  [G, key],
  [alpha, factor],
]

function provesFactors(
  fingerprint: string,
  key: PlainPoint,
  tally: Tally,
  factors: List<PlainPoint>,
  proof: Hex,
): boolean {
  const alphas = tally.flat().map(({ alpha }) => alpha)
  const head = `factors|${fingerprint}|${show(key)}|${tally.map(({ length }) => length).join(',')}|`
  const digest = hashHex(hexOf(head) + [...alphas, ...factors].map(show).join(''))
  const weights = alphas.map((_, i) => {
    const both = hash(`factor-weights|${digest}|${Math.floor(i / 2)}`)
    return numberOf(i % 2 === 0 ? both.slice(0, 32) : both.slice(32))
  })
  const claim = decrypts(key, combine(alphas, weights), combine(factors, weights))
  const [challenge, response] = [`${numberOf(proof.slice(0, 64))}`, `${numberOf(proof.slice(64))}`]
  return provesOneOf(`factor-proof|${digest}`, [claim], [{ challenge, response }])
}

function checkDecryption(
  { election, record, archive }: OutcomeInputs,
  tally: Tally,
  { owner, payload }: Owned,
): PlainPoint[] {
  const { key } = election.owners[owner - 1]!
  const { decryption_factors, decryption_proofs } = archive.read<Decryption>(payload)
  const [factors, proofs, all] = [
    decryption_factors.flat(2).map(point),
    decryption_proofs.flat(2),
    tally.flat(),
  ]
  demand(factors.length === all.length && proofs.length === all.length, 'a decryption does not fit the tally')
  const prefix = `decrypt|${election.fingerprint}|${show(key)}`
  demand(
    all.every(({ alpha }, i) => provesOneOf(prefix, [decrypts(key, alpha, factors[i]!)], [proofs[i]!])),
    `the decryption of trustee ${owner} has a false Belenios proof`,
  )
  const kept = record.safeguards[0]!.factorProofs.find((each) => each.owner === owner)
  demand(kept, `the decryption of trustee ${owner} has no factor proof`)
  demand(
    provesFactors(election.fingerprint, key, tally, factors, kept.proof),
    `the decryption of trustee ${owner} has a false factor proof`,
  )
  return factors
}

function decrypt(inputs: OutcomeInputs, tally: Tally): PlainPoint[] {
  const acts = inputs.archive.payloads('PartialDecryption').map((name) => inputs.archive.read<Owned>(name))
  demand(canDecrypt(inputs.election, acts), 'other trustees must decrypt')
  const factors = acts.map((act) => checkDecryption(inputs, tally, act))
  const indices = acts.map(({ owner }) => BigInt(inputs.election.owners[owner - 1]!.index))
  // Lagrange's coefficients. With the index 0, a mandatory trustee gets 1.
  const weights = indices.map((own) =>
    indices.filter((k) => k !== 0n && k !== own).reduce((all, k) => modQ(all * divide(k, k - own)), 1n),
  )
  const masks = tally.flat().map((_, i) => factors.map((ofOne) => ofOne[i]!))
  return tally.flat().map(({ beta }, i) => beta.subtract(combine(masks[i]!, weights)))
}

/** Belenios' `to_ints`: the lowest bytes above 14 bits of padding. */
const numbersIn = (value: PlainPoint, count: number): number[] => [
  ...hexToBytes(bigEndian(BigInt.asUintN(8 * count, numberOf(show(value)) >> 14n), count)),
]

/** Returns the ids of the `mixingPiece` transactions that hold the votes ("Large counts"). */
function piecesOfVotes(uuid: string, votes: Hex): Hex[] {
  const little = (value: number, length: number) => reversed(bigEndian(value, length))
  return (votes.match(/.{1,491520}/g) ?? []).map((content, index) => {
    const fixed = little(16, 4) + little(0, 2 + 4) + little(index, 2) + little(16 + uuid.length, 4)
    return hashHex(hexOf('psephos/transaction-id/1') + bigEndian(32, 1) + fixed + hexOf(uuid) + content)
  })
}

/** Checks the tally, the shuffles and the decryptions, and returns the result that they prove. */
export function checkOutcome(inputs: OutcomeInputs, counted: List<CountedBallot>): PlainResult {
  const { election, record, archive } = inputs
  const tally = checkShuffles(inputs, checkTally(inputs, counted))
  const plain = decrypt(inputs, tally)
  const stated = archive.read<{ result: PlainResult }>(archive.payloads('Result')[0]!).result
  const result = election.questions.map((question, index) => {
    const points = plain.splice(0, tally[index]!.length)
    if (question.type === 'NonHomomorphic')
      return points.map((each) => numbersIn(each, question.value.answers.length))
    const counts = stated[index]!.flat()
    const isCount = (count: number, i: number) =>
      Number.isSafeInteger(count) && count >= 0 && points[i]?.equals(times(G, count))
    demand(counts.length === points.length && counts.every(isCount), 'the result is not the decrypted tally')
    return inRows(question, counts)
  })
  demandSame(stated, result, 'the result is not the decrypted tally')
  const counts = election.questions.map((question, index) =>
    isShuffled(question) ? [] : result[index]!.flat(),
  )
  const votes = election.questions.flatMap((question, index) =>
    isShuffled(question) ? result[index]!.flat() : [],
  )
  const bytes = votes.map((value) => bigEndian(value, 1)).join('')
  const pieces = record.review?.[0]?.accepted.at(-1)?.outcome[0]?.pieces
  demandSame(
    [record.result[0], pieces ?? record.mixing[0]?.votes[0] ?? ''],
    [counts, pieces ? piecesOfVotes(record.draft.uuid, bytes) : bytes],
    'the record has another result than the archive',
  )
  return result
}
