/**
 * Loads the kernels on demand in pages. The verifying kernel is loaded only if there are many proofs to
 * verify, because starting that kernel takes longer than casting a ballot without it. The much smaller kernel
 * for secrets is loaded before a ballot is made.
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
    // The download failed. Everything works without the kernel, only more slowly.
    return undefined
  }
}

export const startSecretSums = (): SecretSums | undefined => undefined

export async function loadSecretSums(): Promise<SecretSums | undefined> {
  try {
    // Import only the binary lazily. Importing the code lazily too would make the bundler create more files,
    // for the modules that the kernel's code shares with the page.
    const { default: binaries } = await import('./secrets.json', { with: { type: 'json' } })
    return await compileSecretKernel(binaries.simd)
  } catch {
    return undefined
  }
}
