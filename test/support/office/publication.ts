/** Plans publications on a test's chain. */

import type { PlanContext } from '../../../apps/office/acts/draft/plan.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { aDraft, keyOf, type TestChain } from '../ledger/ledger-builders.ts'

export function aPlanContext({ genesis, networkId }: TestChain, now: number = Date.now()): PlanContext {
  return {
    genesis,
    networkId,
    now,
    administrator: keyOf('administrator 1'),
    offices: certifiedGenesis(genesis, { amendments: [], height: 1, time: 0 }),
    newUuid: () => aDraft().uuid,
    findRecord: async () => undefined,
    fetchFiles: async () => ({ logo: undefined, booklet: undefined, documents: [] }),
  }
}

/** Switches the default terms off, for a test that counts a lone ballot or has a roll of its own making. */
export const BARE_TERMS = {
  leastBallots: 1,
  latestClosing: false,
  spares: 0,
  maker: false,
  reconcile: false,
} as const
