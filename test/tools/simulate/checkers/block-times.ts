/**
 * Block times by the true time of the run, which no node knows: no block is further ahead of it than allowed,
 * and no ballot counts that was cast later after the closing than allowed. So nobody moves the closing by
 * more than consensus/README.md says.
 *
 * A correct validator whose clock was set wrong counts as a faulty one. If there are more of both than f, the
 * chain may follow the wrong clocks, but no further than they went.
 */
import type { CreateSimulationChecker, SimulationFacts } from '../types.ts'
import { BALLOT, readBlock } from './blocks.ts'
import { hex, sha256 } from './ssz.ts'
import { readCertificate } from './wire.ts'

export const blockTimes: CreateSimulationChecker = (facts, convict) => {
  const { election, maxLeadMs, maxSkewMs, maxDelayMs } = facts
  const clocks = new WrongClocks(facts)
  const times = new Map([[facts.startHeight, facts.startTime]])
  const castAt = new Map<string, number>()

  function judgeLead(seat: string, height: number, time: number, atMs: number): void {
    const parentTime = times.get(height - 1)
    const aheadMs = time - atMs - maxLeadMs - maxSkewMs - clocks.aheadMs
    if (aheadMs > 0 && parentTime !== undefined && time > parentTime + 1)
      convict(
        `${seat} finalises a block of height ${height} that is ${aheadMs} ms further ahead than allowed`,
      )
  }

  return {
    observe: (happening) => {
      const { atMs } = happening
      if (happening.type === 'clock') clocks.set(happening.seat, happening.wrongMs)
      if (happening.type === 'cast') {
        const name = hex(sha256(happening.ballot.bytes))
        if (!castAt.has(name)) castAt.set(name, atMs)
      }
      if (happening.type !== 'committed' || times.has(happening.height)) return
      const { seat, height } = happening
      const { time, transactions } = readBlock(happening.block)
      judgeLead(seat, height, time, atMs)
      times.set(height, time)
      const { round } = readCertificate(happening.certificate)
      // Two clocks may differ by twice the skew; and it takes a while until a proposal arrives.
      const allowedMs = maxDelayMs(round) + 2 * maxSkewMs + clocks.spreadMs
      for (const transaction of transactions) {
        if (transaction[0] !== BALLOT) continue
        const lateMs = (castAt.get(hex(sha256(transaction))) ?? 0) - election.closesAt
        if (lateMs > allowedMs)
          convict(`a ballot cast ${lateMs} ms after the closing counts, ${allowedMs} ms are allowed`)
      }
    },
  }
}

/** How far the clocks of correct validators were set wrong so far. */
class WrongClocks {
  readonly #faulty: number
  readonly #mostFaulty: number
  readonly #seats = new Set<string>()
  #lowestMs = 0
  #highestMs = 0

  constructor({ n, seats }: SimulationFacts) {
    this.#faulty = new Set(seats.flatMap(({ role, index }) => (role === 'puppet' ? [index] : []))).size
    this.#mostFaulty = Math.floor((n - 1) / 3)
  }

  set(seat: string, wrongMs: number): void {
    this.#seats.add(seat)
    this.#lowestMs = Math.min(this.#lowestMs, wrongMs)
    this.#highestMs = Math.max(this.#highestMs, wrongMs)
  }

  /** How far ahead they can pull the chain. */
  get aheadMs(): number {
    return this.#areFew ? 0 : this.#highestMs
  }

  /** How far apart the clocks were that count. */
  get spreadMs(): number {
    return this.#areFew ? 0 : this.#highestMs - this.#lowestMs
  }

  get #areFew(): boolean {
    return this.#seats.size + this.#faulty <= this.#mostFaulty
  }
}
