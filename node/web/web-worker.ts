/**
 * The thread that serves the web pages. It handles TLS, HTTP, compression and files, so that requests from
 * browsers do not slow down consensus. It holds none of the node's keys, and all it sends to the node are
 * queries about the chain (`thread-bridge.ts`).
 */
import { randomBytes } from 'node:crypto'
import { getPriority, setPriority } from 'node:os'
import { parentPort, workerData } from 'node:worker_threads'
import { OWN_HOST, type SiteSettings } from '../../client/site.ts'
import { reasonOf, toHex } from '../../core/base/index.ts'
import { systemClock } from '../system/time/clock.ts'
import { openApiReader } from './api/chain-reader.ts'
import { createApi } from './api/routes.ts'
import type { CallHandler } from './connections/call.ts'
import { siteFiles } from './files.ts'
import { siteHeaders } from './headers.ts'
import { FIGURES_MS, MAX_CONNECTIONS, THREAD_NICENESS } from './limits.ts'
import { parseHttpListen } from './listen-address.ts'
import { listen, type WebListener } from './listener.ts'
import { keepCertificate } from './pages-certificate.ts'
import { PortOpener } from './port-opener.ts'
import { createHandler, type ServedSite as Served } from './router.ts'
import { WebRpc } from './rpc.ts'
import { readyFiles } from './static.ts'
import { createBridgeClient } from './thread-bridge.ts'
import type {
  OfValidators,
  ThreadLog,
  ToNode,
  ToThread,
  WebMeasurements,
  WebThreadData,
  WebThreadOptions,
} from './thread-messages.ts'
import { ThreadOutbox } from './thread-outbox.ts'
import type { TlsCertificate } from './tls-certificate.ts'

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + THREAD_NICENESS, 19))

const port = parentPort!
const outbox = new ThreadOutbox<ToNode>((messages, buffers) => port.postMessage(messages, [...buffers]))
const tell = (message: ToNode): void => outbox.send(message)
const log: ThreadLog = (level, message, fields) => tell({ kind: 'log', level, message, fields })
const fail = (error: unknown): void => tell({ kind: 'failed', reason: reasonOf(error) })
const data = workerData as WebThreadData
const stopping = new AbortController()
let listener: WebListener | undefined
/** Takes the node's other messages. None come before the thread is ready. */
let take = (_: Exclude<ToThread, { kind: 'stop' }>): void => undefined

/** Closes the ports, and ends this thread. */
async function stop(graceMs: number): Promise<void> {
  stopping.abort()
  await listener?.close(graceMs)
  Atomics.store(data.closed, 0, 1)
  Atomics.notify(data.closed, 0)
  process.exit()
}

async function start(options: WebThreadOptions): Promise<void> {
  const { directory, settings, networkId, genesis, pages } = options
  const { address, acme, hosts = [], office, enrolment } = settings
  const pagesFor = async ({
    hosts: others,
    checkpoint,
  }: OfValidators): Promise<Pick<Served, 'files' | 'headers'>> => {
    const site: SiteSettings = {
      network: toHex(networkId),
      hosts: [OWN_HOST, ...others],
      ...(office && { office }),
      ...(enrolment && { enrolment }),
    }
    const files = readyFiles(await siteFiles({ site, genesis, checkpoint, address, directory: pages }))
    return { files, headers: siteHeaders({ site, address }) }
  }
  const bridge = createBridgeClient(outbox)
  const rpc = new WebRpc(bridge)
  const counted = new Map<string, number>()
  const isProxied = settings.certificate === undefined && acme === undefined
  const served: Served = {
    networkId,
    ...(await pagesFor({ hosts, checkpoint: options.checkpoint })),
    address,
    isProxied,
    rpc,
    home: directory,
    api: createApi(await openApiReader({ genesis, networkId }, rpc.ask)),
    secret: randomBytes(32).toString('hex'),
    count: (kind, outcome) => {
      const key = `${kind} ${outcome}`
      counted.set(key, (counted.get(key) ?? 0) + 1)
    },
  }
  let handler = createHandler(served)
  let changed = Promise.resolve()
  take = (message) => {
    if (message.kind === 'piece') bridge.take(message)
    else if (message.kind === 'block') rpc.afterCommit()
    else
      changed = changed.then(async () => {
        handler = createHandler({ ...served, ...(await pagesFor(message)) })
      })
  }
  const ports = await openPorts(options, isProxied, (call) => handler(call))
  const report = (): void => {
    const figures = { requests: [...counted], waiting: rpc.waiting, ...ports.figures() }
    counted.clear()
    tell({ kind: 'figures', figures })
  }
  report()
  setInterval(report, FIGURES_MS)
  tell({ kind: 'ready', port: ports.port })
}

/** Opens the ports and keeps the certificate. Resolves after the first attempt at each. */
async function openPorts(
  { directory: home, settings, socketShare = 1 }: WebThreadOptions,
  isProxied: boolean,
  handler: CallHandler,
): Promise<{ readonly port: number; figures(): Omit<WebMeasurements, 'requests' | 'waiting'> }> {
  const opener = new PortOpener({ clock: systemClock, log })
  const { signal } = stopping
  signal.addEventListener('abort', () => void opener.stop())
  let current: TlsCertificate | undefined
  const use = (next: TlsCertificate): void => {
    current = next
    listener?.renew(next)
  }
  await opener.open('pages.listen', settings.listen, async () => {
    const maxConnections = Math.ceil(socketShare * MAX_CONNECTIONS)
    listener = await listen(settings.listen, isProxied ? undefined : 'awaited', handler, { maxConnections })
    if (current !== undefined) use(current)
  })
  const certificate = isProxied
    ? undefined
    : await keepCertificate({ home, settings, socketShare }, { clock: systemClock, log, use, signal })
  return {
    port: (listener ?? parseHttpListen(settings.listen)!).port,
    figures: () => ({
      connections: listener?.connections() ?? 0,
      refused: listener?.takeRefused() ?? 0,
      closedPorts: [...opener.closed(), ...(certificate?.().closedPorts ?? [])],
      expiresAt: certificate?.().current?.expiresAt,
      certificateFailures: certificate?.().failures,
    }),
  }
}

port.on('message', (messages: readonly ToThread[]) => {
  for (const message of messages) {
    if (message.kind === 'stop') void stop(message.graceMs)
    else take(message)
  }
})
// Without a listener, an error would end the thread while its connections are open.
process.on('uncaughtException', fail)
start(data).catch(fail)
