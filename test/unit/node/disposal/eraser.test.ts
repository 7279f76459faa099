/** A node erases what its chain has disposed of or removed, and nothing of an election that shares its blocks. */
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { matchesCutRoot } from '../../../../core/ledger/blocks/cut-block.ts'
import { ballotThatCounts } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { DISPOSED_OF } from '../../../../network/network-error.ts'
import { createBallotArchive } from '../../../../node/chain/ballot-archive.ts'
import { createLeftoverRemover } from '../../../../node/disposal/leftovers.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { loadErasedSubjects } from '../../../../storage/erased-subjects.ts'
import { openChainDatabase } from '../../../../storage/level-database.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { openWal } from '../../../../storage/wal.ts'
import { memoize } from '../../../support/basics/memoize.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aCouncilDraft } from '../../../support/ledger/appearance.ts'
import { aFileRemoval, disposeOf, enact } from '../../../support/ledger/disposals.ts'
import { agreeOn, declaring, decryptBy } from '../../../support/ledger/endings.ts'
import * as build from '../../../support/ledger/ledger-builders.ts'
import { assertSound } from '../../../support/node/gaps.ts'
import {
  aDisk,
  aNodeNetwork,
  heedless,
  type NodeNetwork,
  nameOf,
  peerIdOf,
  publishedAddresses,
} from '../../../support/node/node-network.ts'
import type { TestPorts } from '../../../support/node/start-node.ts'
import { changeRecord } from '../../../support/storage/damaged-blocks.ts'
import { aChainDatabase, readChainContent, writeChainContent } from '../../../support/storage/memory-chain.ts'
import { storeBlocks } from '../../../support/storage/stored-chain.ts'
import { findTraces, findTracesInFolder, listTraces, type Traces } from '../../../support/storage/traces.ts'

const DAY_MS = 86_400_000
const aNetwork = (): NodeNetwork =>
  aNodeNetwork(2, undefined, undefined, { noticeBlocks: 2, addresses: publishedAddresses(2) })

/** Adds two declared elections in the same blocks. Each has its own voters and document, and both have `Common`. */
function holdElections(chain: build.TestChain) {
  const elections = ['gone', 'kept'].map((name, number) => {
    const documents = [name, 'Common'].map((text) => `${text}.pdf`)
    const files = documents.map((file) => {
      const content = createHash('shake128', { outputLength: 300 }).update(file).digest('hex')
      return [`document ${file}`, utf8(`%PDF-1.4\n${content}`)] as const
    })
    const questions = documents.map((document) => ({ ...build.QUESTIONS[0], question: document, document }))
    const draft = aCouncilDraft(
      { fields: { questions }, files: new Map(files) },
      { uuid: `${name}Uuid234567` },
    )
    const voters = [0, 1, 2].map((voter) => 3 * number + voter)
    const roll = voters.map((voter) => ({ credential: publicCredential(build.secretOf(voter)), weight: 1n }))
    return { uuid: draft.uuid, voters, ...build.aPreparation(chain.networkId, build.aDraft(draft), roll) }
  })

  // The second election shares the piece of the common document that the first has published.
  for (const { uuid, draft, keys, chunks, signatures } of elections) {
    build.extend(chain, [draft])
    const { ids } = build.recordOf(chain, uuid).pieces!
    const missing = chunks.filter((chunk) => chunk.kind !== 'filePiece' || ids[chunk.index] === undefined)
    build.extend(chain, [...keys, ...missing, ...signatures])
  }
  const [gone, kept] = elections.map(({ uuid }) => uuid) as [string, string]
  build.extend(chain, [], build.recordOf(chain, gone).draft.opensAt)
  build.extend(
    chain,
    elections.flatMap(({ uuid, voters }) =>
      voters.map((voter) => build.cast(build.aBallot(build.beleniosOf(chain, uuid), voter))),
    ),
  )
  const ballotHeight = chain.state.head.height
  build.closeElection(chain, gone)
  for (const uuid of [gone, kept]) {
    decryptBy(chain, uuid)
    agreeOn(chain, uuid, declaring())
  }
  return { gone, kept, ballotHeight }
}

/** A chain that disposes of `gone`, then removes the own document of `kept`, and then disposes of `kept`. */
const model = memoize(
  () => '',
  () => {
    const chain = build.aChain(aNetwork().genesis)
    const { gone, kept, ballotHeight } = holdElections(chain)
    const all = chain.blocks.flatMap(({ transactions }) =>
      transactions.map((bytes) => unwrap(decodeTransaction(bytes))),
    )
    const of = (uuid: string) =>
      all.filter((one) => (one.kind === 'ballot' ? one.ballot.uuid : 'uuid' in one && one.uuid) === uuid)
    const isPiece = (index: number) => (one: Transaction) => one.kind === 'filePiece' && one.index === index
    const traces = {
      gone: listTraces(of(gone).filter((one) => !isPiece(1)(one))),
      common: listTraces(of(gone).filter(isPiece(1))),
      removed: listTraces(of(kept).filter(isPiece(0))),
      kept: listTraces(of(kept).filter((one) => !isPiece(0)(one))),
    }
    assert.deepEqual(
      Object.values(traces).map(({ size }) => size),
      [9, 1, 1, 8],
    )

    const heightAfter = (work: () => void): number => {
      work()
      return chain.state.head.height
    }
    const heights = {
      disposed: heightAfter(() => disposeOf(chain, gone)),
      removed: heightAfter(() => enact(chain, aFileRemoval(chain, kept))),
      allDisposed: heightAfter(() => disposeOf(chain, kept)),
    }
    const keptBallots = of(kept).flatMap((one) => (one.kind === 'ballot' ? [one.ballot] : []))
    return { chain, gone, kept, ballotHeight, traces, heights, keptBallots }
  },
)

/** Stores the model's chain up to a height, after the blocks that the database has. */
async function storeUpTo(database: ChainDatabase, height: number): Promise<ChainDatabase> {
  const { genesis, networkId, blocks } = model().chain
  const store = await openChainStore(database, networkId)
  await storeBlocks(store, genesis, networkId, blocks.slice(store.height(), height))
  return database
}

const contentAt = memoize(String, async (height: number) =>
  readChainContent(await storeUpTo(aChainDatabase(), height)),
)

/** Starts an observer whose clock shows the time of this height, plus `offsetMs`. */
function startAt(network: NodeNetwork, height: number, ports: Partial<TestPorts>, index = 0, offsetMs = 0) {
  network.clock.jump(model().chain.blocks[height - 1]!.header.time + offsetMs - network.clock.now())
  const transport = network.hub.transport(peerIdOf(nameOf(index)))
  return network.start(index, { transport, lastSigned: heedless(aDisk().lastSigned), ...ports }, { keys: {} })
}

/** Lets time pass until a database has noted this many subjects. Real files need real time as well. */
async function untilErased({ run }: NodeNetwork, database: ChainDatabase, count: number): Promise<void> {
  while ((await loadErasedSubjects(database)).size < count) await run(100)
}

/** Returns the groups of traces that a search finds. It must find all or none of a group. */
async function listFound(find: (traces: Traces) => Promise<readonly string[]>): Promise<readonly string[]> {
  const groups: string[] = []
  for (const [group, traces] of Object.entries(model().traces)) {
    const found = await find(traces)
    if (found.length === 0) continue
    assert.deepEqual(
      [...traces.keys()].filter((name) => !found.some((line) => line.endsWith(name))),
      [],
      `${found}`,
    )
    groups.push(group)
  }
  return groups
}

async function listFoundIn(database: ChainDatabase): Promise<readonly string[]> {
  const { entries, segments } = await readChainContent(database)
  const contents = [...segments, ...entries.flatMap((entry) => ('value' in entry ? [entry.value] : []))]
  return listFound(async (traces) => findTraces(contents, traces))
}

const ALL = ['gone', 'common', 'removed', 'kept']

describe('a node whose chain has disposed of an election', () => {
  it('erases it from every file, then a removed file, and a shared file with its last election', () =>
    inTemporaryDirectory(async (home) => {
      const { heights, kept, keptBallots, chain, traces } = model()
      const paths = dataPaths(home)
      mkdirSync(paths.data)
      const expected = [ALL.slice(1), ['common', 'kept'], []]
      for (const [step, height] of Object.values(heights).entries()) {
        const database = await storeUpTo(await openChainDatabase(paths.database), height)
        const wal = await openWal(paths.journal)
        if (step === 0) {
          await wal.append(traces.gone.values().next().value!)
          await wal.sync()
          assert.deepEqual(await listFound((some) => findTracesInFolder(home, some)), ALL)
        }

        const network = aNetwork()
        const { node, failures } = await startAt(network, height, { database, wal })
        await untilErased(network, database, step + 1)
        assert.deepEqual(await listFound((some) => findTracesInFolder(home, some)), expected[step])

        // Clients look for these words.
        await assert.rejects(node.chain.loadStateWithElection('goneUuid234567'), new RegExp(DISPOSED_OF))
        if (step < 2) {
          const lists = (await node.chain.loadStateWithElection(kept)).state()
          const archive = createBallotArchive(await openChainStore(database, chain.networkId))
          for (const ballot of keptBallots) {
            assert.deepEqual(ballotThatCounts(lists, kept, ballot.credential), ballotId(ballot))
            assert.deepEqual(await archive.loadBallot(ballotId(ballot)), ballot)
          }
        }
        await network.stopAll()
        assert.deepEqual(failures, [])
      }
    }))

  it('keeps all headers and certificates, and purges once for all that is due', async () => {
    const { heights, chain } = model()
    let purges = 0
    const stored = await writeChainContent(await contentAt(heights.allDisposed), aDisk().database)
    const database = { ...stored, purge: async () => void purges++ }
    const network = aNetwork()
    for (let starts = 0; starts < 2; starts++) {
      const { node } = await startAt(network, heights.allDisposed, { database, scrubsBlocks: true })
      await network.run(20_000)
      assert.ok(await node.lightBlock(model().ballotHeight))
      await network.stopAll()
    }

    assert.deepEqual([purges, (await loadErasedSubjects(database)).size], [1, 3])
    const store = await openChainStore(database, chain.networkId)
    for (const { header } of chain.blocks) {
      const block = unwrap(decodeBlock((await store.loadBlock(header.height))!.block))
      assert.deepEqual([block.header, matchesCutRoot(block)], [header, true])
    }
  })

  it('erases nothing while the chain is ahead of its own clock', async () => {
    const { disposed } = model().heights
    const database = await writeChainContent(await contentAt(disposed), aDisk().database)
    const network = aNetwork()
    await startAt(network, disposed, { database }, 0, -DAY_MS)
    await network.run(20_000)
    assert.deepEqual(await listFoundIn(database), ALL)

    network.clock.jump(DAY_MS)
    await untilErased(network, database, 1)
    assert.deepEqual(await listFoundIn(database), ALL.slice(1))
    await network.stopAll()
  })

  for (const [what, heightOf] of Object.entries({
    'its ballots': () => model().heights.disposed - 3,
    'only its roll': () => model().ballotHeight - 1,
  }))
    it(`erases it after a restore from a backup with ${what}, when its peer has erased it already`, async () => {
      const { disposed } = model().heights
      const network = aNetwork()
      for (const [index, height] of [disposed, heightOf()].entries()) {
        const database = await writeChainContent(await contentAt(height), aDisk().database)
        const { node, failures } = await startAt(network, disposed, { database }, index)
        await untilErased(network, database, 1)
        const countMissing = ({ history } = node.diagnostics()): number =>
          history ? history.missingBlocks + history.missingElections : 0
        await network.runUntil(() => countMissing() === 0, 60_000, 'the history')
        assert.deepEqual([await listFoundIn(database), failures], [ALL.slice(1), []])
        await assertSound(database, network)
      }
      await network.stopAll()
    })

  it('notes nothing while a block is damaged, and ends when a peer has sent it', async () => {
    const { heights, ballotHeight } = model()
    const network = aNetwork()
    const [damaged, sound] = [aDisk().database, aDisk().database]
    for (const database of [damaged, sound])
      await writeChainContent(await contentAt(heights.disposed), database)
    await changeRecord(damaged, ballotHeight, (record) => void record.fill(9, record.length - 50))

    let purges = 0
    await startAt(network, heights.disposed, { database: { ...damaged, purge: async () => void purges++ } })
    await network.run(40_000)
    // Each attempt waits twice as long as the last.
    assert.deepEqual([purges, (await loadErasedSubjects(damaged)).size], [4, 0])

    await startAt(network, heights.disposed, { database: sound }, 1)
    await untilErased(network, damaged, 1)
    assert.deepEqual(await listFoundIn(damaged), ALL.slice(1))
    await network.stopAll()
  })

  it('erases the pieces of an abandoned state sync, and does not wait for it', async () => {
    const { chain, heights, ballotHeight } = model()
    const database = await writeChainContent(await contentAt(heights.disposed), aDisk().database)
    const { staging } = await openChainStore(database, chain.networkId)
    await staging.write([{ key: Uint8Array.of(1), value: chain.blocks[ballotHeight - 1]!.transactions[0]! }])
    const network = aNetwork()
    await startAt(network, heights.disposed, { database })
    await network.run(5000)
    assert.deepEqual(
      [await listFoundIn(database), await Array.fromAsync(staging.entries())],
      [ALL.slice(1), []],
    )
    await network.stopAll()
  })

  it('goes on if it may not delete an old copy', async () => {
    const { disposed } = model().heights
    const database = await writeChainContent(await contentAt(disposed), aDisk().database)
    const network = aNetwork()
    const removeLeftovers = () => Promise.reject(new Error('EACCES'))
    const { failures } = await startAt(network, disposed, { database, removeLeftovers })
    await network.run(5000)
    assert.deepEqual([await listFoundIn(database), failures], [ALL.slice(1), []])
    await network.stopAll()
  })

  it('deletes what killed commands have left, but no running backup, and nothing that a repair has set aside', () =>
    inTemporaryDirectory(async (home) => {
      const { heights, chain } = model()
      const { time } = chain.blocks[heights.disposed - 1]!.header
      const going = ['chain/lost', 'chain.trial', 'chain.preview', 'backup-1', 'unpacked-a1B2c3']
      const staying = ['chain.set-aside-2020-01-01T00-00-00-000Z', 'backup-2', 'chain']
      const pathOf = (name: string): string => join(dataPaths(home).data, name)
      for (const name of [...going, ...staying]) mkdirSync(pathOf(name), { recursive: true })
      for (const name of going) utimesSync(pathOf(name), 0, (time - 2 * DAY_MS) / 1000)
      utimesSync(pathOf('backup-2'), 0, time / 1000)

      const network = aNetwork()
      const database = await writeChainContent(await contentAt(heights.disposed), aDisk().database)
      await startAt(network, heights.disposed, {
        database,
        removeLeftovers: createLeftoverRemover(home, network.clock),
      })
      await untilErased(network, database, 1)
      await network.stopAll()
      assert.deepEqual(
        [...going, ...staying].filter((name) => existsSync(pathOf(name))),
        staying,
      )
    }))
})
