/**
 * Keeps the certificate of the pages, which comes from the operator's files or by ACME. A missing or unusable
 * certificate closes the pages, but never stops the node. The home's note `certificate` tells the operator.
 */
import { assert, Mutex, reasonOf } from '../../core/base/index.ts'
import { saveHomeNote } from '../home/notes.ts'
import type { PagesSettings } from '../home/pages-settings.ts'
import { type Clock, sleep } from '../system/time/clock.ts'
import { CertificateRenewal } from './acme/renewal.ts'
import { type CertificateLog, watchTlsCertificateFiles } from './certificate-watch.ts'
import { CERTIFICATE_CHECK_MS } from './limits.ts'
import type { ThreadLog, WebThreadOptions } from './thread-messages.ts'
import type {
  CertificateError,
  CertificateState,
  DatedCertificate,
  TlsCertificate,
} from './tls-certificate.ts'

export interface CertificateOptions extends Pick<WebThreadOptions, 'socketShare'> {
  readonly home: string
  readonly settings: PagesSettings
  /** How often the operator's files are checked. */
  readonly everyMs?: number
}

interface Dependencies {
  readonly clock: Clock
  readonly log: ThreadLog
  /** Serves a certificate from now on. */
  readonly use: (certificate: TlsCertificate) => void
  readonly signal?: AbortSignal
}

type ReportState = (state: CertificateState) => void

/**
 * Calls `use` with each certificate, until the signal aborts. Resolves after the first look at the disk, with
 * a function that returns the latest state. The settings must have `certificate` or `acme`.
 */
export function keepTlsCertificateCurrent(
  options: CertificateOptions,
  dependencies: Dependencies,
): Promise<() => CertificateState> {
  const { home, settings, socketShare } = options
  const { log, use, signal } = dependencies
  const saves = new Mutex()
  let latest: CertificateState = {}

  return new Promise((resolve) => {
    const reportState: ReportState = (state) => {
      const { current, problem } = state
      if (current !== undefined && current !== latest.current) use(current)
      latest = state

      const served = current && { beginsAt: current.beginsAt, expiresAt: current.expiresAt }
      void saves
        .runExclusive(() => saveHomeNote(home, 'certificate', { served, problem }))
        .catch((error) => log('warn', "cannot save the certificate's state", { reason: reasonOf(error) }))
        .then(() => resolve(() => latest))
    }

    const { acme, address } = settings
    if (acme === undefined) return void followTlsFiles(options, dependencies, reportState)

    assert(address !== undefined, 'settings with acme have an address')
    const renewal = new CertificateRenewal({ ...settings, home, address, acme, socketShare }, dependencies)
    void renewal.run(reportState, signal)
  })
}

/** Waits until the operator's files are usable, and then watches them. */
async function followTlsFiles(
  { home, settings, everyMs = CERTIFICATE_CHECK_MS }: CertificateOptions,
  { clock, log, signal }: Dependencies,
  reportState: ReportState,
): Promise<void> {
  let current: DatedCertificate | undefined
  const reportCertificate = (next: DatedCertificate): void => {
    current = next
    reportState({ current })
  }
  const reportRefusal = ({ code, detail }: CertificateError): void => {
    const message = current
      ? 'the new certificate of the pages cannot be used, the old one stays'
      : 'the pages have no usable certificate; the node goes on'
    log('error', message, { setting: `pages.${code}`, reason: detail })
    const advice = `correct the file in pages.${code}; the node takes it without a restart`
    reportState({ current, problem: { reason: detail, advice } })
  }
  const events: CertificateLog = {
    expiring: (expires) => log('warn', 'the certificate of the pages expires soon', { expires }),
    refused: reportRefusal,
    renewed: (expires) => log('info', 'the pages have a new certificate', { expires }),
  }

  let lastRefusal: string | undefined
  while (signal?.aborted !== true) {
    const result = await watchTlsCertificateFiles(home, settings, events, everyMs)
    if (result.ok) {
      const watched = result.value
      assert(watched !== undefined, 'settings without acme name a certificate, its key and an address')
      reportCertificate(watched.current)
      if (lastRefusal !== undefined) events.renewed(new Date(watched.current.expiresAt))
      watched.onRenewal(reportCertificate)
      return signal?.addEventListener('abort', watched.stop)
    }

    if (result.error.detail !== lastRefusal) reportRefusal(result.error)
    lastRefusal = result.error.detail
    await sleep(clock, everyMs, signal)
  }
}
