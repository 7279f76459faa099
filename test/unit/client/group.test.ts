/** Compares the reader of election groups with the ledger, for ids and copies that the office never makes. */
import assert from 'node:assert/strict'
import { PsephosError } from '../../../client/error.ts'
import {
  contestsIn,
  currentRecords,
  type GroupSource,
  readGroup,
  readWholeGroup,
} from '../../../client/queries/group.ts'
import { listElectionsCountedWith } from '../../../core/ledger/record/group.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { electionRecord, findElectionEntry } from '../../../core/ledger/state/state.ts'
import { frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { electorateDrafts, meetingDraft, paperDrafts } from '../../support/ledger/endings.ts'
import { upgradeTo } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'

type Chain = ReturnType<typeof aChain>
const provisions = { withdrawals: true } as const

function sourceOf(chain: Chain): GroupSource {
  return {
    networkId: chain.networkId,
    election: async (uuid) => {
      const record = electionRecord(chain.state, uuid)
      if (record === undefined) throw new PsephosError('unknown-election', uuid)
      return { record } as Awaited<ReturnType<GroupSource['election']>>
    },
    position: async (uuid) => findElectionEntry(chain.state, uuid)?.index,
  }
}

function publish(chain: Chain, ...drafts: readonly ReturnType<typeof aDraft>[]): void {
  for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
}

function withdraw(chain: Chain, uuid: string): void {
  const administrator = keyOf('administrator 1')
  const body = { kind: 'draftWithdrawal', uuid, reason: 'A mistake', administrator } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 1')])
}

async function assertMembersOfLedger(chain: Chain, uuid = '', length = 1): Promise<void> {
  const members = currentRecords(await readWholeGroup(sourceOf(chain), uuid))
  assert.deepEqual(
    members,
    listElectionsCountedWith(recordOf(chain, uuid), (one) => electionRecord(chain.state, one)),
  )
  assert.equal(members.length, length)
}

describe('the reader of election groups', () => {
  it('leaves an id to an old election when a series with that id is drafted', async () => {
    const chain = aChainOfVersion(3)
    const id = paperDrafts(chain, provisions)[0]?.uuid.slice(0, -2) ?? ''
    publish(chain, aDraft({ uuid: id }))
    upgradeTo(chain, 4)
    publish(chain, ...paperDrafts(chain, provisions))
    assert.equal((await readGroup(sourceOf(chain), id)).kind, 'election')
  })

  it('finds all electorates of a poll whose id an election had first', async () => {
    const chain = aChain()
    const drafts = electorateDrafts(chain, provisions)
    publish(chain, aDraft({ uuid: drafts[0]?.uuid.slice(0, 28) ?? '' }), ...drafts)
    await assertMembersOfLedger(chain, drafts[0]?.uuid, drafts.length)
  })

  it('finds all electorates of a poll in which two have one name', async () => {
    const chain = aChain()
    const draft = aDraftWith({ provisions })
    const names = { poll: 'Town', electorates: ['North', 'North'] }
    const { drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [draft, draft])
    publish(chain, ...drafts)
    await assertMembersOfLedger(chain, drafts[0]?.uuid, 2)
  })

  it('names the first ballot paper as missing if only the second is drafted', async () => {
    const chain = aChain()
    const [, second] = paperDrafts(chain, provisions)
    assert.ok(second)
    publish(chain, second)
    const { kind, members, missing, series } = await readWholeGroup(sourceOf(chain), second.uuid)
    assert.deepEqual([kind, members.map(({ number }) => number)], ['papers', [1]])
    assert.equal(missing[0], series?.kind === 'papers' && series.papers[0])
  })

  it('takes the copy of a roster for no contest', async () => {
    const chain = aChain()
    const roster = meetingDraft(chain, 0)
    publish(chain, roster)
    withdraw(chain, roster.uuid)
    frozenWith(chain, aDraftWith({ corrects: roster.uuid }, { uuid: 'Second1Bridge2' }))
    assert.deepEqual(contestsIn(await readWholeGroup(sourceOf(chain), roster.uuid)), [])
  })

  it('gives a place to the copy of a copy that had no roll, under protocol version 4', async () => {
    const chain = aChainOfVersion(4)
    const first = aDraft()
    for (const draft of [first, aDraftWith({ corrects: first.uuid }, { uuid: 'Second1Bridge2' })]) {
      publish(chain, draft)
      withdraw(chain, draft.uuid)
    }
    const third = frozenWith(chain, aDraftWith({ corrects: 'Second1Bridge2' }, { uuid: 'Third1Bridge33' }))
    await assertMembersOfLedger(chain, third)
  })
})
