/**
 * Multiplies points by secret scalars. Uses a separate, constant-time WebAssembly kernel
 * (`kernel/assembly/secret/index.ts`), or BigInt arithmetic if that kernel is unavailable.
 *
 * In both cases, scalars are passed as BigInt values. This has two weaknesses: BigInt arithmetic modulo q is
 * not constant-time, and the JavaScript engine frees a BigInt's memory without wiping it.
 *
 * Remaining risks (docs/security/risks.md):
 * - In browsers without WebAssembly SIMD, the multiplication does not take constant time either.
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
 * Computes many sums of the form [k1]P1 + [k2]P2 + ... for secret scalars. On the kernel, a single call is
 * faster than one call per sum, because the sums share one field inversion.
 */
export function multiplySecrets(sums: readonly SecretSum[]): readonly Point[] {
  chosen ??= start() ?? plainSecretSums
  return chosen(sums)
}

/**
 * Loads the constant-time kernel in a web page, at most once. Outside a browser, this does nothing. Never
 * rejects. BigInt arithmetic is used until the kernel is loaded.
 */
export function loadSecrets(): Promise<void> {
  loading ??= loadSecretSums().then((loaded) => {
    chosen = loaded ?? chosen
  })
  return loading
}

/** Sets the function that {@link multiplySecrets} calls to start the constant-time kernel. */
export function provideSecrets(from: () => SecretSums | undefined): void {
  start = from
  chosen = undefined
}
