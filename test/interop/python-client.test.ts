/** The light client in Python, which follows only the specification, against a node and its web server. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { decodeCertificate, encodeCertificate } from '../../consensus/certificate.ts'
import { unwrap } from '../../core/base/result.ts'
import { genesisFile } from '../../core/ledger/genesis.ts'
import { withHttpResponder } from '../../network/http/responses.ts'
import { SILENT } from '../../node/system/log/logger.ts'
import { startWebServer } from '../../node/web-host/supervisor.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { createClient } from '../support/client/client.ts'
import { aChange, aMotionFor } from '../support/ledger/governance-builders.ts'
import { keyOf, seededRandom } from '../support/ledger/ledger-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  chainViewIn,
  type NodeNetwork,
  nameOf,
} from '../support/node/node-network.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { ROOT } from '../support/source/source-files.ts'

const CRYPTOGRAPHY = {
  name: "Debian's python3-cryptography",
  isMet: existsSync('/usr/lib/python3/dist-packages/cryptography'),
}
const [YES, NO] = [[[1, 0]], [[0, 1]]]

const bytesOf = (text: string): Buffer => Buffer.from(text, 'base64')
const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64').replaceAll('=', '')
const flipped = (bytes: Uint8Array, index: number): Uint8Array => bytes.with(index, bytes.at(index)! ^ 1)

async function admit(network: NodeNetwork, index: number): Promise<void> {
  await network.start(index, aDisk())
  const [changes, from] = [[aChange('validator', { joining: nameOf(index) })], network.height(0) + 12]
  const motion = aMotionFor(chainViewIn(network), nameOf(0), { kind: 'offices', changes, from })
  assert.equal(await network.submit(0, motion), 'accepted')
  await network.runUntil(() => network.height(0) > from, MAX_WAIT_MS, 'the new validator')
}

async function receiptsOf(network: NodeNetwork, ids: readonly string[]): Promise<readonly string[]> {
  const transport = network.hub.transport('voter')
  await transport.start()
  const client = createClient(
    { trust: network, peers: network.running.get(0)!.transport.addresses() },
    { transport, random: seededRandom('voter'), now: () => network.clock.now(), sleep: network.run },
  )
  const cast = await Promise.all(ids.map((id) => client.receipt(Buffer.from(id, 'hex'))))
  await transport.stop()
  return cast.map(({ receipt }) => receipt)
}

describe('the light client in Python', () => {
  const cleanups: (() => unknown)[] = []
  let [directory, url, uuid] = ['', '', '']
  let receipts: readonly string[]

  before(async function () {
    skipWithout(this, CRYPTOGRAPHY)
    directory = await mkdtemp(join(tmpdir(), 'psephos-python-'))
    const network = aNodeNetwork(1, undefined, undefined, { noticeBlocks: 4 })
    cleanups.push(() => rm(directory, { recursive: true }), network.stopAll)
    const { transport, answer } = withHttpResponder(network.hub.transport(nameOf(0)))
    await network.start(0, { transport })
    await admit(network, 1)
    uuid = (await anOpenElection(network, 3, 1, 10_000)).uuid
    const ids: string[] = []
    // The fourth ballot replaces the first.
    for (const [index, answers] of [NO, NO, YES, YES].entries()) {
      ids.push(await castThrough(network, 0, uuid, index % 3, answers, `ballot ${index}`))
      await network.runUntil(() => network.record(0, uuid)!.ballots > index, MAX_WAIT_MS, 'the ballot')
    }
    receipts = await receiptsOf(network, ids)
    await network.runUntil(() => network.record(0, uuid)!.phase === 'tallied', MAX_WAIT_MS, 'the result')
    const [pages, genesis] = [join(directory, 'pages'), genesisFile(network.genesis)]
    await mkdir(pages)
    await writeFile(join(pages, 'index.html'), '<title>Vote</title>')
    await writeFile(join(directory, 'genesis.json'), genesis)
    const options = { directory, pages, genesis, answer }
    const web = await startWebServer({ ...options, settings: { listen: '127.0.0.1:0' }, logger: SILENT })
    cleanups.push(() => web.stop())
    url = web.url
  })
  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup()
  })

  async function python(...words: readonly string[]): Promise<Record<string, unknown>> {
    const args = [join(ROOT, 'docs/examples/light_client.py'), 'genesis.json', ...words]
    const options = { cwd: directory, env: {}, timeout: MAX_WAIT_MS }
    return JSON.parse((await promisify(execFile)('/usr/bin/python3', args, options)).stdout)
  }

  async function verifyReceipt(text: string): Promise<Record<string, unknown>> {
    await writeFile(join(directory, 'receipt.json'), text)
    return python('receipt', 'receipt.json')
  }

  /** Asks for the result through a proxy that alters these bytes in the answers to one request. */
  async function verifyAltered(protocol: string, bytes: Uint8Array): Promise<unknown> {
    const proxy = createServer(async (request, response) => {
      const headers = { 'content-type': request.headers['content-type']!, connection: 'close' }
      const body = Buffer.concat(await request.toArray())
      const fetched = await fetch(new URL(request.url!, url), { method: 'POST', headers, body })
      const answer = Buffer.from(await fetched.arrayBuffer())
      response.end(request.url!.includes(protocol) ? flipped(answer, answer.indexOf(bytes)) : answer)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    cleanups.push(() => proxy.close())
    return python('result', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, uuid)
  }

  const rejects = (run: Promise<unknown>, problem: string): Promise<void> =>
    assert.rejects(run, { code: 1, stdout: '', stderr: new RegExp(`^not verified: .*${problem}.*\n$`) })

  it('verifies a result after a change of validators', async () => {
    assert.deepEqual((await python('result', url, uuid)).counts, [[2, 1]])
  })

  it('rejects altered counts, an altered change of validators, and an unknown election', async () => {
    const counts = new Uint8Array(BigUint64Array.of(2n, 1n).buffer)
    await rejects(verifyAltered('election', counts), 'the result is not the certified one')
    await rejects(verifyAltered('light', keyOf(nameOf(1))), 'announces other validators')
    await rejects(python('result', url, '11111111111111'), 'no proof of election')
  })

  it('verifies receipts, and says whether their ballots count', async () => {
    assert.equal((await verifyReceipt(receipts[0]!)).wasCounted, false)
    assert.equal((await verifyReceipt(receipts[3]!)).wasCounted, true)
  })

  it('rejects altered receipts', async () => {
    const [own, other] = receipts.slice(1).map((text) => JSON.parse(text))
    const [proof, certificate] = [bytesOf(own.proof), unwrap(decodeCertificate(bytesOf(own.certificate)))]
    const tooFew = encodeCertificate({ ...certificate, signatures: certificate.signatures.slice(1) })
    for (const [fields, problem] of [
      [{ tracker: other.tracker }, 'not on the board'],
      [{ credential: other.credential }, 'not on the roll'],
      [{ election: '11111111111111' }, 'another election'],
      [{ path: [] }, 'has other validators'],
      [{ header: base64(flipped(bytesOf(own.header), 112)) }, 'certificate of another header'],
      [{ certificate: base64(flipped(bytesOf(own.certificate), -2)) }, 'wrong signature'],
      [{ certificate: base64(tooFew) }, 'lacks a quorum'],
      [{ proof: base64(flipped(proof, 100)) }, 'not in the certified state'],
      [{ proof: base64(flipped(proof, -1)) }, 'the ballot that counts'],
      [{ proof: undefined }, 'malformed'],
    ] as const)
      await rejects(verifyReceipt(JSON.stringify({ ...own, ...fields })), problem)
  })
})
