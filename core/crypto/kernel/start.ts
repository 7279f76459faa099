/**
 * The kernels, there from the start. In pages, `start-in-pages.ts` replaces this file (`browser` in
 * package.json).
 */
import type { Arithmetic } from '../arithmetic.ts'
import type { SecretSums } from '../plain-secrets.ts'
import { fastestKernel } from './fastest.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }
import { loadWideKernel } from './wide-kernel.ts'

/** The kernel that is there at once, if it is. */
export const startKernel = (): Arithmetic | undefined => fastestKernel(loadWideKernel())

/** Loads the kernel if it was not there at once. Never rejects. */
export const loadKernel = async (): Promise<Arithmetic | undefined> => undefined

/** The same for the kernel for secrets. */
export const startSecretSums = (): SecretSums | undefined => startSecretKernel(SECRETS.simd)
export const loadSecretSums = async (): Promise<SecretSums | undefined> => undefined
