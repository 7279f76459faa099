/**
 * The reference for a crowd: a process with nothing but Node.js' own server, which answers each request with
 * the bytes that a daemon once gave. It gets its plan as a message, and then tells its ports.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'

export interface BarePlan {
  readonly servers: number
  /** The body of the answer for each path. */
  readonly answers: ReadonlyMap<string, Uint8Array>
  readonly tls: { readonly certificate: string; readonly key: string } | undefined
}

const [{ servers, answers, tls }] = (await once(process, 'message')) as [BarePlan]
const answer: RequestListener = (request, response) => {
  const body = answers.get(request.url!.slice(1)) ?? new Uint8Array()
  request.resume().on('end', () => response.writeHead(200, { 'content-length': body.length }).end(body))
}
const pem = tls && { cert: readFileSync(tls.certificate), key: readFileSync(tls.key) }
const ports = Array.from({ length: servers }, async () => {
  const server = pem ? createTlsServer(pem, answer) : createServer(answer)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
})
process.send!(await Promise.all(ports))
process.on('disconnect', () => process.exit())
