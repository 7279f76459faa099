/** The tests' certificate for this machine, and a server with it that stands in for another party. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import type { TlsCertificate } from '../../../node/web-link/messages.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../programs/pebble.ts'

export const LOCAL_CERTIFICATE: TlsCertificate = {
  cert: readFileSync(SERVER_CERTIFICATE),
  key: readFileSync(SERVER_KEY),
}

export async function aTlsServer(
  handler: RequestListener,
): Promise<{ readonly port: number; readonly close: () => Promise<void> }> {
  const server = createServer(LOCAL_CERTIFICATE, handler)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(() => resolve()).closeAllConnections()),
  }
}
