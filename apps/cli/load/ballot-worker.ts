/**
 * A worker thread that makes ballots for one election. It receives private credentials and replies with the
 * ballots as encoded transactions.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { assert, unwrap } from '../../../core/base/index.ts'
import { createAcceleratedBallot, credentialSecret, isHomomorphic } from '../../../core/election/index.ts'
import { createAnyBallot } from '../../../core/election/internal.ts'
import { decodeRecord, electionOf, encodeTransaction } from '../../../core/ledger/index.ts'
import type { OfferedTransaction } from '../../../network/index.ts'
import { systemRandom } from '../../../node/system/index.ts'
import { randomChoice } from '../../office/base/index.ts'

export type CredentialBatch = readonly string[]
/**
 * One ballot for each credential. Each is an encoded transaction. If all questions are plain, it has an
 * accelerator (extra data that speeds up verification).
 */
export type BallotBatch = readonly OfferedTransaction[]

const port = parentPort
const election = electionOf(unwrap(decodeRecord(workerData as Uint8Array)))
assert(port !== null && election !== undefined, 'a thread for a frozen election')

port.on('message', (credentials: CredentialBatch) =>
  port.postMessage(credentials.map(makeBallot) satisfies BallotBatch),
)

function makeBallot(credential: string): OfferedTransaction {
  assert(election !== undefined, 'an election to vote in')
  const secret = credentialSecret(election.uuid, credential)
  const answers = randomChoice(election.questions, systemRandom)
  if (!isHomomorphic(election)) {
    const ballot = createAnyBallot(election, secret, answers, systemRandom)
    return { bytes: encodeTransaction({ kind: 'ballot', ballot }) }
  }
  const { ballot, accelerator } = unwrap(createAcceleratedBallot(election, secret, answers, systemRandom))
  return { bytes: encodeTransaction({ kind: 'ballot', ballot }), accelerator }
}
