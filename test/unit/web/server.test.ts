/** The server of the pages, in its own process: files, queries and limits over real connections. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { request as httpRequest, type IncomingMessage } from 'node:http'
import { connect } from 'node:http2'
import { request as tlsRequest } from 'node:https'
import { type AddressInfo, createConnection, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from 'node:zlib'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { buildPostOptions } from '../../../network/http/requests.ts'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { buildProtocolUrlPath } from '../../../network/protocol-ids.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { PagesSettings } from '../../../node/home/pages-settings.ts'
import { installedPath, NODE_PROGRAMS } from '../../../node/system/installation.ts'
import { MAX_HEADER_BYTES, SHARED_MS } from '../../../node/web/limits.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { type RunningWeb, startWebServer, type WebOptions } from '../../../node/web-host/supervisor.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'
import { ROOT } from '../../support/source/source-files.ts'

const GENESIS = genesisFile(aGenesis())
const NETWORK = networkIdOf(GENESIS)
const CERTIFICATES = join(ROOT, 'test/fixtures/certificates')
const PAGE = '<!doctype html><title>Vote</title>'.padEnd(2000)
const SCRIPT = 'go()'.padEnd(3000)

interface Started {
  readonly web: RunningWeb
  readonly log: readonly string[]
}

/** Serves a small page of this directory. */
async function serve(
  directory: string,
  answer: HttpResponder,
  settings: Partial<PagesSettings> = {},
): Promise<Started> {
  await writeFile(join(directory, 'index.html'), PAGE)
  for (const name of ['vote-ABCD2345.js', 'widget.js']) await writeFile(join(directory, name), SCRIPT)
  await writeFile(join(directory, 'vote-ABCD2345.js.br'), brotliCompressSync(SCRIPT))
  const log: string[] = []
  const note = (message: string): void => void log.push(message)
  const options: WebOptions = {
    directory,
    pages: directory,
    settings: { listen: '127.0.0.1:0', ...settings },
    genesis: GENESIS,
    answer,
    logger: { error: note, warn: note, info: note },
    program: installedPath(NODE_PROGRAMS.web.built),
  }
  return { web: await startWebServer(options), log }
}

/** Sends a request as it is, and returns the response with its body as it came. */
function ask(
  url: string,
  {
    body,
    ...options
  }: { method?: string; headers?: Record<string, string>; body?: Uint8Array; ca?: Buffer } = {},
): Promise<{ readonly status: number; readonly headers: IncomingMessage['headers']; readonly body: Buffer }> {
  return new Promise((resolve, reject) => {
    const request = (url.startsWith('https') ? tlsRequest : httpRequest)(url, { ...options, agent: false })
    request.once('error', reject)
    request.once('response', async (response) => {
      const parts = await response.toArray()
      resolve({ status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(parts) })
    })
    request.end(body)
  })
}

const NO_QUESTION: HttpResponder = () => assert.fail('no question was expected')

describe('the server of the pages', () => {
  let directory: string
  let started: Started
  let url: string
  /** How the node answers in each test. */
  let answer: HttpResponder

  before(async () => {
    directory = await mkdtemp(join(tmpdir(), 'psephos-test-'))
    started = await serve(directory, (...question) => answer(...question))
    url = started.web.url
  })
  beforeEach(() => {
    answer = NO_QUESTION
  })
  after(async () => {
    await started.web.stop()
    await rm(directory, { recursive: true })
  })

  it('sends files as compressed as the browser takes them, and nothing that it has already', async () => {
    const get = (name: string, headers: Record<string, string> = {}): ReturnType<typeof ask> =>
      ask(`${url}${name}`, { headers })
    const plain = await get('')
    assert.equal(plain.body.toString(), PAGE)
    assert.equal(plain.headers['content-type'], 'text/html; charset=utf-8')
    assert.match(String(plain.headers['content-security-policy']), /frame-ancestors 'none'/)
    const takesAll = { 'accept-encoding': 'gzip, deflate, br' }
    const script = await get('vote-ABCD2345.js?again', takesAll)
    assert.equal(script.headers['content-encoding'], 'br')
    assert.equal(brotliDecompressSync(script.body).toString(), SCRIPT)
    const older = await get('vote-ABCD2345.js', { 'accept-encoding': 'br;q=0, gzip' })
    assert.equal(gunzipSync(older.body).toString(), SCRIPT)
    const known = { ...takesAll, 'if-none-match': `"x", ${plain.headers.etag}` }
    const again = await get('index.html', known)
    assert.deepEqual([again.status, again.body.length], [304, 0])
    assert.equal((await get('genesis.json', known)).status, 200)
    const head = await ask(url, { method: 'HEAD' })
    assert.deepEqual([head.headers['content-length'], head.body.length], [String(PAGE.length), 0])
  })

  it('leads a link with an encoded # to the first page, and neither repeats nor caches its code', async () => {
    for (const path of ['%23uuid/SECRET', '%2523uuid%252FSECRET?from=mail', 'index.html%23uuid/SECRET']) {
      const { status, headers, body } = await ask(`${url}${path}`)
      assert.deepEqual(
        [status, headers.location, headers['cache-control'], headers['referrer-policy']],
        [303, new URL(url).pathname, 'no-store', 'no-referrer'],
      )
      assert.doesNotMatch(JSON.stringify(headers) + body, /SECRET/)
    }
  })

  it('refuses to write, and knows no other path', async () => {
    const posted = await ask(url, { method: 'POST', body: Uint8Array.of(1) })
    assert.deepEqual([posted.status, posted.headers.allow], [405, 'GET, HEAD'])
    for (const path of ['node.yaml', '../package.json', '%2e%2e/package.json', 'vote-ABCD2345.js.br', 'a/b'])
      assert.equal((await ask(`${url}${path}`)).status, 404, path)
    assert.equal((await ask(`${url}${buildProtocolUrlPath(NETWORK, 'summary')}`)).status, 405)
    const unknown = await ask(`${url}api/a`)
    assert.deepEqual(
      [unknown.status, JSON.parse(unknown.body.toString()).error.code],
      [404, 'unknown-address'],
    )
  })

  it('lets a script of another site set and read the headers of its cache below api/', async () => {
    const asking = {
      'access-control-request-method': 'GET',
      'access-control-request-headers': 'if-none-match',
    }
    const { status, headers } = await ask(`${url}api/elections.json`, { method: 'OPTIONS', headers: asking })
    assert.deepEqual(
      [status, headers['access-control-allow-origin'], headers['access-control-allow-headers']],
      [204, '*', '*'],
    )
    assert.match(String((await ask(`${url}api/a`)).headers['access-control-expose-headers']), /etag/)
    assert.equal((await ask(url, { method: 'OPTIONS', headers: asking })).status, 405)
  })

  it('answers the client of a page, and one query for all who ask the same', async () => {
    let asked = 0
    answer = async function* (protocol, from, request) {
      asked++
      assert.match(from, protocol === 'summary' ? /^everybody$/ : /^web-[0-9a-f]{16}$/)
      if (protocol === 'ballot') throw new NetworkError('refused', 'no such ballot')
      yield request
      yield* protocol === 'archive' ? [new Uint8Array(400_000), Uint8Array.of(7)] : []
    }
    const transport = createHttpTransport(NETWORK)
    const peer = await transport.dial(url)
    const read = async (protocol: 'archive' | 'ballot' | 'summary', byte: number): Promise<number[]> => {
      const lengths: number[] = []
      for await (const chunk of transport.request(peer, protocol, Uint8Array.of(byte)))
        lengths.push(chunk.length)
      return lengths
    }
    const started = performance.now()
    const answers = await Promise.all(Array.from({ length: 20 }, () => read('summary', 1)))
    assert.deepEqual(new Set(answers.map(String)), new Set(['1']))
    // On a busy machine some of them arrive after the response has expired.
    const shared = asked
    assert.ok(shared <= 1 + Math.floor((performance.now() - started) / SHARED_MS), `${shared} questions`)
    await read('summary', 2)
    assert.equal(asked, shared + 1)
    assert.deepEqual(await read('archive', 1), [1, 400_000, 1])
    await assert.rejects(read('ballot', 1), { code: 'refused', message: 'no such ballot' })
    await transport.stop()
  })

  it('tells the node when a browser leaves', async () => {
    let leave = (): void => undefined
    const left = new Promise<void>((resolve) => {
      leave = resolve
    })
    answer = async function* (_protocol, _from, _request, signal) {
      signal.addEventListener('abort', leave)
      yield new Uint8Array(100_000)
      await left
    }
    const transport = createHttpTransport(NETWORK)
    for await (const _ of transport.request(await transport.dial(url), 'archive', new Uint8Array(1))) break
    await left
  })

  it('outlives browsers that leave at any moment, and headers of any form', async () => {
    answer = async function* (_protocol, _from, request) {
      yield request
      yield new Uint8Array(300_000)
    }
    const { hostname, port } = new URL(url)
    const head = `POST /${buildProtocolUrlPath(NETWORK, 'archive')} HTTP/1.1\r\nhost: a\r\ncontent-length: 1\r\n\r\n`
    for (const sent of ['GET / HTTP/1.1\r\nhost: a\r\n\r\n', head, `${head}a`])
      for (const wait of [0, 1, 5, 20]) {
        const socket = createConnection({ host: hostname, port: Number(port) }).on('error', () => undefined)
        socket.write(sent)
        await new Promise((resolve) => setTimeout(resolve, wait))
        socket.destroy()
      }
    const question = `${url}${buildProtocolUrlPath(NETWORK, 'ballot')}`
    for (const forwarded of ['1:2:3:4:5:6:7:8:9::1', '::::', 'x'.repeat(99), '192.0.2.1, 2001:db8::1']) {
      const headers = { 'x-forwarded-for': forwarded }
      const { status } = await ask(question, { method: 'POST', headers, body: Uint8Array.of(1) })
      assert.equal(status, 200, forwarded)
    }
    assert.deepEqual(started.log, ['serving pages'])
  })

  it('tells the clients of a proxy apart, also if the proxy names their ports', async () => {
    const names: string[] = []
    answer = async function* (_protocol, from, request) {
      names.push(from)
      yield request
    }
    const [v4, v6] = ['192.0.2.1', '2001:db8::1']
    for (const client of ['unknown', v4, `${v4}:4711`, `${v6}, ${v4}:80`, v6, `[${v6}]`, `[${v6}]:4711`])
      await ask(url + buildProtocolUrlPath(NETWORK, 'ballot'), {
        method: 'POST',
        headers: { 'x-forwarded-for': client },
      })
    assert.deepEqual(
      names.map((name) => names.indexOf(name)),
      [0, 1, 1, 1, 4, 4, 4],
    )
  })

  it('lets other sites read the genesis file, the checkpoint and the widget, but no page', async () => {
    for (const [name, allowed] of [
      ['genesis.json', '*'],
      ['checkpoint.json', '*'],
      ['widget.js', '*'],
      ['index.html'],
    ])
      assert.equal((await ask(url + name)).headers['access-control-allow-origin'], allowed)
  })

  it('refuses requests over their limits', async () => {
    const { requestBytes } = PROTOCOL_LIMITS.summary
    const question = `${url}${buildProtocolUrlPath(NETWORK, 'summary')}`
    const long = { method: 'POST', body: new Uint8Array(requestBytes + 1) }
    assert.equal((await ask(question, long)).status, 413)
    assert.equal((await fetch(question, buildPostOptions(long.body))).status, 413)
    assert.equal((await fetch(question, { ...buildPostOptions(long.body), body: 'no form' })).status, 400)
    const chunked = { ...long, headers: { 'transfer-encoding': 'chunked' } }
    assert.equal((await ask(question, chunked)).status, 413)
    assert.equal((await ask(url, { headers: { a: 'x'.repeat(MAX_HEADER_BYTES) } })).status, 431)
    const { hostname, port } = new URL(url)
    const raw = createConnection({ host: hostname, port: Number(port) })
    raw.write('not HTTP\r\n\r\n')
    assert.match(Buffer.concat(await raw.toArray()).toString(), /^HTTP\/1\.1 400 /)
  })

  it('starts again at the same port if its process is killed', async () => {
    const { web, log } = started
    process.kill(web.pid!, 'SIGKILL')
    await until(() => log.includes('serving pages again'))
    assert.equal((await ask(url)).status, 200)
    assert.equal(log[1], 'the web pages are not served: the node restarts their server')
  })
})

describe('the server of the pages with a certificate', () => {
  it("takes a parent domain's cookies, and sends a request for another host to a new connection", () =>
    inTemporaryDirectory(async (directory) => {
      const [certificate, key] = ['local.pem', 'local.key'].map((name) => join(CERTIFICATES, name))
      const address = 'https://vote.town.example/'
      const { web } = await serve(directory, NO_QUESTION, { address, certificate, key })
      const options = { ca: await readFile(certificate!), servername: 'localhost' }
      const session = connect(`https://127.0.0.1:${web.port}`, options)
      const statusFor = async (authority: string, cookie: string[] = []): Promise<number> => {
        const stream = session.request({ ':authority': authority, cookie }).resume()
        return (await once(stream, 'response'))[0][':status']
      }
      const cookies = (count: number, bytes: number): string[] =>
        Array.from({ length: count }, (_, i) => `c${i}=${'x'.repeat(bytes)}`)

      try {
        assert.equal(await statusFor('localhost', cookies(4, 3500)), 200)
        assert.equal(await statusFor('localhost', cookies(180, 10)), 200)
        for (const own of [`LocalHost.:${web.port}`, 'vote.town.example'])
          assert.equal(await statusFor(own), 200)
        assert.equal(await statusFor('www.town.example'), 421)
      } finally {
        session.destroy()
        await web.stop()
      }
    }))

  it('stops with GOAWAY, ignores signals, and ends only after the node has answered a waiting voter', () =>
    inTemporaryDirectory(async (directory) => {
      const [certificate, key] = ['local.pem', 'local.key'].map((name) => join(CERTIFICATES, name))
      let stopped: Promise<unknown> | undefined
      const answer: HttpResponder = async function* () {
        for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.kill(web.pid!, signal)
        stopped = Promise.all([web.stop(MAX_WAIT_MS), web.stop(MAX_WAIT_MS)])
        await once(session, 'goaway')
        yield Buffer.from('the receipt')
      }
      const { web } = await serve(directory, answer, {
        address: 'https://localhost/',
        certificate,
        key,
      })
      const session = connect(`https://127.0.0.1:${web.port}`, { ca: await readFile(certificate!) })

      const cast = session
        .request({ ':method': 'POST', ':path': `/${buildProtocolUrlPath(NETWORK, 'cast')}` })
        .end('a')

      assert.match(await text(cast), /the receipt/)
      await stopped
      assert.equal(web.pid, undefined)
      await web.stop()
    }))

  it('ends although it still waits for its port and for a certificate authority', () =>
    inTemporaryDirectory(async (directory) => {
      const silent = createServer().listen(0, '127.0.0.1')
      await once(silent, 'listening')
      const ordering = once(silent, 'connection')
      const taken = `127.0.0.1:${(silent.address() as AddressInfo).port}`
      const acme = { directory: `https://${taken}/`, agreeToTerms: true, listen: '127.0.0.1:0' } as const
      const settings = { listen: taken, address: 'https://localhost/', acme }
      const { web } = await serve(directory, NO_QUESTION, settings)
      const [order] = await ordering

      await web.stop(MAX_WAIT_MS)

      assert.equal(web.pid, undefined)
      order.destroy()
      silent.close()
    }))

  it('speaks TLS, and finds its files below the path of its address', async () => {
    await inTemporaryDirectory(async (directory) => {
      const address = 'https://localhost/vote/'
      const [certificate, key] = ['local.pem', 'local.key'].map((name) => join(CERTIFICATES, name))
      const { web, log } = await serve(directory, NO_QUESTION, { address, certificate, key })
      assert.deepEqual([web.url, log], [address, ['serving pages']])
      const ca = await readFile(join(CERTIFICATES, 'local.pem'))
      for (const path of ['vote/', 'vote/index.html', ''])
        assert.equal((await ask(`https://localhost:${web.port}/${path}`, { ca })).body.toString(), PAGE)
      await assert.rejects(ask(`http://localhost:${web.port}/`))
      await web.stop()
    })
  })

  it('logs a port that is taken once, and serves there when it is free', () =>
    inTemporaryDirectory(async (directory) => {
      const { port, close } = await startHttpListener('127.0.0.1:0', undefined, () => {})
      const [certificate, key] = ['local.pem', 'local.key'].map((name) => join(CERTIFICATES, name))
      const settings = { listen: `127.0.0.1:${port}`, address: 'https://localhost/', certificate, key }
      const { web, log } = await serve(directory, NO_QUESTION, settings).finally(close)
      try {
        await until(() => web.listClosedPorts().length === 0)
        assert.deepEqual(log, [
          'a port cannot be opened; the node goes on, and tries again',
          'a port is open now',
        ])
        const ca = await readFile(certificate!)
        assert.equal((await ask(`https://localhost:${port}/`, { ca })).body.toString(), PAGE)
      } finally {
        await web.stop()
      }
    }))
})

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await new Promise((resolve) => setTimeout(resolve, 20))
}
