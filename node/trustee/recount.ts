/**
 * Recounts an election that came with a fetched state (`../state-sync/`). This node has not summed its ballots or
 * verified its shuffles, so a faulty quorum could have certified one voter's ballot as the tally. The check is that
 * of a trustee without a node (`core/ledger/trustee/board-counter.ts`), on the node's own blocks.
 */
import { batchesOf } from '../../core/base/collections.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { archivePieces } from '../../core/election/archive/archive.ts'
import { arrivingParts } from '../../core/election/archive/read-archive.ts'
import { archiveTimestamp, boardStream } from '../../core/ledger/count/board.ts'
import {
  BoardCounter,
  type CountVerifier,
  RECOUNT_BATCH,
  type TallyCheck,
  type TallyCheckOptions,
} from '../../core/ledger/trustee/board-counter.ts'
import { ReviewedShuffles } from '../../core/ledger/trustee/reviewed-shuffles.ts'
import type { ElectionWithCeremony } from '../../core/ledger/types.ts'
import type { BoardArchive } from '../chain/ballot-archive.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { BallotVerifier, Mixer } from '../chain/verifier/verifier.ts'
import type { GateBoard } from '../safety/gate-board.ts'
import { RECOUNT_CHUNK_BYTES } from './limits.ts'
import { createShuffleVerifier } from './shuffle-verifier.ts'

interface Dependencies extends Pick<CommonDependencies, 'chain' | 'clock'> {
  readonly ballots: BoardArchive
  readonly verifier: BallotVerifier
  readonly mixer: Mixer
}

/** The check rejects while the node lacks a ballot, and no peer sends it. */
export function createLocalRecount({
  chain,
  clock,
  ballots,
  verifier,
  mixer,
}: Dependencies): GateBoard['checkTally'] {
  const { networkId } = chain.state()
  const checkShuffle = createShuffleVerifier(mixer)
  // The ballots of live elections go first.
  const inBackground: CountVerifier = { verify: (jobs) => verifier.verify(jobs, 'background') }

  const recount = async (election: ElectionWithCeremony, options: TallyCheckOptions): Promise<TallyCheck> => {
    const { record } = election
    const counter = new BoardCounter(election, {
      networkId,
      clock,
      checkShuffle,
      verifier: inBackground,
      ...options,
    })
    const entries = boardStream(
      chain.state(),
      record.draft.uuid,
      ballots.createTextReader(),
      ballots.loadPiece,
    )

    let isWhole = false
    for await (const part of arrivingParts(
      archivePieces(archiveTimestamp(record), entries, RECOUNT_CHUNK_BYTES),
    )) {
      options.signal.throwIfAborted()
      if (!part.ok) return refuse('later', part.error.detail)
      isWhole = await counter.take(part.value)
      if (isWhole) break
    }
    if (!isWhole) return refuse('wrong-tally', 'the board ends before its certified head')

    for (const batch of batchesOf(counter.replaced, RECOUNT_BATCH)) {
      const replaced = []
      for (const { id, weight } of batch) replaced.push({ ballot: await ballots.loadBallot(id), weight })
      counter.takeOut(replaced)
      await clock.pause()
    }

    const fault = counter.fault()
    return fault === undefined ? ok(counter.rows) : refuse('wrong-tally', fault)
  }

  const reviewed = new ReviewedShuffles({ networkId, checkShuffle, piece: ballots.loadPiece })
  return (election, options) =>
    election.record.review === undefined
      ? recount(election, options)
      : reviewed.check(election, () => recount(election, options), options.signal)
}
