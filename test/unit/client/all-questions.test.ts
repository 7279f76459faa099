/** Ballots with lists, rankings and grades, from the voter's device to the board. */
import { strict as assert } from 'node:assert'
import type { CastOptions } from '../../../client/api.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { memoryBallotStore } from '../../../client/voting/ballot-store.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  holding,
  type TestPeer,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  anyBeleniosOf,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aVotersElectionOfAllTypes, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'

const uuid = VOTERS_UUID
const [credential] = CREDENTIALS as [string]
/** Yes; the engineers with Grace; Green before Red. */
const ANSWERS = [
  [0, 1, 0],
  [1, 0, 1, 0, 0],
  [2, 1, 0],
]

interface Scene {
  readonly chain: TestChain
  readonly client: Client
  readonly peer: TestPeer
}

/**
 * A client with a peer. What the peer takes is in the next block, made while the client sleeps, from
 * `blocksAfterMs` on.
 */
async function aScene(blocksAfterMs = 0, version?: number): Promise<Scene> {
  const chain = aVotersElectionOfAllTypes(version)
  const { hub, transport } = await aHub()
  const clock = aSleepClock((now) => {
    const fresh = new Map<string, Transaction>()
    for (const transaction of now < blocksAfterMs ? [] : peer.submitted)
      if (transaction.kind === 'ballot') fresh.set(toHex(ballotId(transaction.ballot)), transaction)
    for (const id of chain.ballots.keys()) fresh.delete(id)
    extend(chain, [...fresh.values()])
  })
  const peer: TestPeer = await aPeer(hub, 'peer-1', () => viewOf(chain), holding(clock))
  const client = createClient(
    { trust: { genesis: chain.genesis, networkId: chain.networkId }, peers: [peer.address] },
    { transport, random: seededRandom('a device'), ...clock, shelf: memoryBallotStore() },
  )
  return { chain, client, peer }
}

describe('voting with lists, rankings and grades', () => {
  it('gets a ballot with answers of all types onto the board, with a receipt', async () => {
    const { chain, client } = await aScene()
    const cast = await client.vote(uuid, credential, ANSWERS, 10_000)
    const [ballot] = chain.ballots.values()
    assert.equal(cast.tracker, tracker(ballotId(ballot!)))
    assert.equal(recordOf(chain, uuid).ballots, 1)
    const trust = { genesis: chain.genesis, networkId: chain.networkId }
    assert.equal(unwrap(verifyReceipt(cast.receipt, trust)).tracker, cast.tracker)
  })

  it('in version 4 finishes a ballot that was not final in time, before the next one and without the credential', async () => {
    const { chain, client, peer } = await aScene(3000, 4)
    const late = await asResult(client.vote(uuid, credential, ANSWERS, 1000))
    assert.ok(!late.ok && late.error.code === 'not-final-in-time')
    const [first] = peer.submitted
    assert.ok(first?.kind === 'ballot')
    const id = tracker(ballotId(first.ballot))
    const steps: string[] = []
    const others = [
      [1, 0, 0],
      [0, 0, 0, 1, 1],
      [0, 0, 0],
    ]
    const onProgress: CastOptions['onProgress'] = ({ step }) => steps.push(step)
    const next = await client.vote(uuid, credential, others, 10_000, { onProgress })
    assert.deepEqual(steps, ['earlier', 'earlier-final', 'sent', 'accepted', 'final'])
    const counting = await client.counting(uuid, first.ballot.credential)
    assert.equal(tracker(ballotId(counting!)), next.tracker)
    assert.equal(recordOf(chain, uuid).ballots, 2)
    assert.equal(await client.resume(uuid, id, 1000), undefined, 'the device no longer keeps it')
  })

  it('resumes a ballot of a page that was closed too early', async () => {
    const { client, peer } = await aScene(3000)
    await asResult(client.vote(uuid, credential, ANSWERS, 1000))
    const [first] = peer.submitted
    assert.ok(first?.kind === 'ballot')
    const id = tracker(ballotId(first.ballot))
    assert.equal((await client.resume(uuid, id, 10_000))?.tracker, id)
  })

  it('refuses what cannot be counted with a reason, before anything is sent', async () => {
    const { client, peer } = await aScene()
    const [choice, list, ranking] = ANSWERS as [number[], number[], number[]]
    for (const [answers, reason] of [
      [[choice, list], /2 answers to 3 questions/],
      [[choice, [1, 0, 1, 0], ranking], /question 2: 4 numbers for 5 lists and candidates/],
      [[choice, [0, 0, 0, 0, 0], ranking], /question 2: 0 lists chosen/],
      [[choice, [1, 0, 0, 0, 0], ranking], /question 2: no candidate chosen/],
      [[choice, [1, 1, 0, 0, 1], ranking], /question 2: a candidate of another list/],
      [[choice, list, [1, 2]], /question 3: 2 numbers for 3 answers/],
      [[choice, list, [1, 2, 256]], /question 3: every answer has a whole number from 0 to 255/],
      [[choice, list, [1, 2, 4]], /question 3: 4 is given to an answer, the highest number allowed is 3/],
    ] as const) {
      const voted = await asResult(client.vote(uuid, credential, answers, 1000))
      assert.ok(!voted.ok && voted.error.code === 'answers-invalid', String(reason))
      assert.match(voted.error.detail, reason)
    }
    assert.equal(peer.submitted.length, 0)
  })

  it('T39 opens a challenged ballot, and says in words what it would have said', async () => {
    const { chain, client, peer } = await aScene()
    const prepared = await client.prepare(uuid, credential, ANSWERS)
    const trust = { genesis: chain.genesis, networkId: chain.networkId }
    const checks = { trust, commitment: prepared.commitment, election: anyBeleniosOf(chain, uuid) }
    const opened = unwrap(verifyChallenge(prepared.challenge(), checks))
    assert.deepEqual(opened.choices, [
      { question: 'Shall it be built?', chosen: ['Yes'] },
      { question: 'Who shall build it?', chosen: ['Engineers', 'Grace'] },
      { question: 'Which colour?', chosen: ['1. Green', '2. Red'] },
    ])
    assert.equal(peer.submitted.length, 0)
  })
})
