/**
 * `psephos roll exchange`: builds an election's roll from the results of its exchanges, and writes it to
 * `roll.json`.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { sumBigInts, sumOf } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { count, table, toInteger } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { weightsOf } from '../../office/register/codes/weight-report.ts'
import { type ExchangeRollOptions, writeExchangedRoll } from '../../office/register/rolls/exchange/roll.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { inPipe } from '../layout/layout.ts'
import { confirmListInUse, type VoterListOption } from '../voters.ts'

export async function runExchange(
  uuid: string,
  options: ExchangeRollOptions & ConnectionOptions & VoterListOption,
  context: CommandContext,
): Promise<void> {
  const list = await confirmListInUse(options, context)
  const roll = await withNetwork(options, context, ({ client }) =>
    writeExchangedRoll(client, uuid, { ...options, list }, context),
  )

  const { file, eligible, exchanges, entries } = roll
  const sizes = compact([
    eligible !== undefined && `${eligible} eligible`,
    count(
      sumOf(exchanges, ({ tickets }) => tickets),
      'ticket',
    ),
    count(
      sumOf(exchanges, ({ ballots }) => ballots),
      'ballot',
    ),
    count(entries.length, 'credential'),
  ])
  const hash = toHex(roll.hash)
  context.say(
    table([
      ['exchange', 'weight', 'group', 'tickets', 'ballots', 'credentials'],
      ...exchanges.map(({ uuid: exchange, weight, group, groups, tickets, ballots, credentials }) => [
        exchange,
        weight,
        `${group + 1} of ${groups}`,
        tickets,
        ballots,
        credentials,
      ]),
    ]),
    '',
    `${sizes.join(' >= ')}: nobody was added on the way.`,
    eligible === undefined && 'The tickets were not compared with the list of voters: add --voters FILE.',
    `${file} is the roll of election ${uuid}, hash ${hash}. ` +
      'Every registrar and auditor gets the same one. Publish it, then let the other registrars sign it:',
    shell`  psephos roll publish ${uuid} ${file} ${context.given.registrar}`,
    inPipe(shell`  psephos roll sign ${uuid} ${file} ${context.given.registrar}`),
  )
  const totalWeight = toInteger(sumBigInts(weightsOf(entries)))
  context.end({ election: uuid, file, hash, eligible, exchanges, credentials: entries.length, totalWeight })
}
