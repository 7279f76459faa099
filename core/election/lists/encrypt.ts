/**
 * Encrypts the answer to a `Lists` question, and proves that the answer is allowed (specification 4.11.2).
 */
import { fromHex } from '../../base/index.ts'
import {
  eighthOf,
  GENERATOR,
  hashToScalar,
  modOrder,
  multiplySecrets,
  octupled,
  POINT_BYTES,
  type Point,
  pointsToHex,
  type Random,
  randomScalar,
  type SecretSum,
} from '../../crypto/index.ts'
import { type EncryptionSecret, encryptionOf, sumOfSecrets } from '../ballots/elgamal.ts'
import { byList } from '../formats/rows.ts'
import { draftDisjunction } from '../proofs/disjunction.ts'
import type { ListsAnswer, ListsQuestion, NonzeroProof } from '../question-types.ts'
import type { EncodedCiphertext } from '../types.ts'
import { listsLayout, listsTexts, nonzeroText } from './proofs.ts'

/** Says why an answer is not allowed; undefined if the answer is allowed. */
export function listsError({ answers }: ListsQuestion, answer: readonly number[]): string | undefined {
  const choices = answers.flat().length
  if (answer.length !== choices) return `${answer.length} numbers for ${choices} lists and candidates`
  if (!answer.every((value) => value === 0 || value === 1)) return 'every list and candidate is 0 or 1'
  const lists = byList(answers, answer)
  const chosen = lists.filter(([own]) => own === 1)
  if (chosen.length !== 1) return `${chosen.length} lists chosen, exactly one is allowed`
  if (lists.some(([own, ...candidates]) => own === 0 && candidates.includes(1)))
    return 'a candidate of another list than the chosen one'
  return chosen[0]!.includes(1, 1) ? undefined : 'no candidate chosen, at least one of the list is needed'
}

const NEUTRAL: EncryptionSecret = { randomness: 0n, plaintext: 0 }

/**
 * Encrypts 0 or 1 for each list and candidate. One call of `multiplySecrets` computes the points of all
 * ciphertexts and proofs.
 */
export function encryptLists(
  key: Point,
  s0: string,
  lists: readonly (readonly number[])[],
  random: Random,
): ListsAnswer {
  const layout = listsLayout(lists.map((row) => row.length))
  const secrets = lists.map((row) =>
    row.map((plaintext): EncryptionSecret => ({ plaintext, randomness: randomScalar(random) })),
  )
  const group = [...secrets.map(([own]) => own!), ...secrets.flatMap((row) => row.slice(1)), NEUTRAL]
  const sums = layout.sums.map(([from, to]) => sumOfSecrets(group.slice(from, to)))
  const all = [...group, ...sums]
  const drafts = layout.statements.map(({ branches }) => {
    const witnesses = branches.map(({ of, value }) => ({ ...all[of]!, value }))
    const truth = witnesses.findIndex(({ plaintext, value }) => plaintext === value)
    return draftDisjunction(key, witnesses, truth, random)
  })
  const nonzero = draftNonzero(key, sums[layout.chosenCandidates]!, random)
  const encryptions = secrets.flat().flatMap((secret) => encryptionOf(key, secret))
  const points = multiplySecrets([
    ...encryptions,
    ...drafts.flatMap(({ eighths }) => eighths),
    ...nonzero.eighths,
  ]).map(octupled)
  const texts = pointsToHex(points)
  let next = 0
  const taken = (count: number): string => {
    next += count
    return texts.slice(next - count, next).join(',')
  }
  const ciphertexts = secrets.map((row) => row.map(() => taken(2)))
  const before = listsTexts(layout, s0, ciphertexts, chosenListsText(points, lists))
  const proofs = drafts.map(({ eighths, complete }, i) => complete(before[i]! + taken(eighths.length)))
  const count = lists.flat().length
  return {
    choices: ciphertexts.map((row) => row.map(encodedCiphertext)),
    individualProofs: byList(lists, proofs.slice(0, count)),
    overallProof: proofs[count]![0]!,
    listProofs: proofs.slice(count + 1),
    nonzeroProof: nonzero.complete(nonzeroText(s0, ciphertexts), taken(nonzero.eighths.length)),
  }
}

/** Parses a ciphertext from its text `alpha,beta`. */
function encodedCiphertext(text: string): EncodedCiphertext {
  const [alpha, beta] = text.split(',').map((half) => fromHex(half)!)
  return { alpha: alpha!, beta: beta! }
}

/**
 * Adds up the ciphertexts that say whether each list is chosen, leaving out those of the candidates. Returns
 * the sum as text. `points` begins with the ciphertexts of all lists and candidates.
 */
function chosenListsText(points: readonly Point[], lists: readonly (readonly number[])[]): string {
  let next = 0
  const starts = lists.map(({ length }) => {
    next += length
    return next - length
  })
  const sum = (half: 0 | 1): Point => starts.map((at) => points[2 * at + half]!).reduce((a, b) => a.add(b))
  return pointsToHex([sum(0), sum(1)]).join(',')
}

/**
 * Prepares the proof that a ciphertext (alpha, beta) does not encrypt 0, without revealing its plaintext.
 *
 * The prover knows the ciphertext's randomness r and plaintext m, so it can compute all three commitments
 * from the generator g and the key y alone:
 *
 *   beta^s y^(-sr) = g^(ms)
 *   alpha^w1 g^w2  = g^(r w1 + w2)
 *   beta^w1 y^w2   = y^(r w1 + w2) g^(m w1)
 */
function draftNonzero(
  key: Point,
  { randomness, plaintext }: EncryptionSecret,
  random: Random,
): {
  readonly eighths: readonly SecretSum[]
  readonly complete: (text: string, commitments: string) => NonzeroProof
} {
  const [s, w1, w2] = [0, 0, 0].map(() => randomScalar(random)) as [bigint, bigint, bigint]
  const both = eighthOf(modOrder(randomness * w1 + w2))
  const times = (scalar: bigint): bigint => eighthOf(modOrder(scalar * BigInt(plaintext)))
  return {
    eighths: [
      [[GENERATOR, times(s)]],
      [[GENERATOR, both]],
      [
        [key, both],
        [GENERATOR, times(w1)],
      ],
    ],
    complete: (text, commitments) => {
      const challenge = hashToScalar(text + commitments)
      const response = [modOrder(w1 - s * challenge), modOrder(w2 + s * randomness * challenge)] as const
      return { commitment: fromHex(commitments.slice(0, 2 * POINT_BYTES))!, challenge, response }
    },
  }
}
