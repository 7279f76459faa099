import { strict as assert } from 'node:assert'
import { concat, equalBytes } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { loadLiveState } from '../../../../core/ledger/loading/load.ts'
import { buildStartCache } from '../../../../core/ledger/loading/start-cache.ts'
import { proveBallot } from '../../../../core/ledger/proofs/queries.ts'
import { verifyBallot } from '../../../../core/ledger/proofs/verify-queries.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { ElectionState } from '../../../../core/ledger/state/election-state.ts'
import { estimateElectionListsMemory } from '../../../../core/ledger/state/eviction.ts'
import { encodeBoardDbKey, encodeRollChunkDbKey } from '../../../../core/ledger/state/image.ts'
import { beleniosElection, electionRecord } from '../../../../core/ledger/state/state.ts'
import {
  encodeBallotRequest,
  encodeGrowthRequest,
  encodeUuid,
  encodeVotersRequest,
} from '../../../../network/messages/queries.ts'
import { decodeOutcomes } from '../../../../network/messages/transactions.ts'
import { encodeCastRequest, encodeVoterRequest } from '../../../../network/messages/voting.ts'
import type { Protocol, RequestHandler } from '../../../../network/types.ts'
import { Chain } from '../../../../node/chain/chain.ts'
import * as limits from '../../../../node/chain/limits.ts'
import { ListCache } from '../../../../node/chain/list-cache.ts'
import type { ListDamage } from '../../../../node/chain/list-loader.ts'
import { Mempool } from '../../../../node/mempool/mempool.ts'
import { checkStoredChain } from '../../../../node/offline/check-chain.ts'
import { type RpcDependencies, registerRpcHandlers } from '../../../../node/rpc/handlers.ts'
import { NO_METER } from '../../../../node/system/meter.ts'
import type { ChainStore } from '../../../../storage/types.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { keyOf } from '../../../support/basics/parties.ts'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import { aDecryption, anAct, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { listEvictedUuids } from '../../../support/ledger/whole-state.ts'
import {
  aNodeChain,
  ballotOn,
  chainViewOf,
  type NodeChain,
  openElectionsOn,
} from '../../../support/node/node-chain.ts'

/** A chain with tallied elections. In each, the first two of three voters have voted. */
async function anOldChain(count = 1) {
  const on = await aNodeChain()
  const drafts = await openElectionsOn(on, Array(count).fill(3))
  const uuids = drafts.map(({ uuid }) => uuid)
  const ballots = uuids.flatMap((uuid) => [0, 1].map((voter) => ballotOn(on, uuid, voter)))
  await on.extend(ballots.map(({ transaction }) => transaction))
  await on.extend([], drafts[0]!.closesAt)
  for (const name of ['validator 1', 'validator 2'])
    await on.extend(uuids.map((uuid) => aDecryption(chainViewOf(on) as TestChain, uuid, name)))
  assert.deepEqual(listEvictedUuids(on.chain.state()), uuids)
  return { on, uuids, uuid: uuids[0]!, cast: castOf(ballots[0]!) }
}

function castOf({ transaction, bytes }: ReturnType<typeof ballotOn>) {
  assert.ok(transaction.kind === 'ballot')
  const { uuid, credential } = transaction.ballot
  return { uuid, credential, ballotId: ballotId(transaction.ballot), bytes, waitMs: 0 }
}

/** Starts a node on the chain's disk, which flips a bit in the value of the key `flipped`. */
async function restarted(on: NodeChain, flipped?: Uint8Array) {
  /** The indexes of the elections whose rolls were read. */
  const loads: number[] = []
  const damages: ListDamage[] = []
  let ready = Promise.resolve()
  const stateEntries: ChainStore['stateEntries'] = async function* (range) {
    await ready
    for await (const [key, value] of on.store.stateEntries(range)) {
      if (key[0] === 'c'.charCodeAt(0)) loads.push(key[4]!)
      yield [key, flipped && equalBytes(key, flipped) ? value.with(3, value[3]! ^ 1) : value]
    }
  }
  const store = new Proxy(on.store, {
    get: (real, name: Exclude<keyof ChainStore, 'staging'>) =>
      name === 'stateEntries' ? stateEntries : real[name].bind(real),
  })
  const startCache = {
    load: async () => buildStartCache(on.chain.state()),
    update: async () => undefined,
  }
  const chain = await Chain.open(on, { ...on, store, startCache, onDamage: (damage) => damages.push(damage) })
  const mempool = new Mempool({}, { ...on, chain, meter: NO_METER })
  /** Stalls the disk until the returned function is called. */
  const stall = (): (() => void) => {
    let resume = (): void => undefined
    ready = new Promise((resolve) => {
      resume = resolve
    })
    return resume
  }
  return { chain, store, loads, damages, stall, request: requester({ ...on, chain, mempool }) }
}

function requester(on: NodeChain): (protocol: Protocol, body: Uint8Array) => Promise<Uint8Array[]> {
  const handlers = new Map<string, RequestHandler>()
  registerRpcHandlers({
    ...on,
    consensus: { pacer: { computeHarmlessDelayMs: () => 0 } },
    transport: { handle: handlers.set.bind(handlers) },
  } as unknown as RpcDependencies)
  return async (protocol, body) => {
    const chunks: Uint8Array[] = []
    for await (const chunk of handlers.get(protocol)!('a client', body, new AbortController().signal))
      chunks.push(chunk)
    return chunks
  }
}

function requestsAbout(cast: ReturnType<typeof castOf>): readonly [Protocol, Uint8Array][] {
  return [
    ['ballot', encodeBallotRequest(cast)],
    ['voter', encodeVoterRequest({ ...cast, wantsOffices: false })],
    ['voters', encodeVotersRequest({ uuid: cast.uuid, credentials: [cast.credential] })],
    ['growth', encodeGrowthRequest({ uuid: cast.uuid, ballots: 1 })],
    ['archive', encodeUuid(cast.uuid)],
  ]
}

describe('a node with ended elections', () => {
  it('starts without their lists, loads them once, and answers as it did before its restart', async () => {
    const { on, uuid, cast } = await anOldChain(2)
    const node = await restarted(on)
    for (const protocol of ['election', 'summary'] as const) await node.request(protocol, encodeUuid(uuid))
    assert.ok(beleniosElection(node.chain.state(), uuid))
    assert.deepEqual(node.loads, [])
    const answers = (request: typeof node.request) =>
      Promise.all(requestsAbout(cast).map((one) => request(...one)))
    assert.deepEqual(await answers(node.request), await answers(requester(on)))
    assert.deepEqual(node.loads, [0])
  })

  it('never takes missing lists for empty ones', async () => {
    const { on, cast } = await anOldChain()
    assert.throws(() => proveBallot(on.chain.state(), cast), /loaded before they are read/)
  })

  it('declares a result while its lists load, and proves the ballot against the new block', async () => {
    const { on, uuid, cast } = await anOldChain()
    const { chain, stall } = await restarted(on)
    const resume = stall()
    const loading = chain.loadStateWithElection(uuid)
    const figures = resultFigures(electionRecord(chain.state(), uuid)!)
    const acts = ['registrar 1', 'registrar 2'].map((name) =>
      anAct(chainViewOf(on), uuid, name, { kind: 'declare', figures, lots: [] }),
    )
    const { block } = await chain.buildBlock(acts.map(encodeWithId), chain.state().head.time + 1)
    await chain.commit(block, aCertificate(on.networkId, block, [0, 1]))
    resume()
    const snapshot = await loading
    assert.equal(snapshot.head()?.header, block.header)
    assert.equal(statusOf(electionRecord(snapshot.state(), uuid)!), 'declared')
    const proof = proveBallot(snapshot.state(), cast)
    assert.ok(unwrap(verifyBallot(block.header.stateRoot, cast, proof))?.onBoard)
  })

  it('refuses a late ballot without a load, and gives a ballot that is sent again its proof', async () => {
    const { on, uuid, cast } = await anOldChain()
    const { request, loads } = await restarted(on)
    const send = async (one: typeof cast) => {
      const [outcomes, ...proofs] = await request('cast', encodeCastRequest(one))
      return [unwrap(decodeOutcomes(outcomes!))[0]?.code, proofs.length, loads.length]
    }
    assert.deepEqual(await send(castOf(ballotOn(on, uuid, 2))), ['not-open', 0, 0])
    assert.deepEqual(await send(cast), ['known', 1, 1])
  })

  for (const [list, key] of [
    ['roll', encodeRollChunkDbKey(0, keyOf('registrar 1'), 0)],
    ['board', encodeBoardDbKey(0, 0)],
  ] as const)
    it(`serves nothing from a ${list} with a flipped bit, reports it once, and a check finds it`, async () => {
      const { on, uuids, cast } = await anOldChain(2)
      const node = await restarted(on, key)
      for (const one of requestsAbout(cast))
        await assert.rejects(node.request(...one), /damaged; ask another node/)
      await node.chain.loadStateWithElection(uuids[1]!)
      assert.deepEqual([node.loads, node.damages.map(({ uuid }) => uuid)], [[0, 1], [uuids[0]]])
      assert.match((await checkStoredChain(node.store, on)).faults.join(), /the stored state: election 0/)
    })

  it('does not start with an entry that belongs to no election', async () => {
    const { on } = await anOldChain()
    for (const stray of [
      encodeBoardDbKey(1, 0),
      encodeBoardDbKey(0, 0).slice(0, 2),
      Uint8Array.of(0),
      concat(Uint8Array.of(255), keyOf('x')),
    ]) {
      const loaded = await loadLiveState(on.genesis, on.networkId, async function* (range) {
        yield* on.store.stateEntries(range)
        if (Buffer.compare(range.from, stray) <= 0 && (!range.to || Buffer.compare(stray, range.to) < 0))
          yield [stray, new Uint8Array(36)]
      })
      assert.equal(loaded.ok, false)
    }
  })

  it('lets hosts take turns', async () => {
    const { on, uuids } = await anOldChain(4)
    const { chain, loads } = await restarted(on)
    await Promise.all(
      uuids.map((uuid, i) => chain.loadStateWithElection(uuid, i < 3 ? 'a collector' : 'a voter')),
    )
    assert.deepEqual(loads, [0, 3, 1, 2])
  })

  it('answers busy to too many requests and after a long wait, but finishes the load', async () => {
    const { on, uuid } = await anOldChain()
    const { chain, loads, stall } = await restarted(on)
    const resume = stall()
    let busy = 0
    const ask = async (hosts: readonly string[]): Promise<number> => {
      for (const host of hosts)
        chain.loadStateWithElection(uuid, host).catch(({ message }) => /^busy/.test(message) && busy++)
      await on.clock.advance(0)
      return busy
    }
    const share = limits.MAX_LIST_WAITERS / 3
    assert.equal(await ask(Array(share + 1).fill('one host')), 1)
    assert.equal(await ask(Array.from({ length: 2 * share + 1 }, (_, i) => `host ${i}`)), 2)
    await on.clock.advance(limits.LIST_WAIT_MS)
    assert.equal(busy, 2 + limits.MAX_LIST_WAITERS)
    resume()
    await chain.loadStateWithElection(uuid)
    assert.deepEqual(loads, [0])
  })
})

describe('the cache of lists', () => {
  const sized = (uuid: string, closesAt: number, voters: number) =>
    ({
      record: { draft: { uuid, closesAt, questions: [] }, roll: { voters }, ballots: 0 },
    }) as unknown as ElectionState
  const bytesOf = (voters: number): number => estimateElectionListsMemory(sized('', 0, voters).record)
  /** The voters of an election that fills half of the cache. */
  const half = (limits.MAX_CACHED_LIST_BYTES / 2 - bytesOf(0)) / (bytesOf(1) - bytesOf(0))
  const among = (cache: ListCache, uuids: string): string =>
    [...uuids].filter((uuid) => cache.get(uuid)).join('')

  it('drops the least recently used beyond its limit', () => {
    const cache = new ListCache(createManualClock(0))
    for (const [i, uuid] of [...'abc'].entries()) cache.add(sized(uuid, i, half))
    assert.equal(among(cache, 'bca'), 'bca')
    cache.add(sized('d', 3, 1))
    assert.equal(among(cache, 'abcd'), 'acd')
  })

  it('holds all papers of one large vote, but not two such votes', () => {
    const cache = new ListCache(createManualClock(0))
    for (const uuid of 'abc') cache.add(sized(uuid, 0, 3 * half))
    assert.equal(among(cache, 'abc'), 'abc')
    cache.add(sized('d', 1, 3 * half))
    assert.equal(among(cache, 'abcd'), 'd')
  })

  it('drops unused lists, but shares those that an archive is reading', async () => {
    const clock = createManualClock(0)
    const cache = new ListCache(clock)
    for (const uuid of 'ab') cache.add(sized(uuid, 0, 1))
    const unpin = cache.pin('a')
    await clock.advance(1)
    cache.add(sized('c', 0, 1))
    await clock.advance(limits.LIST_IDLE_MS - 1)
    cache.dropIdle()
    assert.equal(among(cache, 'abc'), 'ac')
    unpin()
    assert.equal(among(cache, 'abc'), 'c')
  })
})
