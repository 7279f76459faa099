/** Uses a renewed certificate without a restart, and warns before an old one expires. */
import { stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import { type Certificate, readCertificate } from './certificate.ts'
import { WebError } from './error.ts'
import { CERTIFICATE_LOOK_MS, CERTIFICATE_WARNING_MS } from './limits.ts'
import type { Level } from './messages.ts'
import type { PagesSettings } from './settings.ts'

/** The certificate in use. */
export interface KeptCertificate {
  readonly current: Certificate
  /** Calls back with each new certificate. */
  onRenewal(use: (certificate: Certificate) => void): void
  /** Looks at the files no more. */
  stop(): void
}

type Log = (level: Level, message: string, fields: Readonly<Record<string, unknown>>) => void

/**
 * Reads the certificate, and reads it again whenever its files change. Undefined if the settings name none;
 * throws a `WebError` if it cannot be used.
 */
export async function keepCertificate(
  directory: string,
  settings: PagesSettings,
  log: Log,
  everyMs: number = CERTIFICATE_LOOK_MS,
): Promise<KeptCertificate | undefined> {
  const read = await readCertificate(directory, settings)
  if (!read.ok) throw new WebError('settings-invalid', `pages.${read.error.code}: ${read.error.detail}`)
  if (read.value === undefined) return undefined
  let current = read.value
  let use = (_: Certificate): void => undefined
  const files = [settings.certificate!, settings.key!].map((file) => resolve(directory, file))
  const changedAt = async (): Promise<string> =>
    (await Promise.all(files.map(async (file) => (await stat(file)).mtimeMs))).join()
  let known = await changedAt()
  let seen = known
  let warnedAt = 0
  const look = async (): Promise<void> => {
    const now = Date.now()
    const isLate = current.expiresAt < now + CERTIFICATE_WARNING_MS
    if (isLate && now > warnedAt + CERTIFICATE_WARNING_MS / 14) {
      warnedAt = now
      log('warn', 'the certificate of the pages expires soon', { expires: new Date(current.expiresAt) })
    }
    // Files may be missing or incomplete while they are replaced, so wait until nothing changes between two
    // looks.
    const latest = await changedAt().catch(() => known)
    const isWritten = latest === seen
    seen = latest
    if (latest === known || !isWritten) return
    known = latest
    const next = await readCertificate(directory, settings)
    if (!next.ok) {
      const { code, detail } = next.error
      log('error', 'the new certificate of the pages cannot be used, the old one stays', {
        setting: `pages.${code}`,
        reason: detail,
      })
    } else if (next.value !== undefined) {
      current = next.value
      use(current)
      log('info', 'the pages have a new certificate', { expires: new Date(current.expiresAt) })
    }
  }
  void look()
  const timer = setInterval(() => void look(), everyMs)
  return {
    get current() {
      return current
    },
    onRenewal: (next) => {
      use = next
    },
    stop: () => clearInterval(timer),
  }
}
