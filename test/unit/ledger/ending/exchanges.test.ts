import { strict as assert } from 'node:assert'
import { isSpoiltByOutage } from '../../../../core/ledger/record/exchange.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { statusTextOf } from '../../../support/ledger/endings.ts'
import * as x from '../../../support/ledger/exchanges.ts'
import { aChainOfVersion, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { assertSurvivesRestart } from './stage.ts'

/** Stops the network over the closing of an exchange, after some of its three tickets are used. */
function stalled(version: number, used: number) {
  const chain = aChainOfVersion(version)
  const { election, exchanges } = x.draftExchanges(chain)
  const [first, reserve] = [exchanges[0]!, exchanges[1]!]
  const voters = x.exchangingVoters(first, 3)
  x.openExchange(chain, first, voters)
  x.castInExchange(chain, first, voters.slice(0, used))
  extend(chain, [], first.closesAt + 120_000)
  return { chain, election, uuid: first.uuid, reserve, voters, status: statusTextOf(chain, first.uuid) }
}

describe('an exchange during which the network stood still', () => {
  it('fails undecrypted, so that its reserve gives the roll', async () => {
    const { chain, election, uuid, reserve, voters, status } = stalled(6, 1)
    assert.deepEqual([status, recordOf(chain, uuid).ending?.cause?.code], ['failed', 'exchangeStalled'])
    await assertSurvivesRestart(chain, uuid)
    x.openExchange(chain, reserve, voters)
    x.holdExchange(chain, reserve, voters)
    await withChainCommands(chain, async ({ run, path }) => {
      const { stdout } = await run('roll', 'exchange', election.uuid, '--out', path('roll'), '--json')
      assert.equal(JSON.parse(stdout).credentials, 3)
    })
  })

  it('is decrypted if all tickets were used, and in protocol version 5', () => {
    assert.deepEqual([stalled(6, 3).status, stalled(5, 1).status], ['decrypting', 'decrypting'])
  })

  it('fails if it has lost half of its own time, even if the network ran at its closing', () => {
    const { chain, uuid } = stalled(6, 1)
    const record = recordOf(chain, uuid)
    const { opensAt } = record.draft
    const failures = [5999, 6000].map((end) => {
      const standstills = [
        { from: 0, to: opensAt + 2000 },
        { from: opensAt + 3000, to: opensAt + end },
      ]
      return isSpoiltByOutage({ ...record, changes: { ...record.changes!, standstills } })
    })
    assert.deepEqual(failures, [false, true])
  })
})
