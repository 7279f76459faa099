/** Switches to a renewed TLS certificate without a restart, and warns before a certificate expires. */
import { stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import { ok, type Result } from '../../core/base/result.ts'
import type { DatedCertificate } from '../web-link/messages.ts'
import { CERTIFICATE_CHECK_MS, CERTIFICATE_WARNING_MS } from './limits.ts'
import { type CertificateError, type CertificateSettings, readTlsCertificate } from './tls-certificate.ts'

const DAY_MS = 24 * 3_600_000

/** A TLS certificate that is reloaded when its files change. */
export interface WatchedCertificate {
  readonly current: DatedCertificate
  /** Calls back with each new certificate. */
  onRenewal(listener: (certificate: DatedCertificate) => void): void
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
export async function watchTlsCertificateFiles(
  directory: string,
  settings: CertificateSettings,
  log: CertificateLog,
  everyMs: number = CERTIFICATE_CHECK_MS,
): Promise<Result<WatchedCertificate | undefined, CertificateError>> {
  const first = await readTlsCertificate(directory, settings)
  if (!first.ok) return first
  if (first.value === undefined) return ok(undefined)
  let current = first.value
  let renewalListener = (_: DatedCertificate): void => undefined

  let warnedAt = 0
  const warnIfExpiring = (): void => {
    const now = Date.now()
    const isExpiring = current.expiresAt < now + CERTIFICATE_WARNING_MS
    if (!isExpiring || now <= warnedAt + DAY_MS) return
    warnedAt = now
    log.expiring(new Date(current.expiresAt))
  }

  // The modification times of the files: those in use, those at the last check, and those last refused.
  let usedTimes = await readModificationTimes(directory, settings).catch(() => '')
  let seenTimes = usedTimes
  let refusedTimes: string | undefined
  const reloadIfChanged = async (): Promise<void> => {
    // Files might be missing or incomplete while they are being replaced, so wait until two checks in a row
    // find the same modification times.
    const times = await readModificationTimes(directory, settings).catch(() => usedTimes)
    const isSettled = times === seenTimes
    seenTimes = times
    if (times === usedTimes || !isSettled) return

    const next = await readTlsCertificate(directory, settings)
    if (!next.ok) {
      // The next check tries again, because the files may become readable or valid without being modified.
      if (times !== refusedTimes) log.refused(next.error)
      refusedTimes = times
      return
    }
    if (next.value === undefined || times === usedTimes) return

    usedTimes = times
    current = next.value
    renewalListener(current)
    log.renewed(new Date(current.expiresAt))
  }

  const checkFiles = (): void => {
    warnIfExpiring()
    void reloadIfChanged()
  }
  checkFiles()
  const timer = setInterval(checkFiles, everyMs).unref()

  return ok({
    get current() {
      return current
    },
    onRenewal: (listener) => {
      renewalListener = listener
    },
    stop: () => clearInterval(timer),
  })
}

/** Returns the times of the certificate's file and the key's file as one text, which is only compared. */
async function readModificationTimes(
  directory: string,
  { certificate, key }: CertificateSettings,
): Promise<string> {
  const files = [certificate, key].filter((file) => file !== undefined)
  const stats = await Promise.all(files.map((file) => stat(resolve(directory, file))))
  return stats.map(({ mtimeMs }) => mtimeMs).join()
}
