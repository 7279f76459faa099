/** Picks free ports and listen addresses for nodes that have none configured. */
import { randomInt } from 'node:crypto'
import { createServer, type Server } from 'node:net'
import { networkInterfaces } from 'node:os'
import { OfficeError } from '../office/base/index.ts'
import { FREE_PORTS, MAX_PORT_TRIES } from './limits.ts'

/**
 * Finds distinct free ports in {@link FREE_PORTS}. Operating systems do not use that range for outgoing
 * connections, so the ports stay free while a node restarts.
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const held = new Map<number, Server>()
  try {
    for (let tries = 0; held.size < count; tries++) {
      if (tries === MAX_PORT_TRIES + count)
        throw new OfficeError('no-port', 'this machine has too few free ports; choose the ports yourself')
      const port = randomInt(...FREE_PORTS)
      const server = held.has(port) ? undefined : await listen(port)
      if (server !== undefined) held.set(port, server)
    }
    return [...held.keys()]
  } finally {
    await Promise.all([...held.values()].map((server) => new Promise((done) => server.close(done))))
  }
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
  const server = await listen(port)
  return server !== undefined && new Promise((done) => server.close(() => done(true)))
}

/** Listens on a port. Resolves to undefined if the port is taken. */
function listen(port: number): Promise<Server | undefined> {
  return new Promise((done) => {
    const server = createServer()
    server.once('error', () => done(undefined))
    server.listen(port, '127.0.0.1', () => done(server))
  })
}
