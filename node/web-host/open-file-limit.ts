/**
 * Shares the limit of open files. Each connection uses a file, and a database that cannot open one
 * stops the node. So strangers get only the files that the node does not need itself. The web server
 * inherits the same limit for its own process.
 */
import { readFile } from 'node:fs/promises'
import { MAX_WEBSOCKET_SOCKETS } from '../../network/limits.ts'
import { isWebSocket } from '../../network/peers/addresses.ts'
import { applyDefaultSettings, type NodeSettings } from '../home/settings.ts'
import { FILES_PER_THREAD, MAX_HTTP_CONNECTIONS, MIN_SHARED_FILES, RESERVED_FILES } from '../system/limits.ts'
import { expandListenAddress } from '../system/listen-address.ts'
import { MAX_CHALLENGE_CONNECTIONS, MAX_CONNECTIONS } from '../web-link/limits.ts'
import { SERVER_RESERVED_FILES } from './limits.ts'

/** The factors, above 0 and at most 1, by which the usual limits of connections are multiplied. */
export interface SocketShares {
  readonly peers: number
  readonly pages: number
}

/** Reads this process's limit of open files. Only Linux tells it; elsewhere the result is infinite. */
export async function readFileLimit(): Promise<number> {
  const limits = await readFile('/proc/self/limits', 'utf8').catch(() => '')
  return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY)
}

/** Lowers the limits of connections if files are short. */
export function computeConnectionLimitShares(fileLimit: number, settings: NodeSettings): SocketShares {
  const { listen, pages, httpListen } = settings
  const threads = FILES_PER_THREAD * applyDefaultSettings(settings).verifierThreads
  const metrics = MAX_HTTP_CONNECTIONS * expandListenAddress(httpListen).length
  const free = Math.max(MIN_SHARED_FILES, fileLimit - RESERVED_FILES - threads - metrics)

  // libp2p holds as many sockets as one port for WebSockets holds before libp2p sees them.
  const peersWant = MAX_WEBSOCKET_SOCKETS * (1 + listen.filter(isWebSocket).length)
  const pagesWant = MAX_CONNECTIONS + (pages?.acme === undefined ? 0 : MAX_CHALLENGE_CONNECTIONS)
  const pagesGet = Math.max(MIN_SHARED_FILES, fileLimit - SERVER_RESERVED_FILES)
  return { peers: Math.min(1, free / peersWant), pages: pages ? Math.min(1, pagesGet / pagesWant) : 1 }
}
