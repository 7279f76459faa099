/**
 * Serves the pages' static files, which are compressed only once. A file's content is not sent if the
 * browser already has it cached.
 */

import { gzipSync } from 'node:zlib'
import type { HttpCall } from './connections/call.ts'
import type { SiteFile } from './files.ts'

/** The files that another site needs before it can ask this node: the widget's scripts, and what it trusts. */
const OPEN_FILES = /^(?:widget.*\.js|genesis\.json|checkpoint\.json)$/

/** A file with its `gzip` content, which is sent if the file or the client lacks Brotli. */
export interface ReadyFile extends SiteFile {
  readonly gzip?: Uint8Array | undefined
}

/** Gives each file a `gzip` content, which is made when a client first needs it. */
export function prepareStaticFiles(files: ReadonlyMap<string, SiteFile>): ReadonlyMap<string, ReadyFile> {
  return new Map([...files].map(([name, file]) => [name, prepareStaticFile(file)]))
}

function prepareStaticFile(file: SiteFile): ReadyFile {
  const isOpenToOtherSites = OPEN_FILES.test(file.name)
  const headers = isOpenToOtherSites ? { ...file.headers, 'access-control-allow-origin': '*' } : file.headers

  let compressed: Uint8Array | undefined
  return {
    ...file,
    headers,
    get gzip() {
      compressed ??= gzipSync(file.content, { level: 9 })
      return compressed.length < file.content.length ? compressed : undefined
    },
  }
}

/** Answers a request for a file. */
export function sendFile(file: ReadyFile, call: HttpCall, status = 200): void {
  const { etag, brotli } = file
  const headers = { ...file.headers, etag, vary: 'accept-encoding' }
  if (status === 200 && matchesEtag(call.headers['if-none-match'], etag)) return void call.send(304, headers)

  const encodings = parseAcceptEncoding(call.headers['accept-encoding'])
  if (brotli !== undefined && encodings.has('br'))
    return void call.send(status, { ...headers, 'content-encoding': 'br' }, brotli)

  const gzip = encodings.has('gzip') ? file.gzip : undefined
  if (gzip !== undefined) call.send(status, { ...headers, 'content-encoding': 'gzip' }, gzip)
  else call.send(status, headers, file.content)
}

/** Whether the `If-None-Match` header shows that the client has this content cached (RFC 9110, 13.1.2). */
function matchesEtag(header: string | undefined, etag: string): boolean {
  const tags = (header ?? '').split(',').map((tag) => tag.trim())
  return tags.some((tag) => tag === '*' || tag.replace(/^W\//, '') === etag.replace(/^W\//, ''))
}

/** Returns the encodings that a client accepts. Quality 0 means refused (RFC 9110, 12.5.3). */
function parseAcceptEncoding(header: string | undefined): ReadonlySet<string> {
  const entries = (header ?? '').toLowerCase().split(',')
  const accepted = entries.filter((entry) => !/;\s*q=0(?:\.0*)?\s*$/.test(entry))
  return new Set(accepted.map((entry) => entry.split(';')[0]!.trim()))
}
