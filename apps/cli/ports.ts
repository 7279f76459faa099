/** Picks free ports and listen addresses for nodes that have none configured. */

import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import { networkInterfaces } from 'node:os'
import { OfficeError } from '../office/base/error.ts'
import { FREE_PORTS, MAX_PORT_TRIES } from './limits.ts'

/**
 * Finds distinct free ports in {@link FREE_PORTS}. Operating systems do not use that range for outgoing
 * connections, so the ports stay free while a node restarts.
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  await using servers = new AsyncDisposableStack()
  const ports: number[] = []
  for (let tries = 0; ports.length < count; tries++) {
    if (tries === MAX_PORT_TRIES + count)
      throw new OfficeError('no-port', 'this machine has too few free ports; choose the ports yourself')
    const port = randomInt(...FREE_PORTS)
    // The ports that were found stay taken, so none is found twice.
    if (servers.use(await listen(port))) ports.push(port)
  }
  return ports
}

/** Returns where to listen on a port, so that both IPv4 and, if this machine has it, IPv6 reach it. */
export function wildcardAddresses(port: number): {
  readonly peers: readonly string[]
  readonly http: string
} {
  const hasIp6 = Object.values(networkInterfaces()).some((addresses) =>
    addresses?.some(({ family }) => family === 'IPv6'),
  )
  const ip4 = `/ip4/0.0.0.0/tcp/${port}`
  // Unlike libp2p, an HTTP server that listens on `::` also takes IPv4.
  return hasIp6
    ? { peers: [ip4, `/ip6/::/tcp/${port}`], http: `[::]:${port}` }
    : { peers: [ip4], http: `0.0.0.0:${port}` }
}

export async function isFree(port: number): Promise<boolean> {
  await using server = await listen(port)
  return server !== undefined
}

/** Listens on a port. Resolves to undefined if the port is taken. */
function listen(port: number): Promise<Server | undefined> {
  const server = createServer().listen(port, '127.0.0.1')
  return once(server, 'listening').then(
    () => server,
    () => undefined,
  )
}
