/**
 * The kernels in pages, which load them on demand: the one that verifies only for many proofs, because
 * casting a ballot takes less time without it than starting it, and the much smaller one for secrets before
 * they make a ballot.
 */
import type { Arithmetic } from '../arithmetic.ts'
import type { SecretSums } from '../plain-secrets.ts'
import { compileSecretKernel } from './secret-kernel.ts'

export const startKernel = (): Arithmetic | undefined => undefined

export async function loadKernel(): Promise<Arithmetic | undefined> {
  try {
    const { fastestKernel } = await import('./fastest.ts')
    return fastestKernel()
  } catch {
    // The server does not answer now. Everything works without the kernel, only more slowly.
    return undefined
  }
}

export const startSecretSums = (): SecretSums | undefined => undefined

export async function loadSecretSums(): Promise<SecretSums | undefined> {
  try {
    // Only the binary comes later. If code did, what it shares with the page would become more files.
    const { default: binaries } = await import('./secrets.json', { with: { type: 'json' } })
    return await compileSecretKernel(binaries.simd)
  } catch {
    return undefined
  }
}
