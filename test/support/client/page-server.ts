/** A web server that only says which nodes its voters' page asks. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** Calls `use` with the address of a page on this machine, whose settings name these `hosts`. */
export async function withPage(
  hosts: readonly string[],
  use: (page: string) => Promise<void>,
): Promise<void> {
  const server = createServer((_, response) => response.end(JSON.stringify({ network: '', hosts })))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  } finally {
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  }
}
