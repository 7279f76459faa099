/** The ids of exchanges and polls: which drafts may use them, and how lists read them. */

import { strict as assert } from 'node:assert'
import { asResult } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { checkedExchangesAmong, exchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { MAX_EXCHANGES } from '../../../core/ledger/limits.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { aHub, aPeer, viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aVoterOf } from '../../support/client/chain-voter.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anOpenElection,
  extend,
  keyOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../support/ledger/offices.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

const LATER = 'ZZZZZZZZZZZZZZ'
const HIDDEN = exchangeUuid(LATER, 0)

function drafting({ networkId, state: { head } }: TestChain, uuid: string, name = 'administrator 1') {
  const draft = aDraft({ uuid, opensAt: head.time + 2e8, closesAt: head.time + 3e8 })
  return draftBy({ networkId }, draft, name)
}

const isTaken = (chain: TestChain, uuid: string): boolean =>
  checkTransaction(chain.state, drafting(chain, uuid), chain.state.head.time).ok

describe('an election under the id of an exchange', () => {
  it('keeps out the draft of its administrator that would hide it', () => {
    for (const chain of [aChainOfVersion(3), aChain()]) {
      extend(chain, [drafting(chain, HIDDEN)])
      assert.equal(isTaken(chain, LATER), false)
    }
    const chain = aChain()
    extend(chain, [drafting(chain, HIDDEN)])
    assert.throws(() => extend(chain, [drafting(chain, LATER)]), /uuid of an exchange/)
  })

  it('keeps out no draft of another administrator, but is found behind one', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    extend(chain, [drafting(chain, HIDDEN, 'administrator 2')])
    assert.equal(isTaken(chain, LATER), true)
    extend(chain, [drafting(chain, exchangeUuid(LATER, 1))])
    assert.equal(isTaken(chain, LATER), false)
  })

  it('stays in the lists if it comes later, if a gap before it is filled later, or from number 256 on', () => {
    assert.equal(exchangesAmong([LATER, HIDDEN]).size, 0)
    assert.equal(exchangesAmong([exchangeUuid(LATER, 1), LATER, HIDDEN]).size, 0)
    const uuids = Array.from({ length: MAX_EXCHANGES + 1 }, (_, number) => exchangeUuid(LATER, number))
    assert.equal(exchangesAmong([...uuids, LATER]).size, MAX_EXCHANGES)
  })
})

describe('an open election under the id of an exchange, before protocol version 4', () => {
  it('stays in the lists when its administrator drafts the election of that exchange', async () => {
    const chain = aChainOfVersion(3)
    const { time } = chain.state.head
    anOpenElection(chain, { draft: aDraft({ uuid: HIDDEN, opensAt: time + 100_000, closesAt: time + 9e7 }) })
    extend(chain, [drafting(chain, LATER)])
    const voter = await aVoterOf(chain)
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
    const list = { elections, administrators: [], hasSafeguards: false }
    const naming = (election: string) => [
      exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve: false }),
    ]
    const found = [naming(LATER), undefined, naming('YYYYYYYYYYYYYY')].map(async (questions) =>
      (await checkedExchangesAmong(list, async () => questions)).get(HIDDEN),
    )
    assert.deepEqual(await Promise.all(found), [LATER, LATER, undefined])
  })
})

describe('later drafts with the uuids of the exchanges of an election', () => {
  it('cost a voter one read', async () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const election = aDraft()
    extend(chain, [draftBy(chain, election)])
    const uuids = Array.from({ length: 6 }, (_, n) => exchangeUuid(election.uuid, n))
    extend(
      chain,
      uuids.map((uuid) => draftBy(chain, aDraft({ uuid }), 'administrator 2')),
    )
    const { hub, transport } = await aHub()
    const view = viewOf(chain)
    const asked = new Set<string>()
    const peer = await aPeer(hub, 'peer', () => view, {
      election: (answer, uuid) => {
        if (uuids.includes(uuid)) asked.add(uuid)
        return answer
      },
    })
    await asResult(
      createClient({ trust: chain, peers: [peer.address] }, { transport }).prepareLogIn(election.uuid),
    )
    assert.deepEqual([...asked], uuids.slice(0, 1))
  })
})

describe('a stray draft with the uuid of a first electorate', () => {
  it('is named with its administrator when it keeps an election out', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const uuid = 'B'.repeat(28)
    const stray = electorateUuid(uuid, 0)
    extend(chain, [draftBy(chain, aDraft({ uuid: stray }), 'administrator 2')])
    const named = new RegExp(`${toHex(keyOf('administrator 2'))} has drafted election ${stray}`)
    assertRefused(chain, draftBy(chain, aDraft({ uuid })), 'draft-invalid', 'check', named)
  })
})
