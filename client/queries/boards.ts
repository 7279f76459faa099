/**
 * Reads an election's phase and its numbers of voters and ballots. Also verifies that its board only grows
 * (T25).
 */
import { decodeBoardGrowthProof, decodeSummaryProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyBoardGrowth, verifySummary } from '../../core/ledger/proofs/verify-queries.ts'
import { encodeGrowthRequest, encodeUuid } from '../../network/messages/queries.ts'
import { PsephosError } from '../error.ts'
import type { BoardMark, CertifiedTurnout } from '../types.ts'
import {
  type ChainReader,
  confirmDisposal,
  queryProved,
  requireElection,
  requireUuid,
  retryWhileLoading,
} from './certified-reads.ts'

/**
 * Reads the phase and the numbers of voters and ballots. The response is small, whatever the size of the
 * election.
 */
export async function readTurnout(reader: ChainReader, uuid: string): Promise<CertifiedTurnout> {
  requireUuid(uuid)
  const proved = await queryProved(reader, 'summary', encodeUuid(uuid), {
    decode: decodeSummaryProof,
    verify: ({ header }, proof) => verifySummary(header.stateRoot, uuid, proof),
  })
  return requireElection(uuid, proved)
}

/**
 * Reads the current board and verifies that it extends the board `earlier`. Fails with `rewritten` if a
 * quorum certified a board that does not extend `earlier`.
 */
export async function readGrowth(reader: ChainReader, earlier: BoardMark): Promise<BoardMark> {
  const { uuid, ballots } = earlier
  requireUuid(uuid)
  const reading = retryWhileLoading(reader, () =>
    queryProved({ ...reader, minHeight: earlier.height }, 'growth', encodeGrowthRequest({ uuid, ballots }), {
      decode: decodeBoardGrowthProof,
      verify: ({ header }, proof) => verifyBoardGrowth(header.stateRoot, uuid, earlier, proof),
    }),
  )
  const { doesExtend, board, height } = requireElection(uuid, await confirmDisposal(reader, uuid, reading))
  if (doesExtend) return { uuid, ballotsRoot: board.ballotsRoot, ballots: board.ballots, height }

  const text =
    `ballots of ${uuid} were removed or changed: a quorum certified a board of ${ballots} ballots at ` +
    `height ${earlier.height}, and one of ${board.ballots} ballots at height ${height} that does not ` +
    'begin with it'
  throw new PsephosError('rewritten', text)
}
