/**
 * Loads the verification kernel and the kernel for secrets together with the page, instead of on demand.
 * Pages that verify or create many ballots import this file for that side effect.
 */
import { provideKernel } from '../points.ts'
import { provideSecrets } from '../secrets.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }
import { fastestKernel } from './select-build.ts'

provideKernel(fastestKernel)
provideSecrets(() => startSecretKernel(SECRETS.simd))
