/**
 * Rearranges a batch plan for *exact* verification, which recomputes every commitment of a record instead of
 * checking a random combination of the equations. `pair-commitments.ts` and `wide-commitments.ts` both use
 * the result.
 */
import { assert } from '../../base/assert.ts'
import { memoize } from '../../base/memoize.ts'
import type { BatchEquation, BatchPlan, BatchProof } from '../batch.ts'
import { type CiphertextLocation, locateCiphertexts } from './ciphertexts.ts'
import type { KernelMemory } from './memory.ts'

/** The addresses in the kernel's memory of a record's bytes (`record`) and of its pairs of points (`own`). */
export interface RecordAddresses {
  readonly record: number
  readonly own: number
}

/** A plan in which each equation refers to its ciphertext or sum by index. */
export interface ExactPlan {
  readonly ciphertexts: readonly CiphertextLocation[]
  /** Each sum adds up a range of `ciphertexts`, given by their indexes. */
  readonly sums: readonly (readonly [from: number, to: number])[]
  /**
   * The sums that appear in hashed messages. `sum` is an index into `sums`, and `pair` an index into a
   * record's pairs.
   */
  readonly hashed: readonly { readonly sum: number; readonly pair: number }[]
  /**
   * The equations. `number` says what an equation is about: it is an index into the list formed by
   * `ciphertexts` followed by `sums`.
   */
  readonly branches: readonly (BatchEquation & { readonly number: number })[]
  /** The record's signature. The signer's point has place 0 and offset `at`; the commitment has place 1. */
  readonly signature: BatchProof & { readonly at: number }
}

/** Rearranges a plan. Cached for each plan object. */
export const exactPlan: (plan: BatchPlan) => ExactPlan = /* @__PURE__ */ memoize(rearrangePlan)

function rearrangePlan(plan: BatchPlan): ExactPlan {
  const credential = plan.written.find(({ place }) => place === 0)
  const ciphertexts = locateCiphertexts(plan)
  const numbers = new Map(ciphertexts.map(({ place }, number) => [place, number]))
  const sums = new Map<string, readonly [number, number]>()
  const findNumber = ([from, to]: BatchEquation['of']): number => {
    const first = numbers.get(from)
    const end = numbers.get(to - 2)
    assert(first !== undefined && end !== undefined, 'equations are about written ciphertexts')
    if (first === end) return first
    sums.set(`${first} ${end}`, [first, end + 1])
    return ciphertexts.length + [...sums.keys()].indexOf(`${first} ${end}`)
  }

  assert(credential !== undefined, 'a record begins with the point of its signature')
  const branches = plan.equations.map((equation) => ({ ...equation, number: findNumber(equation.of) }))
  const hashed = plan.sums.map(([from, to], i) => {
    const first = numbers.get(from) ?? -1
    const sum = [...sums.keys()].indexOf(`${first} ${first + Math.ceil((to - from) / 2) - 1}`)
    assert(sum >= 0, 'a hashed sum is one that equations are about')
    return { sum, pair: plan.points / 2 + i }
  })

  return {
    ciphertexts,
    sums: [...sums.values()],
    hashed,
    branches,
    signature: { ...plan.signature, at: credential.at },
  }
}

/** The target and source offsets of parts that the kernel copies in one call. */
type Parts = readonly (readonly [to: number, from: number])[]

export function createCopier(
  memory: KernelMemory,
  parts: Parts,
  bytes: number,
): (out: number, source: number) => void {
  const list = memory.reserve(8 * parts.length)
  for (const [i, number] of parts.flat().entries()) memory.writeNumber(list + 4 * i, number)
  return (out, source) => memory.functions.copyParts(out, source, list, parts.length, bytes)
}
