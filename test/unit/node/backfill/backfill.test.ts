/** Whole nodes in memory that have joined with a state, and fetch the history below it. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { hasErrorCode } from '../../../../core/base/unknown.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { decodeBlock, encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { cutBlock } from '../../../../core/ledger/blocks/cut-block.ts'
import type { State } from '../../../../core/ledger/state/state.ts'
import {
  decodeTransaction,
  encodeTransaction,
  isEncodedBallot,
} from '../../../../core/ledger/transactions/transaction-ssz.ts'
import {
  type CertifiedBlock,
  decodeBlocksRequest,
  decodeCertifiedBlock,
  encodeBlocksRequest,
  encodeCertifiedBlock,
  encodeLightRequest,
} from '../../../../network/messages/blocks.ts'
import { encodeActsRequest, encodeArchiveRequest, encodeUuid } from '../../../../network/messages/queries.ts'
import { encodeIds } from '../../../../network/messages/transactions.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import type { RequestHandler } from '../../../../network/types.ts'
import { MAX_BACKFILL_RETRY_MS, RECOMPARE_CUTS_MS } from '../../../../node/backfill/limits.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { memoize } from '../../../support/basics/memoize.ts'
import { aDeclaredElection, disposeOf } from '../../../support/ledger/disposals.ts'
import { agreeOn, castVotes, declaring, decryptBy } from '../../../support/ledger/endings.ts'
import { aChange, changeOffices, upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aGenesis,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aMadeChain, aPeer } from '../../../support/ledger/made-chain.ts'
import {
  anObserverHub,
  assertSound,
  certifiedAt,
  executeUpTo,
  installOn,
  type Tampering,
  tamperWith,
} from '../../../support/node/gaps.ts'
import {
  aDisk,
  anOpenElection as anElectionIn,
  aRunningNetwork,
  castThrough,
  nameOf,
  publishedAddresses,
} from '../../../support/node/node-network.ts'
import { aCrashingDisk, aVolatileWal } from '../../../support/storage/crashing-disk.ts'
import { cutPowerAt, TEARS } from '../../../support/storage/cut-chain.ts'
import { flipCertificateBit } from '../../../support/storage/damaged-blocks.ts'
import { readChainContent, writeChainContent } from '../../../support/storage/memory-chain.ts'

const LACKING = { code: 'refused', message: /has not fetched its history yet.*ask another node/ }

function draftOn({ state }: TestChain, name: string) {
  const opensAt = state.head.time + 60_000
  return { draft: { uuid: createUuid(seededRandom(name)), opensAt, closesAt: opensAt + 600_000 } }
}

/** Adds a declared election in which the first voter has voted twice. */
function addEndedElection(chain: TestChain, name: string, onOpen?: () => void): string {
  const uuid = anOpenElection(chain, draftOn(chain, name))
  castVotes(chain, uuid, 0, 1)
  onOpen?.()
  extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[0, 1]], 'again'))])
  closeElection(chain, uuid)
  decryptBy(chain, uuid)
  agreeOn(chain, uuid, declaring())
  return uuid
}

/** Adds what the tests need of a made chain: a disk with all of it, and disks that have joined at its states. */
async function withDisks<T extends { readonly chain: TestChain }>(made: T) {
  const { chain } = made
  const { database } = aDisk()
  await executeUpTo(database, chain, chain.blocks.length)
  const content = await readChainContent(database)
  return {
    ...made,
    whole: () => writeChainContent(content, aDisk().database),
    joinAt: async (state: State, onto: ChainDatabase = aDisk().database) => {
      await installOn(onto, state, certifiedAt(chain, state.head.height))
      return onto
    },
  }
}

/**
 * A chain with an election that ended before version 7, a change of validators, a second ended election, and an
 * open one. After the state `joined`, a voter replaces a ballot from before it.
 */
const model = memoize(
  () => '',
  () => {
    const chain = aChainOfVersion(6)
    const old = addEndedElection(chain, 'old')
    upgradeTo(chain, 7)
    changeOffices(chain, aChange('validator', { leaving: 'validator 2' }))
    const setEnd = chain.state.head.height
    let midway = chain.state
    const ended = addEndedElection(chain, 'ended', () => (midway = chain.state))
    extend(chain, [])
    const between = chain.state
    extend(chain, [])

    const open = anOpenElection(chain, draftOn(chain, 'open'))
    const ballot = aBallot(beleniosOf(chain, open), 0, [[1, 0]])
    extend(chain, [cast(ballot)])
    extend(chain, [])
    const joined = chain.state
    extend(chain, [cast(aBallot(beleniosOf(chain, open), 0, [[0, 1]], 'again'))])
    return withDisks({ chain, old, ended, open, ballot, setEnd, midway, between, joined })
  },
)

const refuse = (): RequestHandler =>
  async function* () {
    yield* []
    throw new NetworkError('refused', 'busy')
  }

/** Refuses the blocks below a height. */
const refuseBelow =
  (height: number) =>
  (honest: RequestHandler): RequestHandler =>
  (...request) =>
    (unwrap(decodeBlocksRequest(request[1])).from < height ? refuse() : honest)(...request)

const changeChunks =
  (change: (chunk: Uint8Array) => Uint8Array) =>
  (honest: RequestHandler): RequestHandler =>
    async function* (...request) {
      for await (const chunk of honest(...request)) yield change(chunk)
    }

const changeBlocks = (change: (block: CertifiedBlock) => CertifiedBlock): Tampering => ({
  blocks: changeChunks((chunk) => encodeCertifiedBlock(change(unwrap(decodeCertifiedBlock(chunk))))),
})

const flipAt = (bytes: Uint8Array, at: number) => bytes.with(at, bytes.at(at)! ^ 1)
const cutsAll = changeBlocks((one) => ({
  ...one,
  block: encodeBlock(cutBlock(unwrap(decodeBlock(one.block)), () => true)),
}))

type Observer = Awaited<ReturnType<Awaited<ReturnType<typeof anObserverHub>>['start']>>

async function assertSameHistory(one: Observer, other: Observer, uuids: readonly string[]): Promise<void> {
  const count = one.node.chain.height()
  const queries = [
    ['blocks', encodeBlocksRequest({ from: 1, count })] as const,
    ...uuids.map((uuid) => ['acts', encodeActsRequest({ uuid, from: 1 })] as const),
    ...uuids.map((uuid) => ['archive', encodeArchiveRequest({ uuid, hasLimitProofs: true })] as const),
  ]
  for (const [protocol, request] of queries)
    assert.deepEqual(await one.ask(protocol, request), await other.ask(protocol, request), protocol)
  assert.deepEqual([one.failures, other.failures], [[], []])
}

describe('a node with a gap', () => {
  it('refuses what it lacks, takes none of it for damage, and passes the check of its database', async () => {
    const { chain, joinAt, joined, ended, open, ballot } = await model()
    const { start, clock } = await anObserverHub(chain)
    const database = await joinAt(joined)
    const { ask, history, failures, node } = await start('joiner', database)
    await clock.advance(5000)

    const { height } = joined.head
    const missing = {
      missingBlocks: height - 1,
      missingTo: height - 1,
      missingElections: 2,
    }
    assert.deepEqual(history(), missing)
    await assert.rejects(ask('blocks', encodeBlocksRequest({ from: height - 1, count: 2 })), LACKING)
    await assert.rejects(ask('light', encodeLightRequest({ from: 0, to: 0 })), LACKING)
    await assert.rejects(ask('transactions', encodeIds([ballotId(ballot)])), LACKING)
    await assert.rejects(ask('count-end', encodeUuid(ended)), LACKING)
    for (const uuid of [ended, open]) {
      await assert.rejects(ask('acts', encodeActsRequest({ uuid, from: 1 })), LACKING)
      await assert.rejects(ask('archive', encodeArchiveRequest({ uuid, hasLimitProofs: false })), LACKING)
    }
    assert.equal((await ask('blocks', encodeBlocksRequest({ from: height, count: 2 }))).length, 1)

    // The voter of a final ballot must not hear that it came too late.
    const final = [...chain.ballots.values()].find(({ uuid }) => uuid === ended)!
    assert.equal((await node.mempool.add(encodeTransaction(cast(final)), undefined, true)).code, 'busy')
    assert.deepEqual(failures, [])
    await assertSound(database, chain)
  })

  it('fills it, and then serves the same blocks, acts and archives as its peer', async () => {
    const { chain, whole, joinAt, joined, old, ended, open } = await model()
    const { start, runUntil } = await anObserverHub(chain)
    const database = await joinAt(joined)
    const [peer, joiner] = [await start('peer', await whole()), await start('joiner', database)]
    await runUntil(joiner.isComplete)

    await assertSameHistory(joiner, peer, [old, ended, open])
    await assertSound(database, chain)
  })

  it('serves light clients, replaces an old ballot, and serves newer elections before it is filled', async () => {
    const { chain, whole, joinAt, joined, between, setEnd, ended, open } = await model()
    const { start, runUntil } = await anObserverHub(chain)
    const tampering = { blocks: refuseBelow(joined.head.height) }
    const peer = await start('peer', await whole(), tampering)
    const joiner = await start('joiner', await joinAt(joined))
    await runUntil(() => joiner.node.chain.height() === chain.blocks.length)
    assert.equal(joiner.history().missingTo, joined.head.height - 1)

    tampering.blocks = refuseBelow(between.head.height)
    await runUntil(() => joiner.history().missingTo < between.head.height)
    assert.ok(joiner.history().missingTo > setEnd)
    for (const query of [
      ['light', encodeLightRequest({ from: 0, to: 0 })],
      ['acts', encodeActsRequest({ uuid: open, from: 1 })],
    ] as const)
      assert.deepEqual(await joiner.ask(query[0], query[1]), await peer.ask(query[0], query[1]))
    await assert.rejects(joiner.ask('acts', encodeActsRequest({ uuid: ended, from: 1 })), LACKING)
    assert.deepEqual(joiner.failures, [])
  })

  it('waits, and does not stop, while no peer sends the ballot that the next block needs', async () => {
    const { chain, whole, joinAt, joined } = await model()
    const { start, runUntil, clock } = await anObserverHub(chain)
    const other = [...chain.ballots.values()][0]!
    const tampering: Tampering = {
      blocks: refuseBelow(joined.head.height),
      transactions: changeChunks(() => encodeTransaction(cast(other))),
    }
    await start('peer', await whole(), tampering)
    const joiner = await start('joiner', await joinAt(joined))
    await clock.advance(40_000)
    assert.deepEqual([joiner.node.chain.height(), joiner.failures], [joined.head.height, []])

    delete tampering.transactions
    await runUntil(() => joiner.node.chain.height() === chain.blocks.length)
  })

  const stall = (): RequestHandler =>
    async function* (_from, _request, signal) {
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
      yield* []
    }
  const vanish = (honest: RequestHandler): RequestHandler =>
    async function* (...request) {
      for await (const chunk of honest(...request)) {
        yield chunk
        throw new NetworkError('refused', 'gone')
      }
    }
  const flip = changeChunks((chunk) => flipAt(chunk, chunk.length >> 1))
  const BAD_PEERS: Record<string, Tampering> = {
    'changes headers': { ...changeBlocks((one) => ({ ...one, block: flipAt(one.block, 120) })), light: flip },
    'changes certificates': changeBlocks((one) => ({ ...one, certificate: flipAt(one.certificate, -1) })),
    'cuts blocks although nothing is disposed of': cutsAll,
    'changes pieces of lists': { blocks: refuse, snapshot: flip },
    stalls: { blocks: stall, light: stall, snapshot: stall, transactions: stall },
    'breaks off its responses': { blocks: refuse, light: refuse, snapshot: vanish },
  }
  for (const [what, tampering] of Object.entries(BAD_PEERS))
    it(`only loses time with a peer that ${what}`, async () => {
      const { chain, whole, joinAt, old, ended, open } = await model()
      const { start, runUntil, clock } = await anObserverHub(chain)
      const database = await joinAt(chain.state)
      await start('liar', await whole(), tampering)
      const joiner = await start('joiner', database)
      await clock.advance(70_000)
      assert.ok(!joiner.isComplete())

      const peer = await start('peer', await whole())
      await runUntil(joiner.isComplete)
      const sendsWrongBlocks = what === 'changes headers' || what === 'changes certificates'
      assert.deepEqual([joiner.hasPenalised('liar'), joiner.hasPenalised('peer')], [sendsWrongBlocks, false])
      await assertSameHistory(joiner, peer, [old, ended, open])
      await assertSound(database, chain)
    })

  it('takes no board from before version 7 that gives a replaced ballot to another voter', async () => {
    const { chain, whole, joinAt, old } = await model()
    const { start, runUntil, clock } = await anObserverHub(chain)
    const ballots = [...chain.ballots.values()].filter(({ uuid }) => uuid === old)
    const { credential } = ballots.at(-1)!
    const replaced = Buffer.from(
      ballotId(ballots.find((one) => toHex(one.credential) === toHex(credential))!),
    )
    const other = Buffer.from(ballotId(ballots.find((one) => toHex(one.credential) !== toHex(credential))!))
    let lies = 0
    // An entry of the board is a ballot's id and its voter. The liar's own board must load, so it is changed on disk.
    const lying = await whole()
    for await (const [key, value] of lying.entries({
      from: Uint8Array.of(6, 98),
      to: Uint8Array.of(6, 99),
    })) {
      const [at, from] = [replaced, other].map((id) => Buffer.from(value).indexOf(id)) as [number, number]
      if (at < 0) continue
      const changed = value.slice()
      changed.set(value.subarray(from + 32, from + 36), at + 32)
      await lying.write([{ type: 'put', key, value: changed }])
      lies++
    }
    assert.equal(lies, 1)

    const liar = await start('liar', lying)
    const joiner = await start('joiner', await joinAt(chain.state))
    await clock.advance(20_000)
    assert.deepEqual([joiner.history().missingBlocks, joiner.history().missingElections], [0, 1])
    assert.deepEqual(liar.failures, [])
    await start('peer', await whole())
    await runUntil(joiner.isComplete)
  })

  it('keeps its older chain and ended lists, and fills both gaps after a second state sync', async () => {
    const { chain, whole, joinAt, midway, joined, setEnd, old, ended, open } = await model()
    const { start, runUntil } = await anObserverHub(chain)
    const { database } = aDisk()
    await executeUpTo(database, chain, setEnd - 2)
    await joinAt(midway, database)
    await assertSound(database, chain)
    await joinAt(joined, database)
    await assertSound(database, chain)
    assert.deepEqual((await openChainStore(database, chain.networkId)).missingHistory(), {
      gaps: [
        { from: setEnd - 1, to: midway.head.height - 1 },
        { from: midway.head.height + 1, to: joined.head.height - 1 },
      ],
      lists: new Set([1]),
    })

    const [peer, joiner] = [await start('peer', await whole()), await start('joiner', database)]
    await runUntil(joiner.isComplete)
    await assertSameHistory(joiner, peer, [old, ended, open])
    await assertSound(database, chain)
  })

  it('stops with a fork, also after a restart, if the gap does not lead to its older chain', async () => {
    const { chain, whole, joinAt, joined } = await model()
    const { start, runUntil } = await anObserverHub(chain)
    const other = aChain(chain.genesis)
    extend(other, [], other.state.head.time + 77)
    const { database } = aDisk()
    await executeUpTo(database, other, 1)
    await joinAt(joined, database)

    await start('peer', await whole())
    for (const name of ['first run', 'second run']) {
      const { failures, node } = await start(name, database)
      await runUntil(() => failures.length > 0)
      assert.ok(hasErrorCode(failures[0], 'fork'))
      await node.stop()
    }
  })

  it('has the old state or the new one after a power cut during the installation', async () => {
    const { chain, joinAt, joined, midway } = await model()
    const { database: before } = aDisk()
    await executeUpTo(before, chain, midway.head.height)
    const content = await readChainContent(before)
    const heights = new Set<number>()
    for (const tear of TEARS)
      for (let at = 0, wasCut = true; wasCut; at++) {
        const database = await writeChainContent(content)
        wasCut = await cutPowerAt(database, at, tear, (cutting) => joinAt(joined, cutting))
        await assertSound(database, chain)
        heights.add((await openChainStore(database, chain.networkId)).height())
      }
    assert.deepEqual(heights, new Set([midway.head.height, joined.head.height]))
  })

  it('resumes after a power cut before or after any write', async () => {
    const { chain, whole, joinAt } = await model()
    const content = await readChainContent(await joinAt(chain.state))
    for (let at = 0, wasCut = true; wasCut; at++) {
      const { start, runUntil } = await anObserverHub(chain)
      const disk = aDisk()
      await writeChainContent(content, disk.database)
      const crashing = aCrashingDisk(disk, aVolatileWal(), at)
      await start('peer', await whole())
      const first = await start('first run', crashing.disk.database)
      await runUntil(() => crashing.isDead() || first.isComplete())
      wasCut = crashing.isDead()
      assert.ok(wasCut || at > 20, 'the backfill has several writes')
      await assertSound(disk.database, chain)

      const second = await start('second run', disk.database)
      await runUntil(second.isComplete)
      assert.deepEqual(second.failures, [])
      await assertSound(disk.database, chain)
    }
  })

  it('proposes and votes for blocks that replace ballots from its gap', async () => {
    const network = await aRunningNetwork(2)
    const { uuid } = await anElectionIn(network, 3, 1, 600_000)
    for (const voter of [0, 1, 2]) await castThrough(network, 0, uuid, voter, [[1, 0]])
    await network.runUntil(() => network.record(1, uuid)?.ballots === 3, 10_000, 'the ballots')
    await network.run(3000)
    const state = network.running.get(1)!.node.chain.state()
    await network.stopAll()

    const head = await (await openChainStore(network.disks[1]!.database, network.networkId)).loadBlock(
      state.head.height,
    )
    const { database } = aDisk()
    await installOn(database, state, head!)
    const transport = tamperWith(network.hub.transport(nameOf(0)), { blocks: refuseBelow(state.head.height) })
    await network.start(0, { transport })
    const { node, failures } = await network.start(1, { database })

    // Each block needs both validators. Each ballot is cast when the joiner's turn is another one.
    const proposers = new Set<number>()
    node.chain.onCommit(({ height, round, block }) => {
      if (block.transactions.length > 0) proposers.add((height + round) % 2)
    })
    for (const voter of [0, 1]) {
      await network.runUntil(
        () => network.height(1) > state.head.height && network.height(1) % 2 === voter,
        60_000,
        'a turn',
      )
      await castThrough(network, 1, uuid, voter, [[0, 1]], 'again')
      await network.runUntil(() => network.record(1, uuid)?.ballots === 4 + voter, 10_000, 'the new ballot')
    }
    assert.equal(proposers.size, 2)
    assert.deepEqual([node.diagnostics().history?.missingTo, failures], [state.head.height - 1, []])
    await network.stopAll()
  })
})

/** Four validators, of which one may be faulty. One election is kept, and one is disposed of. */
const disposedModel = memoize(
  () => '',
  () => {
    const chain = aChain(aGenesis({ validators: 4, addresses: publishedAddresses(4) }))
    const kept = addEndedElection(chain, 'kept')
    const gone = aDeclaredElection(chain, draftOn(chain, 'gone'))
    disposeOf(chain, gone)
    extend(chain, [])
    return withDisks({ chain, kept, gone })
  },
)

describe('a node that fills a gap after a disposal', () => {
  /** Counts the ballots of an election that are in a database's blocks. */
  const countBallots = async (database: ChainDatabase, chain: TestChain, uuid: string): Promise<number> => {
    const store = await openChainStore(database, chain.networkId)
    let count = 0
    for (let height = 1; height <= store.height(); height++)
      for (const bytes of unwrap(decodeBlock((await store.loadBlock(height))!.block)).transactions) {
        const decoded = decodeTransaction(bytes)
        if (decoded.ok && decoded.value.kind === 'ballot' && decoded.value.ballot.uuid === uuid) count++
      }
    return count
  }

  it('stores no disposed ballot that a peer still sends', async () => {
    const { chain, joinAt, kept, gone } = await disposedModel()
    const { start, runUntil, clock, hub } = await anObserverHub(chain)
    const database = await joinAt(chain.state)
    const joiner = await start('joiner', database)
    await clock.advance(10_000)

    const payloads = chain.blocks.map((_, index) => encodeCertifiedBlock(certifiedAt(chain, index + 1)))
    await aPeer(hub, 'peer', { ...aMadeChain(chain.genesis), chain, payloads })
    await runUntil(() => joiner.history().missingBlocks === 0)
    assert.equal(await countBallots(database, chain, gone), 0)
    assert.equal(await countBallots(database, chain, kept), 3)
  })

  it('mends blocks that its only peer has cut wrongly, when another peer comes', async () => {
    const { chain, whole, joinAt, kept, gone } = await disposedModel()
    const { start, runUntil, clock } = await anObserverHub(chain)
    const database = await joinAt(chain.state)
    await start(nameOf(0), await whole(), cutsAll)
    const joiner = await start('joiner', database)
    await runUntil(() => joiner.history().missingBlocks === 0)
    await clock.advance(10_000)
    const archive = encodeArchiveRequest({ uuid: kept, hasLimitProofs: true })
    assert.equal(joiner.history().missingElections, 1)
    await assert.rejects(joiner.ask('archive', archive), LACKING)

    const peer = await start(nameOf(1), await whole())
    await runUntil(joiner.isComplete, RECOMPARE_CUTS_MS + 3 * MAX_BACKFILL_RETRY_MS)
    assert.deepEqual(await joiner.ask('archive', archive), await peer.ask('archive', archive))
    const acts = encodeActsRequest({ uuid: gone, from: 1 })
    assert.deepEqual(await joiner.ask('acts', acts), await peer.ask('acts', acts))
    assert.deepEqual([await countBallots(database, chain, gone), joiner.failures], [0, []])
    await assertSound(database, chain)
  })

  it('mends a damaged block with a cut copy', async () => {
    const { chain, whole, gone } = await disposedModel()
    const { start, runUntil, clock } = await anObserverHub(chain)
    for (const index of [0, 1]) await start(nameOf(index), await whole())
    const database = await whole()
    const { failures, ask } = await start('observer', database)
    await clock.advance(20_000)
    assert.equal(await countBallots(database, chain, gone), 0)

    const height = 1 + chain.blocks.findLastIndex(({ transactions }) => transactions.some(isEncodedBallot))
    await flipCertificateBit(database, height)
    const request = encodeBlocksRequest({ from: height, count: 1 })
    await assert.rejects(ask('blocks', request), /damaged/)
    await runUntil(() => failures.length === 2, 20_000)
    assert.deepEqual(failures, [[height], []])
    await assertSound(database, chain)
  })

  it('keeps all else although one validator cuts everything', async () => {
    const { chain, whole, joinAt, kept, gone } = await disposedModel()
    const { start, runUntil, clock } = await anObserverHub(chain)
    const database = await joinAt(chain.state)
    await start(nameOf(0), await whole(), cutsAll)
    const joiner = await start('joiner', database)
    await clock.advance(30_000)
    assert.ok(joiner.history().missingBlocks > 0)

    const peer = await start(nameOf(1), await whole())
    await runUntil(joiner.isComplete, 40_000)
    await clock.advance(10_000)
    const archive = encodeArchiveRequest({ uuid: kept, hasLimitProofs: true })
    assert.deepEqual(await joiner.ask('archive', archive), await peer.ask('archive', archive))
    const acts = encodeActsRequest({ uuid: gone, from: 1 })
    assert.deepEqual(await joiner.ask('acts', acts), await peer.ask('acts', acts))
    assert.deepEqual(joiner.failures, [])
    await assertSound(database, chain)
  })
})
