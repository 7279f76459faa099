/** Commands and the desk report a draft as published only if the chain has that very draft. */

import { strict as assert } from 'node:assert'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { exchangeIn, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { electorateUuid } from '../../../../core/ledger/record/poll.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { elections, liveElections } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../../support/desk/desk-drafts.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aTrustee,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../../support/ledger/offices.ts'

const POOL = {
  name: 'Pool',
  questions: [{ question: 'Rebuild?', answers: ['Yes', 'No'], min: 1, max: 1 }],
  opensAt: '2100-01-01T00:00:00Z',
  closesAt: '2100-01-02T00:00:00Z',
}

describe('the parties of a draft file', () => {
  it('are not replaced by one whose name is the key of another', () => {
    const honest = aTrustee('honest')
    const key = toHex(honest.publicKey)
    const parties = [{ name: key, publicKey: keyOf('cheat') }, honest]
    const genesis = { ...aGenesis(), registrars: parties, trustees: parties }
    const file = { ...POOL, registrars: [key], trustees: [key] }
    const draft = unwrap(readDraft(file, { genesis, now: 0, newUuid: () => aDraft().uuid }))
    assert.deepEqual([draft.registrars, draft.trustees], [[honest.publicKey], [honest]])
  })

  it('are not reported as drafted if the poll exists with others', () =>
    withChainCommands(
      aChain(aGenesis({ trustees: [aTrustee('trustee 1'), aTrustee('trustee 2')] })),
      async ({ run, write, key }) => {
        const pen = await key('administrator 1')
        const draftWith = (trustee: string): ReturnType<typeof run> => {
          const poll = { ...POOL, electorates: ['Athens', 'Piraeus'], trustees: [trustee] }
          return run('election', 'draft', write('poll.json', JSON.stringify(poll)), '--key', pen)
        }
        assert.equal((await draftWith('trustee 1')).exitCode, 0)
        assert.equal((await draftWith('trustee 1')).exitCode, 0)
        const changed = await draftWith('trustee 2')
        assert.notEqual(changed.exitCode, 0)
        assert.match(changed.stderr, /election-exists: .*"Pool: Athens" with other texts/)
      },
    ))
})

const inHours = (hours: number): number => Date.now() + hours * 3_600_000
const iso = (hours: number): string => new Date(inHours(hours)).toISOString()
const FILE = {
  name: 'Council',
  questions: [{ question: 'Who?', answers: ['Ada', 'Bo'], min: 1, max: 1 }],
  opensAt: iso(240),
  closesAt: iso(264),
}

describe('psephos election draft', () => {
  const aTown = (): TestChain =>
    aChain(aGenesis({ trustees: [1, 2, 3].map((i) => aTrustee(`trustee ${i}`)) }))

  it('shows the trustees of each electorate if they differ', () =>
    withChainCommands(aTown(), async ({ run, write, key }) => {
      const trustees = [{ name: 'Stranger', publicKey: toHex(keyOf('stranger')) }]
      const file = write('a.json', JSON.stringify({ ...FILE, electorates: ['A', { name: 'B', trustees }] }))
      const shown = await run('election', 'draft', file, '--key', await key('administrator 1'), '--dry-run')
      assert.match(shown.stderr, /^warning: B: .*Stranger/m)
    }))

  it('keeps the times of a reserve that it drafted before an interruption', () => {
    const chain = aTown()
    let isCut = true
    const refuses = (transaction: Transaction): boolean =>
      isCut && transaction.kind === 'draft' && transaction.draft.name.endsWith('weight 5, in reserve)')
    return withChainCommands(
      chain,
      async ({ run, write, key }) => {
        const administrator = await key('administrator 1')
        for (const hours of [200, 210]) {
          const exchange = { weights: [1, 5], reserve: { opensAt: iso(hours) } }
          const file = write('a.json', JSON.stringify({ ...FILE, uuid: 'WnyhTPYF4WmyKH', exchange }))
          const { exitCode } = await run('election', 'draft', file, '--key', administrator)
          assert.equal(exitCode, isCut ? 1 : 0)
          isCut = false
        }
        const reserves = elections(chain.state).filter(({ draft }) => exchangeIn(draft.questions)?.isReserve)
        assert.equal(reserves[1]!.draft.opensAt, reserves[0]!.draft.opensAt)
      },
      refuses,
    )
  })
})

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

describe('the owner of an id: an administrator whose uuid another one has taken', () => {
  it('is told so by the command, although a peer has accepted its draft', async () => {
    const chain = aChain(aGenesis({ administrators: 2, trustees: [aTrustee('trustee 1')] }))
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

  it('is told so by the desk, which does not show the other election as published', () =>
    atADesk(
      async ({ browser, restart }) => {
        const election = await aDraftAtTheDesk(browser)
        const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
        assert.match(sent.text, /That election is not yours/)
        const page = await (await restart()).open(`election?election=${election}`)
        assert.match(page.text, /Next: Publish the election/)
        assert.doesNotMatch(page.text, /Demolition/)
      },
      { administrators: 2, sent: ([draft], chain) => takeId(chain, draft) },
    ))
})

describe('the owner of a poll: a poll among whose ids another administrator drafts an election', () => {
  const network = { administrators: 2 }
  const groups = { lists: 'several', groups: 'Athens\nPiraeus\nMarathon' }
  const warning = new RegExp(`That election is not yours.*${toHex(keyOf('administrator 2'))}`, 's')
  const publish = (browser: DeskBrowser, election: string): ReturnType<DeskBrowser['send']> =>
    browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })

  it('is not published if a group was taken, and the desk names the key', () =>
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

  it('is not published if its id was taken, and the desk names the key', () =>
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

  it('gains no group at the desk', () => {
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
})

const NETWORK = { administrators: 2, registrars: 3 }

function draftAsOther(chain: TestChain, draft: ElectionDraft): void {
  extend(chain, [draftBy(chain, draft, 'administrator 2')])
}

describe('the ids of other administrators: a clerk at the desk', () => {
  it('is told that another administrator has taken the id of an exchange', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'hidden' })
      draftAsOther(
        chain,
        aDraft({ uuid: exchangeUuid(election, 0), opensAt: inHours(9), closesAt: inHours(10) }),
      )
      const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      assert.match(
        sent.text,
        new RegExp(`That election is not yours.*${toHex(keyOf('administrator 2'))}`, 's'),
      )
    }, NETWORK))

  it("has the tasks of an election whose uuid is as long as a poll's id", () =>
    atADesk(async ({ browser, chain }) => {
      const uuid = 'A'.repeat(28)
      draftAsOther(chain, aDraft({ uuid, opensAt: inHours(9), closesAt: inHours(10) }))
      assert.match((await browser.open(`election?election=${uuid}`)).text, /class="rows tasks"/)
    }, NETWORK))
})
