/** Answers `records` and `count-end`, from which clients derive events (`client/records/event-feed.ts`). */
import { unwrap } from '../../core/base/result.ts'
import { decodeBlock, encodeHeader } from '../../core/ledger/blocks/block.ts'
import { isStub, proveTransaction } from '../../core/ledger/blocks/cut-block.ts'
import { isCountWork, subjectOf } from '../../core/ledger/blocks/election-index.ts'
import { encodeRecordRangeProof, encodeTransactionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { proveRecordRange } from '../../core/ledger/proofs/record-range.ts'
import { hasEnded } from '../../core/ledger/record/status.ts'
import { findChangedElections } from '../../core/ledger/state/differences.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import { decodeTransaction, isEncodedBallot } from '../../core/ledger/transactions/transaction-ssz.ts'
import { MAX_ACT_HEIGHTS } from '../../network/limits.ts'
import { decodeRecordsRequest, decodeUuid, encodeCertifiedResponse } from '../../network/messages/queries.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { Transport } from '../../network/types.ts'
import type { ChainStore } from '../../storage/types.ts'
import type { Chain } from '../chain/chain.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import { encodeWithCertifiedHead, requireWellFormed } from './election-queries.ts'

export interface EventProofSource {
  readonly chain: Pick<Chain, 'state' | 'head'> & { onCommit(listener: () => void): void }
  readonly store: Pick<ChainStore, 'findHeightsBySubject' | 'findTransactionLocations'>
  readonly blocks: Pick<StoredBlocks, 'loadBlock' | 'requireIndexed'>
}

export function serveEventProofs(
  transport: Pick<Transport, 'handle' | 'takeTurn'>,
  source: EventProofSource,
): void {
  const { chain, blocks } = source
  let state = chain.state()
  const startHeight = state.head.height
  /** The height of each election's last change of either kind, by its index. */
  const changedAt = { record: new Map<number, number>(), turnout: new Map<number, number>() }
  chain.onCommit(() => {
    const before = state
    state = chain.state()
    for (const { index, isOnlyTurnout } of findChangedElections(before, state))
      changedAt[isOnlyTurnout ? 'turnout' : 'record'].set(index, state.head.height)
  })

  transport.handle('records', async function* (_from, request) {
    const { from, since } = requireWellFormed(decodeRecordsRequest(request))
    const proof = proveRecordRange(chain.state(), from, (index) => {
      if ((changedAt.record.get(index) ?? startHeight) > since) return 'record'
      return (changedAt.turnout.get(index) ?? 0) > since ? 'turnout' : undefined
    })
    if (proof === undefined) throw new NetworkError('refused', `there are fewer than ${from + 1} elections`)
    yield encodeWithCertifiedHead(chain, encodeRecordRangeProof(proof))
  })

  transport.handle('count-end', async function* (peer, request, signal) {
    const uuid = requireWellFormed(decodeUuid(request))
    const isWork = (bytes: Uint8Array): boolean =>
      !isStub(bytes) && !isEncodedBallot(bytes) && isCountWork(unwrap(decodeTransaction(bytes)), uuid)
    const takeTurn = () => transport.takeTurn?.(peer, 'requests', signal)

    for (const height of (await loadCountHeights(source, uuid)).sort((a, b) => b - a)) {
      const stored = await blocks.loadBlock(height, takeTurn)
      if (stored === undefined) continue
      // The wait for the disk has ended the peer's turn, and the proof hashes the whole block.
      await takeTurn()
      const { header, transactions } = unwrap(decodeBlock(stored.block))
      const index = transactions.findLastIndex(isWork)
      if (index < 0) continue
      const head = { header: encodeHeader(header), certificate: stored.certificate }
      yield encodeCertifiedResponse({
        head,
        proof: encodeTransactionProof(proveTransaction(transactions, index)),
      })
      return
    }
    throw new NetworkError('refused', `the count of ${uuid} has not ended`)
  })
}

/** Returns heights among which is that of an ended count's last transaction. */
async function loadCountHeights({ chain, store, blocks }: EventProofSource, uuid: string): Promise<number[]> {
  const record = electionRecord(chain.state(), uuid)
  if (!record?.decryptions.length || !hasEnded(record)) return []
  await blocks.requireIndexed(1, uuid)

  const heights: number[] = []
  // A large count ends with a piece of its votes, which the index of acts lacks.
  for (const id of record.review?.accepted.at(-1)?.outcome?.pieces ?? [])
    for (const { height } of await store.findTransactionLocations(id)) heights.push(height)
  for (let from = 1; ; from = heights.at(-1)! + 1) {
    const page = await store.findHeightsBySubject(subjectOf(uuid), from, MAX_ACT_HEIGHTS)
    heights.push(...page)
    if (page.length < MAX_ACT_HEIGHTS) return heights
  }
}
