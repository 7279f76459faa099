/**
 * One client keeps exceeding the limits of HTTP/2 at a real node, while voters at the same address vote.
 * PSEPHOS_EXCESS_S=60 lets it go on for a minute, and prints the figures.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { type ClientHttp2Session, connect } from 'node:http2'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { Voter } from '../../client/programs.ts'
import type { Fetch } from '../../network/http/requests.ts'
import { buildProtocolUrlPath } from '../../network/protocol-ids.ts'
import * as limits from '../../node/web/limits.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownWithTls, type PagesTown } from '../support/browser/town.ts'
import {
  cancelFrame,
  FRAME,
  FrameClient,
  frame,
  NO_WINDOW,
  requestFrame,
} from '../support/node/http2-frames.ts'
import { LOCAL_CERTIFICATE } from '../support/node/tls-server.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { residentMemory } from '../tools/bench/daemons.ts'

const SECONDS = Number(process.env.PSEPHOS_EXCESS_S ?? 0)
const MAX_MEGABYTES = 500
const { MAX_STREAMS, MAX_HEADER_BYTES, CONNECTION_LIMITS } = limits

/** Returns, for each limit, a function that exceeds it and resolves when the node has ended a connection. */
function excessesAt(
  port: number,
  cast: string,
  file: string,
): Readonly<Record<string, () => Promise<unknown>>> {
  const repeat = (count: number, framesOf: Parameters<FrameClient['send']>[1]) => async () => {
    const client = await FrameClient.open(port)
    while (client.count(FRAME.goAway) === 0 && !client.socket.destroyed) {
      await client.send(count, framesOf)
      await client.isAlive()
    }
    client.socket.destroy()
  }
  const upload = (id: number): Buffer => requestFrame(id, cast, 'POST')
  const stalled = new Set<FrameClient>()
  return {
    streams: repeat(MAX_STREAMS + 1, upload),
    resets: repeat(50, (id) => [requestFrame(id, file), cancelFrame(id)]),
    pings: repeat(200, () => frame(FRAME.ping, 0, Buffer.alloc(8))),
    settings: repeat(200, () => frame(FRAME.settings, 0)),
    'other frames': repeat(16, () => frame(99, 0, Buffer.alloc(16_000))),
    headers: repeat(10, (id) => requestFrame(id, '/', 'GET', { a: 'x'.repeat(1.75 * MAX_HEADER_BYTES) })),
    'tiny pieces': repeat(1, (id) => [upload(id), ...Array(300).fill(frame(FRAME.data, id, Buffer.of(0)))]),
    'unread answers on many connections': async () => {
      while (stalled.size * (MAX_STREAMS - 1) <= CONNECTION_LIMITS.maxParallelCalls) {
        const client = await FrameClient.open(port)
        stalled.add(client)
        void client.closed.then(() => stalled.delete(client))
        client.socket.write(NO_WINDOW)
        await client.send(MAX_STREAMS, (id) => requestFrame(id, file))
        const before = stalled.size
        if (!(await client.isAlive()) || stalled.size < before) return
      }
      await Promise.race([...stalled].map(({ closed }) => closed))
    },
  }
}

function fetchOver(session: ClientHttp2Session): Fetch {
  return async (url, { method, headers, body }) => {
    const stream = session.request({
      ':method': method ?? 'GET',
      ':path': new URL(url).pathname,
      ...(headers as object),
    })
    const [[head], content] = await Promise.all([once(stream.end(body), 'response'), buffer(stream)])
    return new Response(content, {
      status: head[':status'],
      headers: { 'content-type': head['content-type'] },
    })
  }
}

/** Loads some files side by side and votes, all on one connection, which must last. */
async function vote(
  { pages, genesis }: PagesTown,
  file: string,
  election: string,
  credential: string,
): Promise<void> {
  const session = connect(pages[0]!, { ca: LOCAL_CERTIFICATE.cert })
  const fetch = fetchOver(session)
  await Promise.all(['/', '/site.json', file].map((path) => fetch(new URL(path, pages[0]).href, {})))
  const voter = await Voter.open({
    genesis: readFileSync(genesis),
    peers: pages,
    fetch,
    onWarning: () => undefined,
  })
  await voter.cast({ election, credential, answers: [[1, 0]], timeoutMs: MAX_WAIT_MS })
  await voter.close()
  session.close()
}

describe('a node with one client past the limits of HTTP/2', () => {
  before(function () {
    skipWithout(this, LINUX)
    requireBuild()
  })

  it('gives other voters their receipts, and keeps its memory bounded', () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithTls(join(directory, 'town'), MAIN)
      try {
        const { uuid, credentials } = await openAtPresent(town, skipTo, 3 + 10 * SECONDS)
        const file = largestFile()
        const port = Number(new URL(town.pages[0]!).port)
        const excesses = excessesAt(port, `/${buildProtocolUrlPath(town.trust.networkId, 'cast')}`, file)
        const end = performance.now() + 1000 * SECONDS
        const rounds: Record<string, number> = {}
        const times: number[] = []
        const goesOn = (): boolean =>
          performance.now() < end || times.length < 3 || Object.keys(excesses).some((name) => !rounds[name])
        const exceeding = Object.entries(excesses).map(async ([name, exceed]) => {
          while (goesOn()) {
            await exceed()
            rounds[name] = (rounds[name] ?? 0) + 1
          }
        })
        const voting = async (): Promise<void> => {
          for (const code of credentials) {
            const start = performance.now()
            if (goesOn()) await vote(town, file, uuid, code).then(() => times.push(performance.now() - start))
          }
        }
        // A loop ends only when all have had a round. Another may then wait for minutes for its next cut.
        await Promise.all([Promise.race(exceeding), voting()])
        const node = town.nodes.get(0)!
        const megabytes = (await residentMemory(node.pid)).peak
        if (SECONDS > 0)
          process.stdout.write(
            `${JSON.stringify({ rounds, receipts: times.length, slowestMs: Math.max(...times), megabytes })}\n`,
          )
        assert.ok(megabytes < MAX_MEGABYTES, `${megabytes} MB`)
        assert.doesNotMatch(node.log(), /web pages are not served/)
      } finally {
        await town.close()
      }
    }))
})

function largestFile(): string {
  const pages = join(MAIN, '../../pages')
  const sizeOf = (name: string): number => statSync(join(pages, name)).size
  return `/${readdirSync(pages).sort((a, b) => sizeOf(b) - sizeOf(a))[0]}`
}
