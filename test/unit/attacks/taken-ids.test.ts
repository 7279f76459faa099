/**
 * Another administrator sees a draft on its way, and gets a draft of its own with the same uuid into a block
 * first.
 */
import { strict as assert } from 'node:assert'
import { membersAmong } from '../../../apps/desk/elections/members.ts'
import type { NetworkCache } from '../../../apps/desk/network/network-cache.ts'
import { entriesOf } from '../../../apps/pages/results/list.ts'
import type { Network } from '../../../apps/pages/results/network.ts'
import { observe } from '../../../apps/pages/results/observing.ts'
import { toHex } from '../../../core/base/index.ts'
import {
  type ElectionSummary,
  electorateUuid,
  liveElections,
  NEWEST_VERSION,
  pollIdIn,
  type Transaction,
} from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk, type Browser, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import {
  aDraft,
  aTrustee,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

const DRAFT = `name: Pool
questions: [{ question: "Rebuild?", answers: ["Yes", "No"], min: 1, max: 1 }]
opensAt: +200h
closesAt: +300h
`

function takeId(chain: TestChain, seen: Transaction | undefined, uuid?: string): void {
  assert.ok(seen?.kind === 'draft')
  const draft = { ...seen.draft, uuid: uuid ?? seen.draft.uuid, name: 'Demolition' }
  const { signature: _, ...copied } = seen
  const body = { ...copied, draft, administrator: keyOf('administrator 2') }
  extend(chain, [signed(chain.networkId, body, 'administrator 2')])
}

describe('an administrator whose uuid another one has taken', () => {
  it('is told so by the command, although a peer has accepted its draft', async () => {
    const chain = aNewestChain({ administrators: 2, trustees: [aTrustee('trustee 1')] })
    const acceptsAndLoses = (transaction: Transaction): 'accepted' => {
      takeId(chain, transaction)
      return 'accepted'
    }
    await withChainCommands(
      chain,
      async ({ run, write, key }) => {
        const drafted = await run(
          'election',
          'draft',
          write('a.yaml', DRAFT),
          '--key',
          await key('administrator 1'),
        )
        assert.notEqual(drafted.exitCode, 0)
        assert.match(drafted.stderr, /is not yours/)
      },
      acceptsAndLoses,
    )
  })

  it('is told so by the desk, which does not show the other election as published @long', () =>
    atADesk(
      async ({ browser, restart }) => {
        const election = await aDraftAtTheDesk(browser)
        const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
        assert.match(sent.text, /That election is not yours/)
        const page = await (await restart()).open(`election?election=${election}`)
        assert.match(page.text, /Next: Publish the election/)
        assert.doesNotMatch(page.text, /Demolition/)
      },
      { protocolVersion: NEWEST_VERSION, administrators: 2, sent: ([draft], chain) => takeId(chain, draft) },
    ))
})

describe('a poll among whose ids another administrator drafts an election', () => {
  const network = { protocolVersion: NEWEST_VERSION, administrators: 2 }
  const groups = { lists: 'several', groups: 'Athens\nPiraeus\nMarathon' }
  const warning = new RegExp(`That election is not yours.*${toHex(keyOf('administrator 2'))}`, 's')
  const publish = (browser: Browser, election: string): ReturnType<Browser['send']> =>
    browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })

  it('is not published if a group was taken, and the desk names the key @long', () =>
    atADesk(
      async ({ browser, chain, restart }) => {
        const election = await aDraftAtTheDesk(browser, groups)
        assert.match((await publish(browser, election)).text, warning)
        const taken = liveElections(chain.state).find(({ draft }) => draft.name === 'Demolition')!.draft.uuid
        const again = await restart()
        for (const uuid of [election, taken]) {
          const { text } = await again.open(`election?election=${uuid}`)
          assert.match(text, warning)
          assert.doesNotMatch(text, /Demolition/)
        }
        assert.doesNotMatch((await again.open('elections')).text, /groups of voters/)
      },
      {
        ...network,
        sent: (batch, chain) => {
          const seen = batch.find((one) => one.kind === 'draft' && one.draft.name.endsWith('Piraeus'))
          if (seen !== undefined) takeId(chain, seen)
        },
      },
    ))

  it('is not published if its id was taken, and the desk names the key @long', () =>
    atADesk(
      async ({ browser, restart }) => {
        const election = await aDraftAtTheDesk(browser, groups)
        assert.match((await publish(browser, election)).text, warning)
        const again = await restart()
        assert.match((await again.open(`election?election=${election}`)).text, warning)
        assert.doesNotMatch((await again.open('elections')).text, /groups of voters/)
      },
      {
        ...network,
        sent: (batch, chain) => {
          const seen = batch.find((one) => one.kind === 'draft' && one.draft.name.endsWith('Athens'))
          if (seen?.kind === 'draft') takeId(chain, seen, pollIdIn(seen.draft.uuid))
        },
      },
    ))

  it('gains no group at the desk @long', () => {
    let seen: Transaction | undefined
    return atADesk(
      async ({ browser, chain, restart }) => {
        await publish(browser, await aDraftAtTheDesk(browser, groups))
        const id = pollIdIn(liveElections(chain.state)[0]!.draft.uuid)!
        for (const uuid of [electorateUuid(id, 3), `${id}zz`]) takeId(chain, seen, uuid)
        const again = await restart()
        assert.match((await again.open(`election?election=${id}`)).text, /3 groups answer/)
        assert.match((await again.open('elections')).text, /3 groups of voters/)
      },
      {
        ...network,
        sent: ([first]) => {
          seen ??= first
        },
      },
    )
  })

  it("keeps its name and its electorates in the observers' list", () => {
    const id = 'A'.repeat(28)
    const uuids = [`${id}zz`, ...[0, 1, 2].map((number) => electorateUuid(id, number)), id]
    const names = ['Demolition: all', 'Pool: Athens', 'Pool: Piraeus', 'Pool: Atlantis', 'Demolition']
    const elections = uuids.map((uuid, i) => ({ uuid, name: names[i], phase: 'draft' }) as ElectionSummary)
    const entries = entriesOf({ elections, administrators: ['2', '1', '1', '2', '2'] })
    assert.deepEqual(
      entries.map(({ name, electorates }) => `${name} ${electorates}`),
      ['Demolition 1', 'Pool: Atlantis 1', 'Pool 2', 'Demolition: all 1'],
    )
  })

  it("is not made up in the observers' list from uuids that only begin alike", () => {
    const names = ['Budget', 'Chair']
    const elections = names.map(
      (name, i) => ({ uuid: electorateUuid('A'.repeat(28), i), name, phase: 'draft' }) as ElectionSummary,
    )
    assert.equal(entriesOf({ elections, administrators: ['1', '1'] }).length, 2)
  })

  it('is read again by the desk only when the list has a further group, if it is not whole', async () => {
    const chain = aNewestChain()
    const id = 'A'.repeat(28)
    const listed = [{ uuid: electorateUuid(id, 0) }] as ElectionSummary[]
    let reads = 0
    const election = async (uuid: string): Promise<object> => {
      reads++
      return { value: { record: { draft: aDraft({ uuid }), administrator: keyOf('administrator 2') } } }
    }
    const elections = async (): Promise<object> => ({ value: listed })
    const cache = { trust: chain, election, elections } as unknown as NetworkCache
    for (let i = 0; i < 3; i++) assert.equal((await membersAmong(cache, listed)).size, 0)
    assert.equal(reads, 1)
    listed.push({ uuid: electorateUuid(id, 1) } as ElectionSummary)
    await membersAmong(cache, listed)
    assert.equal(reads, 3)
  })

  it('is not replaced for observers by an election with its id when it cannot be read', async () => {
    const errorAfter = (code: string): Promise<unknown> => {
      const refusing = (error: object) => async () => ({ ok: false, error })
      const other = refusing({ code: 'no-peer', detail: 'the election' })
      const client = { poll: refusing({ code, detail: 'the poll' }), election: other, genesis: other }
      return observe({ client } as unknown as Network, 'A'.repeat(28), () => assert.fail())
    }
    await assert.rejects(errorAfter('no-peer'), /the poll/)
    await assert.rejects(errorAfter('result-wrong'), /the poll/)
    await assert.rejects(errorAfter('unknown-election'), /the election/)
  })
})
