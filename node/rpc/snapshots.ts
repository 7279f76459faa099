/** Answers `keep-state` and `snapshot`, with which a peer fetches a state or an ended election's lists. */

import { hasSnapshot } from '../../core/ledger/snapshot/plan.ts'
import { findPieceListsUuid, proveSnapshotPiece } from '../../core/ledger/snapshot/prove.ts'
import {
  decodeSnapshotRequest,
  formatSnapshotRequest,
  type SnapshotRequest,
} from '../../core/ledger/snapshot/request.ts'
import { areElectionListsEvicted } from '../../core/ledger/state/eviction.ts'
import type { State } from '../../core/ledger/state/state.ts'
import { decodeLightRequest } from '../../network/messages/blocks.ts'
import { encodeHeights } from '../../network/messages/queries.ts'
import { decodePiecesRequest } from '../../network/messages/snapshot.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { Witnesses } from '../safety/witnesses.ts'
import { KeptStates } from '../state-sync/kept-states.ts'
import { PIECES_RESPONSE_BYTES } from '../state-sync/limits.ts'
import { requireWellFormed } from './election-queries.ts'

interface SnapshotSource extends Pick<CommonDependencies, 'chain' | 'clock' | 'transport'> {
  readonly witnesses: Pick<Witnesses, 'recordMissingBlock'>
}

export function serveSnapshots({ chain, clock, transport, witnesses }: SnapshotSource): void {
  const states = new KeptStates(chain, clock)

  transport.handle('keep-state', async function* (peer, request) {
    const { from, to } = requireWellFormed(decodeLightRequest(request))
    witnesses.recordMissingBlock(peer, from + 1)

    const header = chain.head()?.header
    if (header === undefined || !hasSnapshot(header))
      throw new NetworkError('refused', 'the last block has no snapshot, which begin with protocol version 7')
    yield encodeHeights([requireState(to === 0 ? states.keepAny() : states.keep(to), to).head.height])
  })

  const loadPiece = async (state: State, request: SnapshotRequest, host: string): Promise<Uint8Array> => {
    // The lists of an ended election are the same at every height.
    const uuid = findPieceListsUuid(state, request)
    const isEvicted = uuid !== undefined && areElectionListsEvicted(state, uuid)
    const source = isEvicted ? (await chain.loadStateWithElection(uuid, host)).state() : state

    const piece = proveSnapshotPiece(source, request)
    if (piece === undefined)
      throw new NetworkError('refused', `the state has no piece ${formatSnapshotRequest(request)}`)
    return piece
  }

  transport.handle('snapshot', async function* (peer, request, signal, host = peer) {
    const { height, pieces } = requireWellFormed(decodePiecesRequest(request))
    const state = height === 0 ? chain.state() : requireState(states.keep(height), height)

    let sentBytes = 0
    for (const name of pieces) {
      if (signal.aborted || sentBytes >= PIECES_RESPONSE_BYTES) return
      await transport.takeTurn?.(peer, 'requests', signal)
      const piece = await loadPiece(state, requireWellFormed(decodeSnapshotRequest(name)), host)
      sentBytes += piece.length
      yield piece
    }
  })
}

function requireState(state: State | undefined, height: number): State {
  if (state === undefined)
    throw new NetworkError(
      'refused',
      `this node does not have the state of height ${height}; ask for any height`,
    )
  return state
}
