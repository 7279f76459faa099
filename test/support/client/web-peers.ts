/** Peers for tests that answer over HTTP, like the nodes that serve pages. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { decodeForm, RESPONSE_TYPE } from '../../../network/http/form.ts'
import { encodeStreamedHttpBody, WEB_PROTOCOLS, withHttpResponder } from '../../../network/http/responses.ts'
import { buildProtocolUrlPath } from '../../../network/protocol-ids.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { IS_DEEP } from '../basics/depth.ts'
import { memoizeSignatures } from '../consensus/memoized-signatures.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { type PeerLies, type PeerView, startPeer, type TestPeer } from './certified-peers.ts'
import { bodyOf, type LocalServer, serveLocally } from './local-fetch.ts'
import { aWatchedChain, type WatchedChain } from './watching-peers.ts'

/** How often a peer looks for new blocks while it holds a `watch`. */
const LOOK_MS = 50

/** A peer that fails the test of the trustees at once. A peer that refuses is asked again for five seconds. */
export const WRONG_TRUSTEE: PeerLies = { envelopes: () => Uint8Array.of(0) }

type WebProtocol = (typeof WEB_PROTOCOLS)[number]

/** A peer at a web address of this machine. */
export interface WebPeer extends TestPeer {
  stop(): Promise<void>
}

/**
 * Starts a peer like {@link startPeer}, on a free port. It also answers `watch`. Clients in this process use
 * the port only in a deep run, and otherwise get the same bytes in memory.
 */
export async function aWebPeer(
  networkId: Uint8Array,
  view: () => PeerView,
  lies?: PeerLies,
): Promise<WebPeer> {
  // The test's chain, this peer and each new client check the same signatures.
  memoizeSignatures()
  const { transport, answer } = withHttpResponder(createMemoryHub().transport('web'))
  let watched: WatchedChain | undefined
  transport.handle('watch', async function* (...request) {
    watched ??= aWatchedChain(view(), systemClock)
    const look = (): void => watched?.commit(view().state)
    const timer = setInterval(look, LOOK_MS)
    try {
      look()
      yield* watched.answer(...request)
    } finally {
      clearInterval(timer)
    }
  })
  const peer = await startPeer(transport, view, lies)
  const protocols = new Map(
    WEB_PROTOCOLS.map((protocol) => [`/${buildProtocolUrlPath(networkId, protocol)}`, protocol]),
  )
  const responseTo = (
    protocol: WebProtocol,
    sent: Uint8Array,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> => {
    const body = decodeForm(sent) ?? sent
    const chunks = (limited: AbortSignal): AsyncIterable<Uint8Array> => answer(protocol, 'web', body, limited)
    return encodeStreamedHttpBody(protocol, chunks, { signal, onFailure: () => undefined })
  }
  const respond: LocalServer = (path, sent, signal) => {
    const protocol = protocols.get(path)
    if (protocol === undefined) return new Response(null, { status: 404 })
    const headers = { 'content-type': RESPONSE_TYPE }
    return new Response(bodyOf(responseTo(protocol, sent, signal), signal), { headers })
  }
  const server = createServer(async (request, response) => {
    const protocol = protocols.get(request.url ?? '')
    if (protocol === undefined) return response.writeHead(404).end()
    response.setHeader('access-control-allow-origin', '*').setHeader('content-type', RESPONSE_TYPE)
    const sent = Buffer.concat(await request.toArray())
    const closed = new AbortController()
    response.once('close', () => closed.abort())
    await pipeline(Readable.from(responseTo(protocol, sent, closed.signal)), response).catch(() =>
      response.destroy(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const stopLocally = IS_DEEP ? undefined : serveLocally(origin, respond)
  return {
    ...peer,
    address: `${origin}/`,
    stop: async () => {
      stopLocally?.()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
      await transport.stop()
    },
  }
}

/** Two peers that give the same answers. */
export interface PeersOfCommands {
  /** The options that make a command ask them. */
  readonly options: readonly string[]
  stop(): Promise<void>
}

/**
 * Starts the peers that commands ask in most tests. HTTP takes less processor time than libp2p, which
 * commands use in `test/e2e` and in some tests of `test/unit/cli/voter-commands.test.ts`.
 */
export async function peersOfCommands(
  networkId: Uint8Array,
  view: () => PeerView,
  lies?: PeerLies,
): Promise<PeersOfCommands> {
  const peers = [await aWebPeer(networkId, view, lies), await aWebPeer(networkId, view, lies)]
  return {
    options: ['--peer', ...peers.map(({ address }) => address)],
    stop: async () => {
      await Promise.all(peers.map((peer) => peer.stop()))
    },
  }
}
