/** Other registrars name the same tickets while a registrar's list waits in the pool. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  anExchangedElection,
  ELECTION,
  nameTickets,
  openElection,
  ticketOf,
} from '../../support/ledger/ticket-builders.ts'

/** Runs the command. The peers take its list and drop it. Returns all that it prints. */
async function aDroppedList(isOvertaken: boolean): Promise<string> {
  const chain = anExchangedElection({ voters: 2 })
  openElection(chain)
  let answers = 0
  const drop = (): boolean | 'accepted' => {
    if (!isOvertaken) return 'accepted'
    if (++answers === 1) nameTickets(chain, [0])
    return answers === 1 && 'accepted'
  }
  let printed = ''
  await withChainCommands(
    chain,
    async ({ run, write, key }) => {
      const list = write('paper.csv', `${toHex(ticketOf(0))}\n`)
      const more = ['--key', await key('registrar 3'), '--yes', '--timeout', '1']
      const { stdout, stderr } = await run('roll', 'strike', ELECTION, list, ...more)
      printed = stdout + stderr
    },
    drop,
  )
  return printed
}

describe('a list of tickets that peers take, and that never becomes final', () => {
  it('is no failure if enough other registrars have named its tickets meanwhile @long', async () => {
    assert.match(await aDroppedList(true), /Done, and final.*1 more will be/s)
  })

  it('is a failure otherwise', async () => {
    assert.match(await aDroppedList(false), /not final after/)
  })
})
