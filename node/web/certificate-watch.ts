/** Switches to a renewed TLS certificate without a restart, and warns before a certificate expires. */
import { stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import { ok, type Result } from '../../core/base/index.ts'
import { CERTIFICATE_LOOK_MS, CERTIFICATE_WARNING_MS } from './limits.ts'
import {
  type CertificateError,
  type CertificateSettings,
  type DatedCertificate,
  readCertificate,
} from './tls-certificate.ts'

/** A TLS certificate that is reloaded when its files change. */
export interface WatchedCertificate {
  readonly current: DatedCertificate
  /** Calls back with each new certificate. */
  onRenewal(use: (certificate: DatedCertificate) => void): void
  /** Stops watching the files. */
  stop(): void
}

/** The callbacks that a server uses to log events about its TLS certificate. */
export interface CertificateLog {
  /** Called once a day while the certificate is about to expire. */
  expiring(expires: Date): void
  /**
   * Called once if the certificate's files have changed and are now unusable. The old certificate stays in
   * use.
   */
  refused(fault: CertificateError): void
  renewed(expires: Date): void
}

/**
 * Reads the certificate, and reads it again when its files change. The result is undefined if the settings
 * name no certificate.
 */
export async function watchCertificate(
  directory: string,
  settings: CertificateSettings,
  log: CertificateLog,
  everyMs: number = CERTIFICATE_LOOK_MS,
): Promise<Result<WatchedCertificate | undefined, CertificateError>> {
  const read = await readCertificate(directory, settings)
  if (!read.ok) return read
  if (read.value === undefined) return ok(undefined)
  let current = read.value
  let use = (_: DatedCertificate): void => undefined
  const files = [settings.certificate!, settings.key!].map((file) => resolve(directory, file))
  const changedAt = async (): Promise<string> =>
    (await Promise.all(files.map(async (file) => (await stat(file)).mtimeMs))).join()
  let used = await changedAt().catch(() => '')
  let seen = used
  let refused: string | undefined
  let warnedAt = 0
  const look = async (): Promise<void> => {
    const now = Date.now()
    const isLate = current.expiresAt < now + CERTIFICATE_WARNING_MS
    if (isLate && now > warnedAt + CERTIFICATE_WARNING_MS / 14) {
      warnedAt = now
      log.expiring(new Date(current.expiresAt))
    }
    // Files might be missing or incomplete while they are being replaced, so wait until two checks in a row
    // find the same modification times.
    const latest = await changedAt().catch(() => used)
    const isWritten = latest === seen
    seen = latest
    if (latest === used || !isWritten) return
    const next = await readCertificate(directory, settings)
    if (!next.ok) {
      // The next check tries again, because the files may become readable or valid without being modified.
      if (latest !== refused) log.refused(next.error)
      refused = latest
    } else if (next.value !== undefined && latest !== used) {
      used = latest
      current = next.value
      use(current)
      log.renewed(new Date(current.expiresAt))
    }
  }
  void look()
  const timer = setInterval(() => void look(), everyMs).unref()
  return ok({
    get current() {
      return current
    },
    onRenewal: (next) => {
      use = next
    },
    stop: () => clearInterval(timer),
  })
}
