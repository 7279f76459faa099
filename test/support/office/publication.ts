/** Plans publications on a test's chain. */

import { type PlanContext, planPublication } from '../../../apps/office/acts/draft/plan.ts'
import { planMeeting } from '../../../apps/office/acts/meeting/drafts.ts'
import { readStructured } from '../../../apps/office/importing/tables/yaml-or-json.ts'
import { canDraftIn } from '../../../apps/office/network/require-version.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { seriesIdIn } from '../../../core/ledger/record/series.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import { draftBy } from '../ledger/companions.ts'
import { aDraft, extend, keyOf, seededRandom, type TestChain } from '../ledger/ledger-builders.ts'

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

/** Whether officers can draft on this chain, as it was founded. */
export function takesDrafts({ genesis }: TestChain): boolean {
  return canDraftIn(genesis.protocolVersion ?? 1)
}

/** Publishes a draft file with the ledger's builders, for a network on which officers cannot draft. Returns its id. */
export async function draftOnLedger(chain: TestChain, file: object): Promise<string> {
  const context: PlanContext = {
    ...aPlanContext(chain),
    newUuid: () => createUuid(seededRandom(`draft ${chain.state.head.height}`)),
    findRecord: async (uuid) => electionRecord(chain.state, uuid),
  }
  const json = unwrap(readStructured(utf8(JSON.stringify(file))))
  const { content } =
    'motions' in file ? planMeeting(json, context) : unwrap(await planPublication(json, context))
  for (const draft of content.drafts) extend(chain, [draftBy(chain, draft)])
  const { uuid } = content.drafts[0]!
  return seriesIdIn(uuid) ?? uuid
}

/** Switches the default terms off, for a test that counts a lone ballot or has a roll of its own making. */
export const BARE_TERMS = {
  leastBallots: 1,
  latestClosing: false,
  spares: 0,
  maker: false,
  reconcile: false,
} as const
