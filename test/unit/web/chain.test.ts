/** How blocks, ballots and archives below `api/` share the node with its other visitors. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { gunzipSync } from 'node:zlib'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { decodeGovernanceProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { verifyGovernance } from '../../../core/ledger/proofs/verify-proofs.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { openApiReader } from '../../../node/web/api/chain-reader.ts'
import type { MotionList } from '../../../node/web/api/chain-types.ts'
import { sendGzippedElectionArchive } from '../../../node/web/api/download.ts'
import { type Api, type ApiResponse, createPublicApiHandler } from '../../../node/web/api/routes.ts'
import { API_QUEUES } from '../../../node/web/limits.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { WebRpc } from '../../../node/web/rpc.ts'
import { refuseApiWhileBehind } from '../../../node/web-host/catching-up.ts'
import { aPeer, erasedViewOf } from '../../support/client/certified-peers.ts'
import { frozenWith } from '../../support/ledger/changes.ts'
import { aDeclaredElection, disposeOf } from '../../support/ledger/disposals.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  extend,
  keyOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'
import { aBridge } from '../../support/node/bridge.ts'

/** Returns the API of a node with this chain. Each of the node's responses waits for `before`. */
async function anApi(
  chain: TestChain,
  before: (protocol: string) => unknown = () => undefined,
  isBehind = (): boolean => false,
): Promise<Api> {
  const hub = createMemoryHub()
  const peer = await aPeer(hub, 'node', () => erasedViewOf(chain))
  const transport = hub.transport('pages')
  await transport.start()
  const id = await transport.dial(peer.address)
  const answer: HttpResponder = async function* (protocol, _, request, signal) {
    await before(protocol)
    yield* transport.request(id, protocol, request, signal)
  }
  return createPublicApiHandler(
    await openApiReader(
      { genesis: genesisFile(chain.genesis), networkId: chain.networkId },
      refuseApiWhileBehind(answer, isBehind),
    ),
  )
}

async function outcome(api: Api, address: string, host?: string): Promise<string | number> {
  const { code, status } = (await api(address, true, host)) as ApiResponse
  return code ?? status
}

describe('api/ after a disposal', () => {
  it('keeps result and blocks, says when and by whom, and answers 410 for the rest', async () => {
    const chain = aChain()
    const uuid = aDeclaredElection(chain)
    disposeOf(chain, uuid)
    const api = await anApi(chain)
    const ask = async (address: string) => (await api(address, true)) as ApiResponse
    const read = async (address: string) =>
      JSON.parse(Buffer.from((await ask(address)).file.content).toString())

    const { disposal, questions } = await read(`elections/${uuid}/result.json`)
    assert.deepEqual(
      [disposal.state, Date.parse(disposal.doneAt), disposal.decision.signers.length, questions.length],
      ['done', chain.state.head.time, 2, 1],
    )
    const { transactions } = await read('blocks/4.json')
    assert.deepEqual(
      transactions.map(({ kind }: { kind: string }) => kind),
      ['erased', 'erased', 'erased'],
    )
    for (const address of ['archive.bel.gz', `ballots/${'A'.repeat(43)}.json`]) {
      const { status, code } = await ask(`elections/${uuid}/${address}`)
      assert.deepEqual([status, code], [410, 'disposed'])
    }
  })
})

describe('api/ of a node that is behind', () => {
  it('is unavailable until the node has caught up', async () => {
    const chain = aChain()
    extend(chain, [])
    let isBehind = true
    const api = await anApi(chain, undefined, () => isBehind)
    const addresses = ['head.json', 'elections.json', 'blocks/2.json', `elections/${aDraft().uuid}.json`]
    const outcomes = () => Promise.all(addresses.map((address) => outcome(api, address)))
    assert.deepEqual(new Set(await outcomes()), new Set(['unavailable']))
    isBehind = false
    assert.deepEqual(await outcomes(), [200, 200, 'unknown-block', 'unknown-election'])
  })
})

describe('api/motions.json', () => {
  it('lists an open motion with its approvals, and no decided one', async () => {
    const chain = aChain(aGenesis({ noticeBlocks: 2 }))
    const list = async (): Promise<MotionList> => {
      const { file } = (await (await anApi(chain))('motions.json', true)) as ApiResponse
      return JSON.parse(Buffer.from(file.content).toString())
    }
    const changes = [aChange('registrar', { leaving: 'registrar 1' })]
    const motion = aMotionFor(chain, 'validator 2', { kind: 'offices', changes, from: 50 })
    extend(chain, [motion])

    const named = (name: string) => ({ name, publicKey: toHex(keyOf(name)) })
    const { motions, quorum, certificate } = await list()
    assert.deepEqual(motions, [
      {
        id: toHex(transactionId(motion)),
        measure: { kind: 'offices', changes: [{ office: 'registrar', leaving: named('registrar 1') }] },
        from: 50,
        until: 48,
        approved: [named('validator 2')],
      },
    ])
    assert.equal(quorum, 2)
    const proof = unwrap(decodeGovernanceProof(new Uint8Array(Buffer.from(certificate.proof, 'base64'))))
    assert.ok(verifyGovernance(chain.blocks.at(-1)!.header, proof).ok)

    extend(chain, [anApproval(chain, 'validator 1', motion)])
    assert.deepEqual((await list()).motions, [])
  })
})

describe('blocks below api/', () => {
  it('are there as soon as the node has them', async () => {
    const chain = aChain()
    extend(chain, [])
    const api = await anApi(chain)
    assert.equal(await outcome(api, 'blocks/2.json'), 'unknown-block')
    extend(chain, [])
    assert.equal(await outcome(api, 'blocks/2.json'), 200)
  })

  it("wait in a queue, which one host cannot fill and which delays no election's response", async () => {
    const chain = aChain()
    const uuid = frozenWith(chain, aDraft())
    let release = (): void => undefined
    const released = new Promise<void>((resolve) => (release = resolve))
    let reads = 0
    const api = await anApi(chain, (protocol) => protocol === 'blocks' && ++reads && released)
    const { atOncePerHost, waitingPerHost } = API_QUEUES.blocks
    const first = Array.from({ length: atOncePerHost + waitingPerHost }, () =>
      outcome(api, 'blocks/1.json', 'a'),
    )
    const other = outcome(api, 'blocks/2.json', 'b')
    assert.equal(await outcome(api, 'blocks/1.json', 'a'), 'unavailable')
    assert.equal(await outcome(api, `elections/${uuid}.json`, 'a'), 200)
    assert.equal(await outcome(api, `elections/${uuid}/archive.bel.gz`, 'a'), 'no-archive')
    assert.equal(reads, 1)
    release()
    assert.deepEqual(new Set(await Promise.all([...first, other])), new Set([200]))
    assert.equal(reads, 2)
  })
})

describe('the download of an archive', () => {
  const [PROOF, CHUNK] = [Buffer.from('proof'), randomBytes(64 * 1024)]

  async function serving(answer: HttpResponder, use: (url: string) => Promise<void>): Promise<void> {
    const bridge = aBridge(answer)
    const rpc = new WebRpc(bridge)
    const listener = await startHttpListener('127.0.0.1:0', undefined, (call) => {
      sendGzippedElectionArchive('11111111111111', 'visitor', call, rpc).catch(call.abort)
    })
    await use(`http://127.0.0.1:${listener.port}/`).finally(() => listener.close().finally(bridge.close))
  }

  it("has the node's chunks without the proof, and asks nothing for HEAD", () => {
    const hosts: string[] = []
    const answer: HttpResponder = async function* (_, from) {
      hosts.push(from)
      yield* [PROOF, CHUNK, CHUNK]
    }
    return serving(answer, async (url) => {
      const { headers } = await fetch(url, { method: 'HEAD' })
      assert.equal(headers.get('content-disposition'), 'attachment; filename="11111111111111.bel.gz"')
      assert.deepEqual(gunzipSync(await (await fetch(url)).arrayBuffer()), Buffer.concat([CHUNK, CHUNK]))
      assert.deepEqual(hosts, ['visitor'])
    })
  })

  it('is refused if the node is busy', () => {
    const answer: HttpResponder = () => {
      throw new NetworkError('refused', 'busy')
    }
    return serving(answer, async (url) => {
      const response = await fetch(url)
      assert.deepEqual([response.status, response.headers.get('retry-after')], [503, '5'])
      assert.match(await response.text(), /"code":"unavailable"/)
    })
  })

  it('breaks off if the node fails after the last chunk', () => {
    const answer: HttpResponder = async function* () {
      yield* [PROOF, CHUNK, CHUNK]
      throw new NetworkError('refused', 'damaged')
    }
    return serving(answer, (url) => assert.rejects(fetch(url).then((response) => response.arrayBuffer())))
  })

  it('begins before the archive ends, and frees the node when its client leaves', () => {
    let onEnd = (): void => undefined
    const ended = new Promise<void>((resolve) => (onEnd = resolve))
    const endless: HttpResponder = async function* () {
      try {
        for (;;) yield CHUNK
      } finally {
        onEnd()
      }
    }
    return serving(endless, async (url) => {
      const [response] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage]
      await once(response, 'data')
      response.destroy()
      await ended
    })
  })
})
