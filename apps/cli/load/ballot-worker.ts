/**
 * A worker thread that makes ballots for one election. It receives private credentials and replies with the
 * ballots as encoded transactions.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import { present } from '../../../core/base/present.ts'
import { unwrap } from '../../../core/base/result.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { decodeRecord } from '../../../core/ledger/record/record.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { makeRandomBallot } from '../../office/base/random-ballot.ts'

export type CredentialBatch = readonly string[]
/**
 * One ballot for each credential. Each is an encoded transaction. If all questions are plain, it has an
 * accelerator (extra data that speeds up verification).
 */
export type BallotBatch = readonly OfferedTransaction[]

const port = parentPort
const record = unwrap(decodeRecord(workerData as Uint8Array))
assert(port !== null && electionOf(record) !== undefined, 'a thread for a frozen election')

port.on('message', (credentials: CredentialBatch) =>
  port.postMessage(credentials.map(makeBallot) satisfies BallotBatch),
)

function makeBallot(credential: string): OfferedTransaction {
  const secret = credentialSecret(record.draft.uuid, credential)
  const { accelerator, ...transaction } = makeRandomBallot(record, secret, systemRandom)
  return { bytes: encodeTransaction(transaction), ...present({ accelerator }) }
}
