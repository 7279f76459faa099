/**
 * The client for `node/` and `apps/cli/`. Each function of `methods.ts` is a method that returns errors as
 * values.
 */
import { ok, type Result, refuse } from '../core/base/index.ts'
import type * as api from './api.ts'
import { type ClientError, PsephosError } from './error.ts'
import type { LightClient } from './light/client.ts'
import * as methods from './methods.ts'
import type { VotingReader } from './voting/cast.ts'
import { prepareBallot } from './voting/prepare.ts'

/**
 * Turns the type of a function of `methods.ts` into a method type: no reader argument, and errors as values.
 */
type Method<F> = F extends (reader: VotingReader, ...rest: infer A) => Promise<infer T>
  ? (...rest: A) => Promise<Result<T, ClientError>>
  : never

/**
 * The client's interface. No method waits for ever: each ends after `timeoutMs` or a timeout of the network.
 */
export type Client = { readonly [K in keyof typeof methods]: Method<(typeof methods)[K]> } & {
  /** The light client, which verifies the block header that comes with every certified answer. */
  readonly light: LightClient
  /** Encrypts a ballot, to cast or challenge it. */
  prepare(
    uuid: string,
    credential: string,
    answers: readonly (readonly number[])[],
  ): Promise<Result<PreparedBallot, ClientError>>
}

/**
 * A ballot that is encrypted, but neither signed nor sent. Either cast it or challenge it; asking for both
 * fails an assertion.
 */
export interface PreparedBallot extends Omit<api.PreparedBallot, 'cast'> {
  /**
   * Sends this ballot and waits until it is final. Stored earlier ballots of the same credential are sent
   * first. After a failure, call it again: it sends the same ballot.
   */
  cast(timeoutMs?: number, options?: api.CastOptions): Promise<Result<api.CastBallot, ClientError>>
}

/** Returns the client of a connection. */
export function clientOf(reader: VotingReader): Client {
  const bound = Object.entries(methods).map(([name, ask]) => [
    name,
    (...rest: readonly unknown[]) =>
      settled((ask as (...all: readonly unknown[]) => Promise<unknown>)(reader, ...rest)),
  ])
  const prepare: Client['prepare'] = async (...vote) => {
    const prepared = await settled(prepareBallot(reader, ...vote))
    if (!prepared.ok) return prepared
    const { cast, ...rest } = prepared.value
    return ok({ ...rest, cast: (...how) => settled(cast(...how)) })
  }
  return { ...Object.fromEntries(bound), light: reader.light, prepare } as Client
}

/** Awaits an answer, and returns a `PsephosError` as a value instead of throwing it. */
async function settled<T>(answer: Promise<T>): Promise<Result<T, ClientError>> {
  try {
    return ok(await answer)
  } catch (error) {
    if (error instanceof PsephosError) return refuse(error.code, error.message)
    throw error
  }
}
