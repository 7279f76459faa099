/**
 * Creates the errors that stop a node when a certified block conflicts with the node's chain or fails its
 * checks. Such an error means that more than a third of the validators are faulty, or that this release has a
 * bug.
 */
import { NodeError } from '../system/error.ts'

export function createForkError(height: number): NodeError {
  return new NodeError(
    'fork',
    `two different blocks of height ${height} are certified, because more than a third of the validators are ` +
      'faulty or have started from old disks; keep this home as evidence, and call the other operators',
  )
}

export function createCheckpointConflictError(height: number): NodeError {
  return new NodeError(
    'checkpoint-conflict',
    `the chain up to height ${height} contradicts checkpoint.json: former validators have signed one of ` +
      'the two; keep a copy of the home as evidence, and compare the present id with other ' +
      'institutions (docs/guides/validators.md, "Checkpoints")',
  )
}

/** Creates the error for a certified block that the ledger has refused with this code. */
export function createDivergenceError(height: number, code: string): NodeError {
  // The block certifies its parent too, and that is not this node's last block.
  if (code === 'wrong-parent') return createForkError(height - 1)
  return new NodeError(
    'divergence',
    `the certified block of height ${height} does not execute here (${code}); this node stops: ` +
      'compare releases and state roots with other operators',
  )
}

export function createInvalidBallotError(height: number, ballotId: string, code: string): NodeError {
  return new NodeError(
    'divergence',
    `ballot ${ballotId} in the certified block of height ${height} has invalid proofs (${code}): ` +
      'more than a third of the validators is faulty; this node stops: keep its home as evidence and ' +
      'compare with other operators',
  )
}

export function createWrongCountError(uuid: string, work: string): NodeError {
  return new NodeError(
    'divergence',
    `a quorum accepted a ${work} of election ${uuid} that this node finds wrong; this node stops: keep its ` +
      'home as evidence and compare with other operators',
  )
}
