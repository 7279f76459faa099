/**
 * Plans the exchanges of an election from the settings in its draft file (see `exchange-field.ts`). Voters
 * are split by weight. Each weight gets one exchange, and by default also a reserve exchange. See `core/election/exchange/exchange.ts`.
 */

import { maxOf, sumOf } from '../../../../core/base/collections.ts'
import { sortBy } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { Result } from '../../../../core/base/result.ts'
import { MAX_TICKETS } from '../../../../core/election/voters/log-in.ts'
import { leastStepMs } from '../../../../core/ledger/dkg/deadlines.ts'
import { MAX_TOTAL_WEIGHT } from '../../../../core/ledger/limits.ts'
import { mixingTurnMs } from '../../../../core/ledger/mixing/turns.ts'
import { reserveFault } from '../../../../core/ledger/record/exchange.ts'
import type { ElectionDraft, Parameters } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { ASSUMED_VOTERS, EXCHANGE_SIGNING_MS, HAND_SIGNING_MS } from '../../base/limits.ts'
import { weightIn } from '../voters/weights.ts'
import { type DraftRejection, rejectDraft } from './draft-field.ts'
import { readTimeField } from './draft-file.ts'
import type { ExchangeFields, WrittenTimes } from './exchange-field.ts'

/** The period during which exchanges accept ballots. Times are in milliseconds since 1970. */
export interface ExchangePeriod {
  readonly opensAt: number
  readonly closesAt: number
}

/** How many voters have a given weight. Voters with different weights are never shuffled together. */
export interface PlannedExchangeSize {
  readonly weight: bigint
  readonly weightScale?: bigint
  /** The number of voters; undefined if the file does not specify it. */
  readonly voters?: number
}

export interface ExchangePlan {
  readonly sizes: readonly PlannedExchangeSize[]
  readonly first: ExchangePeriod
  readonly reserve?: ExchangePeriod
  /**
   * A suggested later opening time for the election. Set if unresponsive trustees could prevent the election
   * from opening as planned.
   */
  readonly safeOpensAt?: number
  /**
   * A suggested later opening time for the exchange. Set if the planned time leaves no room to repeat the key
   * ceremony.
   */
  readonly safeExchangeAt?: number
  /**
   * How long registrars have to sign the election's roll if trustees are slow. Set only if this is too short
   * for signing by hand.
   */
  readonly signingMs?: number
}

/** An election, and the settings of its exchanges. */
export interface ElectionWithExchange {
  readonly election: ElectionDraft
  readonly exchange: ExchangeFields
}

const t = say.publication.errors

/** The context that is needed to plan exchanges. */
export interface ExchangePlanContext {
  readonly now: number
  readonly timeZone?: string | undefined
  readonly parameters: Parameters
  readonly weightScale?: number
  /** The weight of each voter, if a list of voters was given. */
  readonly listed?: readonly bigint[] | undefined
  /** The times of an exchange that an earlier, interrupted run of the command has already drafted. */
  readonly drafted?: ExchangePeriod | undefined
  /** The times of a reserve exchange that an earlier, interrupted run of the command has already drafted. */
  readonly draftedReserve?: ExchangePeriod | undefined
}

/**
 * Plans the exchanges of elections that open and close together. All their exchanges get the same times.
 * Refuses a schedule that leaves too little time for trustees to shuffle, or for registrars to sign an
 * election's roll. The default times also leave room for trustees to miss their turns, unless the elections
 * open too soon for that.
 */
export function planExchanges(
  elections: readonly ElectionWithExchange[],
  context: ExchangePlanContext,
): Result<readonly ExchangePlan[], DraftRejection> {
  return catchRejection(() => {
    const sized = elections.map((planned) => ({ ...planned, sizes: planSizes(planned.exchange, context) }))
    const safeMs = maxOf(sized, (planned) => safeRoomMs(planned, context.parameters))
    return sized.map((planned) => planTimes({ ...context, ...planned, safeMs }))
  })
}

interface SizedElection extends ElectionWithExchange {
  readonly sizes: readonly PlannedExchangeSize[]
}

/** All that decides the times of one election's exchanges. For `safeMs`, see {@link safeRoomMs}. */
interface Schedule extends SizedElection, ExchangePlanContext {
  readonly safeMs: number
}

function roundsOf({ reserve }: ExchangeFields): number {
  return reserve === false ? 1 : 2
}

function planTimes(schedule: Schedule): ExchangePlan {
  const { election, exchange, sizes, safeMs, parameters } = schedule
  const first = schedule.drafted ?? parsePeriod('exchange', exchange, defaultFirst(schedule), schedule)
  const room = checkRoom('the exchange', first, schedule)
  if (room) rejectDraft(`${room}; open the election later, or close the exchange earlier`, t.exchangeTimes)
  const reserve = planReserve(first, schedule)

  // Slow or absent trustees can leave registrars too little time to sign the roll by hand.
  const { closesAt } = reserve ?? first
  const turnsMs = Math.max(mixingMs(schedule, parameters), safeMs - EXCHANGE_SIGNING_MS)
  const signingMs = Math.max(0, election.opensAt - closesAt - turnsMs)
  return present({
    sizes,
    first,
    reserve,
    signingMs: signingMs < HAND_SIGNING_MS ? signingMs : undefined,
    ...suggestOpening(first.opensAt, closesAt, schedule),
  })
}

function planReserve(first: ExchangePeriod, schedule: Schedule): ExchangePeriod | undefined {
  const { reserve: wanted = true } = schedule.exchange
  if (!wanted) return undefined
  const reserve =
    schedule.draftedReserve ??
    parsePeriod('exchange.reserve', wanted === true ? {} : wanted, defaultReserve(first, schedule), schedule)
  const fault = reserveFault(reserve, first) ?? checkRoom('the exchange in reserve', reserve, schedule)
  return fault
    ? rejectDraft(`"exchange": ${fault}; choose other times, or say reserve: false`, t.exchangeTimes)
    : reserve
}

/** Convenient durations in seconds, longest first. `defaultFirst` picks one of them as its unit of time. */
const UNITS_S: readonly number[] = [
  86_400, 43_200, 21_600, 10_800, 3600, 1800, 900, 600, 300, 120, 60, 30, 10,
]
const MINUTE_MS = 60_000
/**
 * The time needed for two key ceremonies, as a multiple of the minimum length of one ceremony step. A
 * ceremony has four steps. In each step of the first ceremony, a late trustee can use up a third of the
 * remaining time. That leaves (2/3)^4 of the total for the second ceremony, which needs four steps of minimum
 * length. So the total is 4 / (2/3)^4, rounded up.
 */
const TWO_CEREMONIES_STEPS = 21

/**
 * Returns the default times of the first exchange. The exchange normally opens three days before the
 * election. If the election opens soon, a shorter unit from `UNITS_S` replaces the day.
 *
 * The exchange is moved earlier if it or its reserve would otherwise close too late to be safe. The move has two
 * conditions. Voters must keep at least a quarter of the time between now and the election to log in, and
 * trustees must still have time for a second key ceremony.
 */
function defaultFirst({ exchange, election, safeMs, now, parameters }: Schedule): ExchangePeriod {
  const { opensAt } = election
  const unit = 1000 * (UNITS_S.find((seconds) => 6000 * seconds <= opensAt - now) ?? UNITS_S.at(-1)!)
  const length = Math.min(3_600_000, unit / 2)
  const usual = opensAt - 3 * unit
  const latest = opensAt - safeMs - roundsOf(exchange) * length
  const earliest = now + Math.max((opensAt - now) / 4, ceremoniesMs(election, parameters))
  const canMove = exchange.closesAt === undefined && latest >= earliest
  const opens = canMove ? Math.min(usual, latest) : usual
  return { opensAt: opens, closesAt: opens + length }
}

/**
 * Returns the default times of the reserve exchange. It opens a third of the way between the openings of the
 * first exchange and the election, or earlier if it would otherwise close too late to be safe.
 */
function defaultReserve(first: ExchangePeriod, { election: { opensAt }, safeMs }: Schedule): ExchangePeriod {
  const length = first.closesAt - first.opensAt
  const usual = first.opensAt + Math.floor((opensAt - first.opensAt) / 3)
  const latest = opensAt - safeMs - length
  const opens = latest >= first.closesAt ? Math.min(usual, latest) : usual
  return { opensAt: opens, closesAt: opens + length }
}

/**
 * Returns the time needed to run a key ceremony, to repeat it without a trustee who was late, and then for
 * voters to log in and registrars to sign the rolls. Returns zero if the threshold requires all trustees,
 * because no trustee can then be left out.
 */
function ceremoniesMs(election: ElectionDraft, parameters: Parameters): number {
  const size = election.trustees.length
  if (size <= election.trusteeThreshold) return 0
  return TWO_CEREMONIES_STEPS * leastStepMs(parameters, election, size) + HAND_SIGNING_MS
}

/**
 * Suggests later opening times for a plan that is too tight: its last exchange closes less than `safeMs` before the
 * election, or its first exchange opens too soon for a second key ceremony.
 */
function suggestOpening(
  opensAt: number,
  closesAt: number,
  { election, exchange, safeMs, now, parameters }: Schedule,
) {
  const keysMs = ceremoniesMs(election, parameters)
  const isEarly = keysMs > 0 && opensAt < now + keysMs
  if (!isEarly && closesAt + safeMs <= election.opensAt) return undefined
  const rounded = (time: number): number => Math.ceil((time + HAND_SIGNING_MS) / MINUTE_MS) * MINUTE_MS
  const safeExchangeAt = isEarly && exchange.opensAt ? rounded(now + keysMs) : undefined
  const delay = (safeExchangeAt ?? opensAt) - opensAt
  // The exchanges' default times shift when the election's opening time does. They are safe if the time from
  // now until the election opens is at least twice `safeMs` and at least three times `keysMs`.
  const safeOpensAt = rounded(Math.max(closesAt + delay + safeMs, now + 2 * safeMs, now + 3 * keysMs))
  return { safeOpensAt, safeExchangeAt }
}

function parsePeriod(
  field: string,
  written: WrittenTimes,
  preset: ExchangePeriod,
  { now, timeZone }: ExchangePlanContext,
): ExchangePeriod {
  const timeOf = (name: keyof WrittenTimes, otherwise: number): number =>
    written[name] ? orReject(readTimeField(`${field}.${name}`, written[name], now, timeZone)) : otherwise
  const opensAt = timeOf('opensAt', preset.opensAt)
  const closesAt = timeOf('closesAt', opensAt + preset.closesAt - preset.opensAt)
  if (opensAt <= now)
    rejectDraft(`"${field}": it would open in the past; voters log in before`, t.exchangeTimes)
  return closesAt > opensAt
    ? { opensAt, closesAt }
    : rejectDraft(`"${field}": closesAt must be after opensAt`)
}

function planSizes(
  fields: ExchangeFields,
  { listed, weightScale = 1 }: ExchangePlanContext,
): readonly PlannedExchangeSize[] {
  const { voters, weights } = fields
  if (listed && (voters ?? weights))
    rejectDraft('"exchange": leave out voters and weights, because the list of voters has them')

  const scaled = (votes: number | string): bigint => BigInt(weightIn(votes, weightScale) ?? 0)
  const counts = new Map<bigint, number | undefined>()
  if (listed) for (const weight of listed) counts.set(weight, (counts.get(weight) ?? 0) + 1)
  else if (Array.isArray(weights)) for (const weight of weights) counts.set(scaled(weight), undefined)
  else for (const [weight, count] of Object.entries(weights ?? {})) counts.set(scaled(weight), count)
  if (voters !== undefined && counts.size > 0)
    rejectDraft('"exchange": say with weights how many voters have each weight, and leave out voters')
  if (counts.size === 0) counts.set(scaled(1), voters)

  if ([...counts.keys()].some((weight) => weight < 1n || weight > MAX_TOTAL_WEIGHT))
    rejectDraft(`"exchange": a weight is a number from 1 to ${MAX_TOTAL_WEIGHT}; decimals need a weightScale`)
  const weightsMax = MAX_TICKETS / roundsOf(fields)
  if (counts.size > weightsMax)
    rejectDraft(
      `"exchange": ${counts.size} different weights, at most ${weightsMax}, ` +
        'because each needs an exchange of its own; round the weights, or leave out the exchange',
      t.exchangeWeights({ count: counts.size, max: weightsMax }),
    )

  return sortBy(counts, ([weight]) => Number(weight)).map(([weight, voters]) =>
    present({ weight, weightScale: weightScale > 1 ? BigInt(weightScale) : undefined, voters }),
  )
}

/** Returns how long the trustees need to shuffle after an exchange has closed, if blocks come at this pace. */
function mixingMs(
  { election, sizes }: Omit<SizedElection, 'exchange'>,
  pace: Pick<Parameters, 'heartbeatMs' | 'roundTimeoutMs'>,
): number {
  const turns = election.mandatoryTrustees.length + election.trusteeThreshold
  return (
    turns *
    mixingTurnMs(
      1,
      sumOf(sizes, ({ voters = 0 }) => voters),
      pace,
    )
  )
}

/**
 * Returns how long before the election an exchange must close to be safe from absent trustees. In the worst
 * case, only the threshold number of trustees take part, and all others miss their turns to shuffle. Returns
 * zero if the threshold requires all trustees.
 */
function safeRoomMs({ election, sizes }: SizedElection, parameters: Parameters): number {
  const missed = election.trustees.length - election.trusteeThreshold
  if (missed <= 0) return 0
  // A trustee's turn to shuffle takes longer with more ballots.
  const largest = maxOf(sizes, ({ voters = ASSUMED_VOTERS }) => voters)
  const turnMs = mixingTurnMs(1, largest, parameters)
  // Allow for the missed turns, and for one more turn to decrypt.
  const ms = mixingMs({ election, sizes }, parameters) + (missed + 1) * turnMs + EXCHANGE_SIGNING_MS
  return Math.ceil(ms / 1000) * 1000
}

function checkRoom(what: string, { closesAt }: ExchangePeriod, schedule: Schedule): string | undefined {
  // The trustees need this time even if no validator is late.
  const { blockIntervalMs } = schedule.parameters
  const needed =
    mixingMs(schedule, { heartbeatMs: blockIntervalMs, roundTimeoutMs: blockIntervalMs }) +
    EXCHANGE_SIGNING_MS
  const left = schedule.election.opensAt - closesAt
  const seconds = (ms: number): number => Math.ceil(ms / 1000)
  if (left >= needed) return undefined
  return left <= 0
    ? `${what} closes when the election is already open; ` +
        `it must close before, and the trustees need ${seconds(needed)} s to shuffle its ballots`
    : `${what} closes ${seconds(left)} s before the election opens; the trustees need ${seconds(needed)} ` +
        's to shuffle its ballots, and then registrars must sign the roll of the election'
}
