/**
 * Decides when a voter's device asks which peer. It reads no clock and sends nothing, so a load generator can
 * behave exactly like a voter. `random` returns a number from 0 up to 1.
 *
 * An *attempt* sends the ballot to one peer and waits for the proof. Attempts begin in *waves*:
 * - The first round asks one peer, then another, then two more, then four more. No response postpones it.
 * - Afterwards a wave asks one peer, in turn. The pause grows while peers are busy.
 * - In the last minute, and after a refusal, each wave asks all peers. If the voter leaves, one wave does.
 */

import { countFrom, unique } from '../../core/base/lists.ts'
import { MAX_CAST_WAIT_MS } from '../../network/limits.ts'
import {
  FIRST_ROUND_PAUSES_MS,
  GRACE_MS,
  RESUBMIT_AFTER_MS,
  SHORT_CAST_WAIT_MS,
  SUBMIT_PEERS_MAX,
} from '../limits.ts'
import { backOffMs, jittered } from './back-off.ts'

/** An attempt to begin. `peer` is an index into the client's peers, and `waitMs` goes into the request. */
export interface CastAttempt {
  readonly peer: number
  readonly waitMs: number
}

/** How an attempt ended without a proof. `useless` means that the peer must not be asked again. */
export type AttemptEnd = 'taken' | 'busy' | 'refused' | 'failed' | 'useless'

/** The attempts for one ballot. Call `begin` at first, after each `end`, and at `nextAt`. */
export class CastSchedule {
  readonly #random: () => number
  /** The latest attempt at each peer that was asked, the oldest first. `end` is missing while it runs. */
  readonly #attempts = new Map<number, { readonly at: number; readonly waitMs: number; end?: AttemptEnd }>()
  #peers = 0
  #waves = 0
  #waveAt = 0
  #chance = 0
  /** Number of attempts that begin at once, in place of failed ones. */
  #owed = 0
  /** Number of pauses that busy peers have caused since a peer last took the ballot. */
  #busyPauses = 0
  #lastEnd: AttemptEnd | undefined
  #isRefused = false
  #isTaken = false
  /** Whether the next wave asks all peers, and whether a wave has done so. */
  #isUrgent = false
  #hasAskedAll = false

  constructor(random: () => number) {
    this.#random = random
  }

  /** Returns the attempts that begin now. `peers` is the number of known peers, and may grow. */
  begin(now: number, peers: number, isLastMinute: boolean, isLeaving = false): readonly CastAttempt[] {
    this.#peers = peers
    this.#isUrgent = isLastMinute || this.#isRefused || (isLeaving && !this.#hasAskedAll)
    const free = this.#free(now)
    const untried = this.#untried()
    const isWave = now >= this.#waveDueAt() && free.length > 0
    const size = Math.max(
      isWave ? this.#waveSize() : 0,
      Math.min(this.#isUrgent ? peers : this.#owed, untried),
    )
    // The peer whose refusal causes a wave is not asked again in that wave.
    const chosen = free
      .filter((peer) => this.#hasAskedAll || this.#attempts.get(peer)?.end !== 'refused')
      .slice(0, size)
    this.#owed = 0
    if (isWave) {
      if (untried === 0 && this.#lastEnd === 'busy') this.#busyPauses++
      this.#waves++
      this.#waveAt = now
      this.#chance = this.#random()
      this.#hasAskedAll ||= this.#isUrgent
    }
    // If no new peer will be asked for the proof soon, go on waiting at the peers that have the ballot.
    const renewed = free.filter((peer) => {
      const { end, waitMs } = this.#attempts.get(peer) ?? {}
      return end === 'taken' && waitMs === SHORT_CAST_WAIT_MS && (untried === 0 || this.#isUrgent)
    })
    // A held response hides that its peer has the ballot. The voter wants to know that soon, and a refusal is
    // only believed if no peer has the ballot.
    const isShort = (): boolean => this.#attempts.size === 0 || (this.#isRefused && !this.#isTaken)
    return unique([...chosen, ...renewed]).map((peer) => {
      const waitMs = isShort() ? SHORT_CAST_WAIT_MS : MAX_CAST_WAIT_MS
      this.#attempts.delete(peer)
      this.#attempts.set(peer, { at: now, waitMs })
      return { peer, waitMs }
    })
  }

  /** Records that an attempt has ended without a proof. */
  end(peer: number, end: AttemptEnd): void {
    this.#attempts.get(peer)!.end = end
    this.#lastEnd = end
    this.#isRefused ||= end === 'refused'
    this.#isTaken ||= end === 'taken'
    if (end === 'taken') this.#busyPauses = 0
    if (end === 'failed' || end === 'useless') this.#owed++
  }

  /** Returns when `begin` must be called again, unless an attempt ends or the last minute begins before. */
  nextAt(now: number): number {
    const freeAt = this.#free(now).length > 0 ? now : Math.min(...this.#awaitedUntil(now))
    return Math.max(this.#waveDueAt(), freeAt)
  }

  /** Whether all peers were asked at once, and each has answered or is overdue. */
  hasHeardAll(now: number): boolean {
    return this.#hasAskedAll && this.#untried() === 0 && this.#awaitedUntil(now).length === 0
  }

  #waveDueAt(): number {
    if (this.#waves === 0 || (this.#isUrgent && !this.#hasAskedAll)) return Number.NEGATIVE_INFINITY
    return this.#waveAt + this.#pauseMs()
  }

  #pauseMs(): number {
    const isBusy = this.#lastEnd === 'busy'
    if (this.#isUrgent) return RESUBMIT_AFTER_MS
    if (this.#untried() === 0)
      return isBusy
        ? backOffMs(this.#busyPauses + 2, () => this.#chance)
        : jittered(RESUBMIT_AFTER_MS, this.#chance)
    // One peer alone must not hold the ballot for longer than its request runs.
    if (this.#waves === 1 && this.#attempts.size === 1 && this.#lastEnd !== undefined) return 0
    return FIRST_ROUND_PAUSES_MS[this.#waves - 1] ?? RESUBMIT_AFTER_MS
  }

  #waveSize(): number {
    if (this.#isUrgent) return SUBMIT_PEERS_MAX
    return Math.max(1, Math.min(this.#untried(), 2 ** (this.#waves - 1)))
  }

  /** Returns how many more peers the first round asks. Peers that failed do not count towards its limit. */
  #untried(): number {
    const counted = [...this.#attempts.values()].filter(({ end }) => end !== 'failed' && end !== 'useless')
    return Math.max(0, Math.min(this.#peers - this.#attempts.size, SUBMIT_PEERS_MAX - counted.length))
  }

  /** Returns the peers that can be asked: new ones first, then those that were asked longest ago. */
  #free(now: number): readonly number[] {
    const fresh = countFrom(0, this.#peers).slice(this.#attempts.size)
    const again = [...this.#attempts].filter(([, { at, waitMs, end }]) =>
      end === undefined ? now >= at + waitMs + GRACE_MS : end !== 'useless',
    )
    return [...fresh, ...again.map(([peer]) => peer)]
  }

  /** Returns the times at which the running attempts become overdue. */
  #awaitedUntil(now: number): readonly number[] {
    const running = [...this.#attempts.values()].filter(({ end }) => end === undefined)
    return running.map(({ at, waitMs }) => at + waitMs + GRACE_MS).filter((until) => until > now)
  }
}
