/**
 * Keeps the certificate of the pages, which comes from the operator's files or by ACME. A missing or unusable
 * certificate closes the pages, but never stops the node. The home's note `certificate` tells the operator.
 */
import { Mutex, reasonOf } from '../../core/base/index.ts'
import { saveNote } from '../home/notes.ts'
import { type Clock, sleep } from '../system/time/clock.ts'
import { CertificateRenewal } from './acme/renewal.ts'
import { type CertificateLog, watchCertificate } from './certificate-watch.ts'
import { CERTIFICATE_LOOK_MS } from './limits.ts'
import type { PagesSettings } from './settings.ts'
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

type Report = (state: CertificateState) => void

/**
 * Calls `use` with each certificate, until the signal aborts. Resolves after the first look at the disk, with
 * a function that returns the latest state. The settings must have `certificate` or `acme`.
 */
export function keepCertificate(
  options: CertificateOptions,
  dependencies: Dependencies,
): Promise<() => CertificateState> {
  const { home, settings, socketShare } = options
  const { log, use, signal } = dependencies
  const saves = new Mutex()
  let latest: CertificateState = {}
  return new Promise((resolve) => {
    const report: Report = (state) => {
      const { current, problem } = state
      if (current !== undefined && current !== latest.current) use(current)
      latest = state
      const served = current && { beginsAt: current.beginsAt, expiresAt: current.expiresAt }
      void saves
        .runExclusive(() => saveNote(home, 'certificate', { served, problem }))
        .catch((error) => log('warn', "cannot save the certificate's state", { reason: reasonOf(error) }))
        .then(() => resolve(() => latest))
    }
    const { acme, address } = settings
    if (acme === undefined) void followFiles(options, dependencies, report)
    else
      void new CertificateRenewal(
        { ...settings, home, address: address!, acme, socketShare },
        dependencies,
      ).run(report, signal)
  })
}

/** Waits until the operator's files are usable, and then watches them. */
async function followFiles(
  { home, settings, everyMs = CERTIFICATE_LOOK_MS }: CertificateOptions,
  { clock, log, signal }: Dependencies,
  report: Report,
): Promise<void> {
  let current: DatedCertificate | undefined
  const refused = ({ code, detail }: CertificateError): void => {
    const message = current
      ? 'the new certificate of the pages cannot be used, the old one stays'
      : 'the pages have no usable certificate; the node goes on'
    log('error', message, { setting: `pages.${code}`, reason: detail })
    const advice = `correct the file in pages.${code}; the node takes it without a restart`
    report({ current, problem: { reason: detail, advice } })
  }
  const take = (next: DatedCertificate): void => {
    current = next
    report({ current })
  }
  const events: CertificateLog = {
    expiring: (expires) => log('warn', 'the certificate of the pages expires soon', { expires }),
    refused,
    renewed: (expires) => log('info', 'the pages have a new certificate', { expires }),
  }
  for (let reason: string | undefined; signal?.aborted !== true; await sleep(clock, everyMs, signal)) {
    const kept = await watchCertificate(home, settings, events, everyMs)
    if (kept.ok) {
      const watch = kept.value!
      take(watch.current)
      if (reason !== undefined) events.renewed(new Date(watch.current.expiresAt))
      watch.onRenewal(take)
      return signal?.addEventListener('abort', watch.stop)
    }
    if (kept.error.detail !== reason) refused(kept.error)
    reason = kept.error.detail
  }
}
