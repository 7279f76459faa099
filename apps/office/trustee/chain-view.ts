/** Shows a trustee's commands all elections of the network, from a validator's own chain or from peers. */
import type { Client } from '../../../client/connection/client.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { electionCeremony, elections } from '../../../core/ledger/state/state.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { openMigratedStore } from '../../../node/chain/migration.ts'
import { loadCheckedState, type OnHeight } from '../../../node/offline/check-chain.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'

export interface ChainView {
  /** The height and time of a finalised block. */
  readonly height: number
  readonly time: number
  /** Yields each election that was drafted up to that block. Throws if one cannot be read. */
  elections(): AsyncIterable<ElectionWithCeremony> | Iterable<ElectionWithCeremony>
}

/** Returns the view of a stopped node's database; undefined if it has no block. */
export async function loadChainView(
  database: ChainDatabase,
  trust: TrustRoot,
  onMigration?: OnHeight,
): Promise<ChainView | undefined> {
  const store = await openMigratedStore(database, trust.networkId, onMigration)
  if (store.height() === 0) return undefined

  const state = await loadCheckedState(store, trust)
  const { height, time } = state.head
  return {
    height,
    time,
    elections: () =>
      elections(state).map((record) => ({ record, ceremony: electionCeremony(state, record.draft.uuid)! })),
  }
}

/** Returns the view that a quorum has certified. */
export async function fetchChainView(
  client: Pick<Client, 'everyElection' | 'election'>,
  reporter: Reporter,
): Promise<ChainView> {
  const { uuids, ...head } = await client.everyElection()
  return {
    ...head,
    async *elections() {
      const tell = throttleProgress(reporter)
      for (const [done, uuid] of uuids.entries()) {
        tell(() => `read ${done} of ${uuids.length} elections`)
        yield await client.election(uuid)
      }
    },
  }
}
