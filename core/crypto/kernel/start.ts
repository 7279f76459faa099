/**
 * Starts the kernels synchronously. In web pages, the bundler replaces this file with `start-in-pages.ts`
 * (see the `browser` field in package.json).
 */
import type { GroupArithmetic } from '../arithmetic.ts'
import type { BulkSecrets, PublicWork, SecretSums } from '../plain-secrets.ts'
import { startSecretBulk } from './secret-bulk.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }
import { fastestKernel } from './select-build.ts'
import { loadWideKernel } from './wide-kernel.ts'

/** Starts the fastest kernel that is available synchronously; undefined if there is none. */
export const startKernel = (): GroupArithmetic | undefined => fastestKernel(loadWideKernel())

/**
 * Loads the kernel asynchronously if {@link startKernel} could not provide it. Never rejects. Only the
 * version in `start-in-pages.ts` loads anything; this one always resolves to undefined.
 */
export const loadKernel = async (): Promise<GroupArithmetic | undefined> => undefined

/** Starts the kernel for secrets; undefined if it does not work here. */
export const startSecretSums = (): SecretSums | undefined => startSecretKernel(SECRETS.simd)
export const startBulkSecrets = (work: PublicWork): BulkSecrets | undefined =>
  startSecretBulk(SECRETS.simd, work)
export const loadSecretSums = async (): Promise<SecretSums | undefined> => undefined
