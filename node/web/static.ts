/**
 * Serves the pages' static files, which are compressed in advance. A file's content is not sent if the
 * browser already has it cached.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import type { SiteFile } from './files.ts'

/** A file with its `gzip` content, for clients that do not accept Brotli. */
export interface ReadyFile extends SiteFile {
  readonly gzip?: Uint8Array | undefined
}

/** Compresses files in advance. */
export async function readyFiles(
  files: ReadonlyMap<string, SiteFile>,
): Promise<ReadonlyMap<string, ReadyFile>> {
  const ready = [...files].map(async ([name, file]) => {
    const compressed = await promisify(gzip)(file.content, { level: 9 })
    return [
      name,
      { ...file, gzip: compressed.length < file.content.length ? compressed : undefined },
    ] as const
  })
  return new Map(await Promise.all(ready))
}

/** Answers a request for a file. */
export function sendFile(
  file: ReadyFile,
  request: IncomingMessage,
  response: ServerResponse,
  status = 200,
): void {
  const { etag, headers } = file
  const common = { ...headers, etag, vary: 'accept-encoding' }
  if (status === 200 && isKnown(request.headers['if-none-match'], etag))
    return void response.writeHead(304, common).end()
  const taken = encodingsOf(request.headers['accept-encoding'])
  const [encoding, content] =
    (file.brotli && taken.has('br') && (['br', file.brotli] as const)) ||
    (file.gzip && taken.has('gzip') && (['gzip', file.gzip] as const)) ||
    ([undefined, file.content] as const)
  response.writeHead(status, {
    ...common,
    ...(encoding !== undefined && { 'content-encoding': encoding }),
    'content-length': content.length,
  })
  response.end(request.method === 'HEAD' ? undefined : content)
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
