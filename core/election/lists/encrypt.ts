/**
 * Encrypts the answer to a `Lists` question, and proves that the answer is allowed (specification 4.11.3).
 */
import { fromHex } from '../../base/bytes.ts'
import { eighthOf, octupled } from '../../crypto/eighths.ts'
import { GENERATOR, modOrder, POINT_BYTES, type Point, pointsToHex } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import {
  addSecrets,
  draftCiphertext,
  type EncryptionSecret,
  encodeCiphertextText,
  formatProduct,
} from '../ballots/elgamal.ts'
import { byList } from '../formats/rows.ts'
import { draftDisjunction } from '../proofs/disjunction.ts'
import type { ListsAnswer, ListsQuestion, NonzeroProof } from '../question-types.ts'
import { buildListsPrefixes, buildNonzeroPrefix, layOutLists } from './proofs.ts'

/** Says why an answer is not allowed; undefined if the answer is allowed. */
export function findListsError({ answers }: ListsQuestion, answer: readonly number[]): string | undefined {
  const choices = answers.flat().length
  if (answer.length !== choices) return `${answer.length} numbers for ${choices} lists and candidates`
  if (!answer.every((value) => value === 0 || value === 1)) return 'every list and candidate is 0 or 1'

  const lists = byList(answers, answer)
  const chosen = lists.filter(([isChosen]) => isChosen === 1)
  if (chosen.length !== 1) return `${chosen.length} lists chosen, exactly one is allowed`
  if (lists.some(([isChosen, ...candidates]) => isChosen === 0 && candidates.includes(1)))
    return 'a candidate of another list than the chosen one'
  return chosen[0]!.includes(1, 1) ? undefined : 'no candidate chosen, at least one of the list is needed'
}

const NEUTRAL: EncryptionSecret = { r: 0n, m: 0 }

/**
 * Encrypts 0 or 1 for each list and candidate. One call of `multiplySecrets` computes the points of all
 * ciphertexts and proofs.
 */
export function encryptLists(
  y: Point,
  s0: string,
  lists: readonly (readonly number[])[],
  random: Random,
): ListsAnswer {
  const layout = layOutLists(lists.map((row) => row.length))
  const secrets = lists.map((row) => row.map((m): EncryptionSecret => ({ m, r: randomScalar(random) })))
  const group = [...secrets.map(([list]) => list!), ...secrets.flatMap((row) => row.slice(1)), NEUTRAL]
  const sums = layout.sums.map(([from, to]) => addSecrets(group.slice(from, to)))

  const witnesses = [...group, ...sums]
  const drafts = layout.statements.map(({ branches }) =>
    draftDisjunction(
      y,
      branches.map(({ of, value }) => ({ ...witnesses[of]!, value })),
      random,
    ),
  )
  const nonzero = draftNonzero(y, sums[layout.chosenCandidates]!, random)

  // The points are alpha and beta of each list and candidate, and then the commitments of each proof.
  const flatSecrets = secrets.flat()
  const points = multiplySecrets([
    ...flatSecrets.flatMap((secret) => draftCiphertext(y, secret)),
    ...drafts.flatMap(({ eighths }) => eighths),
    ...nonzero.eighths,
  ]).map(octupled)
  const texts = [...pointsToHex(points)]
  const takeTexts = (count: number): string => texts.splice(0, count).join(',')

  const ciphertexts = secrets.map((row) => row.map(() => takeTexts(2)))
  const listIndexes = secrets.map(([list]) => flatSecrets.indexOf(list!))
  const prefixes = buildListsPrefixes(layout, s0, ciphertexts, formatProduct(points, listIndexes))
  const proofs = drafts.map(({ eighths, complete }, i) => complete(prefixes[i]! + takeTexts(eighths.length)))

  const count = flatSecrets.length
  return {
    choices: ciphertexts.map((row) => row.map(encodeCiphertextText)),
    individualProofs: byList(lists, proofs.slice(0, count)),
    overallProof: proofs[count]![0]!,
    listProofs: proofs.slice(count + 1),
    nonzeroProof: nonzero.complete(buildNonzeroPrefix(s0, ciphertexts), takeTexts(nonzero.eighths.length)),
  }
}

/**
 * Prepares the proof that a ciphertext (alpha, beta) does not encrypt 0, without revealing its plaintext
 * (4.15).
 *
 * The prover knows the ciphertext's randomness r and plaintext m, so it can compute all three commitments
 * from the generator g and the key y alone. With e = r w1 + w2:
 *
 *   A0 = beta^s y^(-sr) = g^(ms)
 *   A1 = alpha^w1 g^w2  = g^e
 *   A2 = beta^w1 y^w2   = y^e g^(m w1)
 */
function draftNonzero(
  y: Point,
  { r, m }: EncryptionSecret,
  random: Random,
): {
  readonly eighths: readonly SecretSum[]
  readonly complete: (prefix: string, commitments: string) => NonzeroProof
} {
  const s = randomScalar(random)
  const w1 = randomScalar(random)
  const w2 = randomScalar(random)
  const e = modOrder(r * w1 + w2)

  return {
    eighths: [
      [[GENERATOR, eighthOf(modOrder(BigInt(m) * s))]],
      ...draftCiphertext(y, { r: e, m: modOrder(BigInt(m) * w1) }),
    ],
    complete: (prefix, commitments) => {
      const c = hashToScalar(prefix + commitments)
      const response = [modOrder(w1 - s * c), modOrder(w2 + s * r * c)] as const
      return { commitment: fromHex(commitments.slice(0, 2 * POINT_BYTES))!, challenge: c, response }
    },
  }
}
