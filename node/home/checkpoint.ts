/** Loads and saves `checkpoint.json`, which lies beside a genesis file once the validators have changed. */
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../client/light/checkpoint-file.ts'
import { CHECKPOINT_BYTES_MAX } from '../../client/light/limits.ts'
import type { Checkpoint, TrustRoot } from '../../client/types.ts'
import { NodeError } from '../system/error.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import { pathExists } from './home.ts'

export const checkpointPath = (directory: string): string => join(directory, 'checkpoint.json')

/** Loads a checkpoint's file, and verifies it from the genesis. Fails with `checkpoint-invalid`. */
export async function loadCheckpoint(path: string, trust: TrustRoot): Promise<Checkpoint> {
  const invalidError = (detail: string, cause?: unknown): NodeError =>
    new NodeError(
      'checkpoint-invalid',
      `${path}: ${detail}; get it again from an institution of the network`,
      cause,
    )
  const throwUnreadable = (error: unknown): never => {
    throw invalidError('the file cannot be read', error)
  }

  if ((await stat(path).catch(throwUnreadable)).size > CHECKPOINT_BYTES_MAX)
    throw invalidError(`the file has more than ${CHECKPOINT_BYTES_MAX} bytes`)
  const checkpoint = parseAndVerifyCheckpoint(
    new Uint8Array(await readFile(path).catch(throwUnreadable)),
    trust,
  )
  if (!checkpoint.ok) throw invalidError(checkpoint.error.detail)
  return checkpoint.value
}

/** Returns a network's genesis with the checkpoint in a directory, if there is one. */
export async function loadCheckpointRoot(directory: string, root: TrustRoot): Promise<TrustRoot> {
  const [path, trust] = [checkpointPath(directory), toGenesisRoot(root)]
  return (await pathExists(path)) ? { ...trust, checkpoint: await loadCheckpoint(path, trust) } : trust
}

/** Returns only what the genesis file says, without a checkpoint or other fields of a home. */
export function toGenesisRoot({ genesis, networkId, hasOtherLineEnds }: TrustRoot): TrustRoot {
  return hasOtherLineEnds ? { genesis, networkId, hasOtherLineEnds } : { genesis, networkId }
}

/** Replaces the checkpoint in a directory atomically. */
export function saveCheckpoint(
  directory: string,
  networkId: Uint8Array,
  checkpoint: Checkpoint,
): Promise<void> {
  return replaceFileAtomically(checkpointPath(directory), encodeCheckpointFile(networkId, checkpoint), 0o644)
}
