/**
 * The database of each release is upgraded to protocol version 7, and its elections are disposed of. The test makes
 * the blocks itself, with the stored keys, so that it needs no process and no real time.
 */
import { strict as assert } from 'node:assert'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { equalBytes } from '../../core/base/bytes.ts'
import { compact } from '../../core/base/lists.ts'
import { unwrap } from '../../core/base/result.ts'
import { ballotId } from '../../core/election/ballots/tracker.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { decodeWholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { findDisposalError } from '../../core/ledger/disposal/allowed.ts'
import { networkIdOf, parseGenesis } from '../../core/ledger/genesis.ts'
import { noticeBlocks } from '../../core/ledger/governance/measure-rules.ts'
import { MAX_NOTICE_GAP_MS, MAX_TOTALS_MS } from '../../core/ledger/limits.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { listDisposalMembers } from '../../core/ledger/record/disposal-group.ts'
import { registrarSeatOf } from '../../core/ledger/record/registrars.ts'
import { hasEnded, statusOf } from '../../core/ledger/record/status.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import { electionRecord, elections, governance } from '../../core/ledger/state/state.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { createBallotArchive } from '../../node/chain/ballot-archive.ts'
import { Chain } from '../../node/chain/chain.ts'
import { openMigratedStore } from '../../node/chain/migration.ts'
import { StoredBlocks } from '../../node/chain/stored-blocks.ts'
import { Eraser } from '../../node/disposal/eraser.ts'
import { checkStoredChain } from '../../node/offline/check-chain.ts'
import { SILENT } from '../../node/system/log/logger.ts'
import { loadErasedSubjects } from '../../storage/erased-subjects.ts'
import { openChainDatabase } from '../../storage/level-database.ts'
import { openWal } from '../../storage/wal.ts'
import { createManualClock } from '../support/basics/manual-clock.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { keyOf } from '../support/basics/parties.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aCertificate } from '../support/ledger/certificates.ts'
import { aDisposalSignature } from '../support/ledger/disposals.ts'
import { CANCEL, declaring, requestedBy } from '../support/ledger/endings.ts'
import { aMotion, anApproval } from '../support/ledger/governance-builders.ts'
import { aChain, type TestChain } from '../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../support/ledger/plain-transactions.ts'
import { createInlineVerifier } from '../support/node/inline-verifier.ts'
import { unpackFixture } from '../support/releases/old-database.ts'
import { RELEASE_NAMES, type ReleaseName } from '../support/releases/released.ts'
import { findTracesInFolder, listTraces } from '../support/storage/traces.ts'

const TOWN = { home: 'town/node-1', data: 'town/node-1/data' }

/** An open election of an old version cannot end without its trustees, so those releases give their finished ones. */
function fixtureOf(release: ReleaseName): typeof TOWN & { readonly name: string } {
  if (release === '0.4') return { name: 'schema-5', home: '.', data: '.' }
  return {
    ...TOWN,
    name: `${['0.5', '0.5-late', '0.6'].includes(release) ? 'finished' : 'released'}-${release}`,
  }
}

describe('the stored elections of a release', () => {
  for (const release of RELEASE_NAMES)
    it(`stay whole through the upgrade, and are erased after their disposal: release ${release}`, () =>
      inTemporaryDirectory(async (directory) => {
        const fixture = fixtureOf(release)
        unpackFixture(directory, fixture.name)
        const [home, data] = [join(directory, fixture.home), join(directory, fixture.data)]
        const node = await openNode(directory, home, data)
        const { chain, store, trust } = node
        const search = (): Promise<readonly string[]> => findTracesInFolder(home, traces)
        const transactions = await loadTransactions(node)
        // Acts keep the credentials of paper voters and proxies.
        const traces = listTraces(transactions.filter(({ kind }) => kind !== 'rollChunk'))
        const results = listResults(node)
        const ballots = transactions.flatMap((one) => (one.kind === 'ballot' ? [one.ballot] : []))
        assert.ok(ballots.length > 0 && results.size > 0)

        await upgrade(node)
        await cancelUnfinished(node)
        // After this time, a result that lacks its paper totals needs no declaration.
        await addBlock(node, [], MAX_TOTALS_MS)
        for (const { draft } of elections(chain.state())) await scheduleDisposal(node, draft.uuid)

        for (const { draft } of elections(chain.state())) await chain.loadStateWithElection(draft.uuid)
        for (const ballot of ballots)
          assert.deepEqual(await node.ballots.loadBallot(ballotId(ballot)), ballot)
        assert.deepEqual((await checkStoredChain(store, trust)).faults, [])
        assert.equal(new Set((await search()).map((line) => line.split(': ')[1])).size, traces.size)

        await passDaysUntil(node, isDisposed)
        await erase(node, join(data, 'journal'))
        assert.deepEqual(await search(), [])
        assert.deepEqual(listResults(node), results)
        assert.deepEqual((await checkStoredChain(store, trust)).faults, [])
        await store.close()
      }))
})

type StoredNode = Awaited<ReturnType<typeof openNode>>

async function openNode(directory: string, home: string, data: string) {
  const file = new Uint8Array(readFileSync(join(home, 'genesis.json')))
  const stored = unwrap(parseGenesis(file))
  // Six upgrades with the default notice would take 21,600 blocks.
  const genesis = { ...stored, parameters: { noticeBlocks: 2, ...stored.parameters } }
  const trust = { genesis, networkId: networkIdOf(file) }
  const database = await openChainDatabase(join(data, 'chain'))
  const store = await openMigratedStore(database, trust.networkId)
  const clock = createManualClock(trust.genesis.time)
  const ballots = createBallotArchive(store)
  const chain = await Chain.open(trust, { store, ballots, clock, verifier: createInlineVerifier({ clock }) })

  const names = globSync(join(directory, '**/*.key')).flatMap((path) =>
    (readFileSync(path, 'utf8').match(/^[0-9a-f]{64}$/m) ?? []).map((key) => `key ${key}`),
  )
  names.push('validator 1', 'validator 2', 'registrar 1', 'registrar 2', 'registrar 3')
  /** Returns the names of an office's present holders, in their order; undefined if a key is not stored. */
  const holders = (office: 'validators' | 'registrars'): readonly (string | undefined)[] =>
    genesisAt(chain.state(), chain.height() + 1)[office].map(({ publicKey }) =>
      names.find((name) => equalBytes(keyOf(name), publicKey)),
    )
  const model = aChain()
  const place = (): TestChain => ({ ...model, ...trust, state: chain.state() })
  return { trust, database, store, clock, ballots, chain, holders, place }
}

async function loadTransactions({ store }: StoredNode): Promise<readonly Transaction[]> {
  const transactions: Transaction[] = []
  for (let height = 1; height <= store.height(); height++) {
    const block = unwrap(decodeWholeBlock((await store.loadBlock(height))!.block))
    transactions.push(...block.transactions.map(({ transaction }) => transaction))
  }
  return transactions
}

function listResults({ chain }: StoredNode): ReadonlyMap<string, unknown> {
  const counted = elections(chain.state()).filter(({ result }) => result !== undefined)
  return new Map(counted.map(({ draft, result }) => [draft.uuid, result]))
}

async function addBlock(node: StoredNode, transactions: readonly Transaction[], gapMs = 1000): Promise<void> {
  const { chain, trust } = node
  const validators = node.holders('validators')
  const time = chain.state().head.time + gapMs
  const { block, rejected } = await chain.buildBlock(transactions.map(encodeWithId), time)
  assert.deepEqual([...rejected.values()], [])
  const signers = [...validators.keys()]
  await chain.commit(
    block,
    aCertificate(trust.networkId, block, signers, (index) => validators[index]!),
  )
}

async function upgrade(node: StoredNode): Promise<void> {
  const { chain, place } = node
  for (let { version } = governance(chain.state()); version < 7; version++) {
    const genesis = genesisAt(chain.state(), chain.height() + 1)
    const from = chain.height() + noticeBlocks(genesis) + 2
    const [first, ...others] = node.holders('validators')
    const motion = aMotion(place(), first!, { from })
    const approvals = others.map((name) => anApproval(place(), name!, motion))
    await addBlock(node, [motion, ...approvals])
    while (chain.height() < from) await addBlock(node, [])
  }
}

async function passDaysUntil(node: StoredNode, isDone: (record: ElectionRecord) => boolean): Promise<void> {
  for (let days = 0; ; days++) {
    const left = elections(node.chain.state()).filter((record) => !isDone(record))
    if (left.length === 0) return
    assert.ok(days < 100, `${left.map((record) => `${record.draft.name}: ${statusOf(record)}`)}`)
    await addBlock(node, [], MAX_NOTICE_GAP_MS)
  }
}

function listRegistrars({ holders }: StoredNode, records: readonly ElectionRecord[]): readonly string[] {
  return compact(holders('registrars')).filter((name) =>
    records.some((record) => registrarSeatOf(record, keyOf(name)) >= 0),
  )
}

/** Cancels the elections that are under way, because no trustee runs here. */
async function cancelUnfinished(node: StoredNode): Promise<void> {
  await addBlock(node, [], MAX_NOTICE_GAP_MS)
  for (const record of elections(node.chain.state())) {
    const { uuid, questions } = record.draft
    for (const name of listRegistrars(node, [record]))
      if (!exchangeIn(questions) && !hasEnded(electionRecord(node.chain.state(), uuid)!))
        await addBlock(node, [requestedBy(node.place(), name, uuid, CANCEL)])
  }
  await passDaysUntil(node, hasEnded)
}

/** Has the registrars declare the results of an election's group, and schedule its disposal. */
async function scheduleDisposal(node: StoredNode, uuid: string): Promise<void> {
  const { chain, place } = node
  const find = (other: string) => electionRecord(chain.state(), other)
  const findError = () => findDisposalError(find(uuid)!, find, chain.state().head.time)
  const members = listDisposalMembers(find(uuid)!, find)
  const registrars = listRegistrars(node, members)

  for (const name of registrars)
    if (findError()?.code === 'undeclared') {
      const counted = members.filter((member) => statusOf(member) === 'tallied')
      const uuids = counted.map(({ draft }) => draft.uuid)
      await addBlock(node, [requestedBy(place(), name, uuids, declaring())])
    }
  for (const name of registrars)
    if (findError() === undefined) await addBlock(node, [aDisposalSignature(place(), uuid, name)])
  assert.equal(findError()?.code, 'scheduled', `${find(uuid)!.draft.name}: ${findError()?.detail}`)
}

async function erase(node: StoredNode, journal: string): Promise<void> {
  const { chain, clock, database } = node
  const failures: unknown[] = []
  const wal = await openWal(journal)
  // Consensus does this at each height. The WAL of a killed node can still have its last ballot.
  await wal.reset(chain.height() + 1)
  const common = { ...node, logger: SILENT, onFailure: (error: unknown) => void failures.push(error) }
  const eraser = new Eraser({ ...common, wal, blocks: new StoredBlocks(common) })
  clock.jump(chain.state().head.time - clock.now())
  eraser.wakeIfDue()
  const signal = AbortSignal.timeout(MAX_WAIT_MS)
  while (failures.length === 0 && (await loadErasedSubjects(database)).size === 0) {
    signal.throwIfAborted()
    await clock.advance(100)
  }
  await eraser.stop()
  await wal.close()
  assert.deepEqual(failures, [])
}
