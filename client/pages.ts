/**
 * The client for web pages, which reach peers over HTTP and WebSockets. `browsers.ts` adds the wrapper of
 * `library/`, for which the voters' page has no room.
 */
import { loadArithmetic } from '../core/crypto/points.ts'
import { loadSecrets } from '../core/crypto/secrets.ts'
import { createPageTransport } from '../network/hosts/page-transport.ts'
import { isWebAddress } from '../network/http/requests.ts'
import { openSharedIndexedDatabase } from '../storage/indexed-database.ts'
import type * as api from './api.ts'
import { SECRETS_WAIT_MS } from './limits.ts'
import { type ClientPlatform, openLightClient, openVoter } from './voter.ts'

export * from './public.ts'

/**
 * Matches the multiaddr of a WebSocket. A regular expression is used so that pages without WebSocket peers
 * need not load the multiaddr parser. Only the transport uses that parser.
 */
const WEB_SOCKET = /^\/.+\/wss?(?:\/|$)/

/** The platform of web pages. */
export const BROWSER: ClientPlatform = {
  createTransport: createPageTransport,
  // No Web Locks here, because a lock would stop a second tab from opening the store. Sharing is safe: each
  // write is one transaction, and each entry is checked when it is read.
  openDatabase: openSharedIndexedDatabase,
  // Without the WebAssembly kernel, the first multiplication by a secret scalar takes half a second on a
  // phone. The wait for the kernel is limited, because the web server may never send it.
  loadSecrets: (needsBoth = false) =>
    Promise.race([
      // Ballots with ranks or grades also need the arithmetic kernel. Without that kernel, encoding a voter's
      // numbers as a curve point is thirty times slower, and the running time depends on these secret
      // numbers. Return codes need it for speed alone.
      Promise.all([loadSecrets(), needsBoth && loadArithmetic()]),
      new Promise((resolve) => setTimeout(resolve, SECRETS_WAIT_MS)),
    ]),
  dials: 'web addresses such as https://vote.example.org/, and WebSockets',
  canDial: (address) => isWebAddress(address) || WEB_SOCKET.test(address),
}

/** A light client: follows and verifies the headers of a network. */
export type LightClient = api.LightClient
/** Opens a light client. It connects when it is first used. */
export const LightClient: api.Opener<LightClient> = { open: (options) => openLightClient(options, BROWSER) }

/** A voter's client: reads elections, casts ballots and verifies receipts. */
export type Voter = api.Voter
/** Opens a voter's client. It connects when it is first used. */
export const Voter: api.Opener<Voter> = { open: (options) => openVoter(options, BROWSER) }
