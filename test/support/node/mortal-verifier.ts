/**
 * A thread that verifies ballots like `node/chain/verifier/verifier-worker.ts`, but crashes if the election's name
 * says so: on more than one ballot at a time (`company`), on a ballot whose signature has a certain challenge
 * (`poison`), or always.
 */
import { parentPort } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import type { Ballot } from '../../../core/election/types.ts'
import type { BatchResults, VerifierBatch } from '../../../node/chain/verifier/verifier-worker.ts'

/** The election names that make the thread crash. */
export const DEATHS = { company: 'dies of company', poison: 'dies of poison', always: 'dies' } as const
/** The challenge of a signature that kills the thread. */
export const POISON = 7n

let json = ''
parentPort?.on('message', async (batch: VerifierBatch) => {
  json = batch.elections[0]?.json ?? json
  const { name } = JSON.parse(json) as { name: string }
  if (name === DEATHS.always || (name === DEATHS.company && batch.lengths.length > 2)) process.exit(1)
  // Only now, because this takes most of a thread's start.
  const { decodeBallot } = await import('../../../core/election/formats/ballot-ssz.ts')
  const { parseElection } = await import('../../../core/election/setup/election.ts')
  const { verifyBallots } = await import('../../../core/election/ballots/verify-ballot.ts')
  const ballots: Ballot[] = []
  let at = 0
  for (const [index, length] of batch.lengths.entries()) {
    const part = batch.bytes.subarray(at, at + length)
    at += length
    if (index % 2 === 1) continue
    const ballot = decodeBallot(part)
    assert(ballot.ok, 'the pool sends ballots')
    ballots.push(ballot.value)
  }
  if (name === DEATHS.poison && ballots.some(({ signature }) => signature.challenge === POISON))
    process.exit(1)
  const election = parseElection(json)
  assert(election.ok, 'the pool sends elections')
  const unusual = new Map(
    verifyBallots(election.value, ballots).map((verdict, i) => [
      i,
      { verdict, accelerator: 'none' as const },
    ]),
  )
  const verdicts: BatchResults = {
    number: batch.number,
    isUsual: new Uint8Array(ballots.length),
    unusual,
    buffer: batch.bytes.buffer,
  }
  parentPort?.postMessage(verdicts)
})
