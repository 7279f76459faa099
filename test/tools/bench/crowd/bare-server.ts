/**
 * The reference for a crowd: a process with nothing but Node.js' own server, which answers each request with
 * the bytes that a daemon once gave. With TLS it speaks HTTP/2. It gets its plan as a message, and then tells
 * its port.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createSecureServer, type ServerHttp2Stream } from 'node:http2'
import type { AddressInfo } from 'node:net'

export interface BarePlan {
  /** The body of the answer for each path. */
  readonly answers: ReadonlyMap<string, Uint8Array>
  readonly tls: { readonly certificate: string; readonly key: string } | undefined
}

const [{ answers, tls }] = (await once(process, 'message')) as [BarePlan]
const answerTo = (path = ''): Uint8Array => answers.get(path.slice(1)) ?? new Uint8Array()
const server = tls
  ? createSecureServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) }).on(
      'stream',
      (stream: ServerHttp2Stream, headers) => {
        stream.on('error', () => undefined)
        stream.resume().respond()
        stream.end(answerTo(headers[':path']))
      },
    )
  : createServer((request, response) => {
      const body = answerTo(request.url)
      request.resume().on('end', () => response.writeHead(200, { 'content-length': body.length }).end(body))
    })
await once(server.listen(0, '127.0.0.1'), 'listening')
process.send!((server.address() as AddressInfo).port)
process.on('disconnect', () => process.exit())
