/**
 * What web pages import as `psephos/client`; Node.js programs get `programs.ts`, which exports the same
 * names. A page reaches peers over HTTP and WebSockets.
 */
import { loadArithmetic, loadSecrets } from '../core/crypto/index.ts'
import { createPageTransport } from '../network/browser.ts'
import { isWebAddress } from '../network/index.ts'
import { openIndexedDatabase } from '../storage/browser.ts'
import type * as api from './api.ts'
import { SECRETS_WAIT_MS } from './limits.ts'
import { openLightClient, openVoter, type Platform } from './voter.ts'

export type * from './api.ts'
export { PsephosError, type PsephosErrorCode } from './error.ts'

/** A multiaddr of a WebSocket. Only the transport parses it, so that other pages need not load the parser. */
const WEB_SOCKET = /^\/.+\/wss?(?:\/|$)/

const BROWSER: Platform = {
  createTransport: createPageTransport,
  // No Web Locks here: they would keep out a second tab. Each write is one transaction, and each entry is
  // checked when it is read.
  openDatabase: (name) => openIndexedDatabase(name, { indexedDB, IDBKeyRange }),
  // Without the kernel, the first multiplication by a secret takes a telephone half a second. A server may
  // never send it.
  loadSecrets: (hasNumbers = false) =>
    Promise.race([
      // Finding the point for some numbers takes thirty times as long without this kernel, and a time that
      // depends on them.
      Promise.all([loadSecrets(), hasNumbers && loadArithmetic()]),
      new Promise((resolve) => setTimeout(resolve, SECRETS_WAIT_MS)),
    ]),
  dials: 'web addresses such as https://vote.example.org/, and WebSockets',
  canDial: (address) => isWebAddress(address) || WEB_SOCKET.test(address),
}

/** A light client: follows and verifies the headers of a network. */
export type LightClient = api.LightClient
export const LightClient: api.Opener<LightClient> = { open: (options) => openLightClient(options, BROWSER) }

/** A voter's client: reads elections, casts ballots and verifies receipts. */
export type Voter = api.Voter
export const Voter: api.Opener<Voter> = { open: (options) => openVoter(options, BROWSER) }
