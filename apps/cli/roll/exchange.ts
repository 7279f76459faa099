/**
 * `psephos roll exchange`: builds an election's roll from the results of its exchanges, and writes it to
 * `roll.json`.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { table } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { sizesText, sizesView } from '../../office/register/rolls/exchange/credentials.ts'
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

  const { file, eligible, exchanges } = roll
  const hash = toHex(roll.hash)
  context.say(
    table([
      ['exchange', 'weight', 'group', 'tickets', 'ballots', 'credentials'],
      ...exchanges.map(({ uuid: exchange, weight, group, groups, ...sizes }) => [
        exchange,
        weight,
        `${group + 1} of ${groups}`,
        sizes.tickets,
        sizes.ballots,
        sizes.credentials,
      ]),
    ]),
    '',
    `${sizesText(roll, eligible)}: nobody was added on the way.`,
    eligible === undefined && 'The tickets were not compared with the list of voters: add --voters FILE.',
    `${file} is the roll of election ${uuid}, hash ${hash}. ` +
      'Every registrar and auditor gets the same one. Publish it, then let the other registrars sign it:',
    shell`  psephos roll publish ${uuid} ${file} ${context.given.registrar}`,
    inPipe(shell`  psephos roll sign ${uuid} ${file} ${context.given.registrar}`),
  )
  context.end({ election: uuid, file, hash, ...sizesView(roll, eligible) })
}
