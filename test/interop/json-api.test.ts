/** The chain as JSON, from a node and its web server: its proofs, its archive, and a generated client. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { hash } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gunzipSync } from 'node:zlib'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../client/light/checkpoint-file.ts'
import { toSentLightBlock } from '../../client/light/light-block.ts'
import { verifySequential } from '../../client/light/verify-sequential.ts'
import type { TrustRoot } from '../../client/types.ts'
import { fromBase64, fromHex, toBase64, toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { ballotId } from '../../core/election/ballots/tracker.ts'
import { blockId } from '../../core/ledger/blocks/block.ts'
import { transactionsRoot } from '../../core/ledger/blocks/transactions-root.ts'
import { genesisFile, parseGenesis } from '../../core/ledger/genesis.ts'
import { decodeBallotProof, decodeElectionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyBallot, verifyElection } from '../../core/ledger/proofs/verify-queries.ts'
import { validatorsRoot } from '../../core/ledger/state/state.ts'
import { decodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import { withHttpResponder } from '../../network/http/responses.ts'
import { SILENT } from '../../node/system/log/logger.ts'
import type {
  BallotDetails,
  BlockDetails,
  HeaderCertificate,
  HeaderDetails,
  ValidatorList,
} from '../../node/web/api/chain-types.ts'
import type { ApiFailure, ElectionDetails } from '../../node/web/api/types.ts'
import { startWebServer } from '../../node/web-host/supervisor.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { flipped } from '../support/client/certified-peers.ts'
import { createClient } from '../support/client/client.ts'
import { unpack } from '../support/election/archive-files.ts'
import { aChange, aMotionFor } from '../support/ledger/governance-builders.ts'
import { keyOf } from '../support/ledger/ledger-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  chainViewIn,
  type NodeNetwork,
  nameOf,
} from '../support/node/node-network.ts'
import { assertDocumented } from '../support/node/openapi.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { ROOT } from '../support/source/source-files.ts'

const [YES, NO] = [[[1, 0]], [[0, 1]]]
const PROGRAM = `
import { ok } from '@oazapfts/runtime'
import { defaults, getBlock, getResult } from './api.js'

const [address = '', height = '', uuid = ''] = process.argv.slice(2)
defaults.baseUrl = address
const kinds: string[] = (await ok(getBlock(Number(height)))).transactions.map(({ kind }) => kind)
const votes: (number | undefined)[] = (await ok(getResult(uuid))).questions[0].answers.map(({ sum }) => sum)
console.log(JSON.stringify({ kinds, votes }))
`

/** A network whose second validator joined at `joinedAt`, and that has tallied an election since. */
interface Scene {
  readonly uuid: string
  readonly joinedAt: number
  /** The ids of the ballots, in hexadecimal. The fourth replaces the first. */
  readonly ids: readonly string[]
  /** A height at or above the block of the last ballot. */
  readonly votedAt: number
  readonly checkpoint: Uint8Array
}

async function holdElection(network: NodeNetwork): Promise<Scene> {
  await network.start(1, aDisk())
  const [changes, from] = [[aChange('validator', { joining: nameOf(1) })], network.height(0) + 12]
  await network.submit(0, aMotionFor(chainViewIn(network), nameOf(0), { kind: 'offices', changes, from }))
  await network.runUntil(() => network.height(0) > from, MAX_WAIT_MS, 'the new validator')
  const { uuid } = await anOpenElection(network, 3, 1, 10_000)
  const ids: string[] = []
  for (const [index, answers] of [NO, NO, YES, YES].entries()) {
    ids.push(await castThrough(network, 0, uuid, index % 3, answers, `ballot ${index}`))
    await network.runUntil(() => network.record(0, uuid)!.ballots > index, MAX_WAIT_MS, 'the ballot')
  }
  const votedAt = network.height(0)
  await network.runUntil(() => network.record(0, uuid)!.phase === 'tallied', MAX_WAIT_MS, 'the result')
  const transport = network.hub.transport('reader')
  await transport.start()
  const peers = network.running.get(0)!.transport.addresses()
  const [changed] = await createClient({ trust: network, peers }, { transport }).checkpoints(() => 0)
  await transport.stop()
  return { uuid, joinedAt: from, ids, votedAt, checkpoint: encodeCheckpointFile(network.networkId, changed!) }
}

describe('the chain as JSON', () => {
  const cleanups: (() => unknown)[] = []
  let [directory, url] = ['', '']
  let scene: Scene
  let trust: TrustRoot

  before(async () => {
    directory = await mkdtemp(join(tmpdir(), 'psephos-json-'))
    const network = aNodeNetwork(1, undefined, undefined, { noticeBlocks: 4 })
    cleanups.push(() => rm(directory, { recursive: true }), network.stopAll)
    const { transport, answer } = withHttpResponder(network.hub.transport(nameOf(0)))
    await network.start(0, { transport })
    scene = await holdElection(network)
    const [pages, genesis] = [join(directory, 'pages'), genesisFile(network.genesis)]
    await mkdir(pages)
    await writeFile(join(pages, 'index.html'), '<title>Vote</title>')
    await writeFile(join(directory, 'genesis.json'), genesis)
    trust = { genesis: unwrap(parseGenesis(genesis)), networkId: fromHex(hash('sha256', genesis))! }
    const options = { directory, pages, genesis, checkpoint: scene.checkpoint }
    const settings = { listen: '127.0.0.1:0' }
    const web = await startWebServer({ ...options, answer, settings, logger: SILENT })
    cleanups.push(() => web.stop())
    url = web.url
  })
  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup()
  })

  /** Fetches a path, which any site must be allowed to read. */
  async function get(path: string, status = 200): Promise<Buffer> {
    const response = await fetch(url + path)
    const bytes = Buffer.from(await response.arrayBuffer())
    assert.equal(response.status, status, `${path}: ${bytes}`)
    assert.equal(response.headers.get('access-control-allow-origin'), '*')
    assertDocumented(`/${path}`, { status, type: response.headers.get('content-type'), text: `${bytes}` })
    return bytes
  }
  const json = async <T>(path: string, status?: number): Promise<T> =>
    JSON.parse(`${await get(`api/${path}`, status)}`)

  /** Verifies a header from the genesis file, through the changes of the node's checkpoint below `height`. */
  async function certified(height: number, { header, signatures }: HeaderCertificate): Promise<BlockHeader> {
    const { changes } = unwrap(parseAndVerifyCheckpoint(await get('checkpoint.json'), trust))
    const path = changes.filter((one) => one.header.height < height).map(toSentLightBlock)
    const head = { header: fromBase64(header)!, certificate: fromBase64(signatures)! }
    return unwrap(verifySequential({ path, validators: [] }, head, trust)).header
  }

  it('has a head that follows from the genesis file, unless a byte is changed', async () => {
    assert.equal(hash('sha256', await get('genesis.json')), toHex(trust.networkId))
    const { height, block, stateRoot, certificate } = await json<HeaderDetails>('head.json')
    const header = await certified(height, certificate)
    assert.deepEqual(
      [height, block, stateRoot],
      [header.height, toHex(blockId(header)), toHex(header.stateRoot)],
    )
    for (const part of ['header', 'signatures'] as const) {
      const altered = { ...certificate, [part]: toBase64(flipped(fromBase64(certificate[part])!, 100)) }
      await assert.rejects(certified(height, altered), /no-quorum|certificate/)
    }
  })

  it('has every block, with transactions whose bytes give the root in its header', async () => {
    const listed: string[] = []
    let parent = toHex(trust.networkId)
    for (let height = 1; height <= scene.votedAt; height++) {
      const block = await json<BlockDetails>(`blocks/${height}.json`)
      assert.deepEqual([block.height, block.parent], [height, parent])
      parent = block.block
      if (block.transactions.length === 0) continue
      const all = block.transactions.map(({ bytes }) => fromBase64(bytes)!)
      assert.deepEqual(transactionsRoot(all), (await certified(height, block.certificate)).transactionsRoot)
      for (const [index, { id, kind, elections, tracker }] of block.transactions.entries()) {
        assert.equal(id, toHex(transactionId(unwrap(decodeTransaction(all[index]!)))))
        listed.push([kind, ...elections, ...(tracker ? [toHex(fromBase64(tracker)!)] : [])].join(' '))
      }
    }
    assert.deepEqual(listed.slice(0, 1), ['motion'])
    assert.ok(listed.includes(`draft ${scene.uuid}`))
    assert.deepEqual(
      listed.slice(-4),
      scene.ids.map((id) => `ballot ${scene.uuid} ${id}`),
    )
  })

  it('has the validators before, at and after a change, with keys that give the roots', async () => {
    const [first, second] = [0, 1].map((i) => ({ publicKey: toHex(keyOf(nameOf(i))), name: nameOf(i) }))
    for (const [height, quorum, now, next] of [
      [scene.joinedAt, 2, [first, second], undefined],
      [scene.joinedAt - 1, 1, [first], [first, second]],
      [1, 1, [first], undefined],
    ] as const) {
      const list = await json<ValidatorList>(`validators/${height}.json`)
      assert.deepEqual([list.quorum, list.validators, list.nextValidators], [quorum, now, next])
      const header = await certified(height, list.certificate)
      const roots = [list.validators, list.nextValidators ?? list.validators].map((all) =>
        validatorsRoot(all.map(({ publicKey }) => fromHex(publicKey)!)),
      )
      assert.deepEqual([header.height, header.validatorsRoot, header.nextValidatorsRoot], [height, ...roots])
    }
  })

  it('proves that a ballot counts, was replaced, or is absent', async () => {
    const { uuid, ids } = scene
    const [replaced, last, absent] = [fromHex(ids[0]!)!, fromHex(ids[3]!)!, new Uint8Array(32).fill(0xfb)]
    for (const id of [replaced, last, absent]) {
      const tracker = Buffer.from(id).toString('base64url')
      const ballot = await json<BallotDetails>(`elections/${uuid}/ballots/${tracker}.json`)
      assert.deepEqual(
        [ballot.tracker, ballot.status, ballot.isOnBoard, ballot.counts, ballot.replacedBy],
        [toBase64(id), 'tallied', id !== absent, id === last, id === replaced ? toBase64(last) : undefined],
      )
      const cast =
        ballot.bytes === undefined ? undefined : unwrap(decodeTransaction(fromBase64(ballot.bytes)!))
      const own = cast?.kind === 'ballot' ? cast.ballot : undefined
      assert.deepEqual(
        own && [ballotId(own), toHex(own.credential)],
        id === absent ? undefined : [id, ballot.credential],
      )
      const { stateRoot } = await certified(ballot.height, ballot.certificate)
      const proof = unwrap(decodeBallotProof(fromBase64(ballot.certificate.proof)!))
      const question = { uuid, ballotId: id, ...(own && { credential: own.credential }) }
      const proved = unwrap(verifyBallot(stateRoot, question, proof))!
      assert.deepEqual(
        [proved.onBoard !== undefined, proved.counting?.ballotId],
        [id !== absent, own && last],
      )
    }
    for (const tracker of [toBase64(absent), encodeURIComponent(toBase64(absent))]) {
      const response = await fetch(`${url}api/elections/${uuid}/ballots/${tracker}.json`)
      assert.equal(response.headers.get('cache-control'), 'no-cache')
      assert.equal(((await response.json()) as BallotDetails).tracker, toBase64(absent))
    }
  })

  it('says what is wrong with a height, a tracker or an election', async () => {
    const { height } = await json<HeaderDetails>('head.json')
    for (const [path, status, code] of [
      [`blocks/${height + 1}.json`, 404, 'unknown-block'],
      [`validators/${height + 1}.json`, 404, 'unknown-block'],
      ...['0', '01', '-1', '1.5', 'head', '9'.repeat(16)].map(
        (one) => [`blocks/${one}.json`, 400, 'invalid-parameter'] as const,
      ),
      [`elections/${scene.uuid}/ballots/short.json`, 400, 'invalid-parameter'],
      [`elections/${scene.uuid}/ballots/%.json`, 400, 'invalid-parameter'],
      [`elections/11111111111111/ballots/${'A'.repeat(43)}.json`, 404, 'unknown-election'],
      ['elections/11111111111111/archive.bel.gz', 404, 'unknown-election'],
    ] as const)
      assert.equal((await json<ApiFailure>(path, status)).error.code, code, path)
    await json(`blocks/${height}.json`)
  })

  it('has an archive that ends with the certified event, and passes the audit', async () => {
    const archive = gunzipSync(await get(`api/elections/${scene.uuid}/archive.bel.gz`))
    const { height, certificate } = await json<ElectionDetails>(`elections/${scene.uuid}.json`)
    const { stateRoot } = await certified(height, certificate!)
    const proof = unwrap(decodeElectionProof(fromBase64(certificate!.proof)!))
    const { board } = unwrap(verifyElection(stateRoot, scene.uuid, proof))!.record
    assert.equal(hash('sha256', unpack(archive).at(-1)!.text), toHex(board!.hash))
    await writeFile(join(directory, 'election.bel'), archive)
    const audit = await runCommand(['audit', join(directory, 'election.bel'), '--threads', '1'])
    assert.equal(audit.exitCode, 0, audit.stderr)
  })

  it('has an archive that belenios-tool accepts', async function () {
    requireBeleniosTool(this)
    const archive = gunzipSync(await get(`api/elections/${scene.uuid}/archive.bel.gz`))
    assert.deepEqual(officialRejections(archive, scene.uuid, 1), [])
  })

  /** Returns the first block with a transaction of this kind. */
  async function blockWith(kind: string): Promise<BlockDetails> {
    for (let height = 1; ; height++) {
      const block = await json<BlockDetails>(`blocks/${height}.json`)
      if (block.transactions.some((one) => one.kind === kind)) return block
    }
  }

  it('is what psephos light block shows', async () => {
    const network = ['--genesis', join(directory, 'genesis.json'), '--peer', url]
    const show = (...words: string[]) => runCommand(['light', 'block', ...words, ...network])
    const block = await blockWith('draft')
    assert.deepEqual(JSON.parse((await show(`${block.height}`, '--json')).stdout), { ok: true, ...block })
    const { stdout } = await show(`${block.height}`)
    assert.match(stdout, new RegExp(`^signed by +2 of 2: ${nameOf(0)}, ${nameOf(1)}$`, 'm'))
    assert.match(stdout, new RegExp(`^draft +${scene.uuid} +[0-9a-f]{16}$`, 'm'))
    assert.match((await show('99999')).stderr, /^error: unknown-block: there is no block 99999 yet/m)
    assert.match((await show('0')).stderr, /a whole number from 1/)
  })

  it('is read by a client that is generated from the OpenAPI file', async () => {
    const node = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd: directory })
    const modules = join(ROOT, 'node_modules')
    const { bin } = JSON.parse(await readFile(join(modules, 'oazapfts/package.json'), 'utf8'))
    await symlink(modules, join(directory, 'node_modules'), 'junction')
    await node(join(modules, 'oazapfts', bin.oazapfts), join(ROOT, 'docs/reference/openapi.json'), 'api.ts')
    const compilerOptions = {
      strict: true,
      module: 'esnext',
      moduleResolution: 'bundler',
      types: ['node'],
      skipLibCheck: true,
    }
    await writeFile(join(directory, 'package.json'), '{"type":"module"}')
    await writeFile(join(directory, 'tsconfig.json'), JSON.stringify({ compilerOptions }))
    await writeFile(join(directory, 'main.ts'), PROGRAM)
    await node(join(modules, 'typescript/bin/tsc')).catch(({ stdout }) => assert.fail(stdout))
    const { stdout } = await node('main.js', url, `${(await blockWith('ballot')).height}`, scene.uuid)
    assert.deepEqual(JSON.parse(stdout), { kinds: ['ballot'], votes: [2, 1] })
  })
})
