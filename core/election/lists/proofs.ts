/**
 * Defines what each proof in an answer to a `Lists` question claims, and which text it hashes (specification
 * 4.11.3, 4.14, 4.15). The prover and the verifier share this code. An answer has one ciphertext for each
 * list and each candidate. It encrypts 1 if the voter chose that list or candidate.
 *
 * An answer's `CiphertextGroup` holds the ciphertexts of all lists, then the ciphertexts of all candidates,
 * and finally a neutral ciphertext. With this order, every sum covers a contiguous range. If a list has no
 * candidates, the neutral ciphertext serves as the sum of its candidates.
 */

import { sumOf } from '../../base/collections.ts'
import type { CiphertextEquation, CiphertextGroup, EncodedPair } from '../../crypto/arithmetic.ts'
import { encodePoint, IDENTITY } from '../../crypto/group.ts'
import { buildIntervalPrefix, buildS } from '../homomorphic/proofs.ts'
import type { ListsAnswer } from '../question-types.ts'
import { range } from '../range.ts'
import type { Proof } from '../types.ts'

/**
 * The statement that one proof makes: one of these branches is true. `of` is the index of a ciphertext or a
 * sum in the answer's `CiphertextGroup`.
 */
export interface ListsStatement {
  readonly proof: 'individual' | 'overall' | 'list'
  /**
   * `list` is the index of the list. `candidate` is 0 for the list itself, and 1, 2, ... for its candidates.
   */
  readonly list?: number
  readonly candidate?: number
  readonly branches: readonly { readonly of: number; readonly value: number }[]
}

/** The layout of an answer's ciphertexts, sums and statements in its `CiphertextGroup`. */
export interface ListsLayout {
  /** The index of each ciphertext in the `CiphertextGroup`, list by list. */
  readonly places: readonly (readonly number[])[]
  readonly sums: readonly (readonly [from: number, to: number])[]
  /**
   * Indexes into `sums`. `chosenLists` points to the sum that counts the chosen lists, and `chosenCandidates`
   * to the sum that counts the chosen candidates.
   */
  readonly chosenLists: number
  readonly chosenCandidates: number
  readonly statements: readonly ListsStatement[]
}

export function layOutLists(lengths: readonly number[]): ListsLayout {
  const lists = lengths.length
  const count = sumOf(lengths)
  let next = lists
  const ranges = lengths.map((length): readonly [number, number] => {
    const from = next
    next += length - 1
    return [from, next]
  })
  const places = ranges.map(([from, to], list) => [list, ...range(from, to)])

  const sums = [
    [0, lists] as const,
    ...ranges.map(([from, to]) => (from < to ? ([from, to] as const) : ([count, count + 1] as const))),
    [lists, count + 1] as const,
  ]
  const sumAt = (index: number): number => count + 1 + index

  const individual = places.flatMap((row, list) =>
    row.map((of, candidate): ListsStatement => {
      return { proof: 'individual', list, candidate, branches: [0, 1].map((value) => ({ of, value })) }
    }),
  )
  // The list is chosen (L_i = 1), or none of its candidates is (4.14).
  const perList = lengths.map((_, list): ListsStatement => {
    const branches = [
      { of: list, value: 1 },
      { of: sumAt(1 + list), value: 0 },
    ]
    return { proof: 'list', list, branches }
  })
  const overall: ListsStatement = { proof: 'overall', branches: [{ of: sumAt(0), value: 1 }] }
  const statements = [...individual, overall, ...perList]
  return { places, sums, chosenLists: 0, chosenCandidates: sums.length - 1, statements }
}

/** Builds the ciphertexts, sums and equations of an answer. The answer must have passed the shape check. */
export function buildListsGroup(answer: ListsAnswer, layout: ListsLayout): CiphertextGroup {
  const neutral = encodePoint(IDENTITY)
  const ciphertexts: EncodedPair[] = []
  for (const [list, row] of answer.choices.entries())
    for (const [i, ciphertext] of row.entries()) ciphertexts[layout.places[list]![i]!] = ciphertext

  const proofs = listListsProofs(answer)
  const equations = layout.statements.flatMap(({ branches }, index) =>
    branches.map((branch, i): CiphertextEquation => ({ ...branch, ...proofs[index]![i]! })),
  )

  return {
    ciphertexts: [...ciphertexts, { alpha: neutral, beta: neutral }],
    sums: layout.sums,
    equations,
  }
}

/** Returns the proofs in the order of the statements. */
export function listListsProofs(answer: ListsAnswer): readonly (readonly Proof[])[] {
  return [...answer.individualProofs.flat(), [answer.overallProof], ...answer.listProofs]
}

/**
 * Returns the prefix of each statement's hashed text, in order. `ciphertexts` holds the text of each
 * ciphertext. `chosenLists` is the text of the encrypted sum that counts the chosen lists.
 */
export function buildListsPrefixes(
  { statements }: ListsLayout,
  s0: string,
  ciphertexts: readonly (readonly string[])[],
  chosenLists: string,
): readonly string[] {
  const s = buildS(s0, ciphertexts.flat())
  return statements.map(({ proof, list = 0, candidate = 0 }) => {
    if (proof === 'individual') return buildIntervalPrefix(s0, ciphertexts[list]![candidate]!)
    return proof === 'overall' ? buildIntervalPrefix(s, chosenLists) : `lproof|${s}|`
  })
}

/** Returns the prefix of the hashed text for the proof that at least one candidate is chosen. */
export function buildNonzeroPrefix(s0: string, ciphertexts: readonly (readonly string[])[]): string {
  return `nonzero|${buildS(s0, ciphertexts.flat())}|`
}
