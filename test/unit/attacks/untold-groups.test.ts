/** An administrator keeps a group of voters out, and hopes that the registrars sign without noticing. */
import { strict as assert } from 'node:assert'
import { exchangeDrafts } from '../../../apps/office/drafts/exchange-drafts.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { exchangingVoters, holdExchange, openExchange } from '../../support/ledger/exchanges.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  recordOf,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

const at = (seconds: number): number => GENESIS_TIME + 1000 * seconds

describe('groups of voters that the administrator leaves out', () => {
  it('are all named by each command, whether their exchange was abandoned or does not count', async () => {
    const chain = aNewestChain()
    const election = aDraft({ ...thresholdTrustees(3, 2), opensAt: at(1000), closesAt: at(2000) })
    const sizes = [1n, 99n, 5n, 7n, 9n].map((weight) => ({ weight, groups: weight === 9n ? 2 : 1 }))
    // Other times keep the exchange of weight 7, and the second one of weight 9, from counting.
    const all = exchangeDrafts(election, { sizes, first: { opensAt: at(100), closesAt: at(110) } }).map(
      (one, i) => (i === 3 || i === 5 ? { ...one, closesAt: one.closesAt + 1 } : one),
    )
    for (const one of [...all, election]) {
      const { draft, keys } = aPreparation(chain.networkId, one, aRoll(1))
      extend(chain, [draft])
      extend(chain, keys)
    }
    const voters = exchangingVoters(all[0]!, 3)
    openExchange(chain, all[0]!, voters)
    holdExchange(chain, all[0]!, voters)
    await withChainCommands(chain, async ({ run, path, key, write }) => {
      const list = ['--voters', write('voters.csv', 'name,weight\nA,1\nB,1\nC,1\nD,5\nE,5\nF,7\n')]
      const assertTold = async (...words: readonly string[]): Promise<void> => {
        const { stderr } = await run('roll', ...words, ...list)
        assert.match(stderr, new RegExp(`${all[1]!.uuid} was abandoned.*${all[2]!.uuid} was abandoned`, 's'))
        assert.match(stderr, /weight 5, group 1 of 1, and had no roll; the list has 2 voters/)
        assert.match(stderr, /no exchange for the voters of weight 7/)
        assert.match(stderr, /no exchange for 1 of the 2 groups of weight 9/)
      }
      const [file, flag] = [path('roll/roll.json'), '--without-abandoned']
      await assertTold('exchange', election.uuid, '--out', path('roll'))
      await assertTold('exchange', election.uuid, '--out', path('roll'), flag)
      await assertTold('check', file, '--election', election.uuid, flag)
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const words = [act, election.uuid, file, '--key', await key(`registrar ${i + 1}`), flag]
        await assertTold(...words)
        // With the list, the command has refused the shorter roll.
        assert.match((await run('roll', ...words)).stderr, /weight 99, group 1.*weight 5, group 1/s)
      }
    })
    assert.equal(recordOf(chain, election.uuid).roll?.voters, 3)
  })
})
