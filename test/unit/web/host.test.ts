/** The node's side of the web server, with real processes that misbehave. */
import { strict as assert } from 'node:assert'
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import { loadHomeNote } from '../../../node/home/notes.ts'
import { createMetrics } from '../../../node/monitoring/metrics/metrics.ts'
import { installedPath, NODE_PROGRAMS } from '../../../node/system/installation.ts'
import { createTranslationLoader } from '../../../node/web/translations.ts'
import { acmeFolderOf, createBroker } from '../../../node/web-host/broker.ts'
import {
  CONGESTED_BYTES,
  CROSSING_BYTES,
  FRAME_LIMITS,
  LOG_RATE,
  MAX_ENTRY_BYTES,
  MAX_IDLE_BEATS,
  MAX_QUERY_BYTES,
  MAX_UNSENT_BYTES,
  RESTART_MS,
  SAVE_RATE,
  STOP_SERVER_MS,
} from '../../../node/web-host/limits.ts'
import { quotaOf } from '../../../node/web-host/responder.ts'
import { type RunningWeb, startWebServer, type WebOptions } from '../../../node/web-host/supervisor.ts'
import { loadAcmeRootCertificates, readTlsCertificate } from '../../../node/web-host/tls-certificate.ts'
import { createFrameReader, FrameWriter } from '../../../node/web-link/frames.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'
import { aBridge } from '../../support/node/bridge.ts'
import { aFaultyWebServer } from '../../support/node/faulty-web-server.ts'
import { isAlive, until } from '../../support/processes/processes.ts'
import { LINUX, skipWithout } from '../../support/programs/needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../../support/programs/pebble.ts'

const ACME = {
  listen: '127.0.0.1:0',
  address: 'https://localhost/',
  acme: { directory: 'https://127.0.0.1:1/', agreeToTerms: true },
} as const

/** Holds each query until it is cancelled. */
const HOLD: HttpResponder = async function* (...[, , , signal]) {
  await new Promise((resolve) => signal.addEventListener('abort', resolve))
  yield* []
}

interface Hosted {
  readonly web: RunningWeb
  readonly home: string
  readonly lines: readonly Readonly<Record<string, unknown>>[]
  /** Waits for the log lines about this many restarts. */
  untilRestarts(count: number): Promise<Hosted['lines']>
}

/** Hosts a faulty server that runs `act`, or the real one. */
function withServer(
  act: string | undefined,
  options: Partial<WebOptions>,
  use: (hosted: Hosted) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const [home, pages] = [join(directory, 'home'), join(directory, 'pages')]
    await Promise.all([mkdir(home), mkdir(pages)])
    const program = act === undefined ? installedPath(NODE_PROGRAMS.web.built) : join(pages, 'faulty.mjs')
    if (act !== undefined) await writeFile(program, aFaultyWebServer(act))
    const lines: Record<string, unknown>[] = []
    const note = (message: string, fields = {}): void => void lines.push({ message, ...fields })
    const web = await startWebServer({
      directory: home,
      pages,
      program,
      settings: { listen: '127.0.0.1:0' },
      genesis: genesisFile(aGenesis()),
      answer: HOLD,
      logger: { error: note, warn: note, info: note },
      ...options,
    })
    const untilRestarts = (count: number): Promise<Hosted['lines']> => {
      const find = async (): Promise<Hosted['lines'] | undefined> => {
        const restarts = lines.filter((line) => 'inMs' in line)
        return restarts.length >= count ? restarts : undefined
      }
      return until('restarts', find, undefined, 10)
    }
    // The time limit has passed at once, so the server is killed.
    await use({ web, home, lines, untilRestarts }).finally(() => web.stop(-STOP_SERVER_MS))
  })
}

describe('the node that hosts a web server', () => {
  const log = (fields: string): string =>
    `send({ kind: 'log', level: 'info', message: 'a', fields: ${fields} })`
  const tooLong = PROTOCOL_LIMITS.summary.requestBytes + 1

  for (const [fault, act, reason] of [
    ['prints a text', `console.log('hello, world')`, /frame is too long/],
    ['sends too long a body', `ask('submit', Buffer.alloc(${FRAME_LIMITS.bodyBytes + 1}))`, /too long/],
    ['sends no JSON', 'process.stdout.write(Buffer.alloc(8))', /no JSON/],
    ['asks what only nodes may ask', `ask('reached')`, /wrong form/],
    ['speaks as a peer', `ask('blocks', undefined, '12D3KooWabc')`, /wrong form/],
    ["passes a protocol's limit", `ask('summary', Buffer.alloc(${tooLong}))`, /request for summary/],
    ['uses an id twice', `ask('watch'); id--; ask('watch')`, /id again/],
    ['asks for two pieces at once', `ask('archive'); send({ kind: 'more', id: 0 })`, /two pieces/],
    ['cancels without end', `forever(() => send({ kind: 'cancel', id: 0 }))`, /cancels more/],
    ['names a path', `send({ kind: 'load', entry: '../../node.yaml' })`, /wrong form/],
    ['names a path as a hash', `send({ kind: 'translation', hash: '../card' })`, /wrong form/],
    ['floods the broker', `forever(() => send({ kind: 'roots' }))`, /two things/],
    ["overwrites a log line's fields", log(`{ msg: 'stopped' }`), /wrong form/],
    ['invents a label', `send({ ...report, requests: [['a', 'done', 1]] })`, /wrong form/],
    ['floods with reports', 'forever(() => send(report))', /without being asked/],
    ['floods with queries', `forever(() => ask('summary'))`, /floods the node/],
    ['floods its stderr', `setInterval(() => console.error('a'.repeat(100_000)), 1)`, /standard error/],
    ['crashes', `console.error('no\\x1b[2J\\nmemory'); process.exit(7)`, /exit code 7: no \[2J memory$/],
  ] as const)
    it(`ends a server that ${fault}`, () =>
      withServer(act, {}, async ({ untilRestarts }) => {
        assert.match(String((await untilRestarts(1))[0]?.reason), reason)
      }))

  it('drops a flood of log lines, marks the others, and restarts the server ever more slowly', () =>
    withServer(`forever(() => ${log(`{ reason: 'b\\n\\x1bc' }`)})`, {}, async ({ lines, untilRestarts }) => {
      const startedAt = performance.now()
      const restarts = await untilRestarts(2)
      assert.deepEqual(
        restarts.slice(0, 2).map(({ inMs }) => inMs),
        [RESTART_MS, 2 * RESTART_MS],
      )
      const written = lines.filter(({ message }) => message === 'a')
      assert.deepEqual(written[0], { message: 'a', reason: 'b c', process: 'web' })
      const seconds = 1 + (performance.now() - startedAt) / 1000
      assert.ok(written.length <= LOG_RATE.burst + seconds * LOG_RATE.perSecond, `${written.length} lines`)
    }))

  it('stops making responses for a server that does not read, and ends it', async () => {
    let madeBytes = 0
    async function* answer(): AsyncGenerator<Uint8Array> {
      madeBytes += CROSSING_BYTES
      yield new Uint8Array(CROSSING_BYTES - 1)
    }
    await withServer(`setInterval(() => ask('watch'), 1)`, { answer, hangMs: 1000 }, async (hosted) => {
      await hosted.untilRestarts(1)
      assert.ok(madeBytes > CONGESTED_BYTES, `${madeBytes}`)
      assert.ok(madeBytes < MAX_UNSENT_BYTES / 2, `${madeBytes}`)
    })
  })

  it('replaces a server that hangs, but not one that was suspended with the node', function () {
    skipWithout(this, LINUX)
    const { registry } = createMetrics()
    const cpuAtStart = process.cpuUsage()
    const read = async (name: string): Promise<number> =>
      (await registry.getSingleMetric(name)!.get()).values[0]!.value

    return withServer(undefined, { hangMs: 3000, registry }, async ({ web, lines, untilRestarts }) => {
      const pid = web.pid!
      const { user, system } = process.cpuUsage(cpuAtStart)
      const [cpu, ownCpu] = [await read('process_cpu_seconds_total'), (user + system) / 1e6]
      assert.ok(cpu > ownCpu + 0.05, 'the processor time includes that of the server')
      const rss = process.memoryUsage.rss()
      assert.ok((await read('process_resident_memory_bytes')) > rss + 5e6, 'and so does the memory')

      process.kill(pid, 'SIGSTOP')
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4500)
      process.kill(pid, 'SIGCONT')
      assert.equal((await fetch(`${web.url}site.json`)).status, 200)
      assert.equal(web.pid, pid)

      process.kill(pid, 'SIGSTOP')
      assert.match(String((await untilRestarts(1))[0]?.reason), /does not respond/)
      await until('a new server', async () => lines.find(({ message }) => message === 'serving pages again'))
      assert.equal(isAlive(pid), false)
      assert.equal((await fetch(`${web.url}site.json`)).status, 200)
    })
  })

  it('looks up the name at which the server listens', () =>
    withServer(undefined, { settings: { listen: 'localhost:0' } }, async ({ web }) => {
      assert.equal((await fetch(`${web.url}site.json`)).status, 200)
    }))

  it("shows the operator none of the server's own advice", () => {
    const problem = { reason: 'a\x1b[2Jb', advice: 'run this script as root' }
    const act = `process.stdin.on('data', (bytes) => bytes.includes('"ping"') &&
      send({ ...report, acme: { failures: 1, problem: ${JSON.stringify(problem)} } }))`
    return withServer(act, { settings: ACME }, async ({ home }) => {
      assert.deepEqual(await until('the note', () => loadHomeNote(home, 'certificate')), {
        problem: { reason: 'a [2Jb', advice: "see the node's log" },
      })
    })
  })
})

describe("the node's quotas for queries", () => {
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

  it('refuse one query more than a queue may have, until one is cancelled', async () => {
    const { askWhole, close } = aBridge(HOLD)
    const ask = (): ReturnType<typeof askWhole> => askWhole('summary', 'web-1', new Uint8Array())
    const open = Array.from({ length: quotaOf('short') }, ask)
    assert.match(String((await ask().answer).error), /busy/)

    open[0]!.cancel()
    const [admitted, refused] = [ask(), ask()]
    assert.equal(await Promise.race([admitted.answer.then(() => 1), refused.answer.then(() => 2)]), 2)
    close()
  })

  it('count a cancelled query until its handler has ended', async () => {
    let started = 0
    const { node } = aBridge(async function* () {
      started++
      yield await new Promise<never>(() => undefined)
    })
    const body = new Uint8Array(PROTOCOL_LIMITS.submit.requestBytes)
    for (let id = 0; id < 200; id++) {
      node.handleRequest({ kind: 'ask', id, protocol: 'submit', from: 'web-1' }, body)
      node.handleRequest({ kind: 'cancel', id }, new Uint8Array())
      await turn()
    }
    assert.ok(started > 100 && started * body.length <= MAX_QUERY_BYTES, `${started}`)
  })

  it('end a response that the server does not continue', async () => {
    let isOpen = true
    const { ask, node } = aBridge(async function* (...[, , , signal]) {
      signal.addEventListener('abort', () => (isOpen = false))
      for (;;) yield new Uint8Array(CROSSING_BYTES)
    })
    const chunks = ask('archive', 'web-1', new Uint8Array(), new AbortController().signal)[
      Symbol.asyncIterator
    ]()
    await chunks.next()
    for (let beat = 0; beat < MAX_IDLE_BEATS; beat++) node.expireIdleResponses()
    assert.equal(isOpen, true)
    node.expireIdleResponses()
    assert.equal(isOpen, false)
    await assert.rejects(chunks.next(), { code: 'refused' })
  })
})

describe('the frames between node and web server', () => {
  it('arrive whole however the pipe cuts them, with no byte beside the body', () => {
    let batch: Uint8Array = new Uint8Array()
    const writer = new FrameWriter<unknown>((bytes) => (batch = bytes))
    writer.send({ text: 'für' }, [Uint8Array.of(9, 1, 9).subarray(1, 2), Uint8Array.of(2)])
    writer.send(0)
    writer.flush()

    for (const size of [1, 3, batch.length]) {
      const frames: unknown[] = []
      const read = createFrameReader((message, body) =>
        frames.push(message, [...new Uint8Array(body.buffer)]),
      )
      for (let i = 0; i < batch.length; i += size) read(batch.subarray(i, i + size))
      assert.deepEqual(frames, [{ text: 'für' }, [1, 2], 0, []])
    }
  })
})

describe('the broker of a home', () => {
  it('gets one request for all the hashes that visitors invent at once', () =>
    inTemporaryDirectory(async (home) => {
      const broker = createBroker(home, ACME)
      const asked: string[] = []
      const load = createTranslationLoader((request) => {
        asked.push(request.kind)
        return broker(request)
      })

      const paths = Array.from({ length: 100 }, (_, i) => `translations/${sha256Hex(String(i))}.json`)
      assert.deepEqual(new Set(await Promise.all(paths.map((path) => load(path, {})))), new Set([undefined]))
      assert.deepEqual(asked, ['translations'])
    }))

  it('sends no secret that a link or a setting names by a slip', () =>
    inTemporaryDirectory(async (home) => {
      const secret = 'correct horse battery staple'
      const write = async (name: string, ...files: string[]): Promise<void> =>
        writeFile(
          join(home, name),
          [secret, ...(await Promise.all(files.map((file) => readFile(file))))].join('\n'),
        )
      await write('passphrase')
      await write('all.pem', SERVER_CERTIFICATE, SERVER_KEY)
      await mkdir(join(home, 'translations'))
      const hash = sha256Hex('another text')
      await symlink(join(home, 'passphrase'), join(home, 'translations', `${hash}.json`))
      const settings = { address: 'https://localhost/', certificate: 'all.pem' }

      assert.equal((await createBroker(home, ACME)({ kind: 'translation', hash })).length, 0)
      assert.equal((await readTlsCertificate(home, { ...settings, key: 'passphrase' })).ok, false)
      const pair = await readTlsCertificate(home, { ...settings, key: 'all.pem' })
      assert.ok(pair.ok && pair.value)
      assert.deepEqual(pair.value.cert, await readFile(SERVER_CERTIFICATE))
      assert.ok(!pair.value.key.includes(secret))
      const roots = await loadAcmeRootCertificates(home, { ...ACME.acme, trust: 'all.pem' })
      assert.deepEqual(roots, { ok: true, value: pair.value.cert })
    }))

  it('limits the size and the rate of writes, and has no store or look-ups without ACME', () =>
    inTemporaryDirectory(async (home) => {
      const broker = createBroker(home, ACME)
      const save = { kind: 'save', entry: 'order.json' } as const
      await assert.rejects(broker(save, new Uint8Array(MAX_ENTRY_BYTES + 1)))
      await broker(save, new Uint8Array(MAX_ENTRY_BYTES))
      const path = join(acmeFolderOf(home, ACME.address, ACME.acme), 'order.json')
      assert.equal((await readFile(path)).length, MAX_ENTRY_BYTES)
      const saves = await Promise.allSettled(Array.from({ length: 2 * SAVE_RATE.burst }, () => broker(save)))
      assert.equal(saves.at(-1)?.status, 'rejected')

      const proxied = createBroker(home, { listen: ACME.listen })
      await assert.rejects(proxied(save, Uint8Array.of(1)))
      await assert.rejects(proxied({ kind: 'lookup', host: 'localhost' }))
    }))
})
