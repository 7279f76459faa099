/** Which elections are shown as one poll by commands, the desk and the observers' page. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { readListedGroups } from '../../../../apps/desk/model/listing.ts'
import type { NetworkCache } from '../../../../apps/desk/model/network-cache.ts'
import { describeGaps } from '../../../../apps/desk/pages/results/tables.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import type { ListedElection } from '../../../../apps/office/network/queries/members.ts'
import { drawGroup } from '../../../../apps/pages/results/group.ts'
import { PsephosError } from '../../../../client/error.ts'
import { readGroup } from '../../../../client/queries/group.ts'
import { pollsAmong } from '../../../../client/queries/listed-groups.ts'
import { certifiedGenesis } from '../../../../client/queries/offices.ts'
import { listEntries } from '../../../../client/records/listed-votes.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import type { ElectionSummary } from '../../../../core/ledger/proofs/outline.ts'
import { electorateUuid } from '../../../../core/ledger/record/poll.ts'
import { pollDrafts } from '../../../../core/ledger/record/verify-poll.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { drawnText, readOf } from '../../../support/client/drawn-text.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../../support/ledger/polls.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'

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
    ['means the election if the poll is drafted later', aChain, 'election north south', false],
    [
      'means the election if the poll is completed later',
      () => aChainOfVersion(3),
      'south election north',
      false,
    ],
    [
      'means the poll if the election is drafted later',
      () => aChainOfVersion(3),
      'north south election',
      true,
    ],
  ] as const

  for (const [title, begin, order, isPoll] of cases)
    it(title, async () => {
      const chain = begin()
      const { id, drafts } = rivals(chain)
      for (const name of order.split(' ')) extend(chain, [drafts[name]!])
      await withChainCommands(chain, async ({ run }) => {
        for (const command of [['election', 'show'], ['records']]) {
          const { stdout } = await run(...command, id)
          assert.deepEqual([/Decoy|North/.test(stdout), /Budget/.test(stdout)], [isPoll, !isPoll])
        }
        const listed = JSON.parse((await run('election', 'list', '--json')).stdout)
        assert.equal(listed.polls.length, isPoll ? 1 : 0)
        const entries = listEntries({ elections: listed.elections, administrators: ['1', '1', '1'] })
        assert.equal(entries.length, isPoll ? 2 : 3)
      })
    })

  it('is refused for an election once the poll has its first electorate', () => {
    const chain = aChain()
    const { drafts } = rivals(chain)
    extend(chain, [drafts.north!])
    assertRefused(chain, drafts.election!, 'draft-invalid', 'check', /could be the id of a poll/)
  })
})

describe('the electorates of a poll: a poll among whose ids another administrator drafts an election', () => {
  it("keeps its name and its electorates in the observers' list", () => {
    const id = 'A'.repeat(28)
    const uuids = [`${id}zz`, ...[0, 1, 2].map((number) => electorateUuid(id, number)), id]
    const names = ['Demolition: all', 'Pool: Athens', 'Pool: Piraeus', 'Pool: Atlantis', 'Demolition']
    const elections = uuids.map((uuid, i) => ({ uuid, name: names[i], phase: 'draft' }) as ElectionSummary)
    const entries = listEntries({ elections, administrators: ['2', '1', '1', '2', '2'] })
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
    assert.equal(listEntries({ elections, administrators: ['1', '1'] }).length, 2)
  })

  it('is read again by the desk only after a silence or with a further group, if it is not whole', async () => {
    const electorate = (i: number): ListedElection =>
      ({
        uuid: electorateUuid('A'.repeat(28), i),
        name: `Pool: ${i}`,
        administrator: '1',
      }) as ListedElection
    const listed = [electorate(0), electorate(1)]
    let reads = 0
    const group = async (): Promise<object> => (++reads === 1 ? { problem: { code: 'no-peer' } } : {})
    const cache = { group, forget: () => {} } as unknown as NetworkCache
    for (let i = 0; i < 4; i++) assert.equal((await readListedGroups(cache, listed)).size, 0)
    assert.equal(reads, 2)
    await readListedGroups(cache, [...listed, electorate(2)])
    assert.equal(reads, 3)
  })

  it('is not replaced by an election with its id when it cannot be read', async () => {
    const id = 'A'.repeat(28)
    const election = async (uuid: string): Promise<never> => {
      throw new PsephosError('no-peer', uuid === id ? 'the election' : 'the poll')
    }
    const source = { networkId: new Uint8Array(32), election, position: async () => undefined }
    await assert.rejects(readGroup(source, id), /the poll/)
  })
})

describe('the list of polls: a draft of another administrator', () => {
  it('is not listed as an electorate of a poll', () => {
    const poll = 'A'.repeat(28)
    const uuids = [0, 1, 2].map((i) => electorateUuid(poll, i))
    const elections = uuids.map((uuid) => ({ uuid, name: `Bridge: ${uuid}` }) as ElectionSummary)
    assert.deepEqual(pollsAmong({ elections, administrators: ['1', '1', '2'] }), [
      { id: poll, pollName: 'Bridge', members: uuids.slice(0, 2), copies: [] },
    ])
  })
})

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
  const chain = aChain()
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

  it('has a warning of different descriptions beside its sum', () =>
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
        describeGaps(TEXTS, { members: [], otherDescriptions: ['South'] }).join(),
        /description.*South/,
      )
    }))

  it('has a result that names the electorate in which one registrar decides alone', () =>
    withChainCommands(chain, async ({ run }) => {
      assert.match((await run('election', 'result', id)).stdout, /^South: One registrar alone can decide/m)
    }))

  it('has a table with the warning, in which an invisible name does not look like the sum', () =>
    withChainCommands(chain, async ({ run, path }) => {
      await run('election', 'result', id, '--save', path('result.csv'))
      const table = readFileSync(path('result.csv'), 'utf8')
      assert.match(table, new RegExp(`^${electorateUuid(id, 0)},,ballots,1`, 'm'))
      assert.match(table, /^South,,"?warning: another description/m)
      assert.match((await run('verify', id)).stderr, /another description or translation.*South/)
    }))

  it('has a page with both warnings', async () => {
    const members = ['North', 'South'].map((name, number) => ({
      number,
      name,
      corrected: [],
      read: readOf(chain, electorateUuid(id, number)),
    }))
    const group = { id, name: 'Bridge', kind: 'poll' as const, members, missing: [], selected: [] }
    const poll = { ...group, isComplete: false, otherDescriptions: ['South'] }
    const offices = certifiedGenesis(chain.genesis, { amendments: [], height: 1, time: 0 })
    const text = await drawnText((words) => drawGroup(words, poll, offices).body)
    assert.match(text, /different description or translation from the first group: .?South/)
    assert.match(text, /^.?South.?: One registrar alone/m)
  })

  it('is pointed out to a registrar who signs a roll', () => {
    const early = aChain()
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

  it('is the only kind of poll with these warnings', () => {
    const alike = aChain()
    const poll = aTalliedPoll(alike)
    return withChainCommands(alike, async ({ run }) => {
      const { stdout } = await run('election', 'result', poll.id)
      assert.match(stdout, /^The bridge: part 2\n\nAll 3 electorates together/)
    })
  })
})
