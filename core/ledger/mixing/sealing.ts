/**
 * Seals an election's online ballots if their count would be a disclosure, and takes that back. The trustees
 * count a sealed election as an empty one, so that its archive verifies. record/secrecy.ts has the rules.
 */
import { assert } from '../../base/assert.ts'
import { unwrap } from '../../base/result.ts'
import { decodeTally, emptyTally, encodeTally } from '../../election/tally/encrypted-tally.ts'
import { equalVoters, type WeightGroup, weightGroups } from '../../election/voters/secrecy.ts'
import { applies } from '../protocol-version.ts'
import { findBallotShortage } from '../record/preconditions.ts'
import { mustStaySealed } from '../record/secrecy.ts'
import {
  computeFirstBoardHead,
  type ElectionState,
  listWeightsThatCount,
  withElectionRecordFields,
} from '../state/election-state.ts'
import { type ChangeLog, encodeMixingPartDbKey, encodeMixnetOutputDbKey } from '../state/image.ts'
import { undoEmptyCount } from '../state/lifecycle.ts'
import { withReconciliation, withSafeguards, withSecrecy } from '../state/update.ts'

/** Takes all ballots off the board and out of the tally, if they must stay secret. The list of all ballots keeps them. */
export function sealIfDisclosure(election: ElectionState): ElectionState {
  const { record, tally } = election
  const { draft, board, voted, votedWeight } = record
  const isSecret = applies('secrecy', record)
    ? mustStaySealed(record, groupOnlineVoters(election))
    : findBallotShortage(record) !== undefined
  if (!isSecret) return election

  assert(tally !== undefined && board !== undefined, 'a closed election has a tally and a board')
  const kept = withSecrecy(election, () => ({ sealedCount: { tally: encodeTally(tally), board } }))
  const noted = withReconciliation(kept, () => ({ sealed: { ballots: voted, weight: votedWeight } }))
  const emptied = { ...noted, tally: emptyTally(draft.questions) }
  return withElectionRecordFields(emptied, {
    board: computeFirstBoardHead(election),
    voted: 0,
    votedWeight: 0n,
  })
}

function groupOnlineVoters(election: ElectionState): readonly WeightGroup[] {
  const { roll, voted } = election.record
  return roll?.isWeighted ? weightGroups(listWeightsThatCount(election)) : equalVoters(voted)
}

/** Notes when a sealed election has got its result, so that its events stay the same if it is opened. */
export function noteEmptyResult(election: ElectionState, time: number): ElectionState {
  const { result, secrecy } = election.record
  return result && secrecy?.sealedCount ? withSecrecy(election, () => ({ emptyResultAt: time })) : election
}

/** Drops the count of the empty tally, and returns the election as it was before its ballots were sealed. */
export function unseal(election: ElectionState, time: number, log: ChangeLog): ElectionState {
  const { index, record } = election
  const { sealed, ...reconciliation } = record.reconciliation!
  const { sealedCount, ...secrecy } = record.secrecy!
  assert(sealed !== undefined && sealedCount !== undefined, 'only sealed ballots are opened')

  const { mixnet, ...lists } = election
  const outputs = mixnet === undefined ? 0 : mixnet.shuffles.length + mixnet.decryptions.length
  for (let number = 0; number < outputs; number++) log.remove(encodeMixnetOutputDbKey(index, number))
  for (const [owner, parts] of mixnet?.parts ?? [])
    for (const part of parts.keys()) log.remove(encodeMixingPartDbKey(index, owner, part))

  const { ballots: voted, weight: votedWeight } = sealed
  const { result: _, ...uncounted } = record
  const tally = unwrap(decodeTally(record.draft.questions, sealedCount.tally))
  const restored = withElectionRecordFields(
    { ...lists, tally, record: uncounted },
    { reconciliation, secrecy, board: sealedCount.board, voted, votedWeight, decryptions: [] },
  )
  return undoEmptyCount(
    withSafeguards(restored, () => ({ shuffleSteps: [], factorProofs: [] })),
    time,
  )
}
