/**
 * A node that lies to browsers: a server before a real node, which changes what the node answers about
 * elections and ballots, or its envelopes.
 */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** A lying node. */
export interface LyingProxy {
  readonly address: string
  /** How many answers it has changed. */
  lies(): number
  close(): Promise<void>
}

const PROOFS = /\/(?:election|ballot|elections|voter|cast)\/\d+$/

/** Starts one before the node at `address`, which may start later. It lies if a path matches `about`. */
export async function aLiar(address: string, about: RegExp = PROOFS): Promise<LyingProxy> {
  let lies = 0
  const server = createServer(async (request, response) => {
    try {
      const body = Buffer.concat(await request.toArray())
      const { method = 'GET', url = '/' } = request
      const headers = { 'content-type': request.headers['content-type'] ?? '' }
      const answer = await fetch(new URL(url, address), {
        method,
        ...(method === 'POST' && { body, headers }),
      })
      const bytes = Buffer.from(await answer.arrayBuffer())
      if (about.test(url) && bytes.length > 200) {
        // In the middle of the proof, so that the answer still has its form.
        bytes[bytes.length >> 1]! ^= 1
        lies++
      }
      response.setHeader('content-type', answer.headers.get('content-type') ?? '')
      response.writeHead(answer.status, { 'access-control-allow-origin': '*' }).end(bytes)
    } catch {
      response.destroy()
    }
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    lies: () => lies,
    close: async () => {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
