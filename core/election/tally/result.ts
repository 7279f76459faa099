/**
 * Computes the result of an election (specification 4.21). For each ciphertext, the trustees' factors combine
 * to F, and beta / F = g^m. The vote count m is that point's discrete logarithm. Rankings and grades are read
 * directly from the point beta / F instead.
 *
 * F is the product of a sub-factor for each item in the list of trustees. A `Single` trustee's factor is used
 * as it is, like that of a group of one. For a threshold group (`Pedersen`), the sub-factor is the product of
 * factor_delta^lambda_delta over a set I of `threshold` = t + 1 members delta. This code picks the
 * lowest-numbered members who have decrypted, but any other choice would give the same product.
 */
import { invert } from '@noble/curves/abstract/modular.js'
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { modOrder, ORDER, type Point } from '../../crypto/group.ts'
import { arithmetic } from '../../crypto/points.ts'
import { decodeJson, objectShape, type Shape } from '../formats/json.ts'
import { naturalShape } from '../formats/json-values.ts'
import { byList, tableShape } from '../formats/rows.ts'
import type { AnyResult, DecryptedValue } from '../formats/tally-json.ts'
import { MAX_CHOICES, MAX_TOTAL_WEIGHT } from '../limits.ts'
import { extractNumbers } from '../numbers/points.ts'
import { type AnyQuestion, isNumbers } from '../question-types.ts'
import { range } from '../range.ts'
import type { Counts, EncryptedTally, PartialDecryption, TrusteeKind } from '../types.ts'

/** A VERIFIED partial decryption, with the number of the trustee who made it (counted from 1). */
export interface OwnedDecryption {
  readonly owner: number
  readonly decryption: PartialDecryption
}

type Counted<T> = Result<T, CodedError<'not-enough-decryptions' | 'logarithm-not-found'>>

const resultShape = (): Shape<{ readonly result: Counts }> =>
  objectShape({
    result: tableShape(naturalShape(MAX_TOTAL_WEIGHT)),
  })

export function canCombine(trustees: readonly TrusteeKind[], owners: ReadonlySet<number>): boolean {
  return listMissingDecryptions(trustees, owners).length === 0
}

/** Returns how many members of a threshold group must lack their keys so that the others cannot decrypt. */
export function fewestToBlock(members: number, threshold: number): number {
  return members === 0 ? 0 : members - threshold + 1
}

/**
 * Returns one message for each single trustee or threshold group that has not supplied enough partial
 * decryptions. `owners` holds the numbers of the trustees that have decrypted. Returns an empty list if the
 * tally can be decrypted.
 */
export function listMissingDecryptions(
  trustees: readonly TrusteeKind[],
  owners: ReadonlySet<number>,
): readonly string[] {
  return numberTrustees(trustees).flatMap(({ members, threshold }, index) => {
    const count = filterPresent(members, owners).length
    const subject =
      members.length === 1 ? `trustee ${members[0]}` : `trustees ${members[0]} to ${members.at(-1)}`
    return count >= threshold ? [] : [`item ${index + 1} (${subject}): ${count} of ${threshold} decryptions`]
  })
}

/**
 * Combines VERIFIED partial decryptions, using Lagrange interpolation within each threshold group. Then finds
 * each choice's vote count by searching for a discrete logarithm between 0 and `totalWeight`.
 */
export function computeResult(
  trustees: readonly TrusteeKind[],
  tally: EncryptedTally,
  decryptions: readonly OwnedDecryption[],
  totalWeight: bigint,
): Result<Counts, CodedError<'not-enough-decryptions' | 'logarithm-not-found'>> {
  const describeNoCount = (question: number, choice: number): string =>
    `question ${question}, choice ${choice}: no count up to ${totalWeight}`
  return decryptTally([], trustees, tally, decryptions, totalWeight, describeNoCount) as Counted<Counts>
}

/**
 * Decrypts a tally. Each row becomes vote counts, unless its entry in `questions` has rankings or grades.
 * `describeNoCount` words the refusal if a choice has no count. It gets numbers that begin at 1.
 */
export function decryptTally(
  questions: readonly AnyQuestion[],
  trustees: readonly TrusteeKind[],
  tally: EncryptedTally,
  decryptions: readonly OwnedDecryption[],
  totalWeight: bigint,
  describeNoCount: (question: number, choice: number) => string,
): Counted<AnyResult> {
  if (totalWeight > MAX_TOTAL_WEIGHT)
    return refuse('logarithm-not-found', `total weight ${totalWeight}, at most ${MAX_TOTAL_WEIGHT}`)

  const points = combineDecryptions(trustees, tally, decryptions)
  if (!points.ok) return points

  const logarithms = arithmetic().logarithms(totalWeight, Math.max(1, points.value.flat().length))
  const result: (readonly DecryptedValue[])[] = []
  for (const [at, row] of points.value.entries()) {
    const question = questions[at]
    if (question !== undefined && isNumbers(question)) {
      result.push(extractNumbers(question, row))
      continue
    }

    const counts: bigint[] = []
    for (const [choice, point] of row.entries()) {
      const votes = logarithms.find(point)
      if (votes === undefined) return refuse('logarithm-not-found', describeNoCount(at + 1, choice + 1))
      counts.push(votes)
    }
    result.push(counts)
  }
  return ok(result)
}

/** Computes beta / F for every ciphertext of the tally, by multiplying beta by each factor^(-lambda). */
export function combineDecryptions(
  trustees: readonly TrusteeKind[],
  tally: EncryptedTally,
  decryptions: readonly OwnedDecryption[],
): Result<readonly (readonly Point[])[], CodedError<'not-enough-decryptions'>> {
  const selected = selectDecryptions(trustees, decryptions)
  if (!selected.ok) return selected

  const betas = tally.ciphertexts.flat().map(({ beta }) => beta)
  const rows = selected.value.map(({ decryption, coefficient }) => ({
    points: concatAll(decryption.factors.flat()),
    weight: -coefficient,
  }))
  const points = arithmetic().addWeighted(betas, rows)
  assert(points !== undefined, 'the factors of a verified decryption are points')

  return ok(byList(tally.ciphertexts, points))
}

interface Lagrange {
  /** The specification's lambda_delta, modulo q. */
  readonly coefficient: bigint
  /** A denominator of lambda_delta as a fraction, or 1 if it is whole. Only `mixnet/` uses it. */
  readonly denominator: bigint
}

/** Picks the decryptions to combine, each with the Lagrange coefficient lambda of its factors. */
export function selectDecryptions<T>(
  trustees: readonly TrusteeKind[],
  decryptions: readonly { readonly owner: number; readonly decryption: T }[],
): Result<readonly (Lagrange & { readonly decryption: T })[], CodedError<'not-enough-decryptions'>> {
  const byOwner = new Map<number, T>()
  for (const { owner, decryption } of decryptions) if (!byOwner.has(owner)) byOwner.set(owner, decryption)

  const available = new Set(byOwner.keys())
  const missing = listMissingDecryptions(trustees, available)
  if (missing.length > 0) return refuse('not-enough-decryptions', missing.join('; '))

  return ok(
    numberTrustees(trustees).flatMap(({ members, threshold }) => {
      const chosen = filterPresent(members, available).slice(0, threshold)
      // The set I. A group numbers its members from 1, whatever their numbers among all trustees are.
      const numbers = chosen.map((owner) => owner - members[0]! + 1)
      return chosen.map((owner, at) => ({
        decryption: byOwner.get(owner)!,
        ...computeLagrange(numbers, numbers[at]!),
      }))
    }),
  )
}

/** Computes lambda_delta, the product of k / (k - delta) over all other members k in `numbers` (4.21). */
export function computeLagrange(numbers: readonly number[], delta: number): Lagrange {
  let numerator = 1n
  let denominator = 1n
  for (const k of numbers) {
    if (k === delta) continue
    numerator *= BigInt(k)
    denominator *= BigInt(k - delta)
  }

  // `invert` takes a time that depends on its input, and these numbers are public.
  return {
    coefficient: modOrder(numerator * invert(denominator, ORDER)),
    denominator: numerator % denominator === 0n ? 1n : denominator,
  }
}

/** An item in the list of trustees, with the numbers of its members among all trustees. */
interface TrusteeItem {
  readonly members: readonly number[]
  readonly threshold: number
}

function numberTrustees(trustees: readonly TrusteeKind[]): readonly TrusteeItem[] {
  let next = 1
  return trustees.map((item) => {
    const size = item.kind === 'single' ? 1 : item.parameters.verificationKeys.length
    const members = range(next, next + size)
    next += size
    return { members, threshold: item.kind === 'single' ? 1 : item.parameters.threshold }
  })
}

const filterPresent = (members: readonly number[], owners: ReadonlySet<number>): readonly number[] =>
  members.filter((member) => owners.has(member))

/** Adds two results for the same questions, choice by choice. */
export function addCounts(counts: Counts, more: Counts): Counts {
  return counts.map((row, i) => row.map((count, k) => count + (more[i]?.[k] ?? 0n)))
}

export function resultJson(counts: Counts): string {
  return resultShape().write({ result: counts })
}

export function parseResult(json: string): Result<Counts, CodedError<'result-malformed'>> {
  const result = decodeJson(resultShape(), json, MAX_CHOICES * 32, 'result-malformed')
  return result.ok ? ok(result.value.result) : result
}
