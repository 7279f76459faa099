/**
 * Follows the operator's own certificate for the pages. A missing or unusable certificate closes the pages, but
 * never stops the node. The home's note `certificate` tells the operator.
 */
import { assert } from '../../core/base/assert.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { reasonOf } from '../../core/base/text.ts'
import { type HomeNotes, saveHomeNote } from '../home/notes.ts'
import type { PagesSettings } from '../home/pages-settings.ts'
import type { WriteLog } from '../system/log/levels.ts'
import { type Clock, sleep } from '../system/time/clock.ts'
import type { DatedCertificate } from '../web-link/messages.ts'
import { type CertificateLog, watchTlsCertificateFiles } from './certificate-watch.ts'
import { CERTIFICATE_CHECK_MS } from './limits.ts'
import type { CertificateError } from './tls-certificate.ts'

type Note = HomeNotes['certificate']

export interface CertificateNote {
  /** Saves the note in the background, if it has changed. Only the newest note waits for the disk. */
  readonly save: (note: Note) => void
  /** Waits for the running write. */
  readonly flush: () => Promise<void>
}

export function createCertificateNote(home: string, log: WriteLog): CertificateNote {
  const saves = new Mutex()
  let latest: Note | undefined
  let isQueued = false

  const write = async (): Promise<void> => {
    isQueued = false
    if (latest !== undefined) await saveHomeNote(home, 'certificate', latest)
  }
  return {
    flush: () => saves.waitForUnlock(),
    save: (note) => {
      if (JSON.stringify(note) === JSON.stringify(latest)) return
      latest = note
      if (isQueued) return
      isQueued = true
      saves
        .runExclusive(write)
        .catch((error) => log('warn', "cannot save the certificate's state", { reason: reasonOf(error) }))
    },
  }
}

export interface CertificateOptions {
  readonly home: string
  readonly settings: PagesSettings
  /** How often the operator's files are checked. */
  readonly everyMs?: number
}

interface Dependencies {
  readonly clock: Clock
  readonly log: WriteLog
  readonly saveNote: CertificateNote['save']
  /** Serves a certificate from now on. */
  readonly use: (certificate: DatedCertificate) => void
  readonly signal?: AbortSignal
}

/** Calls `use` with each certificate, until the signal aborts. Resolves after the first look at the disk. */
export function followOwnCertificate(options: CertificateOptions, dependencies: Dependencies): Promise<void> {
  return new Promise((resolve) => {
    const saveNote = (note: Note): void => {
      dependencies.saveNote(note)
      resolve()
    }
    void followTlsFiles(options, { ...dependencies, saveNote }).then(resolve)
  })
}

/** Waits until the operator's files are usable, and then watches them. */
async function followTlsFiles(
  { home, settings, everyMs = CERTIFICATE_CHECK_MS }: CertificateOptions,
  { clock, log, saveNote, use, signal }: Dependencies,
): Promise<void> {
  let served: Note['served']
  const reportCertificate = (next: DatedCertificate): void => {
    served = { beginsAt: next.beginsAt, expiresAt: next.expiresAt }
    use(next)
    saveNote({ served })
  }
  const reportRefusal = ({ code, detail }: CertificateError): void => {
    const message = served
      ? 'the new certificate of the pages cannot be used, the old one stays'
      : 'the pages have no usable certificate; the node goes on'
    log('error', message, { setting: `pages.${code}`, reason: detail })
    const advice = `correct the file in pages.${code}; the node takes it without a restart`
    saveNote({ served, problem: { reason: detail, advice } })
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
      assert(watched !== undefined, 'the settings name a certificate, its key and an address')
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
