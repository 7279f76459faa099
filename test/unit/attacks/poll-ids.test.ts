/** The id of a poll can be computed in advance, and an ordinary election can have it as its uuid. */
import { strict as assert } from 'node:assert'
import { membersAmong } from '../../../apps/desk/elections/members.ts'
import type { NetworkCache } from '../../../apps/desk/network/network-cache.ts'
import { entriesOf } from '../../../apps/pages/results/list.ts'
import {
  checkTransaction,
  type ElectionSummary,
  pollDrafts,
  type Transaction,
} from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  aDraft,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aChainOfVersion3, aNewestChain } from '../../support/ledger/newest-chain.ts'

/** The drafts of a poll in North and South, and of the election Budget with the same id. */
function rivals({ networkId }: TestChain): { id: string; drafts: Record<string, Transaction> } {
  const administrator = keyOf('administrator 1')
  const names = { poll: 'Decoy', electorates: ['North', 'South'] }
  const { id, drafts } = pollDrafts(networkId, administrator, names, [aDraft(), aDraft()])
  const [north, south, election] = [...drafts, aDraft({ uuid: id, name: 'Budget' })].map((draft) =>
    signed(networkId, { kind: 'draft', draft, administrator }, 'administrator 1'),
  )
  return { id, drafts: { north: north!, south: south!, election: election! } }
}

describe('an id that an election and a poll both have', () => {
  const cases = [
    ['means the election if the poll is drafted later', aNewestChain, 'election north south', false],
    ['means the election if the poll is completed later', aChainOfVersion3, 'south election north', false],
    ['means the poll if the election is drafted later', aChainOfVersion3, 'north south election', true],
  ] as const
  for (const [title, aChain, order, isPoll] of cases)
    it(title, async () => {
      const chain = aChain()
      const { id, drafts } = rivals(chain)
      for (const name of order.split(' ')) extend(chain, [drafts[name]!])
      await withChainCommands(chain, async ({ run }) => {
        for (const command of [['election', 'show'], ['records']]) {
          const { stdout } = await run(...command, id)
          assert.deepEqual([/Decoy|North/.test(stdout), /Budget/.test(stdout)], [isPoll, !isPoll])
        }
        const listed = JSON.parse((await run('election', 'list', '--json')).stdout)
        assert.equal(listed.polls.length, isPoll ? 1 : 0)
        const entries = entriesOf({ elections: listed.elections, administrators: ['1', '1', '1'] })
        assert.equal(entries.length, isPoll ? 2 : 3)
      })
    })

  it('is settled by the desk once, and not for each list', async () => {
    const chain = aNewestChain()
    const { drafts } = rivals(chain)
    const all = [drafts.election!, drafts.north!, drafts.south!]
    for (const draft of all) extend(chain, [draft])
    const listed = all.flatMap((one) =>
      one.kind === 'draft' ? [one.draft] : [],
    ) as unknown as ElectionSummary[]
    const codes = ['no-peer', 'unknown-election']
    const election = async (uuid: string): Promise<object> => ({ value: { record: recordOf(chain, uuid) } })
    const poll = async (): Promise<object> => ({
      problem: { code: codes.shift() ?? assert.fail('asked again') },
    })
    const cache = { trust: chain, election, poll } as unknown as NetworkCache
    for (let i = 0; i < 3; i++) assert.equal((await membersAmong(cache, listed)).size, 0)
    assert.deepEqual(codes, [])
  })

  it('is refused for an election once the poll has its first electorate', () => {
    const chain = aNewestChain()
    const { drafts } = rivals(chain)
    extend(chain, [drafts.north!])
    const checked = checkTransaction(chain.state, drafts.election!, chain.state.head.time)
    assert.match(checked.ok ? '' : checked.error.detail, /could be the id of a poll/)
  })
})
