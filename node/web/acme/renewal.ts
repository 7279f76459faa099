/**
 * Gets the certificate of the pages by ACME, and renews it in the background. A failure is logged and
 * counted, and never thrown: the node goes on, with the old certificate if it has one.
 */
import { assert, reasonOf } from '../../../core/base/index.ts'
import {
  type AcmeSettings,
  acmeListenAddressOf,
  hostnameOfUrl,
  type PagesSettings,
} from '../../home/pages-settings.ts'
import { type Clock, sleep } from '../../system/time/clock.ts'
import { CERTIFICATE_CHECK_MS, MAX_CHALLENGE_CONNECTIONS, PORT_RETRY_MS } from '../limits.ts'
import { startHttpListener, type WebListener } from '../listener.ts'
import { PortOpener } from '../port-opener.ts'
import type { ThreadLog, WebThreadOptions } from '../thread-messages.ts'
import { type CertificateState, loadAcmeRootCertificates } from '../tls-certificate.ts'
import { computeNextAttemptTime } from './backoff.ts'
import { createAcmeChallengeHandler } from './challenges.ts'
import { AcmeError } from './error.ts'
import { MAX_HOURLY_FAILURES, REISSUE_MS, RENEWAL_INFO_MS } from './limits.ts'
import { fetchSuggestedRenewalTime } from './renewal-info.ts'
import { AcmeStore, type FailedAttempt, type IssuedCertificate, parseIssuedTlsCertificate } from './store.ts'

export interface RenewalOptions extends PagesSettings, Pick<WebThreadOptions, 'socketShare'> {
  readonly home: string
  readonly address: string
  readonly acme: AcmeSettings
}

export class CertificateRenewal {
  readonly #options: RenewalOptions
  readonly #name: string
  readonly #store: AcmeStore
  readonly #clock: Clock
  readonly #log: ThreadLog
  readonly #opener: PortOpener
  readonly #answers = new Map<string, string>()
  #challenges: WebListener | undefined
  #current: IssuedCertificate | undefined
  #failures: readonly FailedAttempt[] = []
  #failuresSinceStart = 0
  /** When to ask for the renewal time again, by the monotonic clock. */
  #askAt = 0
  #report = (_: CertificateState): void => undefined

  constructor(options: RenewalOptions, { clock, log }: { readonly clock: Clock; readonly log: ThreadLog }) {
    this.#options = options
    this.#name = hostnameOfUrl(options.address)
    this.#store = new AcmeStore(options.home, this.#name, options.acme)
    this.#clock = clock
    this.#log = log
    this.#opener = new PortOpener({ clock, log })
  }

  /** Reports the stored certificate, each new one and each failure, until the signal aborts. */
  async run(report: (state: CertificateState) => void, signal?: AbortSignal): Promise<void> {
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
      if (leftMs > 0) await sleep(this.#clock, Math.min(leftMs, CERTIFICATE_CHECK_MS), signal)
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

    const { home, acme } = this.#options
    const roots = await loadAcmeRootCertificates(home, acme)
    if (!roots.ok) return
    const renewAt = await fetchSuggestedRenewalTime(acme.directory, current.cert, roots.value)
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
      throw new AcmeError('the new certificate seems old', 'set the clock of this machine by NTP', REISSUE_MS)

    await this.#store.saveFailures([])
    this.#failures = []
    this.#failuresSinceStart = 0

    this.#reportState()
    const times = { expires: new Date(issued.expiresAt), renews: new Date(issued.renewAt) }
    this.#log('info', 'the pages have a new certificate', times)
  }

  async #fetchNewCertificate(): Promise<IssuedCertificate> {
    const { home, acme } = this.#options
    const roots = await loadAcmeRootCertificates(home, acme)
    if (!roots.ok) throw new AcmeError(roots.error.detail, 'correct pages.acme.trust')

    // The library is large, and a node needs it once in many weeks.
    const { orderTlsCertificate } = await import('./order.ts')
    const pem = await orderTlsCertificate({
      acme,
      name: this.#name,
      store: this.#store,
      now: this.#clock.now(),
      roots: roots.value,
      answers: this.#answers,
    })

    const issued = parseIssuedTlsCertificate(this.#name, pem)
    if (issued !== undefined) return issued
    throw new AcmeError(
      'the authority sent no certificate for this name and key',
      'report this to the authority',
      REISSUE_MS,
    )
  }

  async #startChallengeListener(): Promise<void> {
    const address = acmeListenAddressOf(this.#options)
    assert(address !== undefined, 'settings with acme have an address for challenges')
    const handler = createAcmeChallengeHandler(this.#options.address, this.#answers)
    const maxConnections = Math.ceil((this.#options.socketShare ?? 1) * MAX_CHALLENGE_CONNECTIONS)

    await this.#opener.open('pages.acme.listen', address, async () => {
      this.#challenges = await startHttpListener(address, undefined, handler, { maxConnections })
    })
  }

  async #recordFailure(error: unknown): Promise<void> {
    const { message, advice, pauseMs } =
      error instanceof AcmeError
        ? error
        : new AcmeError(reasonOf(error), "check that the node's user can use this file")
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

function toCertificateProblem({ reason, advice }: FailedAttempt): NonNullable<CertificateState['problem']> {
  return {
    reason: reason ?? 'the node stopped during the attempt',
    advice: advice ?? 'wait for the next one',
  }
}
