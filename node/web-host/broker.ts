/**
 * Gives the web server the few things that it needs of the home and the machine. The server names a thing, and
 * never a path. The node stores the entries of the ACME store without reading them.
 */
import { lookup } from 'node:dns/promises'
import { readdir, readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { getCACertificates } from 'node:tls'
import { domainToASCII } from 'node:url'
import { utf8 } from '../../core/base/bytes.ts'
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { TRANSLATIONS_BYTES_MAX } from '../../core/election/limits.ts'
import { createPrivateDirectory } from '../../storage/files.ts'
import type { HomeNotes } from '../home/notes.ts'
import { type AcmeSettings, hostnameOfUrl, type PagesSettings } from '../home/pages-settings.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import { MAX_TEXT_LENGTH } from '../web-link/limits.ts'
import { ACME_ADVICE, type Broker } from '../web-link/messages.ts'
import { BROKER_PAUSE_MS, MAX_ENTRY_BYTES, SAVE_RATE } from './limits.ts'
import { loadAcmeRootCertificates } from './tls-certificate.ts'

const NO_BYTES = new Uint8Array()

/** Creates the broker of a home. Its requests must have passed `parseServerMessage`. */
export function createBroker(home: string, { listen, acme, address }: PagesSettings): Broker {
  const listenHost = domainToASCII(requireListenAddress(listen).host)
  const saves = new RateLimiter(SAVE_RATE)

  return async (request, body = NO_BYTES) => {
    await wait(BROKER_PAUSE_MS)

    if (request.kind === 'translations') {
      const names = await readdir(join(home, 'translations')).catch(() => [])
      return utf8(names.flatMap((name) => /^[0-9a-f]{64}(?=\.json$)/.exec(name) ?? []).join(' '))
    }

    if (request.kind === 'translation') {
      const content = await readSmallFile(
        join(home, 'translations', `${request.hash}.json`),
        TRANSLATIONS_BYTES_MAX,
      )
      // The hash keeps a link in that folder from revealing another file.
      return sha256Hex(content) === request.hash ? content : NO_BYTES
    }

    if (request.kind === 'lookup' && (acme !== undefined || request.host === listenHost))
      return utf8(JSON.stringify(await lookup(request.host, { all: true })))

    if (request.kind === 'lookup' || acme === undefined || address === undefined)
      throw new Error('pages.acme is not set')
    if (request.kind === 'roots') return loadRoots(home, acme)

    const folder = acmeFolderOf(home, address, acme)
    const path = join(folder, request.entry)
    if (request.kind === 'load') return readSmallFile(path, MAX_ENTRY_BYTES)

    if (body.length > MAX_ENTRY_BYTES) throw new Error(`${path} cannot have ${body.length} bytes`)
    if (!saves.consume('', 1, performance.now())) throw new Error(`${path} is written too often`)
    await createPrivateDirectory(folder)
    await (body.length === 0 ? rm(path, { force: true }) : replaceFileAtomically(path, body, 0o600))
    return NO_BYTES
  }
}

/** Each name and authority have their own folder, so a change of either brings a new certificate. */
export function acmeFolderOf(home: string, address: string, { directory }: AcmeSettings): string {
  return join(home, 'acme', `${hostnameOfUrl(address)}-${sha256Hex(directory).slice(0, 8)}`)
}

/** Makes a problem that the server has reported fit to show: the reason is one line, and the advice is ours. */
export function sanitiseAcmeProblem(
  { reason, advice }: { readonly reason: string; readonly advice?: string | undefined },
  address: string,
): NonNullable<HomeNotes['certificate']['problem']> {
  const known = Object.values(ACME_ADVICE).map((text) => text.replace('NAME', hostnameOfUrl(address)))
  return {
    reason: toLogText(reason),
    advice: known.find((text) => text === advice) ?? "see the node's log",
  }
}

/** Cuts a text of the server, and removes its line breaks and control characters. */
export function toLogText(text: string): string {
  return text
    .slice(0, MAX_TEXT_LENGTH)
    .replace(/[\p{C}\s]+/gu, ' ')
    .trim()
}

/** Without `acme.trust`, returns the roots that the node's options and environment choose. */
async function loadRoots(home: string, acme: AcmeSettings): Promise<Uint8Array> {
  const roots = await loadAcmeRootCertificates(home, acme)
  if (!roots.ok) throw new Error(roots.error.detail)
  if (roots.value !== undefined) return roots.value

  const usual = getCACertificates('default')
  // If Node.js uses OpenSSL's store, it lists only the extra certificates.
  const usesOpenSsl = usual.length === getCACertificates('extra').length
  return utf8([...usual, ...(usesOpenSsl ? getCACertificates('system') : [])].join('\n'))
}

/** Returns no bytes unless the path leads to a regular file that can be read and is small enough. */
async function readSmallFile(path: string, maxBytes: number): Promise<Uint8Array> {
  try {
    const stats = await stat(path)
    return stats.isFile() && stats.size <= maxBytes ? await readFile(path) : NO_BYTES
  } catch {
    return NO_BYTES
  }
}
