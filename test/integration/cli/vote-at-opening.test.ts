import { strict as assert } from 'node:assert'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import {
  aChain,
  aFrozenElection,
  extend,
  recordOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'

describe('a vote just after the opening', () => {
  it('is asked for although a later answer is one block behind', () => {
    const chain = aChain()
    const code = createCredential(seededRandom('code'))
    const uuid = aFrozenElection(chain, { code })
    const { opensAt } = recordOf(chain, uuid).draft
    extend(chain, [], opensAt - 1000)
    const behind = viewOf(chain)
    extend(chain, [], opensAt)
    return withChainCommands(chain, async ({ path, write }) => {
      const views = [viewOf(chain), behind]
      const peer = await aWebPeer(chain.networkId, () => views.shift() ?? viewOf(chain))
      const network = ['--genesis', path('genesis.json'), '--peer', peer.address]
      const { stderr } = await runCommand(
        ['vote', uuid, '--credential', write('code.txt', code), ...network],
        '',
        aPerson('1', 'no'),
      ).finally(() => peer.stop())
      assert.match(stderr, /^Your vote:/m)
    })
  })
})
