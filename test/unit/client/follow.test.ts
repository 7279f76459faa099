/** The library's verdicts and iterators, on virtual time. */
import { strict as assert } from 'node:assert'
import { getEventListeners } from 'node:events'
import { createReader } from '../../../client/connection/connect.ts'
import { followDecision, followElection } from '../../../client/queries/follow.ts'
import { followBlocks } from '../../../client/queries/follow-blocks.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { seriesIdIn } from '../../../core/ledger/record/series.ts'
import { aHub, aPeer, flipped, viewOf } from '../../support/client/certified-peers.ts'
import { aVoterOf } from '../../support/client/chain-voter.ts'
import { aClosedMayor, aFailedCount, countMayor, declareMayor } from '../../support/client/declared.ts'
import { watchingPeers } from '../../support/client/watching-peers.ts'
import { atSecond, frozenPoll, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  agreeOn,
  CANCEL,
  castVotes,
  declaring,
  electorateDrafts,
  meetingDraft,
  releaseAndCount,
} from '../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  extend,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

/** Runs a loop in the background. `ended` has its error, or 'done'. */
function looping<T>(values: AsyncIterable<T>, isLast = (_: T) => false) {
  const loop = { seen: [] as T[], ended: undefined as unknown }
  const run = async (): Promise<string> => {
    for await (const value of values) {
      loop.seen.push(value)
      if (isLast(value)) break
    }
    return 'done'
  }
  const end = (how: unknown): unknown => (loop.ended = how)
  return Object.assign(loop, { ending: run().then(end, end) })
}

describe('the verdict of the library', () => {
  it('comes with the count, and includes paper totals and the lot', async () => {
    const { chain, uuid } = aClosedMayor()
    const voter = await aVoterOf(chain)
    await assert.rejects(voter.decision(uuid), { code: 'not-tallied' })
    countMayor(chain, uuid)
    assert.equal((await voter.decision(uuid)).questions[0]?.status, 'tied')
    declareMayor(chain, uuid)
    const { finality, questions } = await voter.decision(uuid)
    assert.deepEqual([finality, questions[0]?.winners[0]?.number], ['declared', 1])
    await voter.close()
  })
})

describe('following any id to its verdict', () => {
  const provisions = { release: true } as const

  /** Adds the blocks from the opening of these elections to their results. */
  function holdVote(chain: TestChain, ...uuids: readonly string[]): void {
    extend(chain, [], atSecond(10))
    for (const uuid of uuids) castVotes(chain, uuid, 0, 1, 2)
    extend(chain, [], atSecond(20))
    releaseAndCount(chain, ...uuids)
  }

  it('waits at a cancelled election, goes on with its copy, and ends with the declaration', async () => {
    const chain = aChain()
    const uuid = frozenWith(chain, aDraftWith({ provisions }))
    const { reader, run } = await watchingPeers(chain, [{}, {}])
    const loop = looping(followDecision(() => reader, uuid))
    await run(5000)
    agreeOn(chain, [uuid], CANCEL)
    await run(60_000)
    const copy = frozenWith(chain, aDraftWith({ provisions, corrects: uuid }, { uuid: 'Second1Bridge2' }))
    await run(5000)
    holdVote(chain, copy)
    // The verdict of a copy needs a module that loads in real time.
    while (loop.ended === undefined && loop.seen.length < 4) await run(1000)
    agreeOn(chain, [copy], declaring())
    while (loop.ended === undefined && loop.seen.length < 5) await run(1000)
    await run(1000)

    assert.deepEqual(
      loop.seen.map(({ elections: [one], decision, isFinal }) => [
        one?.uuid,
        one?.status,
        decision?.finality,
        isFinal,
      ]),
      [
        [uuid, 'frozen', undefined, false],
        [uuid, 'cancelled', undefined, false],
        [copy, 'frozen', undefined, false],
        [copy, 'tallied', 'provisional', false],
        [copy, 'declared', 'declared', true],
      ],
    )
    assert.equal(loop.ended, 'done')
  })

  it("reads only a poll's changed electorate again, and ends with the poll's verdict", async () => {
    const chain = aChain()
    const uuids = frozenPoll(chain, electorateDrafts(chain, provisions, [{}, {}, {}, {}]))
    const id = pollIdIn(uuids[0]!)!
    extend(chain, [], atSecond(10))
    const { reader, run, requests } = await watchingPeers(chain, [{}])
    const loop = looping(followDecision(() => reader, id))
    await run(5000)
    const countReads = (): number => requests.splice(0).filter((protocol) => protocol === 'election').length
    const readsOfAll = countReads()
    castVotes(chain, uuids[1]!, 3)
    await run(5000)
    assert.equal(countReads(), readsOfAll - 3)

    for (const uuid of uuids) castVotes(chain, uuid, 0, 1, 2)
    extend(chain, [], atSecond(20))
    releaseAndCount(chain, ...uuids)
    agreeOn(chain, uuids, declaring())
    await run(5000)
    assert.deepEqual(
      loop.seen.map(({ elections }) => elections.map(({ voted }) => voted).join()),
      ['0,0,0,0', '0,1,0,0', '3,4,3,3'],
    )
    await using voter = await aVoterOf(chain)
    assert.deepEqual([loop.ended, loop.seen.at(-1)?.decision], ['done', await voter.decision(id)])
  })

  it('finds a motion that is drafted later, and ends with its meeting', async () => {
    const chain = aChain()
    const roster = frozenWith(chain, meetingDraft(chain, 0))
    const { reader, run } = await watchingPeers(chain, [{}, {}])
    const loop = looping(followDecision(() => reader, seriesIdIn(roster)!))
    await run(5000)
    const motion = frozenWith(chain, meetingDraft(chain, 1))
    await run(5000)
    assert.deepEqual(
      loop.seen.map(({ elections }) => elections.map(({ uuid }) => uuid)),
      [[], [motion]],
    )

    extend(chain, [], atSecond(60))
    await run(5000)
    assert.equal(loop.ended, 'done')
  })
})

describe('following an election', () => {
  it('yields each change once, reads nothing at rest, outlasts an outage, and ends with the declaration', async () => {
    const { chain, uuid } = aClosedMayor()
    const { reader, run, requests, setDead, restart } = await watchingPeers(chain, [{}, {}])
    const warnings: string[] = []
    const loop = looping(
      followElection(() => ({ ...reader, onWarning: (line) => warnings.push(line) }), uuid),
    )
    await run(5000)
    requests.length = 0
    extend(chain, [])
    await run(60_000)
    assert.deepEqual([...new Set(requests)], ['watch'])
    setDead(true)
    countMayor(chain, uuid)
    await run(120_000)
    await restart(0)
    setDead(false)
    await run(60_000)
    declareMayor(chain, uuid)
    await run(5000)
    assert.deepEqual(
      loop.seen.map(({ status, decision }) => [status, decision?.questions[0]?.status]),
      [
        ['closed', undefined],
        ['tallied', 'tied'],
        ['declared', 'elected'],
      ],
    )
    assert.deepEqual([loop.ended, warnings.length], ['done', 1])
  })

  it('never goes back to the state of a peer that is behind', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    let view = viewOf(chain)
    const old = view
    castVotes(chain, uuid, 0)
    view = viewOf(chain)
    castVotes(chain, uuid, 1)
    const coming = [old, old, old]
    const { hub, transport } = await aHub()
    const { address } = await aPeer(hub, 'peer', () => view)
    const sleep = async (): Promise<void> => {
      view = coming.shift() ?? viewOf(chain)
      await new Promise(setImmediate)
    }
    const reader = createReader({ trust: chain, peers: [address] }, { transport, sleep })
    const loop = looping(
      followElection(() => reader, uuid),
      ({ voted }) => voted === 2,
    )
    assert.deepEqual([await loop.ending, loop.seen.map(({ voted }) => voted)], ['done', [1, 2]])
  })

  for (const way of ['break', 'abort'])
    it(`ends the requests that peers hold on ${way}`, async () => {
      const chain = aChain()
      const uuid = anOpenElection(chain)
      const held: AbortSignal[] = []
      const watch = async function* (_from: unknown, _request: unknown, signal: AbortSignal) {
        held.push(signal)
        await new Promise((resolve) => signal.addEventListener('abort', resolve))
        yield* []
      }
      const { reader, run } = await watchingPeers(chain, [{}, { watch }])
      const stopping = new AbortController()
      const loop = looping(
        followElection(() => reader, uuid, stopping.signal),
        ({ voted }) => voted > 0,
      )
      await run(2000)
      if (way === 'abort') stopping.abort('enough')
      else castVotes(chain, uuid, 0)
      await run(1000)
      assert.deepEqual(
        [loop.ended, held.map(({ aborted }) => aborted)],
        [way === 'abort' ? 'enough' : 'done', [true]],
      )
    })

  it('ends for a failed election, and fails for an unknown one', async () => {
    const { chain, uuid } = aFailedCount()
    const voter = await aVoterOf(chain)
    const loop = looping(voter.follow(uuid))
    assert.deepEqual([await loop.ending, loop.seen.map(({ status }) => status)], ['done', ['failed']])
    assert.match(String(await looping(voter.follow('22222222222222')).ending), /there is no election/)
    await voter.close()
  })
})

describe('following the blocks', () => {
  function aChainOfThree() {
    const chain = aChain()
    for (let i = 0; i < 3; i++) extend(chain, [])
    return chain
  }

  it('leaves no gap after a rest and an outage', async () => {
    const chain = aChainOfThree()
    const { reader, run, setDead } = await watchingPeers(chain, [{}, {}])
    const loops = [undefined, 1, 5].map((from) =>
      looping(
        followBlocks(() => reader, from),
        ({ height }) => height === 6,
      ),
    )
    await run(10_000)
    setDead(true)
    for (let i = 0; i < 3; i++) extend(chain, [])
    await run(60_000)
    setDead(false)
    await run(60_000)
    assert.deepEqual(
      loops.map(({ seen }) => seen.map(({ height }) => height).join('')),
      ['3456', '123456', '56'],
    )
  })

  it('reads many old headers in a few requests, each with its next validators', async () => {
    const chain = aChain(aGenesis({ validators: 2, noticeBlocks: 2 }))
    for (let i = 0; i < 20; i++) extend(chain, [])
    changeOffices(chain, aChange('validator', { leaving: 'validator 2' }))
    for (let i = 0; i < 20; i++) extend(chain, [])
    let requests = 0
    const counted = <T>(blocks: T): T => {
      requests++
      return blocks
    }
    const { hub, transport } = await aHub()
    const { address } = await aPeer(hub, 'peer', () => viewOf(chain), { light: counted, blocks: counted })
    const reader = createReader({ trust: chain, peers: [address] }, { transport })

    const loop = looping(
      followBlocks(() => reader, 1),
      ({ height }) => height === chain.blocks.length,
    )

    assert.equal(await loop.ending, 'done')
    assert.deepEqual(
      loop.seen.map(({ height, blockId, validators }) => [height, blockId, validators.length]),
      chain.blocks.map(({ header }) => [header.height, toHex(blockId(header)), header.height < 22 ? 2 : 1]),
    )
    assert.ok(requests < 12, `${requests} requests`)
  })

  it("gives a block's transactions, and none of a block that does not exist yet", async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const { light } = await aVoterOf(chain)

    const [draft] = (await light.transactions(1)) ?? []

    assert.deepEqual([draft?.kind, draft?.elections], ['draft', [uuid]])
    assert.equal(await light.transactions(chain.blocks.length + 1), undefined)
    await assert.rejects(light.transactions(0), RangeError)
    await light.close()
  })

  it('yields no earlier header without a valid certificate', async () => {
    const chain = aChainOfThree()
    const { hub, transport } = await aHub()
    const { address } = await aPeer(hub, 'liar', () => viewOf(chain), {
      light: (blocks, { to }) =>
        blocks.map((one) =>
          to === 2 ? { ...one, certificate: flipped(one.certificate, one.certificate.length - 9) } : one,
        ),
    })
    const stopping = new AbortController()
    const reader = createReader(
      { trust: chain, peers: [address] },
      { transport, onWarning: (line) => stopping.abort(line) },
    )
    const loop = looping(
      followBlocks(() => reader, 1, stopping.signal),
      ({ height }) => height === 3,
    )
    assert.match(String(await loop.ending), /liar is left out/)
    assert.equal(loop.seen.length, 1)
  })

  it("leaves no listener of an earlier block on the caller's signal", async () => {
    const chain = aChainOfThree()
    const { reader, run } = await watchingPeers(chain, [{}])
    const { signal } = new AbortController()
    const loop = looping(
      followBlocks(() => reader, 1, signal),
      ({ height }) => height === 3,
    )
    await run(1000)
    await loop.ending
    assert.equal(getEventListeners(signal, 'abort').length, 0)
  })

  it('fails if no peer answers at the start', async () => {
    const { reader, run, setDead } = await watchingPeers(aChainOfThree(), [{}])
    setDead(true)
    const loop = looping(followBlocks(() => reader))
    await run(60_000)
    assert.match(String(loop.ended), /no peer answers/)
  })

  it('refuses the height 0, and stops when the client is closed', async () => {
    const { light } = await aVoterOf(aChainOfThree())
    assert.ok((await looping(light.blocks({ from: 0 })).ending) instanceof RangeError)
    await assert.rejects(
      async () => {
        for await (const _ of light.blocks()) await light.close()
      },
      { code: 'closed' },
    )
  })
})
