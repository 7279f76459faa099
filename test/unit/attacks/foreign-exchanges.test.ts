import assert from 'node:assert/strict'
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ElectionFolder } from '../../../apps/desk/folder/election.ts'
import { DeskFolder } from '../../../apps/desk/folder/folder.ts'
import { pollsAmong } from '../../../apps/office/records/poll-text.ts'
import { lookAtLetters } from '../../../apps/pages/vote/enrolment/letters.ts'
import { hasExchange } from '../../../apps/pages/vote/enrolment/needed.ts'
import type { State } from '../../../apps/pages/vote/enrolment/state.ts'
import { openVoter } from '../../../client/voter.ts'
import { exchangeUuid } from '../../../core/election/internal.ts'
import { type ElectionSummary, electorateUuid, genesisFile } from '../../../core/ledger/index.ts'
import { exists } from '../../../node/home/home.ts'
import { aPeer, viewOf } from '../../support/client/certified-peers.ts'
import { draftExchanges } from '../../support/ledger/exchanges.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

/** Another administrator drafts an ordinary election that opens soon. */
function draftForeign(chain: TestChain, uuid: string): void {
  const { time } = chain.state.head
  const draft = aDraft({ uuid, opensAt: time + 5000, closesAt: time + 6000 })
  const body = { kind: 'draft', administrator: keyOf('administrator 2'), draft } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 2')])
}

/** What the voters' page learns about an election. */
async function seenByPage(chain: TestChain, uuid: string) {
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
  try {
    const election = await voter.election(uuid)
    const state = { election, visit: { voter: async () => voter } } as unknown as State
    await lookAtLetters(state)
    const marked = (await voter.elections()).filter(({ exchangeFor }) => exchangeFor !== undefined)
    return {
      letters: state.letters,
      marked: marked.map((one) => one.uuid),
      election,
      exchanges: await voter.exchanges(uuid),
    }
  } finally {
    await voter.close()
  }
}

describe('a draft of another administrator', () => {
  it('does not take the place of the exchange for which voters have letters', async () => {
    const chain = aNewestChain({ administrators: 2 })
    const { election, exchanges } = draftExchanges(chain)
    draftForeign(chain, exchangeUuid(election.uuid, exchanges.length))
    const seen = await seenByPage(chain, election.uuid)
    const { uuid, opensAt, closesAt } = exchanges[0]!
    assert.deepEqual(seen.letters, { kind: 'early', opensAt, closesAt, exchanges: [uuid] })
    assert.deepEqual(
      seen.marked,
      exchanges.map((one) => one.uuid),
    )
    assert.equal(await hasExchange(seen.election, async () => seen.exchanges), true)
  })

  it('gives no exchange to an election that has none, and stays in the list', async () => {
    const chain = aNewestChain({ administrators: 2 })
    const { time } = chain.state.head
    const plain = aDraft({ opensAt: time + 1_000_000, closesAt: time + 2_000_000 })
    extend(chain, [aPreparation(chain.networkId, plain, aRoll(3)).draft])
    draftForeign(chain, exchangeUuid(plain.uuid, 0))
    const seen = await seenByPage(chain, plain.uuid)
    assert.deepEqual([seen.letters, seen.marked], [undefined, []])
    assert.equal(await hasExchange(seen.election, async () => seen.exchanges), false)
  })

  it('is not listed as an electorate of a poll', () => {
    const poll = 'A'.repeat(28)
    const uuids = [0, 1, 2].map((i) => electorateUuid(poll, i))
    const elections = uuids.map((uuid) => ({ uuid }) as ElectionSummary)
    assert.deepEqual(pollsAmong(elections, ['1', '1', '2']), [{ poll, elections: uuids.slice(0, 2) }])
  })

  it('does not get the folder of an election whose id differs only in case', async () => {
    const path = await mkdtemp(join(tmpdir(), 'psephos-case-'))
    try {
      const desk = await DeskFolder.open(path)
      const own = new ElectionFolder(desk, 'abcdefghjkmnpq')
      const foreign = new ElectionFolder(desk, 'Abcdefghjkmnpq')
      await mkdir(own.path, { recursive: true })
      // Where names have case, a link stands for the file systems on which they have none.
      if (!(await exists(foreign.path))) await symlink(own.path, foreign.path)
      assert.throws(() => new ElectionFolder(desk, foreign.uuid), { code: 'unknown-election' })
      assert.equal(new ElectionFolder(desk, own.uuid).path, own.path)
    } finally {
      await rm(path, { recursive: true })
    }
  })
})
