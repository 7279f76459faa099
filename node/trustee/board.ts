/**
 * Defines the interface through which a trustee reads finalised data and submits transactions. A trustee
 * inside a daemon uses the daemon's chain, and a standalone trustee asks peers.
 */

import { assert } from '../../core/base/assert.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { exchangeUuid } from '../../core/election/exchange/exchange.ts'
import { rowsToShuffle } from '../../core/ledger/mixing/mixing-work.ts'
import { flatRows } from '../../core/ledger/mixing/mixnet.ts'
import { isLastCounting } from '../../core/ledger/record/exchange.ts'
import { type ElectionStatus, hasEnded, statusOf } from '../../core/ledger/record/status.ts'
import { listWeightsThatCount } from '../../core/ledger/state/election-state.ts'
import { hasLeftOffice } from '../../core/ledger/state/offices.ts'
import {
  electionCeremony,
  electionRecord,
  listActiveElections,
  liveElections,
  requireElectionLists,
} from '../../core/ledger/state/state.ts'
import { decodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../network/messages/transactions.ts'
import type { BallotArchive } from '../chain/ballot-archive.ts'
import type { Chain } from '../chain/chain.ts'
import type { CountReviewer } from '../chain/count-reviewer.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import type { DutyBoard } from '../keys/trustee/duty.ts'
import type { Mempool } from '../mempool/mempool.ts'

export interface TrusteeBoard extends DutyBoard {
  submit(bytes: Uint8Array): Promise<SubmitOutcome>
  /** Whether a submitted transaction is known to be still waiting for a block. */
  isWaiting(id: string): boolean
  /** Whether the validators have removed this trustee's key. False if that is not known now. */
  hasLeft(publicKey: Uint8Array): Promise<boolean>
}

/**
 * Creates the `TrusteeBoard` for a trustee that runs inside a daemon. The daemon computes each tally itself,
 * so the tally is known to be correct as soon as the proofs of all ballots are verified. If blocks do not
 * verify the shuffles, the trustee also waits for the daemon's reviewer. An election that came with a fetched
 * state is recounted instead.
 */
export function createLocalTrusteeBoard({
  chain,
  mempool,
  ballots,
  reviewer,
  recount,
}: {
  readonly chain: Chain
  readonly mempool: Mempool
  readonly ballots: BallotArchive
  /** Without it, the trustee takes no part in a count that validators review. */
  readonly reviewer?: Pick<CountReviewer, 'findVerifiedCiphertexts'>
  /** Without it, the trustee takes no part in the count of an election that came with a fetched state. */
  readonly recount?: DutyBoard['checkTally']
}): TrusteeBoard {
  const areProofsVerified = (): boolean => chain.proofsVerifiedTo() >= chain.state().head.height
  const listByStatus = (statuses: readonly ElectionStatus[]): readonly ElectionWithCeremony[] =>
    listActiveElections(chain.state())
      .filter(({ record }) => statuses.includes(statusOf(record)))
      .map(({ record, ceremony }) => ({ record, ceremony }))

  return {
    isExecuted: (uuid) => chain.hasExecutedElection(uuid),
    chainTime: () => chain.state().head.time,
    elections: async () =>
      listByStatus(areProofsVerified() ? ['draft', 'decrypting'] : ['draft']).filter(
        ({ record }) =>
          record.review === undefined || reviewer?.findVerifiedCiphertexts(record) !== undefined,
      ),
    live: () => liveElections(chain.state()),
    decrypting: () => listByStatus(['decrypting']),
    batches: async () => {
      const state = chain.state()
      if (!areProofsVerified()) return []
      return listActiveElections(state).flatMap(({ record: election }) =>
        (election.tickets?.open ?? []).flatMap((batch) => {
          const uuid = exchangeUuid(election.draft.uuid, batch.exchange)
          const [record, ceremony] = [electionRecord(state, uuid), electionCeremony(state, uuid)]
          if (record === undefined || ceremony === undefined) return []

          const exchanges = Array.from({ length: batch.exchange + 1 }, (_, number) => ({
            record: electionRecord(state, exchangeUuid(election.draft.uuid, number))!,
          }))
          return [
            {
              election,
              batch,
              exchange: { record, ceremony },
              isCounting: isLastCounting(election, exchanges),
            },
          ]
        }),
      )
    },
    checkTally: async (election, options) => {
      const { record } = election
      if (!areProofsVerified()) return refuse('later', 'not all proofs of ballots are verified yet')

      const { uuid } = record.draft
      const state = chain.state()
      if (electionRecord(state, uuid)?.mixing?.shuffles.length !== record.mixing?.shuffles.length)
        return refuse('later', 'the ballots were shuffled again')
      if (hasEnded(electionRecord(state, uuid))) return refuse('later', 'the count has ended')
      if (!chain.hasExecutedElection(uuid))
        return recount?.(election, options) ?? refuse('later', 'this node has not counted the ballots')

      const rows = record.review
        ? reviewer?.findVerifiedCiphertexts(record)
        : flatRows(rowsToShuffle(state, uuid) ?? [])
      return rows === undefined ? refuse('later', 'not all shuffles are verified yet') : ok(rows)
    },
    loadWeightFacts: async ({ draft: { uuid }, ending }) => {
      const election = requireElectionLists(chain.state(), uuid)
      assert(election !== undefined, 'an election that is being decrypted exists')
      const weights = listWeightsThatCount(election)
      return { weights, releaseReason: ending?.release && (await ballots.loadReleaseReason(uuid)) }
    },
    transaction: async (id) => {
      const bytes = await catchDamagedBlock(ballots.loadTransaction(id))
      const decoded = bytes && decodeTransaction(bytes)
      return decoded?.ok === true ? decoded.value : undefined
    },
    submit: (bytes) => mempool.add(bytes, undefined, true),
    isWaiting: (id) => mempool.findWaiting(id) !== undefined,
    hasLeft: async (publicKey) => hasLeftOffice(chain.state(), 'trustee', publicKey, chain.height() + 1),
  }
}
