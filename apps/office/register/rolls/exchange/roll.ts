/** Writes the roll that an election's exchanges produce. */

import type { Client } from '../../../../../client/connection/client.ts'
import { groupBy, sumOf } from '../../../../../core/base/collections.ts'
import { countWhere } from '../../../../../core/base/lists.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../../base/error.ts'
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
  if (exchanges.length === 0)
    throw new OfficeError(
      'no-exchange',
      `election ${uuid} was drafted without an exchange; its roll is that of its voting codes, or of the voters who logged in`,
    )

  const roll = await exchangedRoll(client, uuid, exchanges, { ...options, listed: list?.voters }, reporter)
  const excess = list && findExcess(list.voters, roll)
  if (excess)
    throw new OfficeError(
      'roll-differs',
      `${excess.tickets} were exchanged, but ${list!.path} has only ${excess.people}; ` +
        'somebody has added voters. Compare the rolls of the exchanges with the list, and do not sign',
    )
  if (roll.entries.length === 0) throw new Refusal('roll-empty', say.exchanges.empty)

  const file = await writeRoll(options.out, roll.entries, roll.isWeighted, scale)
  return { ...roll, file, hash: rollHash(roll), eligible: list?.voters.length }
}

/**
 * Checks whether there are more tickets than people on the list of voters, in total or for any one weight. If
 * so, returns both counts as text. If not, the roll's total weight cannot exceed the list's total weight.
 */
function findExcess(
  voters: readonly { readonly weight: bigint }[],
  { exchanges }: ExchangedRoll,
): { readonly tickets: string; readonly people: string } | undefined {
  const ticketsIn = (some: typeof exchanges): number => sumOf(some, (exchange) => exchange.tickets)
  if (ticketsIn(exchanges) > voters.length)
    return { tickets: `${ticketsIn(exchanges)} tickets`, people: `${voters.length} people` }
  for (const [weight, alike] of groupBy(exchanges, (exchange) => exchange.weight)) {
    const tickets = ticketsIn(alike)
    const people = countWhere(voters, (voter) => voter.weight === BigInt(weight))
    if (tickets > people)
      return { tickets: `${tickets} tickets of weight ${weight}`, people: `${people} people of this weight` }
  }
  return undefined
}
