/** The id of a poll covers neither descriptions nor registrars, and any administrator can use its uuids. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { gapsOf } from '../../../apps/desk/afterwards/poll-result.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { pollScreen } from '../../../apps/pages/results/poll.ts'
import { type CertifiedElection, certifiedGenesis } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { publicCredentialsJson } from '../../../core/election/index.ts'
import { checkTransaction, electorateUuid, pollDrafts, type Transaction } from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { drawnText } from '../../support/client/drawn-text.ts'
import {
  aBallot,
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'

const WARNING = /may not mean the same in every electorate.*: (?:<bdi>)?South(?:<\/bdi>)?\./

/** Drafts a poll in which South has another description and needs only one registrar. */
function anUnlikePoll(chain: TestChain, first = 'North'): ReturnType<typeof pollDrafts> {
  const names = { poll: 'Bridge', electorates: [first, 'South'] }
  const poll = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [
    aDraft({ description: 'Yes means BUILD' }),
    aDraft({ description: 'Yes means CANCEL', registrarThreshold: 1 }),
  ])
  extend(
    chain,
    poll.drafts.map((draft) => aPreparation(chain.networkId, draft, aRoll(3)).draft),
  )
  return poll
}

describe('a poll whose electorates differ', () => {
  const chain = aNewestChain()
  let id: string
  before(() => {
    const { drafts, ...poll } = anUnlikePoll(chain, ' \u2800')
    id = poll.id
    for (const draft of drafts) {
      const { keys, chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(3))
      extend(chain, [...keys, ...chunks, ...signatures.slice(0, draft.registrarThreshold)])
    }
    extend(chain, [], drafts[0]!.opensAt)
    for (const { uuid } of drafts) extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[1, 0]]))])
    extend(chain, [], drafts[0]!.closesAt)
    for (const { uuid, mandatoryTrustees } of drafts)
      extend(
        chain,
        mandatoryTrustees.map(({ name }) => aDecryption(chain, uuid, name)),
      )
  })

  it('has a warning of different descriptions beside its sum @long', () =>
    withChainCommands(chain, async ({ run, path }) => {
      for (const command of ['show', 'result']) {
        assert.match((await run('election', command, id)).stdout, WARNING)
        const said = JSON.parse((await run('election', command, id, '--json')).stdout)
        assert.deepEqual(said.otherDescriptions, ['South'])
      }
      await run('records', id, '--html', path('report.html'))
      const report = readFileSync(path('report.html'), 'utf8')
      for (const part of [WARNING, /BUILD/, /CANCEL/]) assert.match(report, part)
      assert.match(
        gapsOf(TEXTS, { electorates: [], otherDescriptions: ['South'] }).join(),
        /description.*South/,
      )
    }))

  it('has a result that names the electorate in which one registrar decides alone @long', () =>
    withChainCommands(chain, async ({ run }) => {
      assert.match((await run('election', 'result', id)).stdout, /^South: One registrar alone can decide/m)
    }))

  it('has a table with the warning, in which an invisible name does not look like the sum', () =>
    withChainCommands(chain, async ({ run, path }) => {
      await run('election', 'result', id, '--save', path('result.csv'))
      const table = readFileSync(path('result.csv'), 'utf8')
      assert.match(table, new RegExp(`^${electorateUuid(id, 0)},,ballots,1`, 'm'))
      assert.match(table, /^South,,"?warning: another description/m)
    }))

  it('has a page with both warnings', async () => {
    const electorates = ['North', 'South'].map((name, number) => ({
      name,
      read: { record: recordOf(chain, electorateUuid(id, number)) } as CertifiedElection,
    }))
    const poll = { id, name: 'Bridge', electorates, isComplete: false, otherDescriptions: ['South'] }
    const offices = certifiedGenesis(chain.genesis, { amendments: [], height: 1, time: 0 })
    const text = await drawnText((words) => pollScreen(words, poll, offices).body)
    assert.match(text, /different description or translation from the first group: .?South/)
    assert.match(text, /^.?South.?: One registrar alone/m)
  })

  it('is pointed out to a registrar who signs a roll @long', () => {
    const early = aNewestChain()
    const { drafts } = anUnlikePoll(early)
    return withChainCommands(early, async ({ run, write, key }) => {
      const roll = write('roll.json', publicCredentialsJson(aRoll(3), false))
      const { stderr } = await run(
        'roll',
        'publish',
        drafts[0]!.uuid,
        roll,
        '--key',
        await key('registrar 1'),
      )
      assert.match(stderr, WARNING)
    })
  })

  it('is the only kind of poll with these warnings @long', () => {
    const alike = aNewestChain()
    const poll = aTalliedPoll(alike)
    return withChainCommands(alike, async ({ run }) => {
      const { stdout } = await run('election', 'result', poll.id)
      assert.match(stdout, /^The bridge: part 2\n\nAll 3 electorates together/)
    })
  })
})

describe('a stray draft with the uuid of a first electorate', () => {
  it('is named with its administrator when it keeps an election out', () => {
    const chain = aNewestChain({ administrators: 2 })
    const by = (name: string, uuid: string): Transaction =>
      signed(chain.networkId, { kind: 'draft', draft: aDraft({ uuid }), administrator: keyOf(name) }, name)
    const uuid = 'B'.repeat(28)
    const stray = electorateUuid(uuid, 0)
    extend(chain, [by('administrator 2', stray)])
    const checked = checkTransaction(chain.state, by('administrator 1', uuid), chain.state.head.time)
    const named = new RegExp(`${toHex(keyOf('administrator 2'))} has drafted election ${stray}`)
    assert.match(checked.ok ? '' : checked.error.detail, named)
  })
})
