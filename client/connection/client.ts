/** The client object of `node/` and the apps. Each function in `methods.ts` becomes a method. */
import type { HeaderClient } from '../light/light-client.ts'
import type { VotingReader } from '../voting/cast.ts'
import { prepareBallot } from '../voting/prepare.ts'
import * as methods from './methods.ts'

const METHODS = { ...methods, prepare: prepareBallot }

/** A function without its first argument, the reader. */
type Method<F> = F extends (reader: VotingReader, ...rest: infer A) => infer T ? (...rest: A) => T : never

/**
 * The client's interface. Its methods throw a `PsephosError`. None waits for ever: each gives up after
 * `timeoutMs`, or when a network request times out.
 */
export type Client = { readonly [K in keyof typeof methods]: Method<(typeof methods)[K]> } & {
  /** The light client, which verifies the block header that comes with every certified response. */
  readonly light: HeaderClient
  /** Encrypts a ballot, which the caller can then cast or challenge. */
  readonly prepare: Method<typeof prepareBallot>
}

/** Wraps a connection's reader in a `Client`. */
export function wrapReader(reader: VotingReader): Client {
  const bound = Object.entries(METHODS).map(([name, ask]) => [
    name,
    (...rest: readonly unknown[]) => (ask as (...all: readonly unknown[]) => unknown)(reader, ...rest),
  ])
  return { ...Object.fromEntries(bound), light: reader.light } as Client
}
