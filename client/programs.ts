/**
 * The entry point of `psephos/client` for Node.js programs. Web pages get `browsers.ts` instead, which
 * exports the same names. A program reaches peers over TCP and WebSockets.
 */
import { fetchLoopbackDirectly } from '../network/http/direct-fetch.ts'
import { openLevelDatabase } from '../storage/level-database.ts'
import type * as api from './api.ts'
import { createClientTransport } from './connection/connect.ts'
import { createLightOpener, createVoterOpener } from './library/opener.ts'
import type { ClientPlatform } from './voter.ts'

export * from './public.ts'

const NODE: ClientPlatform = {
  createTransport: createClientTransport,
  openDatabase: openLevelDatabase,
  dials: 'web addresses such as https://vote.example.org/, TCP, and WebSockets',
  canDial: () => true,
  fetchDesk: fetchLoopbackDirectly,
}

/** A light client: follows and verifies the headers of a network. */
export type LightClient = api.LightClient
/** Opens a light client. It connects when it is first used. */
export const LightClient: api.Opener<LightClient> = createLightOpener(NODE)

/** A voter's client: reads elections, casts ballots and verifies receipts. */
export type Voter = api.Voter
/** Opens a voter's client. It connects when it is first used. */
export const Voter: api.Opener<Voter> = createVoterOpener(NODE)
