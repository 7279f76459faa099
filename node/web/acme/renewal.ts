/**
 * Gets the certificate of the pages by ACME, and renews it in the background. A failure is logged and
 * counted, and never thrown: the node goes on, with the old certificate if it has one.
 */
import { assert } from '../../../core/base/assert.ts'
import { reasonOf } from '../../../core/base/text.ts'
import type { HomeNotes } from '../../home/notes.ts'
import {
  type AcmeSettings,
  acmeListenAddressOf,
  hostnameOfUrl,
  type PagesSettings,
} from '../../home/pages-settings.ts'
import type { ClosedPort } from '../../system/http/closed-port.ts'
import { PortOpener } from '../../system/http/port-opener.ts'
import { PORT_RETRY_MS } from '../../system/limits.ts'
import type { WriteLog } from '../../system/log/levels.ts'
import { type Clock, sleep } from '../../system/time/clock.ts'
import { MAX_CHALLENGE_CONNECTIONS } from '../../web-link/limits.ts'
import { ACME_ADVICE, type Broker, type DatedCertificate } from '../../web-link/messages.ts'
import { startHttpListener, type WebListener } from '../listener.ts'
import { resolveListenAddress } from '../lookup.ts'
import { computeNextAttemptTime } from './backoff.ts'
import { createAcmeChallengeHandler } from './challenges.ts'
import { loadConnectionOptions } from './connection.ts'
import { AcmeError } from './error.ts'
import { MAX_HOURLY_FAILURES, MAX_SLEEP_MS, REISSUE_MS, RENEWAL_INFO_MS } from './limits.ts'
import { fetchSuggestedRenewalTime } from './renewal-info.ts'
import { AcmeStore, type FailedAttempt, type IssuedCertificate, parseIssuedTlsCertificate } from './store.ts'

export interface RenewalOptions extends PagesSettings {
  /** The share of the usual number of connections for which the process has files. Default: 1. */
  readonly socketShare?: number
  readonly address: string
  readonly acme: AcmeSettings
}

/** What a renewal reports after each change. */
export interface RenewalState extends Pick<HomeNotes['certificate'], 'problem'> {
  /** Has the port for challenges while it cannot be opened. */
  readonly closedPorts: readonly ClosedPort[]
  readonly current: DatedCertificate | undefined
  /** Number of failed attempts since the last success. */
  readonly failures: number
}

export class CertificateRenewal {
  readonly #broker: Broker
  readonly #options: RenewalOptions
  readonly #name: string
  readonly #store: AcmeStore
  readonly #clock: Clock
  readonly #log: WriteLog
  readonly #opener: PortOpener
  readonly #answers = new Map<string, string>()
  #challenges: WebListener | undefined
  #current: IssuedCertificate | undefined
  #failures: readonly FailedAttempt[] = []
  #failuresSinceStart = 0
  /** When to ask for the renewal time again, by the monotonic clock. */
  #askAt = 0
  #report = (_: RenewalState): void => undefined

  constructor(
    options: RenewalOptions,
    { clock, log, broker }: { readonly clock: Clock; readonly log: WriteLog; readonly broker: Broker },
  ) {
    this.#options = options
    this.#name = hostnameOfUrl(options.address)
    this.#store = new AcmeStore(this.#name, broker)
    this.#broker = broker
    this.#clock = clock
    this.#log = log
    this.#opener = new PortOpener({ clock, log })
  }

  /** Reports the stored certificate, each new one and each failure, until the signal aborts. */
  async run(report: (state: RenewalState) => void, signal?: AbortSignal): Promise<void> {
    this.#report = report
    this.#current = await this.#store.loadCertificate()
    await this.#startChallengeListener()
    await this.#loadFailuresIfDue()
    this.#reportState()
    if (this.#challenges === undefined) await this.#awaitPort(signal)

    while (signal?.aborted !== true) {
      await this.#refreshRenewalTime()
      const leftMs = this.#computeNextOrderTime() - this.#clock.now()
      // Sleep in short steps, because the wall clock can jump.
      if (leftMs > 0) await sleep(this.#clock, Math.min(leftMs, MAX_SLEEP_MS), signal)
      else await this.#renewCertificate().catch((error: unknown) => this.#recordFailure(error))
    }

    await this.#opener.stop()
    await this.#challenges?.close()
  }

  /** Waits for the port, because an order without it would fail and delay the next one. */
  async #awaitPort(signal: AbortSignal | undefined): Promise<void> {
    while (this.#opener.listClosedPorts().length > 0 && signal?.aborted !== true)
      await sleep(this.#clock, PORT_RETRY_MS, signal)
    this.#reportState()
  }

  #reportState(): void {
    const lastFailure = this.#failures.at(-1)
    this.#report({
      closedPorts: this.#opener.listClosedPorts(),
      current: this.#current,
      problem: lastFailure && toCertificateProblem(lastFailure),
      failures: Math.max(this.#failures.length, this.#failuresSinceStart),
    })
  }

  /** Loads the failures before the last start, which count only while a certificate is due. */
  async #loadFailuresIfDue(): Promise<void> {
    if (!this.#isRenewalDue() || this.#failures.length > 0) return

    this.#failures = await this.#store.loadFailures()
    const lastFailure = this.#failures.at(-1)
    const mustWait = this.#computeNextOrderTime() > this.#clock.now()
    if (lastFailure !== undefined && mustWait) this.#logFailure(lastFailure)
  }

  /** Brings the renewal forward if the authority asks for that, as it does for a revoked certificate. */
  async #refreshRenewalTime(): Promise<void> {
    const current = this.#current
    if (current === undefined || this.#isRenewalDue() || this.#clock.monotonic() < this.#askAt) return
    this.#askAt = this.#clock.monotonic() + RENEWAL_INFO_MS

    const connection = await loadConnectionOptions(this.#broker).catch(() => undefined)
    if (connection === undefined) return
    const renewAt = await fetchSuggestedRenewalTime(this.#options.acme.directory, current.cert, connection)
    if (renewAt === undefined || renewAt >= current.renewAt) return

    this.#current = { ...current, renewAt }
    this.#log('info', 'the authority asks for an earlier renewal', { renews: new Date(renewAt) })
    await this.#loadFailuresIfDue()
    this.#reportState()
  }

  #isRenewalDue(): boolean {
    return this.#current === undefined || this.#current.renewAt <= this.#clock.now()
  }

  #computeNextOrderTime(): number {
    const allowedAt = computeNextAttemptTime(this.#failures, this.#failuresSinceStart, this.#clock.now())
    return Math.max(this.#current?.renewAt ?? 0, allowedAt)
  }

  async #renewCertificate(): Promise<void> {
    // Record the attempt first, so that it counts even if the node dies during it.
    await this.#store.saveFailures([...this.#failures, { at: this.#clock.now(), pauseMs: 0 }])

    const issued = await this.#fetchNewCertificate()
    this.#current = issued
    // An authority that wants every certificate renewed at once must not cause a loop.
    this.#askAt = this.#clock.monotonic() + RENEWAL_INFO_MS
    await this.#store.saveCertificate(issued)
    if (this.#isRenewalDue())
      throw new AcmeError('the new certificate seems old', ACME_ADVICE.clock, REISSUE_MS)

    await this.#store.saveFailures([])
    this.#failures = []
    this.#failuresSinceStart = 0

    this.#reportState()
    const times = { expires: new Date(issued.expiresAt), renews: new Date(issued.renewAt) }
    this.#log('info', 'the pages have a new certificate', times)
  }

  async #fetchNewCertificate(): Promise<IssuedCertificate> {
    const connection = await loadConnectionOptions(this.#broker)

    // The library is large, and a node needs it once in many weeks.
    const { orderTlsCertificate } = await import('./order.ts')
    const pem = await orderTlsCertificate({
      acme: this.#options.acme,
      name: this.#name,
      store: this.#store,
      now: this.#clock.now(),
      connection,
      answers: this.#answers,
    })

    const issued = parseIssuedTlsCertificate(this.#name, pem)
    if (issued !== undefined) return issued
    throw new AcmeError(
      'the authority sent no certificate for this name and key',
      ACME_ADVICE.report,
      REISSUE_MS,
    )
  }

  async #startChallengeListener(): Promise<void> {
    const address = acmeListenAddressOf(this.#options)
    assert(address !== undefined, 'settings with acme have an address for challenges')
    const handler = createAcmeChallengeHandler(this.#options.address, this.#answers)
    const maxConnections = Math.ceil((this.#options.socketShare ?? 1) * MAX_CHALLENGE_CONNECTIONS)

    await this.#opener.open('pages.acme.listen', address, async () => {
      const listen = await resolveListenAddress(this.#broker, address)
      this.#challenges = await startHttpListener(listen, undefined, handler, { maxConnections })
    })
  }

  async #recordFailure(error: unknown): Promise<void> {
    const { message, advice, pauseMs } =
      error instanceof AcmeError ? error : new AcmeError(reasonOf(error), ACME_ADVICE.file)
    const failure = { at: this.#clock.now(), pauseMs, reason: message, advice }
    this.#failures = [...this.#failures, failure].slice(-MAX_HOURLY_FAILURES)
    this.#failuresSinceStart++

    // If the folder cannot be written, the next attempt fails before it asks the authority.
    await this.#store.saveFailures(this.#failures).catch(() => undefined)
    this.#reportState()
    this.#logFailure(failure)
  }

  #logFailure(failure: FailedAttempt): void {
    const fields: Record<string, unknown> = {
      ...toCertificateProblem(failure),
      nextAttempt: new Date(this.#computeNextOrderTime()),
    }
    if (this.#current !== undefined) fields.expires = new Date(this.#current.expiresAt)
    this.#log('error', 'getting a certificate for the pages failed', fields)
  }
}

function toCertificateProblem({ reason, advice }: FailedAttempt): NonNullable<RenewalState['problem']> {
  return {
    reason: reason ?? 'the node stopped during the attempt',
    advice: advice ?? ACME_ADVICE.stopped,
  }
}
