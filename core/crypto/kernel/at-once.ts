/**
 * Pages that verify or make many ballots import this file for its side effect: it provides the kernels at
 * once.
 */
import { provideKernel } from '../points.ts'
import { provideSecrets } from '../secrets.ts'
import { fastestKernel } from './fastest.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }

provideKernel(fastestKernel)
provideSecrets(() => startSecretKernel(SECRETS.simd))
