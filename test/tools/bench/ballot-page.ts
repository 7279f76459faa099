/** The page that makes ballots for `ballot.create.*.chromium`. */
import { loadSecrets } from '../../../core/crypto/secrets.ts'
import { aBallot, oneOf } from './sample.ts'

export interface BallotPage {
  /** Makes ballots that choose one of ten answers; returns the milliseconds of each. */
  measure(count: number): Promise<readonly number[]>
}

const page: BallotPage = {
  measure: async (count) => {
    await loadSecrets()
    const sample = oneOf(10)
    return Array.from({ length: count }, () => {
      const start = performance.now()
      aBallot(sample)
      return performance.now() - start
    })
  },
}
Object.assign(globalThis, { page })
