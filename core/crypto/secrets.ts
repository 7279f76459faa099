/**
 * Multiplies points by secret scalars: on the kernel for secrets, in constant time
 * (`kernel/assembly/secret/index.ts`), or with BigInt if that kernel is missing. Scalars are passed as
 * BigInt. BigInt arithmetic modulo q is not constant-time, and the engine frees a BigInt's memory without
 * wiping it.
 */
import type { Point } from './group.ts'
import { loadSecretSums, startSecretSums } from './kernel/start.ts'
import { plainSecretSums, type SecretSum, type SecretSums } from './plain-secrets.ts'

let chosen: SecretSums | undefined
let start = startSecretSums
let loading: Promise<void> | undefined

/** Computes [k]P for a secret k in 0..q-1. */
export function multiplySecret(point: Point, scalar: bigint): Point {
  return multiplySecrets([[[point, scalar]]])[0]!
}

/**
 * Computes many sums of secret multiples. On the kernel, one call is faster than one call per sum, because
 * the sums share an inversion.
 */
export function multiplySecrets(sums: readonly SecretSum[]): readonly Point[] {
  chosen ??= start() ?? plainSecretSums
  return chosen(sums)
}

/**
 * Loads the kernel for secrets in a page, once. Outside pages, this does nothing. Never rejects. BigInt
 * arithmetic is used until the kernel is loaded.
 */
export function loadSecrets(): Promise<void> {
  loading ??= loadSecretSums().then((loaded) => {
    chosen = loaded ?? chosen
  })
  return loading
}

/** Sets the function with which {@link multiplySecrets} starts the kernel for secrets. */
export function provideSecrets(from: () => SecretSums | undefined): void {
  start = from
  chosen = undefined
}
