import assert from 'node:assert/strict'
import { openVoter } from '../../../client/voter.ts'
import { checkedExchangesAmong, exchangeQuestion, exchangeUuid } from '../../../election/any/index.ts'
import { genesisFile } from '../../../ledger/index.ts'
import { aPeer, viewOf } from '../../support/certified-peers.ts'
import { withChainCommands } from '../../support/chain-commands.ts'
import { aDraft, anOpenElection, extend, keyOf, signed } from '../../support/ledger-builders.ts'
import { createMemoryHub } from '../../support/memory-hub.ts'
import { aNewestChain } from '../../support/newest-chain.ts'

const LATER = 'ZZZZZZZZZZZZZZ'
const HIDDEN = exchangeUuid(LATER, 0)

describe('an open election under the id of an exchange', () => {
  it('stays in the lists when its administrator drafts the election of that exchange', async () => {
    const chain = aNewestChain()
    const { time } = chain.state.head
    anOpenElection(chain, { draft: aDraft({ uuid: HIDDEN, opensAt: time + 100_000, closesAt: time + 9e7 }) })
    const draft = aDraft({ uuid: LATER, opensAt: time + 2e8, closesAt: time + 3e8 })
    const body = { kind: 'draft', administrator: keyOf('administrator 1'), draft } as const
    extend(chain, [signed(chain.networkId, body, 'administrator 1')])
    const hub = createMemoryHub()
    const peers = await Promise.all([1, 2].map((i) => aPeer(hub, `peer-${i}`, () => viewOf(chain))))
    const voter = await openVoter(
      { genesis: genesisFile(chain.genesis), peers: peers.map(({ address }) => address) },
      {
        createTransport: async () => hub.transport('voter'),
        openDatabase: () => assert.fail('no store is named'),
        canDial: () => true,
        dials: '',
      },
    )
    const listed = await voter.elections().finally(() => voter.close())
    assert.deepEqual(
      listed.filter(({ exchangeFor }) => exchangeFor === undefined).map(({ uuid }) => uuid),
      [HIDDEN, LATER],
    )
    await withChainCommands(chain, async ({ run }) => {
      const { stdout } = await run('election', 'list')
      assert.match(stdout, new RegExp(HIDDEN))
      assert.doesNotMatch(stdout, /for election/)
    })
  })

  it('counts as an exchange if its question names that election, or cannot be read', async () => {
    const elections = [
      { uuid: HIDDEN, phase: 'open' },
      { uuid: LATER, phase: 'draft' },
    ]
    const naming = (election: string) => [
      exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve: false }),
    ]
    const found = [naming(LATER), undefined, naming('YYYYYYYYYYYYYY')].map(async (questions) =>
      (await checkedExchangesAmong(elections, [], async () => questions)).get(HIDDEN),
    )
    assert.deepEqual(await Promise.all(found), [LATER, LATER, undefined])
  })
})
