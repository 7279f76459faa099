/**
 * `psephos load prepare UUID`: makes the ballots of a load test beforehand, so that this work does not
 * distort the measurement.
 */

import type { Member } from '../../../client/group/member.ts'
import { batchesOf } from '../../../core/base/collections.ts'
import { shell } from '../../../core/base/shell.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { startThread } from '../../../node/system/threads/start-thread.ts'
import { runOnThreads } from '../../../node/system/threads/thread-pool.ts'
import { OfficeError } from '../../office/base/error.ts'
import { readBytesAs, writeNewFileOf } from '../../office/base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../../office/base/limits.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { readCredentials } from '../../office/register/codes/credentials-file.ts'
import { ballotTargetOf, encodeForThread } from '../../office/voting/rehearsal.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { BALLOTS_PER_ORDER, LOAD_PROGRESS_MS, MAX_PREPARED_BALLOTS } from '../limits.ts'
import { type BallotTarget, encodeBallotFile } from './ballot-file.ts'
import type { BallotBatch } from './ballot-worker.ts'

export interface LoadPrepareOptions extends ConnectionOptions {
  readonly credentials: string
  readonly count?: number
  readonly out: string
}

export async function runLoadPrepare(
  uuid: string,
  options: LoadPrepareOptions,
  context: CommandContext,
): Promise<void> {
  const { out } = options
  const signal = context.signal()
  const { member, purpose } = await withNetwork(options, context, async ({ client, trust }) => {
    const member = await fetchMember(client, uuid)
    return { member, purpose: requireBallotTarget(member, trust.networkId) }
  })
  const read = await readBytesAs(options.credentials, CREDENTIALS_BYTES_MAX, readCredentials)
  const total = options.count ?? Math.min(read.length, MAX_PREPARED_BALLOTS)
  if (total > read.length)
    throw new OfficeError(
      'too-few-credentials',
      `${options.credentials} has ${read.length} credentials, but ${total} ballots need one each; lower --count, or use ` +
        'a file with more credentials',
    )
  const credentials = read.slice(0, total).map(({ credential }) => credential)

  const began = performance.now()
  async function* makeBatches(): AsyncGenerator<BallotBatch> {
    let [done, reportedAt] = [0, began]
    for await (const batch of makeBallots(member, credentials)) {
      if (signal.aborted) throw new OfficeError('interrupted', 'stopped on request; no file is left')
      done += batch.length
      yield batch
      if (done < total && performance.now() - reportedAt < LOAD_PROGRESS_MS) continue
      reportedAt = performance.now()
      context.progress(`ballots: ${done} of ${total} made`)
    }
  }
  await writeNewFileOf(out, encodeBallotFile(purpose, total, makeBatches()), 0o600)
  const seconds = (performance.now() - began) / 1000

  context.say(
    `${out}: ${total} ballots for election ${uuid}, made in ${seconds.toFixed(1)} s. Anybody who has ` +
      'this file can cast them:\n',
    shell`  psephos load run ${uuid} --ballots ${out} --rate N --seconds S ${context.given.network}`,
  )
  context.end({ election: uuid, ballots: total, out, seconds: Math.round(1000 * seconds) / 1000 })
}

/**
 * Returns the network and the election that the ballots are for. Fails if the election does not have its key
 * and roll yet, or is an exchange.
 */
export function requireBallotTarget(member: Member, networkId: Uint8Array): BallotTarget {
  const { uuid, questions, phase } = member
  const { electionHash } = ballotTargetOf(member) ?? {}
  const exchange = exchangeIn(questions)
  if (exchange !== undefined)
    throw new OfficeError(
      'wrong-election',
      `${uuid} only exchanges credentials for election ${exchange.election}; rehearse an election ` +
        'without an exchange',
    )
  if (electionHash === undefined)
    throw new OfficeError(
      'not-open',
      `election ${uuid} is still in phase ${phase}; prepare ballots once it has its key and its roll`,
    )
  return { networkId, uuid, electionHash }
}

/**
 * Makes a ballot with random answers for each private credential. Yields encoded transactions in batches, in
 * any order. Uses one thread per core.
 */
export function makeBallots(member: Member, credentials: readonly string[]): AsyncGenerator<BallotBatch> {
  const encoded = encodeForThread(member)
  return runOnThreads(
    () => startThread('ballot-worker', import.meta.url, encoded),
    batchesOf(credentials, BALLOTS_PER_ORDER).values(),
  )
}
