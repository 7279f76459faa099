/**
 * Runs the web server (`../web/main.ts`) as a child process, and starts a new one when it ends. No fault of the
 * server stops the node.
 */

import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { addAbortListener } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Registry } from 'prom-client'
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { reasonOf } from '../../core/base/text.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import type { HttpResponder } from '../../network/http/responses.ts'
import type { PagesSettings } from '../home/pages-settings.ts'
import type { ClosedPort } from '../system/http/closed-port.ts'
import { programPath, requirePagesDirectory } from '../system/installation.ts'
import { STOP_GRACE_MS } from '../system/limits.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import type { WriteLog } from '../system/log/levels.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Confinement } from '../system/sandbox/confinement.ts'
import { startConfined } from '../system/sandbox/start-confined.ts'
import { systemClock } from '../system/time/clock.ts'
import { type DatedCertificate, LINK_VERSION, type WebReport } from '../web-link/messages.ts'
import { createBroker, sanitiseAcmeProblem } from './broker.ts'
import {
  LOG_RATE,
  MAX_RESTART_MS,
  MAX_RETRY_MS,
  RESTART_MS,
  SERVER_NICENESS,
  SERVER_OLD_SPACE_MIB,
  SERVER_SEMI_SPACE_MIB,
  STABLE_MS,
} from './limits.ts'
import { createWebMetrics } from './metrics.ts'
import { createCertificateNote, followOwnCertificate } from './pages-certificate.ts'
import { type ServerPorts, ServerProcess } from './server-process.ts'

/** The parts of a site that follow the validators. */
export interface SiteValidators {
  /** The other nodes that the pages ask. */
  readonly hosts: readonly string[]
  /** The bytes of the checkpoint, if the validators have changed. */
  readonly checkpoint?: Uint8Array | undefined
}

export interface WebOptions extends Pick<SiteValidators, 'checkpoint'>, Pick<ServerPorts, 'hangMs'> {
  /** The node's home directory. Relative paths in the settings are resolved against it. */
  readonly directory: string
  readonly settings: PagesSettings
  /** The bytes of the genesis file. */
  readonly genesis: Uint8Array
  /** The directory of the built pages. Default: the pages of this release. */
  readonly pages?: string | undefined
  /** The path of the server's program. Default: that of this release. */
  readonly program?: string | undefined
  /** Lists the paths that the server must not be able to open. The sandbox tries them at each start. */
  readonly listForbiddenPaths?: () => Promise<readonly string[]>
  /** Gets the result of the first start, and each later one that differs. It must not reject. */
  readonly onConfinement?: (confinement: Confinement) => Promise<void>
  /** The share of the usual number of connections for which the server has files. Default: 1. */
  readonly socketShare?: number | undefined
  /** Stops the server if it is aborted before `startWebServer` has resolved. */
  readonly startSignal?: AbortSignal
  /** Answers queries about the chain. */
  readonly answer: HttpResponder
  readonly logger: Pick<Logger, 'error' | 'warn' | 'info'>
  /** The metrics registry, if metrics are enabled. */
  readonly registry?: Registry | undefined
}

/** Starts the server. Resolves after the first attempt, and keeps trying if that has failed. */
export async function startWebServer(options: WebOptions): Promise<RunningWeb> {
  const web = new RunningWeb(options)
  const { startSignal } = options
  using _ = startSignal && addAbortListener(startSignal, () => void web.stop(0).catch(ignoreError))
  await web.started
  return web
}

export class RunningWeb {
  /** Resolves after the first attempt to start the server. */
  readonly started: Promise<void>
  readonly #options: WebOptions
  readonly #ports: ServerPorts
  readonly #stopping = new AbortController()
  readonly #supervision: Promise<void>
  readonly #log: WriteLog = (level, message, fields) => this.#options.logger[level](message, fields)
  readonly #note: ReturnType<typeof createCertificateNote>
  readonly #updateMetrics: ReturnType<typeof createWebMetrics> | undefined
  /** A restarted server listens on the same port, even if the settings say 0 (any port). */
  #port: number
  #validators: SiteValidators
  #certificate: DatedCertificate | undefined
  #server: ServerProcess | undefined
  /** The last report of the running server. */
  #report: WebReport | undefined
  #certificateFailures: number | undefined
  #refusedCount = 0
  #confinement: Confinement | undefined

  constructor(options: WebOptions) {
    const { directory, settings, checkpoint, registry, answer, hangMs } = options
    const lines = new RateLimiter(LOG_RATE)
    this.#options = options
    this.#port = requireListenAddress(settings.listen).port
    this.#validators = { hosts: settings.hosts ?? [], checkpoint }
    this.#note = createCertificateNote(directory, this.#log)
    this.#updateMetrics = registry && createWebMetrics(registry, () => this.pid)
    this.#ports = {
      answer,
      hangMs,
      broker: createBroker(directory, settings),
      onReport: (report) => this.#recordReport(report),
      log: (...line) => {
        const isAllowed = lines.consume('', 1, performance.now())
        if (isAllowed) this.#log(...line)
        return isAllowed
      },
    }

    const firstAttempt = Promise.withResolvers<void>()
    this.#supervision = this.#supervise(firstAttempt.resolve)
    this.started = firstAttempt.promise.then(() => this.#note.flush())
  }

  get port(): number {
    return this.#port
  }

  /** The public address of the pages. */
  get url(): string {
    return this.#options.settings.address ?? `http://${this.#listen}/`
  }

  /** The id of the server's process, while there is one. */
  get pid(): number | undefined {
    return this.#server?.pid
  }

  /** Whether the port of the pages is open. */
  get isListening(): boolean {
    return this.listClosedPorts().every(({ setting }) => setting !== 'pages.listen')
  }

  get #listen(): string {
    return this.#options.settings.listen.replace(/\d+$/, String(this.#port))
  }

  /** Counts the failed attempts to get a certificate since the last success. Undefined without ACME. */
  countCertificateFailures(): number | undefined {
    return this.#certificateFailures
  }

  /** Lists the ports that the server keeps trying to open. */
  listClosedPorts(): readonly ClosedPort[] {
    return this.#report?.closedPorts ?? [{ setting: 'pages.listen', port: this.#port, code: 'failed' }]
  }

  /** Counts the connections that were closed for lack of room. */
  countRefusedConnections(): number {
    return this.#refusedCount
  }

  /** Changes the checkpoint, and the other nodes that the pages ask. */
  setValidators(next: SiteValidators): void {
    const { hosts, checkpoint } = this.#validators
    if (hosts.join() === next.hosts.join() && checkpoint?.join() === next.checkpoint?.join()) return
    this.#validators = next
    this.#sendValidators()
  }

  /** Ends the responses that all clients share. Call it after each block. */
  afterCommit(): void {
    this.#server?.send({ kind: 'block' })
  }

  /** Closes the ports (`../system/http/server-closer.ts`), and resolves when the process has ended. */
  async stop(graceMs: number = STOP_GRACE_MS): Promise<void> {
    this.#stopping.abort()
    this.#server?.stop(graceMs)
    await this.#supervision
    await this.#note.flush()
  }

  async #supervise(endFirstAttempt: () => void): Promise<void> {
    const { directory: home, settings, logger } = this.#options
    const { signal } = this.#stopping
    const use = (certificate: DatedCertificate): void => {
      this.#certificate = certificate
      this.#sendCertificate()
    }
    if (settings.certificate !== undefined)
      await followOwnCertificate(
        { home, settings },
        { clock: systemClock, log: this.#log, saveNote: this.#note.save, use, signal },
      )

    let pauseMs = RESTART_MS
    for (let isFirst = true; !signal.aborted; isFirst = false) {
      let readyAt: number | undefined
      const reason = await this.#runServer(() => {
        readyAt = performance.now()
        if (!isFirst) logger.info('serving pages again')
        else if (this.isListening) logger.info('serving pages', { url: this.url })
        endFirstAttempt()
      }).catch(reasonOf)
      if (signal.aborted) break

      if (readyAt !== undefined)
        pauseMs = Math.min(pauseMs, performance.now() - readyAt > STABLE_MS ? RESTART_MS : MAX_RESTART_MS)
      logger.error('the web pages are not served: the node restarts their server', { reason, inMs: pauseMs })
      endFirstAttempt()
      await wait(pauseMs, undefined, { signal }).catch(() => undefined)
      pauseMs = Math.min(2 * pauseMs, MAX_RETRY_MS)
    }
    endFirstAttempt()
  }

  /** Runs one process, and returns why it has ended. Rejects if it cannot be started. */
  async #runServer(onReady: () => void): Promise<string> {
    const { genesis, pages = requirePagesDirectory(), socketShare = 1 } = this.#options
    const settings = { ...this.#options.settings, listen: this.#listen }
    const server = new ServerProcess(await this.#launchProcess(pages), this.#ports)
    this.#server = server

    this.#sendValidators()
    this.#sendCertificate()
    if (this.#stopping.signal.aborted) server.stop(0)
    else server.send({ kind: 'start', version: LINK_VERSION, settings, pages, socketShare }, [genesis])

    if (await server.ready) onReady()
    const reason = await server.ended
    this.#server = undefined
    this.#report = undefined
    return reason
  }

  async #launchProcess(pages: string): Promise<ChildProcessWithoutNullStreams> {
    const { settings, program = programPath('web'), listForbiddenPaths, onConfinement } = this.#options
    const { child, confinement } = await startConfined({
      program,
      nodeOptions: [
        `--max-semi-space-size=${SERVER_SEMI_SPACE_MIB}`,
        `--max-old-space-size=${SERVER_OLD_SPACE_MIB}`,
      ],
      readable: [pages],
      // An authority's directory may name other hosts.
      outgoingPorts: settings.acme ? [443, Number(new URL(settings.acme.directory).port || 443)] : [],
      niceness: SERVER_NICENESS,
      secrets: (await listForbiddenPaths?.()) ?? [],
      previous: this.#confinement,
      signal: this.#stopping.signal,
    })
    if (!isDeepStrictEqual(confinement, this.#confinement)) await onConfinement?.(confinement)
    this.#confinement = confinement
    return child
  }

  #sendValidators(): void {
    const { hosts, checkpoint } = this.#validators
    this.#server?.send({ kind: 'validators', hosts }, checkpoint && [checkpoint])
  }

  #sendCertificate(): void {
    if (this.#certificate === undefined) return
    const { cert, key } = this.#certificate
    this.#server?.send({ kind: 'certificate', cert: cert.toString(), key: key.toString() })
  }

  #recordReport(report: WebReport): void {
    const { acme: hasAcme, address = '' } = this.#options.settings
    const acme = hasAcme && report.acme
    this.#report = report
    this.#port ||= report.port
    this.#refusedCount += report.refused
    this.#certificateFailures = acme?.failures
    this.#updateMetrics?.({ ...report, acme }, (acme?.served ?? this.#certificate)?.expiresAt)
    if (acme !== undefined)
      this.#note.save({
        served: acme.served,
        problem: acme.problem && sanitiseAcmeProblem(acme.problem, address),
      })
  }
}
