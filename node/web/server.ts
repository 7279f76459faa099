/** Puts the web server together: its ports, its certificate, the site's files, and the queries to the node. */
import { randomBytes } from 'node:crypto'
import { OWN_HOST, type SiteSettings } from '../../client/site.ts'
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { addTo } from '../../core/base/collections.ts'
import { present } from '../../core/base/present.ts'
import { ok } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import { networkIdOf } from '../../core/ledger/genesis.ts'
import { PortOpener } from '../system/http/port-opener.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import type { WriteLog } from '../system/log/levels.ts'
import { systemClock } from '../system/time/clock.ts'
import type { FrameWriter } from '../web-link/frames.ts'
import { MAX_CONNECTIONS } from '../web-link/limits.ts'
import type { Broker, TlsCertificate, ToNode, ToServer, WebReport, WebStart } from '../web-link/messages.ts'
import { CertificateRenewal, type RenewalState } from './acme/renewal.ts'
import { openApiReader } from './api/chain-reader.ts'
import { EventStreams } from './api/events.ts'
import { createPublicApiHandler } from './api/routes.ts'
import { type BridgeClient, createBridgeClient } from './bridge.ts'
import type { CallHandler } from './connections/call.ts'
import { buildSiteFiles, readBuiltPages } from './files.ts'
import { buildSiteHeaders } from './headers.ts'
import { startHttpListener, type WebListener } from './listener.ts'
import { resolveListenAddress } from './lookup.ts'
import { createRouter } from './router.ts'
import { WebRpc } from './rpc.ts'
import { prepareStaticFiles } from './static.ts'
import { createTranslationLoader } from './translations.ts'

interface NodeLink {
  readonly writer: FrameWriter<ToNode>
  readonly log: WriteLog
  readonly broker: Broker
}

export class WebServer {
  readonly #link: NodeLink
  readonly #bridge: BridgeClient
  readonly #rpc: WebRpc
  readonly #opener: PortOpener
  readonly #stopping = new AbortController()
  /** The number of requests since the last report, under keys of the form "KIND OUTCOME". */
  readonly #requestCounts = new Map<string, number>()
  #hosts: readonly string[] = []
  #checkpoint: Uint8Array | undefined
  #certificate: TlsCertificate | undefined
  #renewal: RenewalState | undefined
  #events: EventStreams | undefined
  #listener: WebListener | undefined
  #route: CallHandler | undefined
  #buildRouter: (() => CallHandler) | undefined
  #port = 0
  #reportedCpu = { user: 0, system: 0 }

  constructor(link: NodeLink) {
    this.#link = link
    this.#bridge = createBridgeClient(link.writer)
    this.#rpc = new WebRpc(this.#bridge)
    this.#opener = new PortOpener({ clock: systemClock, log: link.log })
  }

  /** Sends the first report after the first attempt at each port. */
  async start(options: WebStart, genesis: Uint8Array): Promise<void> {
    const { settings, socketShare } = options
    const isProxied = settings.certificate === undefined && settings.acme === undefined
    this.#buildRouter = await this.#prepareSite(options, genesis, isProxied)
    this.#route = this.#buildRouter()

    this.#port = requireListenAddress(settings.listen).port
    await this.#opener.open('pages.listen', settings.listen, async () => {
      const tls = isProxied ? undefined : 'awaited'
      const maxConnections = Math.ceil(socketShare * MAX_CONNECTIONS)
      const listen = await resolveListenAddress(this.#link.broker, settings.listen)
      this.#listener = await startHttpListener(listen, tls, (call) => this.#route?.(call), {
        maxConnections,
      })
      this.#port = this.#listener.port
      if (this.#certificate !== undefined) this.#listener.setCertificate(this.#certificate)
    })
    await this.#startRenewal(options)
    this.#sendReport()
  }

  async stop(graceMs: number): Promise<void> {
    this.#stopping.abort()
    void this.#opener.stop()
    await this.#listener?.close(graceMs)
  }

  handleMessage(message: Exclude<ToServer, { kind: 'start' | 'stop' | 'brokered' }>, body: Uint8Array): void {
    switch (message.kind) {
      case 'piece':
        return void this.#bridge.handlePiece(message, body)
      case 'ping':
        return void this.#sendReport()
      case 'certificate':
        return void this.#useCertificate({ cert: Buffer.from(message.cert), key: Buffer.from(message.key) })
      case 'validators':
        this.#hosts = message.hosts
        this.#checkpoint = body.length > 0 ? body : undefined
        this.#route = this.#buildRouter?.()
        return
      case 'block':
        this.#rpc.clearSharedResponses()
        this.#events?.afterBlock()
    }
  }

  /** Returns a function that builds the router for the present validators. */
  async #prepareSite(
    { settings: { address, office, enrolment }, pages }: WebStart,
    genesis: Uint8Array,
    isProxied: boolean,
  ): Promise<() => CallHandler> {
    const { log, broker } = this.#link
    const rpc = this.#rpc
    const networkId = networkIdOf(genesis)
    // Read the pages once, because an upgrade may replace them.
    const built = await readBuiltPages(pages)
    const read = await openApiReader({ genesis, networkId }, (...query) => rpc.queryNodeForApi(...query))
    const { value: feed } = await read(async (client) => ok(client.eventFeed()))
    const events = new EventStreams(feed, toHex(networkId), rpc.unread, (error) =>
      log('error', 'the events cannot be read', { reason: reasonOf(error) }),
    )
    this.#events = events
    const constant = {
      networkId,
      address,
      isProxied,
      rpc,
      events,
      loadTranslation: createTranslationLoader(broker),
      api: createPublicApiHandler(read),
      secret: randomBytes(32).toString('hex'),
      countRequest: (kind: string, outcome: string) => addTo(this.#requestCounts, `${kind} ${outcome}`),
    }

    return () => {
      const site: SiteSettings = {
        network: toHex(networkId),
        hosts: [OWN_HOST, ...this.#hosts],
        ...present({ office, enrolment }),
      }
      const files = buildSiteFiles({ site, genesis, checkpoint: this.#checkpoint, address }, built)
      const headers = buildSiteHeaders({ site, address })
      return createRouter({ ...constant, files: prepareStaticFiles(files), headers })
    }
  }

  /** Resolves after the first look at the ACME store. */
  async #startRenewal({ settings, socketShare }: WebStart): Promise<void> {
    const { acme, address } = settings
    if (acme === undefined) return
    assert(address !== undefined, 'settings with acme have an address')

    const options = { ...settings, address, acme, socketShare }
    const renewal = new CertificateRenewal(options, { ...this.#link, clock: systemClock })
    await new Promise<void>((resolve) => {
      void renewal.run((state) => {
        const { current } = state
        if (current !== undefined && current !== this.#certificate) this.#useCertificate(current)
        this.#renewal = state
        resolve()
      }, this.#stopping.signal)
    })
  }

  #useCertificate(certificate: TlsCertificate): void {
    this.#certificate = certificate
    this.#listener?.setCertificate(certificate)
  }

  #sendReport(): void {
    const { current, problem, failures, closedPorts = [] } = this.#renewal ?? {}
    const served = current && { beginsAt: current.beginsAt, expiresAt: current.expiresAt }
    const requests = [...this.#requestCounts].map(([key, count]) => [...key.split(' '), count])
    const cpu = process.cpuUsage()

    this.#link.writer.send({
      kind: 'report',
      port: this.#port,
      requests: requests as unknown as WebReport['requests'],
      waiting: this.#rpc.waitingQueryCount,
      connections: this.#listener?.countConnections() ?? 0,
      refused: this.#listener?.takeRefusedCount() ?? 0,
      closedPorts: [...this.#opener.listClosedPorts(), ...closedPorts],
      cpu: {
        user: Math.max(0, cpu.user - this.#reportedCpu.user),
        system: Math.max(0, cpu.system - this.#reportedCpu.system),
      },
      acme: failures === undefined ? undefined : { served, problem, failures },
    })
    this.#requestCounts.clear()
    this.#reportedCpu = cpu
  }
}
