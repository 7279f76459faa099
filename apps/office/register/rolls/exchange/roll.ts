/** Writes the roll that an election's exchanges produce. */

import type { Client } from '../../../../../client/connection/client.ts'
import { groupBy, sumOf } from '../../../../../core/base/collections.ts'
import { countWhere } from '../../../../../core/base/lists.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { rescale, statedScale } from '../../../importing/voters/scale.ts'
import type { VotersFile } from '../../../importing/voters/voters-file.ts'
import { writeRoll } from '../../codes/credentials.ts'
import { type ExchangedRoll, type ExchangedRollOptions, exchangedRoll, rollHash } from './credentials.ts'

export interface ExchangeRollOptions extends ExchangedRollOptions {
  /** The directory for roll.json. */
  readonly out: string
  /**
   * The list of voters. The number of people on it, in total and for each weight, is compared
   * with the number of tickets.
   */
  readonly list?: VotersFile | undefined
}

export interface WrittenExchangeRoll extends ExchangedRoll {
  readonly file: string
  readonly hash: Uint8Array
  /** The number of people on the list of voters. */
  readonly eligible: number | undefined
}

/** Computes the roll of an election from its exchanges, and writes it into a new file. */
export async function writeExchangedRoll(
  client: Client,
  uuid: string,
  options: ExchangeRollOptions,
  reporter: Reporter,
): Promise<WrittenExchangeRoll> {
  const election = await client.election(uuid)
  const scale = statedScale(election.record) ?? 1n
  const list = options.list && { ...options.list, voters: rescale(options.list.voters, scale) }
  const exchanges = await client.exchanges(election)
  if (exchanges.length === 0) throw new Refusal('no-exchange', say.exchanges.none({ election: uuid }))

  const roll = await exchangedRoll(client, uuid, exchanges, { ...options, listed: list?.voters }, reporter)
  if (list) requireNoExcess(list, roll)
  if (roll.entries.length === 0) throw new Refusal('roll-empty', say.exchanges.empty)

  const file = await writeRoll(options.out, roll.entries, roll.isWeighted, scale)
  return { ...roll, file, hash: rollHash(roll), eligible: list?.voters.length }
}

/** Fails if there are more tickets than people on the list, in total or for any one weight. */
function requireNoExcess({ path: file, voters }: VotersFile, { exchanges }: ExchangedRoll): void {
  for (const [weight, alike] of [
    [0, exchanges] as const,
    ...groupBy(exchanges, (exchange) => exchange.weight),
  ]) {
    const isOfWeight = weight > 0
    const tickets = sumOf(alike, (exchange) => exchange.tickets)
    const people = countWhere(voters, (voter) => !isOfWeight || voter.weight === BigInt(weight))
    if (tickets > people)
      throw new Refusal('roll-differs', say.exchanges.excess({ tickets, isOfWeight, weight, file, people }))
  }
}
