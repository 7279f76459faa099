/**
 * Pages that verify or create many ballots import this file for its side effect. It makes both kernels
 * available immediately, instead of on demand.
 */
import { provideKernel } from '../points.ts'
import { provideSecrets } from '../secrets.ts'
import { fastestKernel } from './fastest.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }

provideKernel(fastestKernel)
provideSecrets(() => startSecretKernel(SECRETS.simd))
