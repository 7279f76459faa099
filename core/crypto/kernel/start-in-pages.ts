/**
 * Loads the kernels on demand in web pages. The verification kernel is loaded only if there are many proofs
 * to verify, because just starting it takes longer than casting a whole ballot without it. The kernel for
 * secrets is much smaller, and is loaded before a ballot is created.
 */
import type { GroupArithmetic } from '../arithmetic.ts'
import type { BulkSecrets, PublicWork, SecretSums } from '../plain-secrets.ts'
import { compileSecretKernel } from './secret-kernel.ts'

export const startKernel = (): GroupArithmetic | undefined => undefined

export async function loadKernel(): Promise<GroupArithmetic | undefined> {
  try {
    const { fastestKernel } = await import('./select-build.ts')
    return fastestKernel()
  } catch {
    // The download failed. Everything works without the kernel, only more slowly.
    return undefined
  }
}

export const startSecretSums = (): SecretSums | undefined => undefined
export const startBulkSecrets = (_work: PublicWork): BulkSecrets | undefined => undefined

export async function loadSecretSums(): Promise<SecretSums | undefined> {
  try {
    // Only the binary is imported lazily. If the kernel's code were imported lazily too, the bundler would
    // create extra files for the modules that this code shares with the page.
    const { default: binaries } = await import('./secrets.json', { with: { type: 'json' } })
    return await compileSecretKernel(binaries.simd)
  } catch {
    return undefined
  }
}
