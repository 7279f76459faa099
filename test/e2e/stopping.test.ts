/** A node that is stopped while browsers use it over HTTP/2, and while voters cast their ballots. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { type ClientHttp2Session, connect, constants, type IncomingHttpHeaders } from 'node:http2'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { setTimeout as wait } from 'node:timers/promises'
import { createReader } from '../../client/connection/connect.ts'
import { prepareBallot } from '../../client/voting/prepare.ts'
import type { Fetch } from '../../network/http/requests.ts'
import { createHttpTransport } from '../../network/http/transport.ts'
import { buildProtocolUrlPath } from '../../network/protocol-ids.ts'
import { byDepth } from '../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { LOCAL_CERTIFICATE } from '../support/node/tls-server.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, aStartedTown, DRAFT, someOffices } from '../support/processes/town.ts'
import { findWebProcess } from '../support/processes/web-process.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'

const STOPS = byDepth(2, 50)
const VOTERS_PER_STOP = 3
const VISITORS = 20
const ignore = (): void => undefined

/** Opens a connection, and waits until the node has answered on it. */
async function openSession(address: string): Promise<ClientHttp2Session> {
  const session = connect(address, { ca: LOCAL_CERTIFICATE.cert }).on('error', ignore)
  await once(session, 'remoteSettings')
  return session
}

interface Visit {
  hasGoaway: boolean
  /** Counts the requests that the node may have read, but did not answer. */
  lost: number
}

/** Opens connections that send one request after another. Each promise resolves when its connection ends. */
async function startVisitors(address: string, path: string): Promise<readonly Promise<Visit>[]> {
  const sessions = await Promise.all(Array.from({ length: VISITORS }, () => openSession(address)))
  return sessions.map(async (session) => {
    const visit = { hasGoaway: false, lost: 0 }
    session.on('goaway', () => (visit.hasGoaway = true))
    while (!session.closed && !session.destroyed) {
      const stream = session.request({ ':method': 'POST', ':path': `/${path}` })
      let isAnswered = false
      stream.on('response', () => (isAnswered = true))
      await new Promise((resolve) =>
        stream.on('error', ignore).on('close', resolve).resume().end('NoSuchVote1234'),
      )
      if (!isAnswered && stream.rstCode !== constants.NGHTTP2_REFUSED_STREAM) visit.lost++
    }
    return visit
  })
}

/** Sends the voters' requests over HTTP/2, as a browser does, and notes how each cast ends. */
class Browser {
  readonly ends: string[] = []
  /** Is called when the node has received a ballot. */
  onBallot: () => void = ignore
  session: ClientHttp2Session | undefined

  readonly fetch: Fetch = async (address, { body, headers }) => {
    const session = this.session!
    const path = new URL(address).pathname
    const stream = session
      .request({ ':method': 'POST', ':path': path, ...(headers as object) })
      .end(body as Uint8Array)
    let head: IncomingHttpHeaders = {}
    stream.on('response', (received) => (head = received))
    const isCast = path.includes('/cast/')
    if (isCast) setImmediate(() => session.closed || session.destroyed || session.ping(() => this.onBallot()))

    const content = await buffer(stream).catch(ignore)
    const status = content && head[':status']
    const isUnread = stream.rstCode === constants.NGHTTP2_REFUSED_STREAM
    if (isCast)
      this.ends.push(
        isUnread ? 'unread' : `${status ?? 'cut'}${head['retry-after'] ? ' with Retry-After' : ''}`,
      )
    if (status === undefined) throw new Error('no response')
    return new Response(content as BodyInit, {
      status: Number(status),
      headers: { 'content-type': head['content-type']! },
    })
  }
}

describe('a busy node that is asked to stop', () => {
  before(requireBuild)

  it('sends GOAWAY, gives each voter a response, and ends in order', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'town'), 1)
      const port = await reservePorts(1)
      const address = `https://127.0.0.1:${port}/`
      const pages = { listen: `127.0.0.1:${port}`, address, certificate: SERVER_CERTIFICATE, key: SERVER_KEY }
      appendFileSync(join(offices.homes[0]!, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
      const town = await aStartedTown(offices)
      const { trust } = town
      const browser = new Browser()
      const transport = createHttpTransport(trust.networkId, browser.fetch)
      const random = (length: number): Uint8Array => new Uint8Array(randomBytes(length))
      const reader = createReader(
        { trust, peers: [address] },
        { transport, random, now: Date.now, sleep: wait },
      )
      const visit = (): ReturnType<typeof startVisitors> =>
        startVisitors(address, buildProtocolUrlPath(trust.networkId, 'election'))
      try {
        const draft = { ...DRAFT, closesAt: '+9h' }
        const { uuid, credentials } = await anElectionOpenAtOnce(town, STOPS * VOTERS_PER_STOP, skipTo, draft)
        browser.session = await openSession(address)

        for (let round = 0; round < STOPS; round++) {
          const node = town.nodes.get(0)!
          const hasBallot = new Promise<void>((resolve) => (browser.onBallot = resolve))
          const codes = credentials.slice(round * VOTERS_PER_STOP, (round + 1) * VOTERS_PER_STOP)
          const ballots = await Promise.all(
            codes.map((credential) => prepareBallot(reader, uuid, credential, [[1, 0]])),
          )
          const visitors = await visit()
          const casts = Promise.all(ballots.map((ballot) => ballot.cast(MAX_WAIT_MS)))
          await Promise.race([hasBallot, casts])

          // systemd signals each process of the unit.
          const server = findWebProcess(node.pid)
          if (server !== undefined) process.kill(server, 'SIGTERM')
          assert.equal(await node.stop(), 0, node.log())
          assert.match(node.log(), /"stopped"/)
          assert.deepEqual(await Promise.all(visitors), Array(VISITORS).fill({ hasGoaway: true, lost: 0 }))

          // The voters who were told to try again do so by themselves.
          await town.start(0)
          browser.session = await openSession(address)
          await casts
        }
        for (const end of browser.ends) assert.match(end, /^(?:200|503 with Retry-After|unread)$/)
        assert.equal((await town.client.election(uuid)).record.ballots, credentials.length)

        // A second signal ends both processes at once, but without a crash.
        const node = town.nodes.get(0)!
        town.nodes.clear()
        const visitors = await visit()
        for (const signal of ['SIGSTOP', 'SIGINT']) process.kill(node.pid, signal)
        const ended = node.stop()
        process.kill(node.pid, 'SIGCONT')
        assert.equal(await ended, 1, node.log())
        await Promise.all(visitors)
      } finally {
        await transport.stop()
        await town.close()
      }
    }))
})
