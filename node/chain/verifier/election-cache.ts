/**
 * A cache of the elections that a verifier thread has parsed, with the data precomputed for verifying their
 * ballots. The verifier thread and the main thread each keep such a cache, and make the same calls in the
 * same order. So both caches evict the same elections, and the main thread knows when it must send an
 * election's JSON again.
 */

import { sumOf } from '../../../core/base/collections.ts'
import { type AnyElection, isHomomorphic } from '../../../core/election/question-types.ts'
import { MAX_WORKER_ELECTIONS_BYTES } from './limits.ts'

/**
 * Estimated memory use of a parsed election, in bytes: a fixed amount, plus an amount for each answer to a
 * homomorphic question. These answers need a lot of precomputed data. Measured with 1 and with 50 answers.
 */
const ELECTION_BYTES = 16 * 1024
const ANSWER_BYTES = 8 * 1024

export class VerifierElectionCache<V> {
  readonly #capacity: number
  readonly #entries = new Map<string, { readonly value: V; readonly bytes: number }>()
  #bytes = 0

  constructor(capacity: number = MAX_WORKER_ELECTIONS_BYTES) {
    this.#capacity = capacity
  }

  /** Returns the value for an election's hash, and marks the election as recently used. */
  get(hash: string): V | undefined {
    const entry = this.#entries.get(hash)
    if (entry === undefined) return undefined

    this.#entries.delete(hash)
    this.#entries.set(hash, entry)
    return entry.value
  }

  /** Adds a new election. If the cache exceeds its capacity, evicts the least recently used elections. */
  add(hash: string, election: AnyElection, value: V): void {
    const bytes = estimateElectionMemoryBytes(election)
    this.#entries.set(hash, { value, bytes })
    this.#bytes += bytes

    for (const [oldest, entry] of this.#entries) {
      if (this.#bytes <= this.#capacity || oldest === hash) return
      this.#entries.delete(oldest)
      this.#bytes -= entry.bytes
    }
  }
}

function estimateElectionMemoryBytes(election: AnyElection): number {
  const answers = isHomomorphic(election)
    ? sumOf(election.questions, (question) => question.answers.length)
    : 0
  return ELECTION_BYTES + ANSWER_BYTES * answers + election.json.length
}
