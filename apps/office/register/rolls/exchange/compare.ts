/**
 * Checks a roll against the exchanges of its election before a registrar signs the roll.
 *
 * Remaining risks (docs/security/risks.md):
 * - Before protocol version 5, a voter in a reserve can hand in a key of another group with the same weight,
 *   and void its ballot by voting on paper.
 */

import type { Client } from '../../../../../client/connection/client.ts'
import type { Member } from '../../../../../client/group/member.ts'
import { equalBytes, toHex } from '../../../../../core/base/bytes.ts'
import { setOf } from '../../../../../core/base/collections.ts'
import { countWhere } from '../../../../../core/base/lists.ts'
import { durationText } from '../../../../../core/base/text.ts'
import { exchangeIn, groupOf, isReserveOf } from '../../../../../core/election/exchange/exchange.ts'
import { type HashedRoll, rollEntries } from '../../../../../core/election/voters/roll.ts'
import { provisionsOf } from '../../../../../core/ledger/record/course.ts'
import { exchangeFault } from '../../../../../core/ledger/record/exchange.ts'
import { hasEndedWithoutResult } from '../../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { say, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import { type Reporter, reportFact } from '../../../base/diagnostics/reporter.ts'
import { localTime } from '../../../base/format/local-time.ts'
import { count } from '../../../base/format/text.ts'
import { EXCHANGE_FAIR_MS, EXCHANGE_VOTERS_MIN } from '../../../base/limits.ts'
import { fetchExchanges, recordsRead, uuidsOf } from '../../../network/queries/records.ts'
import { heldExchanges } from '../../codes/fixed-registers.ts'
import type { ProblemCollector } from '../problem-collector.ts'
import { type ExchangedRoll, exchangedRoll, type ListedExchangeOptions, rollHash } from './credentials.ts'

/** A roll that a registrar wants to check or sign. */
interface OtherRoll extends HashedRoll {
  readonly file: string
}

/**
 * Fails if the election has exchanges and the given roll differs from the roll that they produce. Returns
 * false if the election has no exchanges.
 */
export async function requireExchanged(
  client: Client,
  uuid: string,
  roll: OtherRoll,
  options: ListedExchangeOptions,
  reporter: Reporter,
): Promise<boolean> {
  const election = await client.election(uuid)
  await requireSoundExchange(client, election.record, roll, reporter)

  const exchanges = await client.exchanges(election)
  if (exchanges.length === 0) return false
  requireUndividedReserves(election.record, heldExchanges(exchanges))

  const expected = await exchangedRoll(client, uuid, exchanges, options, reporter)
  for (const { uuid: exchange, weight, tickets, ballots } of expected.exchanges) {
    reportFact(
      reporter,
      `exchange ${exchange}, weight ${weight}: ${count(tickets, 'ticket')}, ${count(ballots, 'ballot')}`,
    )
    if (ballots < tickets)
      warn(
        reporter,
        say.notExchanged({ missing: tickets - ballots, tickets, weight: String(weight), exchange }),
      )
  }
  if (equalBytes(rollHash(expected), roll.hash)) return true

  const textOf = ({ credential, weight }: ExchangedRoll['entries'][number]): string =>
    `${toHex(credential)},${weight}`
  const known = setOf(expected.entries, textOf)
  const offered = setOf(rollEntries(roll), textOf)
  const added = offered.difference(known).size
  const missing = known.difference(offered).size
  throw new Refusal(
    'roll-differs',
    say.exchanges.otherRoll({ file: roll.file, election: uuid, added, missing }),
    'write-exchanged-roll',
  )
}

/**
 * Fails if a reserve replaces one of several groups of a weight. Its voters could hand in keys that another
 * group has published, and void their owners' ballots by voting on paper. Only older elections need groups.
 */
function requireUndividedReserves(record: ElectionRecord, held: readonly ElectionRecord[]): void {
  if (provisionsOf(record).paper === false || record.roll !== undefined) return
  for (const { draft } of held) {
    const stated = exchangeIn(draft.questions)
    if (stated?.isReserve && stated.groups > 1)
      throw new Refusal(
        'roll-differs',
        say.exchanges.reserveOfGroup({ exchange: draft.uuid, groups: stated.groups }),
      )
  }
}

/** Whether an election is a reserve without a roll, whose voters can also vote on paper. */
export async function isReserveWithPaper(client: Client, { questions, roll }: Member): Promise<boolean> {
  const stated = exchangeIn(questions)
  if (!stated?.isReserve || roll !== undefined) return false
  return provisionsOf((await client.election(stated.election)).record).paper !== false
}

/**
 * Whether an exchange was open for less than `EXCHANGE_FAIR_MS` and some ticket holders cast no ballot in it.
 */
export function isShortExchange({ draft, roll, voted }: ElectionRecord): boolean {
  return voted < (roll?.voters ?? 0) && draft.closesAt - draft.opensAt < EXCHANGE_FAIR_MS
}

/** Notes each exchange that was open so briefly that voters might be missing from the roll. */
export async function noteShortExchanges(
  client: Client,
  uuid: string,
  collector: ProblemCollector,
): Promise<void> {
  const election = await client.election(uuid)
  if (election.record.roll !== undefined) return
  for (const { draft, roll, voted } of heldExchanges(await client.exchanges(election)).filter(
    isShortExchange,
  )) {
    const line =
      `exchange ${draft.uuid} was open only from ${localTime(draft.opensAt)} to ${localTime(draft.closesAt)}, ` +
      `for ${durationText(draft.closesAt - draft.opensAt)}, and lacks ${count(roll!.voters - voted, 'voter')}`
    collector.add('short-exchange', () => line)
  }
}

/** Fails for a reserve whose first exchange may still get a result, because the two would unmask voters. */
export async function requireReserveNeeded(client: Client, { draft, roll }: ElectionRecord): Promise<void> {
  const stated = exchangeIn(draft.questions)
  if (!stated?.isReserve || roll !== undefined) return

  const first = (await fetchExchanges(client, stated.election)).find((exchange) =>
    isReserveOf(stated, exchange),
  )
  if (hasEndedWithoutResult(first?.read.record)) return

  throw new Refusal('not-confirmed', say.exchanges.reserveUnneeded({ exchange: draft.uuid }))
}

/**
 * Checks the roll of an exchange. Fails if the exchange does not count for its election, or if the roll
 * contains a ticket that belongs to another group. Warns if the group is too small to hide who votes.
 */
async function requireSoundExchange(
  client: Client,
  record: ElectionRecord,
  roll: OtherRoll,
  reporter: Pick<Reporter, 'warn'>,
): Promise<void> {
  const { uuid, questions } = record.draft
  const stated = exchangeIn(questions)
  if (stated === undefined) return

  const election = await client.election(stated.election)
  const counting = await client.exchanges(election)
  if (!uuidsOf(recordsRead(counting)).includes(uuid)) {
    const fault =
      exchangeFault(record, election.record) ??
      'the exchanges before it leave no place for it, or its times do not fit theirs'
    throw new Refusal(
      'roll-differs',
      say.exchanges.notCounting({ exchange: uuid, election: stated.election, reason: fault }),
    )
  }

  requireOwnTickets(record, roll)
  if (stated.groups > 1 && roll.voters < EXCHANGE_VOTERS_MIN)
    warn(reporter, say.smallGroup({ exchange: uuid, tickets: roll.voters, groups: stated.groups }))
}

/** Fails if the roll is for an exchange and contains a ticket that belongs to another group. */
export function requireOwnTickets(record: ElectionRecord, roll: OtherRoll): void {
  const { uuid, questions } = record.draft
  const stated = exchangeIn(questions)
  if (stated === undefined) return
  // If a ticket were in the wrong group, the ledger could not strike it off when its owner votes on paper.
  const count = countWhere(
    rollEntries(roll),
    ({ credential }) => groupOf(credential, stated.groups) !== stated.group,
  )
  if (count > 0)
    throw new Refusal(
      'roll-differs',
      say.exchanges.strays({ file: roll.file, exchange: uuid, count, voters: roll.voters }),
    )
}
