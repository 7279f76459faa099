/**
 * Serves the pages' static files, which are compressed only once. A file's content is not sent if the
 * browser already has it cached.
 */

import { gzipSync } from 'node:zlib'
import { CHECKPOINT_FILE } from '../../client/site.ts'
import type { HttpCall } from './connections/call.ts'
import { GENESIS_FILE, type SiteFile } from './files.ts'

/** The files that a client on another site needs before it can ask this node. */
const OPEN_FILES: readonly string[] = [GENESIS_FILE, CHECKPOINT_FILE]

/** A file with its `gzip` content, which is sent if the file or the client lacks Brotli. */
export interface ReadyFile extends SiteFile {
  readonly gzip?: Uint8Array | undefined
}

/** Gives each file a `gzip` content, which is made when a client first needs it. */
export function readyFiles(files: ReadonlyMap<string, SiteFile>): ReadonlyMap<string, ReadyFile> {
  const ready = (file: SiteFile): ReadyFile => {
    let compressed: Uint8Array | undefined
    return {
      ...file,
      ...(OPEN_FILES.includes(file.name) && {
        headers: { ...file.headers, 'access-control-allow-origin': '*' },
      }),
      get gzip() {
        compressed ??= gzipSync(file.content, { level: 9 })
        return compressed.length < file.content.length ? compressed : undefined
      },
    }
  }
  return new Map([...files].map(([name, file]) => [name, ready(file)]))
}

/** Answers a request for a file. */
export function sendFile(file: ReadyFile, call: HttpCall, status = 200): void {
  const { etag, headers } = file
  const common = { ...headers, etag, vary: 'accept-encoding' }
  if (status === 200 && isKnown(call.headers['if-none-match'], etag)) return void call.send(304, common)
  const taken = encodingsOf(call.headers['accept-encoding'])
  const [encoding, content] =
    (file.brotli && taken.has('br') && (['br', file.brotli] as const)) ||
    (taken.has('gzip') && file.gzip && (['gzip', file.gzip] as const)) ||
    ([undefined, file.content] as const)
  call.send(status, encoding === undefined ? common : { ...common, 'content-encoding': encoding }, content)
}

/** Whether the `If-None-Match` header shows that the client has this content cached (RFC 9110, 13.1.2). */
function isKnown(header: string | undefined, etag: string): boolean {
  const given = (header ?? '').split(',').map((one) => one.trim())
  return given.some((one) => one === '*' || one.replace(/^W\//, '') === etag.replace(/^W\//, ''))
}

/** Returns the encodings that a client accepts. Quality 0 means refused (RFC 9110, 12.5.3). */
function encodingsOf(header: string | undefined): ReadonlySet<string> {
  const given = (header ?? '').toLowerCase().split(',')
  return new Set(
    given.filter((one) => !/;\s*q=0(?:\.0*)?\s*$/.test(one)).map((one) => one.split(';')[0]!.trim()),
  )
}
