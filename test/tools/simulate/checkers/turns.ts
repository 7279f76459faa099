/**
 * Turns [R24] [R25]: a correct, connected validator gets its turns, and the others do not wait for an absent one.
 *
 * 1. No correct validator leaves the round of a connected proposer before its timeout.
 * 2. If the connected validators are a quorum, the block of a connected proposer becomes final in round 0.
 * 3. Round 0 ends at once if its proposer has said farewell, or died a timeout before the last two blocks.
 * 4. It also does if the proposer has just died, and a validator was connected to it under its published peer id.
 *
 * A validator is *connected* at a height if it votes, the network is sound, and it got the last two blocks
 * about as soon as any other node. Promises 2 to 4 are judged only in runs whose network is always sound,
 * because the adversaries of other runs can hold up a round in other ways.
 */
import type { Convict, CreateSimulationChecker, Happening, SimulationFacts } from '../types.ts'
import { Attendance, SOUND_DELAY_MS } from './attendance.ts'
import { readBlock } from './blocks.ts'
import { Sets } from './sets.ts'
import { quorumOf, readCertificate, readEnvelope } from './wire.ts'

export const turns: CreateSimulationChecker = (facts, convict) => new Turns(facts, convict)

class Turns {
  readonly #facts: SimulationFacts
  readonly #convict: Convict
  readonly #sets: Sets
  readonly #attendance: Attendance
  /** When each node committed a height. The first entry is the earliest. */
  readonly #commits = new Map<number, Map<string, number>>()
  /** The highest round that a correct validator has asked for at a height, and when the first one did. */
  readonly #rounds = new Map<number, { readonly round: number; readonly atMs: number }>()
  /** For each node's latest process, those that have committed a block since both started. */
  readonly #acquaintances = new Map<string, Set<string>>()
  #chainTime: number

  constructor(facts: SimulationFacts, convict: Convict) {
    this.#facts = facts
    this.#convict = convict
    this.#sets = new Sets(facts)
    this.#attendance = new Attendance(facts)
    this.#chainTime = facts.startTime
  }

  observe(happening: Happening): void {
    this.#sets.observe(happening)
    this.#attendance.observe(happening)
    this.#noteAcquaintances(happening)
    if (happening.type === 'said') this.#observeStatement(happening)
    if (happening.type === 'committed') this.#observeCommit(happening)
  }

  #noteAcquaintances(happening: Happening): void {
    if (happening.type === 'started') {
      for (const others of this.#acquaintances.values()) others.delete(happening.seat)
      this.#acquaintances.set(happening.seat, new Set())
    }
    if (happening.type !== 'committed' || !this.#facts.hasKnownPeers) return
    for (const [seat, others] of this.#acquaintances)
      if (this.#attendance.departureOf(seat) === undefined) others.add(happening.seat)
  }

  /** Only the first round change for a round is judged, because later ones may follow it [R15]. */
  #observeStatement({ seat, payload, atMs }: Happening & { readonly type: 'said' }): void {
    const { kind, height, round } = readEnvelope(payload).vote.said
    const last = this.#rounds.get(height)
    if (kind !== 'roundChange' || round <= (last?.round ?? 0)) return
    this.#rounds.set(height, { round, atMs })

    const proposer = this.#proposerOf(height, round - 1)
    const committedAt = this.#commits.get(height - 1)?.get(seat)
    if (proposer === undefined || committedAt === undefined || !this.#isConnected(seat, height, atMs)) return

    const waitedMs = atMs - (last?.round === round - 1 ? last.atMs : committedAt)
    const isEarly = waitedMs < this.#facts.timing.roundTimeoutMs - SOUND_DELAY_MS
    if (isEarly && this.#isConnected(proposer, height, atMs - SOUND_DELAY_MS))
      this.#convict(
        `${seat} skips ${proposer} after ${waitedMs} ms in round ${round - 1} of height ${height}`,
      )
    if (round === 1) this.#judgeWait(proposer, height, atMs)
  }

  #judgeWait(proposer: string, height: number, atMs: number): void {
    const { seats, timing } = this.#facts
    const departure = this.#attendance.departureOf(proposer)
    // An adversary can replay a sign of life that a validator has missed.
    if (departure === undefined || seats.some(({ role }) => role === 'puppet')) return

    const knownAt = departure.atMs + SOUND_DELAY_MS + timing.roundTimeoutMs
    const isKnown = departure.hasSaidFarewell || knownAt < this.#finalAt(height - 2)
    const hasWitness = this.#findConnectedQuorum(height, atMs).some(
      (seat) =>
        this.#attendance.hasAttendedSince(seat, departure.atMs) &&
        (isKnown || this.#acquaintances.get(proposer)?.has(seat)),
    )
    const waitedMs = atMs - Math.max(departure.atMs, this.#finalAt(height - 1))
    if (hasWitness && waitedMs > timing.heartbeatMs + timing.roundTimeoutMs / 2)
      this.#convict(`all wait ${waitedMs} ms for ${proposer} at height ${height}, although it is absent`)
  }

  #observeCommit({
    seat,
    height,
    block,
    certificate,
    atMs,
  }: Happening & { readonly type: 'committed' }): void {
    const known = this.#commits.get(height)
    this.#commits.set(height, (known ?? new Map()).set(seat, atMs))
    if (known !== undefined) return

    // A block of last ballots may be too old for round 0 [T5].
    const { closesAt } = this.#facts.election
    const isClosing = this.#chainTime < closesAt && closesAt <= atMs
    this.#chainTime = readBlock(block).time

    const { round } = readCertificate(certificate)
    const proposer = this.#proposerOf(height, 0)
    if (round === 0 || isClosing || proposer === undefined) return
    if (this.#findConnectedQuorum(height, atMs).includes(proposer))
      this.#convict(`${proposer} loses its turn at height ${height}, which ends in round ${round}`)
  }

  /** Returns the correct validators that are not down, if they are all connected and a quorum; else none. */
  #findConnectedQuorum(height: number, atMs: number): readonly string[] {
    const members = this.#sets.at(height)
    const running = members
      .flatMap((index) => this.#correctSeatOf(index) ?? [])
      .filter((seat) => this.#attendance.departureOf(seat) === undefined)
    const isQuorum = this.#facts.hasSoundNetwork && running.length >= quorumOf(members.length)
    return isQuorum && running.every((seat) => this.#isConnected(seat, height, atMs)) ? running : []
  }

  /** Whether a validator was connected at a height by this time. */
  #isConnected(seat: string, height: number, byMs: number): boolean {
    const maxLagMs = this.#facts.timing.roundTimeoutMs / 2
    return [height - 2, height - 1].every((earlier) => {
      const finalAt = this.#finalAt(earlier)
      const committedAt = this.#commits.get(earlier)?.get(seat) ?? Number.POSITIVE_INFINITY
      return (
        this.#attendance.hasAttendedSince(seat, finalAt) && committedAt <= Math.min(byMs, finalAt + maxLagMs)
      )
    })
  }

  #finalAt(height: number): number {
    const [first = Number.NEGATIVE_INFINITY] = this.#commits.get(height)?.values() ?? []
    return first
  }

  /** Undefined if the proposer is an adversary. */
  #proposerOf(height: number, round: number): string | undefined {
    const members = this.#sets.at(height)
    return this.#correctSeatOf(members[(height + round) % members.length]!)
  }

  #correctSeatOf(index: number): string | undefined {
    return this.#facts.seats.find((seat) => seat.index === index && seat.role === 'correct')?.name
  }
}
