/**
 * Pages that verify or create many ballots import this file for its side effect. The import makes the
 * verifying kernel and the kernel for secrets available at once, instead of loading them on demand.
 */
import { provideKernel } from '../points.ts'
import { provideSecrets } from '../secrets.ts'
import { fastestKernel } from './fastest.ts'
import { startSecretKernel } from './secret-kernel.ts'
import SECRETS from './secrets.json' with { type: 'json' }

provideKernel(fastestKernel)
provideSecrets(() => startSecretKernel(SECRETS.simd))
