/**
 * The entry point of `psephos/client` for web pages. Node.js programs get `programs.ts` instead, which
 * exports the same names.
 */
import type * as api from './api.ts'
import { createLightOpener, createVoterOpener } from './library/opener.ts'
import { BROWSER } from './pages.ts'

export * from './public.ts'

/** A light client: follows and verifies the headers of a network. */
export type LightClient = api.LightClient
/** Opens a light client. It connects when it is first used. */
export const LightClient: api.Opener<LightClient> = /* @__PURE__ */ createLightOpener(BROWSER)

/** A voter's client: reads elections, casts ballots and verifies receipts. */
export type Voter = api.Voter
/** Opens a voter's client. It connects when it is first used. */
export const Voter: api.Opener<Voter> = /* @__PURE__ */ createVoterOpener(BROWSER)
