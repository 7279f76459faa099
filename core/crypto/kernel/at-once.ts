/**
 * Imported for its effect by builds for pages that verify or make many ballots: they have the kernels from
 * the start.
 */
import { provideKernel } from '../points.ts'
import { provideSecrets } from '../secrets.ts'
import { fastestKernel } from './fastest.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }

provideKernel(fastestKernel)
provideSecrets(() => startSecretKernel(SECRETS.simd))
