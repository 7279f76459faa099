/** A node's responses to clients that wait for a change. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { base58Digits } from '../../../../core/election/voters/base58.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { MAX_WATCHED_CHANGES, MAX_WATCHED_VOTER_BYTES, WATCH_MS } from '../../../../network/limits.ts'
import {
  decodeChanges,
  encodeWatchRequest,
  type VoterRequest,
  type WatchRequest,
  type WatchResponse,
} from '../../../../network/messages/voting.ts'
import { HALL_LEAD_MS, MAX_RECENT_CHANGES, PROOFS_AT_ONCE } from '../../../../node/rpc/limits.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import {
  ADA,
  aMeetingWithCodes,
  change,
  openWithCodes,
  replaceCode,
} from '../../../support/client/voters-with-codes.ts'
import { aWatchedChain } from '../../../support/client/watching-peers.ts'
import { atSecond, RANGE } from '../../../support/ledger/changes.ts'
import { aChain, aGenesis, extend, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../../../support/ledger/many-drafts.ts'
import { anOpenElection, aRunningNetwork, castThrough } from '../../../support/node/node-network.ts'

/** A request. `answer` appears when the node has answered. */
interface Asked {
  answer?: WatchResponse
}

function asked(chunks: AsyncIterable<Uint8Array>): Asked {
  const request: Asked = {}
  void (async () => {
    for await (const chunk of chunks) request.answer = unwrap(decodeChanges(chunk))
  })().catch(() => undefined)
  return request
}

/** Starts a node at the chain's present height. By default, requests ask for the course after its height. */
function aNode(chain: TestChain) {
  const clock = createManualClock(0)
  const { answer, commit } = aWatchedChain(chain, clock)
  const ask = (request: Partial<WatchRequest>, signal = new AbortController().signal): Asked => {
    const whole = { subjects: [''], since: chain.state.head.height, scope: 'course', ...request } as const
    return asked(answer('client', encodeWatchRequest(whole), signal))
  }
  const after = async (step: () => unknown): Promise<void> => {
    await clock.settle()
    step()
    commit()
    await clock.settle()
  }
  return { clock, ask, after }
}

const named = ({ answer }: Asked): readonly string[] | undefined => answer?.changed.map(({ uuid }) => uuid)

describe('the response to watch', () => {
  it("adds a voter's proofs if they are small, and answers such requests first, a few at a time", async () => {
    const chain = aChain()
    const uuid = aMeetingWithCodes(chain).word(1)
    const clock = createManualClock(0)
    const lookUp = ({ wantsOffices }: VoterRequest) => [
      new Uint8Array(MAX_WATCHED_VOTER_BYTES + Number(wantsOffices)),
    ]
    const node = aWatchedChain(chain, clock, lookUp)
    const voter = { uuid, credential: new Uint8Array(32), wantsOffices: false }
    const voters = [undefined, { ...voter, uuid: 'other' }, { ...voter, wantsOffices: true }]
    const chunks = [...voters, ...Array<VoterRequest>(PROOFS_AT_ONCE).fill(voter)].map((one) => {
      const request = { subjects: [''], since: chain.state.head.height, scope: 'course', voter: one } as const
      const found: Uint8Array[] = []
      void (async () => {
        for await (const chunk of node.answer(
          'client',
          encodeWatchRequest(request),
          new AbortController().signal,
        ))
          found.push(chunk)
      })()
      return found
    })
    await clock.settle()
    change(chain, uuid, { kind: 'open' })
    node.commit()
    await new Promise(setImmediate)
    assert.deepEqual(
      chunks.slice(0, 4).map(({ length }) => length),
      [0, 1, 1, 2],
    )
    await clock.advance(HALL_LEAD_MS - 1)
    assert.deepEqual([chunks[0]!.length, chunks.at(-1)!.length], [0, 2])
    await clock.advance(1)
    assert.equal(chunks[0]!.length, 1)
  })

  it('names each step of a motion, but not a replaced code or another election', async () => {
    const chain = aChain()
    const meeting = aMeetingWithCodes(chain)
    const uuid = memberUuid(meeting.id, 1)
    const node = aNode(chain)
    const steps = [
      () => meeting.word(1),
      () => change(chain, uuid, { kind: 'open' }),
      () => change(chain, uuid, { kind: 'cancel' }),
    ]
    for (const [i, step] of steps.entries()) {
      const request = node.ask({ subjects: ['other', meeting.id] })
      await node.after(() => fill(chain, numberedDrafts(i + 1, 1)))
      if (i === 0) await node.after(() => replaceCode(chain, memberUuid(meeting.id, 0), ADA))
      assert.equal(named(request), undefined)
      await node.after(step)
      const { height } = chain.state.head
      assert.deepEqual(request.answer, { height, changed: [{ uuid, height }], isComplete: true })
    }
    assert.equal(node.clock.nextTimer(), undefined)
  })

  it('names an election whose closing has moved', async () => {
    const chain = aChain()
    const uuid = openWithCodes(chain, { provisions: { closing: RANGE } })
    const node = aNode(chain)
    const request = node.ask({ subjects: [uuid] })
    await node.after(() => change(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(200) }))
    assert.deepEqual(named(request), [uuid])
  })

  it('comes at once if the change lies between a read and the request, and else after the longest wait', async () => {
    const chain = aChain()
    const node = aNode(chain)
    await node.after(() => fill(chain, numberedDrafts(1, 1)))
    const [early, late] = [node.ask({ since: 0 }), node.ask({ since: 1 })]
    await node.after(() => extend(chain, []))
    assert.deepEqual(named(early), [base58Digits(1n, 14)])
    await node.clock.advance(WATCH_MS - 1)
    assert.equal(named(late), undefined)
    await node.clock.advance(1)
    assert.deepEqual(late.answer, { height: 2, changed: [], isComplete: true })
  })

  it('waits while the node is behind the client', async () => {
    const chain = aChain()
    const node = aNode(chain)
    const request = node.ask({ since: 1 })
    await node.after(() => fill(chain, numberedDrafts(1, 1)))
    assert.equal(named(request), undefined)
    await node.after(() => fill(chain, numberedDrafts(2, 1)))
    assert.deepEqual(named(request), [base58Digits(2n, 14)])
  })

  it('is incomplete for the time before the node started', async () => {
    const chain = aChain()
    fill(chain, numberedDrafts(1, 1))
    const node = aNode(chain)
    const request = node.ask({ since: 0 })
    await node.clock.settle()
    assert.deepEqual(request.answer, { height: 1, changed: [], isComplete: false })
  })

  it('is incomplete if more elections have changed than it can name', async () => {
    const chain = aChain()
    const node = aNode(chain)
    for (const [first, count, isComplete] of [
      [1, MAX_WATCHED_CHANGES, true],
      [100, 1, false],
    ] as const) {
      await node.after(() => fill(chain, numberedDrafts(first, count)))
      const request = node.ask({ since: 0 })
      await node.clock.settle()
      assert.deepEqual(
        [named(request)?.length, request.answer?.isComplete],
        [MAX_WATCHED_CHANGES, isComplete],
      )
    }
  })

  it('leaves no timer behind if the client goes away', async () => {
    const node = aNode(aChain())
    const gone = new AbortController()
    node.ask({}, gone.signal)
    await node.clock.settle()
    assert.equal(node.clock.nextTimer(), WATCH_MS)
    gone.abort()
    assert.equal(node.clock.nextTimer(), undefined)
  })

  it('names a ballot only in the scope record, and lets the node stop while requests wait', async () => {
    const network = await aRunningNetwork(1)
    const { uuid } = await anOpenElection(network, 3)
    const client = network.hub.transport('client')
    await client.start()
    const { self } = network.running.get(0)!.transport
    const [course, record] = (['course', 'record'] as const).map((scope) =>
      asked(
        client.request(
          self,
          'watch',
          encodeWatchRequest({ subjects: [uuid], since: network.height(0), scope }),
        ),
      ),
    )
    await network.run(3000)
    assert.equal(named(record!), undefined)
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await network.run(3000)
    assert.deepEqual([named(course!), named(record!)], [undefined, [uuid]])
    await network.stopAll()
    await network.clock.settle()
    assert.equal(network.clock.nextTimer(), undefined)
    await client.stop()
  })

  it('is incomplete for the changes that the node has forgotten', async () => {
    const chain = aChain(aGenesis({ administrators: 20 }))
    const node = aNode(chain)
    const perBlock = 64
    for (let i = 0; i < MAX_RECENT_CHANGES / perBlock; i++)
      await node.after(() =>
        fill(chain, numberedDrafts(1 + i * perBlock, perBlock, {}, `administrator ${i + 1}`)),
      )
    const ask = (): Asked => node.ask({ subjects: [base58Digits(1n, 14)], since: 0 })
    const before = ask()
    await node.after(() => fill(chain, numberedDrafts(5000, 1, {}, 'administrator 20')))
    const after = ask()
    await node.clock.settle()
    assert.deepEqual([named(before)?.length, before.answer?.isComplete], [1, true])
    assert.deepEqual([named(after)?.length, after.answer?.isComplete], [0, false])
  })
})
