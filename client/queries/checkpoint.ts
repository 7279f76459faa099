/**
 * Asks peers for the changes of validators that follow a client's checkpoint. Former validators can sign a
 * false list, so a list is returned only if two peers show it, or if a person vouches for it.
 */
import { type CodedError, ok, type Result } from '../../core/base/result.ts'
import { MAX_LIGHT_BLOCKS } from '../../network/limits.ts'
import type { PeerName } from '../../network/types.ts'
import {
  checkpointHeadOrGenesis,
  countSharedValidatorChanges,
  NO_CHANGES,
  verifyValidatorChanges,
} from '../light/checkpoint.ts'
import { changesValidatorSet } from '../light/light-block.ts'
import { CHECKPOINT_CHANGES_MAX } from '../light/limits.ts'
import { createLightBlockQuery, decodeLightTrace } from '../light/verify-skipping.ts'
import { ADDRESSES_MAX, READ_PEERS } from '../limits.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import type { Checkpoint, TrustRoot } from '../types.ts'
import type { ChainReader } from './certified-reads.ts'

/**
 * Returns the client's checkpoint with the further changes that two peers show; undefined if there are none.
 */
export async function fetchNewerCheckpoint(reader: ChainReader): Promise<Checkpoint | undefined> {
  const { answers } = await reader.peers.query(buildChangesQuery(reader), READ_PEERS)
  const [first, second] = answers.map(({ value }) => value)
  if (first === undefined || second === undefined || reader.light.forkError() !== undefined) return undefined

  const shared = countSharedValidatorChanges(first, second)
  const known = reader.trust.checkpoint ?? NO_CHANGES
  return shared > known.changes.length ? upTo(first, shared) : undefined
}

/**
 * Asks all peers for their checkpoints, until one begins with the changes for which a person vouches.
 * Verifies each. `countVouched` returns the number of these changes, or 0 if a checkpoint lacks them.
 */
export async function fetchCheckpoints(
  reader: ChainReader,
  countVouched: (checkpoint: Checkpoint) => number,
): Promise<readonly Checkpoint[]> {
  const { genesis, networkId } = reader.trust
  const query: PeerQuery<Checkpoint> = {
    ...buildChangesQuery({ ...reader, trust: { genesis, networkId } }),
    settles: (checkpoints) => checkpoints.some((checkpoint) => countVouched(checkpoint) > 0),
  }
  const { answers } = await reader.peers.query(query, ADDRESSES_MAX)
  // Drop later changes, because the person has not vouched for them.
  return answers.map(({ value }) => upTo(value, countVouched(value) || value.changes.length))
}

function upTo({ changes }: Checkpoint, count: number): Checkpoint {
  return { changes: changes.slice(0, count), addresses: [] }
}

function buildChangesQuery({ trust, peers }: ChainReader): PeerQuery<Checkpoint> {
  const requestAfter = (known: TrustRoot) => ({ from: checkpointHeadOrGenesis(known).height, to: 0 })
  const check = async (
    known: TrustRoot,
    chunks: readonly Uint8Array[],
    peer: PeerName,
  ): Promise<Result<Checkpoint, CodedError>> => {
    const request = requestAfter(known)
    const response = decodeLightTrace(chunks, request)
    if (!response.ok) return response

    // A full response may lack changes between its last hint and the peer's head.
    const isFull = response.value.length === MAX_LIGHT_BLOCKS
    const added = response.value
      .slice(0, isFull ? -1 : undefined)
      .filter((block) => changesValidatorSet(block) && block.header.height > request.from)
      .slice(0, CHECKPOINT_CHANGES_MAX - (known.checkpoint?.changes.length ?? 0))
    const changes = verifyValidatorChanges(known, added)
    if (!changes.ok) return changes

    const next = { ...known, checkpoint: { changes: changes.value, addresses: [] } }
    if (added.length < MAX_LIGHT_BLOCKS - 1 || !isFull) return ok(next.checkpoint)
    return check(next, await peers.collect(peer, createLightBlockQuery(requestAfter(next))), peer)
  }

  return {
    ...createLightBlockQuery(requestAfter(trust)),
    check: (chunks, peer) => check(trust, chunks, peer),
  }
}
