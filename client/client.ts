/**
 * The client object used by `node/` and `apps/cli/`. Each function in `methods.ts` becomes a method that
 * returns errors as values instead of throwing them.
 */
import { ok, type Result, refuse } from '../core/base/index.ts'
import type * as api from './api.ts'
import { type ClientError, PsephosError } from './error.ts'
import type { LightClient } from './light/client.ts'
import * as methods from './methods.ts'
import type { VotingReader } from './voting/cast.ts'
import { prepareBallot } from './voting/prepare.ts'

/**
 * Turns the type of a function in `methods.ts` into the type of a client method. The method takes no reader
 * argument, and returns errors as values.
 */
type Method<F> = F extends (reader: VotingReader, ...rest: infer A) => Promise<infer T>
  ? (...rest: A) => Promise<Result<T, ClientError>>
  : never

/**
 * The client's interface. No method waits for ever: each gives up after `timeoutMs`, or when a network
 * request times out.
 */
export type Client = { readonly [K in keyof typeof methods]: Method<(typeof methods)[K]> } & {
  /** The light client, which verifies the block header that comes with every certified answer. */
  readonly light: LightClient
  /** Encrypts a ballot, which the caller can then cast or challenge. */
  prepare(
    uuid: string,
    credential: string,
    answers: readonly (readonly number[])[],
  ): Promise<Result<PreparedBallot, ClientError>>
}

/**
 * A ballot that is encrypted, but neither signed nor sent. Either cast it or challenge it. Doing both fails
 * an assertion.
 */
export interface PreparedBallot extends Omit<api.PreparedBallot, 'cast'> {
  /**
   * Sends this ballot and waits until it is final. If the client still has unfinalised earlier ballots with
   * the same credential, it sends them first. After a failure, it is safe to call `cast` again, because it
   * resends the same ballot.
   */
  cast(timeoutMs?: number, options?: api.CastOptions): Promise<Result<api.CastBallot, ClientError>>
}

/** Wraps a connection's reader in a `Client`. */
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

/** Awaits `answer`. If it rejects with a `PsephosError`, returns that error as a value. */
async function settled<T>(answer: Promise<T>): Promise<Result<T, ClientError>> {
  try {
    return ok(await answer)
  } catch (error) {
    if (error instanceof PsephosError) return refuse(error.code, error.message)
    throw error
  }
}
