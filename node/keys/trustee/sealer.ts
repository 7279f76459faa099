/** Seals the envelopes of return codes on a thread of its own, so that consensus never waits for them. */
import type { Worker } from 'node:worker_threads'
import { LruMap } from '../../../core/base/lru-map.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { decodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { makeEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { parseElection } from '../../../core/election/setup/election.ts'
import type { Election } from '../../../core/election/types.ts'
import { startThread } from '../../system/threads/start-thread.ts'
import { MAX_SEALER_ELECTIONS } from './limits.ts'

/** The data for one member's answer to one ballot. */
export interface SealJob {
  readonly networkId: Uint8Array
  /** The election's JSON. */
  readonly election: string
  /** The ballot in compact form. */
  readonly ballot: Uint8Array
  readonly index: number
  readonly share: bigint
}

export interface Sealer {
  /** Runs a job after the earlier ones. Rejects if the job fails or the sealer stops. */
  seal(job: SealJob): Promise<Uint8Array>
  stop(): Promise<void>
}

/** Returns a function that runs jobs. It caches elections, because their keys have tables of multiples. */
export function createInlineEnvelopeSealer(random: Random): (job: SealJob) => Uint8Array {
  const elections = new LruMap<Election>(MAX_SEALER_ELECTIONS)
  return ({ networkId, election: json, ballot, index, share }) => {
    const election = elections.get(json) ?? unwrap(parseElection(json))
    elections.set(json, election)
    return makeEnvelopes({ networkId, election, ballot: unwrap(decodeBallot(ballot)) }, index, share, random)
  }
}

/** Starts its thread with the first job, and again if the thread has failed. */
export class ThreadSealer implements Sealer {
  #worker: Worker | undefined
  /** The jobs without an answer, oldest first. The thread answers in this order. */
  readonly #waiting: { resolve(sealed: Uint8Array): void; reject(error: unknown): void }[] = []
  #isStopped = false

  async seal(job: SealJob): Promise<Uint8Array> {
    if (this.#isStopped) throw new Error('the node has stopped')

    this.#worker ??= this.#startWorker()
    this.#worker.postMessage(job)
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#worker?.terminate()
  }

  #startWorker(): Worker {
    let cause: unknown
    return startThread('sealer-worker', import.meta.url)
      .on('message', (sealed: Uint8Array) => this.#waiting.shift()?.resolve(sealed))
      .on('error', (error) => {
        cause = error
      })
      .once('exit', () => {
        this.#worker = undefined
        for (const { reject } of this.#waiting.splice(0))
          reject(new Error('the thread that seals envelopes has ended', { cause }))
      })
  }
}
