/**
 * A worker thread that makes ballots for one election. It receives private credentials and replies with the
 * ballots as encoded transactions.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { createBallotMaker } from '../../office/voting/rehearsal.ts'

export type CredentialBatch = readonly string[]
/**
 * One ballot for each credential. Each is an encoded transaction. If all questions are plain, it has an
 * accelerator (extra data that speeds up verification).
 */
export type BallotBatch = readonly OfferedTransaction[]

assert(parentPort !== null, 'this file is run as a thread')
const port = parentPort
const makeBallot = createBallotMaker(workerData as Uint8Array)

port.on('message', (credentials: CredentialBatch) =>
  port.postMessage(credentials.map(makeBallot) satisfies BallotBatch),
)
