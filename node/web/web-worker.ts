/**
 * The thread that serves the web pages. It handles TLS, HTTP, compression and files, so that requests from
 * browsers do not slow down consensus. It holds none of the node's keys, and all it sends to the node are
 * queries about the chain (`thread-bridge.ts`).
 */
import { randomBytes } from 'node:crypto'
import { getPriority, setPriority } from 'node:os'
import { parentPort, workerData } from 'node:worker_threads'
import { OWN_HOST, type SiteSettings } from '../../client/site.ts'
import { addTo, assert, ok, present, reasonOf, toHex } from '../../core/base/index.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import { systemClock } from '../system/time/clock.ts'
import { openApiReader } from './api/chain-reader.ts'
import { EventStreams } from './api/events.ts'
import { createPublicApiHandler } from './api/routes.ts'
import type { CallHandler } from './connections/call.ts'
import { loadSiteFiles } from './files.ts'
import { buildSiteHeaders } from './headers.ts'
import { MAX_CONNECTIONS, MEASUREMENTS_MS, THREAD_NICENESS } from './limits.ts'
import { startHttpListener, type WebListener } from './listener.ts'
import { keepTlsCertificateCurrent } from './pages-certificate.ts'
import { PortOpener } from './port-opener.ts'
import { createRouter, type ServedSite } from './router.ts'
import { WebRpc } from './rpc.ts'
import { prepareStaticFiles } from './static.ts'
import { createThreadBridgeClient } from './thread-bridge.ts'
import type {
  SiteValidators,
  ThreadLog,
  ToNode,
  ToThread,
  WebMeasurements,
  WebThreadData,
  WebThreadOptions,
} from './thread-messages.ts'
import { ThreadOutbox } from './thread-outbox.ts'
import type { TlsCertificate } from './tls-certificate.ts'

// Lower this thread's priority, but only on Linux. Elsewhere the call would affect the whole process.
if (process.platform === 'linux') setPriority(Math.min(getPriority() + THREAD_NICENESS, 19))

assert(parentPort !== null, 'this file runs in a worker thread')
const nodePort = parentPort
const outbox = new ThreadOutbox<ToNode>((messages, buffers) => nodePort.postMessage(messages, [...buffers]))
const log: ThreadLog = (level, message, fields) => outbox.send({ kind: 'log', level, message, fields })
const reportFailure = (error: unknown): void => outbox.send({ kind: 'failed', reason: reasonOf(error) })
const data = workerData as WebThreadData
const stopping = new AbortController()
let listener: WebListener | undefined
/** Handles the node's messages other than `stop`. None come before the thread is ready. */
let handleMessage = (_: Exclude<ToThread, { kind: 'stop' }>): void => undefined

async function startServingPages(options: WebThreadOptions): Promise<void> {
  const { directory, settings, networkId, genesis, checkpoint } = options
  let isNodeBusy = false
  const bridge = createThreadBridgeClient(outbox, () => isNodeBusy)
  const rpc = new WebRpc(bridge)
  const requestCounts = new Map<string, number>()
  const isProxied = settings.certificate === undefined && settings.acme === undefined
  const read = await openApiReader({ genesis, networkId }, (...query) => rpc.queryNodeForApi(...query))
  const { value: feed } = await read(async (client) => ok(client.eventFeed()))
  const events = new EventStreams(feed, toHex(networkId), rpc.unread, (error) =>
    log('error', 'the events cannot be read', { reason: reasonOf(error) }),
  )
  const site: ServedSite = {
    networkId,
    ...(await loadServedFiles(options, { hosts: settings.hosts ?? [], checkpoint })),
    address: settings.address,
    isProxied,
    rpc,
    home: directory,
    api: createPublicApiHandler(read),
    events,
    secret: randomBytes(32).toString('hex'),
    countRequest: (kind, outcome) => addTo(requestCounts, `${kind} ${outcome}`),
  }

  let route = createRouter(site)
  let lastReload = Promise.resolve()
  const reloadPages = (validators: SiteValidators): void => {
    lastReload = lastReload.then(async () => {
      route = createRouter({ ...site, ...(await loadServedFiles(options, validators)) })
    })
  }
  handleMessage = (message) => {
    if (message.kind === 'piece') bridge.handlePiece(message)
    else if (message.kind === 'validators') reloadPages(message)
    else {
      isNodeBusy = message.isBusy
      rpc.clearSharedResponses()
      events.afterBlock()
    }
  }

  const ports = await openWebPorts(options, isProxied, (call) => route(call))

  const reportMeasurements = (): void => {
    const measurements = {
      requests: [...requestCounts],
      waiting: rpc.waitingQueryCount,
      ...ports.takeMeasurements(),
    }
    requestCounts.clear()
    outbox.send({ kind: 'measurements', measurements })
  }
  reportMeasurements()
  setInterval(reportMeasurements, MEASUREMENTS_MS)
  outbox.send({ kind: 'ready', port: ports.port })
}

async function shutDown(graceMs: number): Promise<void> {
  stopping.abort()
  await listener?.close(graceMs)

  Atomics.store(data.closed, 0, 1)
  Atomics.notify(data.closed, 0)
  process.exit()
}

async function loadServedFiles(
  { settings, networkId, genesis, pages }: WebThreadOptions,
  { hosts, checkpoint }: SiteValidators,
): Promise<Pick<ServedSite, 'files' | 'headers'>> {
  const { address, office, enrolment } = settings
  const site: SiteSettings = {
    network: toHex(networkId),
    hosts: [OWN_HOST, ...hosts],
    ...present({ office, enrolment }),
  }

  const files = await loadSiteFiles({ site, genesis, checkpoint, address, directory: pages })
  return { files: prepareStaticFiles(files), headers: buildSiteHeaders({ site, address }) }
}

interface OpenedPorts {
  /** The port of the pages. */
  readonly port: number
  takeMeasurements(): Omit<WebMeasurements, 'requests' | 'waiting'>
}

/** Opens the ports and maintains the certificate. Resolves after the first attempt at each. */
async function openWebPorts(
  { directory: home, settings, socketShare = 1 }: WebThreadOptions,
  isProxied: boolean,
  handler: CallHandler,
): Promise<OpenedPorts> {
  const opener = new PortOpener({ clock: systemClock, log })
  const { signal } = stopping
  signal.addEventListener('abort', () => void opener.stop())

  // The certificate may be there before the port is open, or only afterwards.
  let certificate: TlsCertificate | undefined
  const use = (next: TlsCertificate): void => {
    certificate = next
    listener?.setCertificate(next)
  }
  await opener.open('pages.listen', settings.listen, async () => {
    const maxConnections = Math.ceil(socketShare * MAX_CONNECTIONS)
    listener = await startHttpListener(settings.listen, isProxied ? undefined : 'awaited', handler, {
      maxConnections,
    })
    if (certificate !== undefined) use(certificate)
  })
  const getCertificateState = isProxied
    ? undefined
    : await keepTlsCertificateCurrent(
        { home, settings, socketShare },
        { clock: systemClock, log, use, signal },
      )

  return {
    port: (listener ?? requireListenAddress(settings.listen)).port,
    takeMeasurements: () => {
      const state = getCertificateState?.()
      return {
        connections: listener?.countConnections() ?? 0,
        refused: listener?.takeRefusedCount() ?? 0,
        closedPorts: [...opener.listClosedPorts(), ...(state?.closedPorts ?? [])],
        expiresAt: state?.current?.expiresAt,
        certificateFailures: state?.failures,
      }
    },
  }
}

nodePort.on('message', (messages: readonly ToThread[]) => {
  for (const message of messages) {
    if (message.kind === 'stop') void shutDown(message.graceMs)
    else handleMessage(message)
  }
})
// Without a listener, an error would end the thread while its connections are open.
process.on('uncaughtException', reportFailure)
startServingPages(data).catch(reportFailure)
