import assert from 'node:assert/strict'
import { compareCredentials, publicCredential, publicCredentialsJson } from '../../../core/election/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { draftExchanges, exchangingVoters } from '../../support/ledger/exchanges.ts'
import { aTicketChain } from '../../support/ledger/ticket-builders.ts'

describe('a ticket on the roll of another group', () => {
  it('is refused also with --despite-exchange', async () => {
    const chain = aTicketChain(4)
    const { exchanges } = draftExchanges(chain, [{ weight: 1n, groups: 2 }])
    const entries = exchangingVoters(exchanges[0]!, 2)
      .map(({ ticket }) => publicCredential(ticket))
      .sort(compareCredentials)
      .map((credential) => ({ credential, weight: 1n }))
    await withChainCommands(chain, async ({ run, write, key }) => {
      const roll = write('roll.json', publicCredentialsJson(entries, false))
      const options = [roll, '--key', await key('registrar 1'), '--despite-exchange']
      const refused = await run('roll', 'publish', exchanges[1]!.uuid, ...options)
      assert.match(refused.stderr, /tickets of another group/)
      assert.notEqual(refused.exitCode, 0)
      assert.equal((await run('roll', 'publish', exchanges[0]!.uuid, ...options)).exitCode, 0)
    })
  })
})
