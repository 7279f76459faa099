/**
 * Answers requests from clients and from peers that follow the chain. Requests about elections are answered
 * in `election-queries.ts`.
 */

import { decodeSigned, encodeSigned } from '../../consensus/message.ts'
import { toHex, utf8 } from '../../core/base/bytes.ts'
import { subjectOf } from '../../core/ledger/blocks/election-index.ts'
import { MAX_ACT_HEIGHTS } from '../../network/limits.ts'
import {
  decodeBlocksRequest,
  decodeLightRequest,
  decodeReachedRequest,
  decodeStatementRequest,
  encodeCertifiedBlock,
  encodeReached,
  encodeStatus,
} from '../../network/messages/blocks.ts'
import {
  decodeActsRequest,
  decodeEnvelopesRequest,
  encodeHeights,
  parseIdPrefixQuery,
} from '../../network/messages/queries.ts'
import { decodeIds, decodeTransactionBatch, encodeOutcomes } from '../../network/messages/transactions.ts'
import type { ChainStore } from '../../storage/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import { MAX_BLOCKS_RESPONSE_BYTES } from '../block-sync/limits.ts'
import type { BoardArchive } from '../chain/ballot-archive.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { catchDamagedBlock, catchLackingHistory, LackingHistoryError } from '../chain/damaged-block.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import type { ConsensusReactor } from '../consensus/reactor.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import type { Mempool } from '../mempool/mempool.ts'
import { SubmissionQueue } from '../mempool/submission-queue.ts'
import type { Safety } from '../safety/safety.ts'
import type { Witnesses } from '../safety/witnesses.ts'
import type { EnvelopeHandler } from '../trustee/envelopes.ts'
import { createArchiveHandler } from './archive.ts'
import { type CastDependencies, createCastHandler } from './cast.ts'
import { buildVoterProofChunks, requireWellFormed, serveElectionQueries } from './election-queries.ts'
import { serveEventProofs } from './event-proofs.ts'
import { streamLeftOutBallots } from './left-out.ts'
import { streamLightBlocks } from './light-blocks.ts'
import { streamTransactionBatches } from './offered.ts'
import { createEnvelopeRelayHandler, createRelayHandler, type RelayDependencies } from './relay.ts'
import { serveSnapshots } from './snapshots.ts'
import { createElectionWatchHandler, type WatchDependencies } from './watch.ts'

export interface RpcDependencies extends Omit<CommonDependencies, 'logger' | 'onFailure'>, RelayDependencies {
  readonly store: Pick<
    ChainStore,
    'findHeightsBySubject' | 'findHeightsByIdPrefix' | 'findTransactionLocations'
  >
  readonly blocks: StoredBlocks
  readonly ballots: BoardArchive
  readonly mempool: Mempool
  readonly ownTransactions: CastDependencies['ownTransactions']
  readonly consensus: ConsensusReactor
  readonly keyHolder: Pick<KeyHolder, 'signHeight'>
  readonly validatorSets: ValidatorSets
  readonly sync: Pick<BlockSync, 'isCaughtUp' | 'listNodePeers'>
  readonly witnesses: Pick<Witnesses, 'recordMissingBlock'>
  readonly safety: Pick<Safety, 'mayAct' | 'twinProbe'>
  readonly envelopes: EnvelopeHandler
  /** Returns the report that peers may see. */
  readonly diagnostics: () => object
}

/** Registers the handlers of all protocols. */
export function registerRpcHandlers(dependencies: RpcDependencies): void {
  const { transport, chain, blocks } = dependencies
  serveElectionQueries(transport, dependencies)
  serveEventProofs(transport, dependencies)
  serveBlocksAndTransactions(dependencies)
  serveNodeQueries(dependencies)
  serveSnapshots(dependencies)

  const loadVoterProofs: WatchDependencies['loadVoterProofs'] = (voter, host) =>
    chain.loadStateWithElection(voter.uuid, host).then(
      (snapshot) => buildVoterProofChunks(snapshot, voter),
      () => [],
    )
  transport.handle('watch', createElectionWatchHandler({ ...dependencies, loadVoterProofs }))

  const streamArchive = createArchiveHandler(dependencies)
  transport.handle('archive', (from, request, signal, host = from) => streamArchive(request, signal, host))

  transport.handle('left-out', (from, request, signal, host = from) =>
    streamLeftOutBallots(request, dependencies, signal, host),
  )

  transport.handle(
    'envelopes',
    createEnvelopeRelayHandler(dependencies, async function* (from, request, signal, host = from) {
      yield await dependencies.envelopes.answerRequest(
        requireWellFormed(decodeEnvelopesRequest(request)),
        host,
        signal,
      )
    }),
  )

  transport.handle('light', (from, request, signal) => {
    const takeTurn = () => transport.takeTurn?.(from, 'requests', signal)
    return streamLightBlocks(requireWellFormed(decodeLightRequest(request)), { chain, blocks, takeTurn })
  })
}

/** Serves blocks and transactions, and accepts submitted transactions. */
function serveBlocksAndTransactions(dependencies: RpcDependencies): void {
  const { transport, blocks, ballots, consensus } = dependencies

  transport.handle('blocks', async function* (peer, request, signal) {
    const { from, count } = requireWellFormed(decodeBlocksRequest(request))
    // A copy that asks for a single old block mends its disk, and is not behind.
    if (count > 1) dependencies.witnesses.recordMissingBlock(peer, from)

    let bytesLeft = MAX_BLOCKS_RESPONSE_BYTES
    for (let height = from; height < from + count; height++) {
      // A damaged block ends the response. The peer gets the refusal when it asks for the rest.
      const reading = blocks.loadBlock(height, () => transport.takeTurn?.(peer, 'requests', signal))
      const stored = await (height === from ? reading : catchDamagedBlock(reading))
      if (stored === undefined) return

      const chunk = encodeCertifiedBlock(stored)
      bytesLeft -= chunk.length
      if (bytesLeft < 0) return
      yield chunk
    }
  })

  transport.handle('transactions', async function* (_from, request, signal) {
    // The refusal comes last, so that the peer gets all transactions that this node has.
    let refusal: LackingHistoryError | undefined
    const noteRefusal = (error: unknown): undefined => {
      if (!(error instanceof LackingHistoryError)) throw error
      refusal = error
    }
    for (const id of iterateRequestedIds(request, signal)) {
      const found =
        consensus.findPendingTransaction(toHex(id))?.bytes ??
        (await ballots.loadTransaction(id).catch(noteRefusal))
      if (found !== undefined) yield found
    }
    if (refusal !== undefined) throw refusal
  })

  transport.handle('offered', async function* (_from, request, signal) {
    yield* streamTransactionBatches(iterateRequestedIds(request, signal), async (id) => {
      const waiting = consensus.findPendingTransaction(toHex(id))
      if (waiting !== undefined) return waiting
      const bytes = await catchLackingHistory(ballots.loadTransaction(id))
      return bytes && { bytes }
    })
  })

  const submissions = new SubmissionQueue(dependencies)
  transport.handle('submit', async function* (from, request, signal) {
    const outcomes = await submissions.submit(
      requireWellFormed(decodeTransactionBatch(request)),
      from,
      signal,
    )
    await transport.takeTurn?.(from, 'transactions', signal)
    yield encodeOutcomes(outcomes)
  })
  transport.handle(
    'cast',
    createCastHandler({
      ...dependencies,
      submissions,
      slackMs: () => consensus.pacer.computeHarmlessDelayMs(),
    }),
  )

  transport.handle('acts', async function* (_from, request) {
    const { uuid, from } = requireWellFormed(decodeActsRequest(request))
    yield encodeHeights(await loadSubjectHeights(dependencies, uuid, from))
  })
}

/**
 * Answers the `acts` protocol. Returns the heights of the blocks that contain transactions about `subject`,
 * which may be an election, for example.
 */
async function loadSubjectHeights(
  { store, blocks }: RpcDependencies,
  subject: string,
  from: number,
): Promise<readonly number[]> {
  const idPrefix = parseIdPrefixQuery(subject)
  await blocks.requireIndexed(from, idPrefix === undefined ? subject : undefined)
  if (idPrefix === undefined) return store.findHeightsBySubject(subjectOf(subject), from, MAX_ACT_HEIGHTS)

  const heights = await store.findHeightsByIdPrefix(idPrefix, MAX_ACT_HEIGHTS)
  return [...new Set(heights)].filter((height) => height >= from)
}

/**
 * Yields the transaction ids in a request, and stops when the request is cancelled. A cancelled request no
 * longer counts towards the limit on running requests, so it must cause no further database reads.
 */
function* iterateRequestedIds(request: Uint8Array, signal: AbortSignal): Generator<Uint8Array> {
  for (const id of requireWellFormed(decodeIds(request))) {
    if (signal.aborted) return
    yield id
  }
}

/** Serves this node's height, diagnostics, and the latest votes that it has heard. */
function serveNodeQueries(dependencies: RpcDependencies): void {
  const { transport, chain, clock, consensus, validatorSets, keyHolder, sync, diagnostics } = dependencies

  transport.handle('status', async function* () {
    const { networkId, head } = chain.state()
    yield encodeStatus({ networkId, height: head.height, blockId: head.id, time: clock.now() })
  })

  transport.handle('statement', async function* (_from, request) {
    const signed = consensus.highestVoteOf(requireWellFormed(decodeStatementRequest(request)).validator)
    if (signed !== undefined) yield encodeSigned(signed)
  })

  transport.handle('prepared', async function* (_from, request) {
    const roundChange = consensus.encodeFullRoundChange(requireWellFormed(decodeSigned(request)))
    if (roundChange !== undefined) yield roundChange
  })

  // A restored validator sends this request to learn our height (`safety/signing-recovery.ts`). Answer only
  // if this node is a validator and has caught up with its peers. The key holder refuses if it has signed above
  // the height of the next block.
  transport.handle('reached', async function* (_from, request) {
    const { nonce } = requireWellFormed(decodeReachedRequest(request))
    if (dependencies.safety.twinProbe.isOwnNonce(nonce)) return

    const { head } = chain.state()
    const self = validatorSets.ownSeatAt(head.height + 1)
    const isCurrent = (): boolean => sync.isCaughtUp && dependencies.safety.mayAct
    if (self === undefined || !isCurrent()) return

    // The certificate is missing while the last block is damaged.
    const certificate = head.height === 0 ? new Uint8Array(0) : chain.head()?.certificate
    if (certificate === undefined) return

    const signature = await keyHolder.signHeight(self.publicKey, nonce, head.height)
    if (signature.ok && isCurrent())
      yield encodeReached({ validator: self.index, signature: signature.value, certificate })
  })

  transport.handle('around', createRelayHandler(dependencies))
  transport.handle('diagnostics', async function* () {
    yield utf8(JSON.stringify(diagnostics()))
  })
}
