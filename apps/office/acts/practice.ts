/** The acts of a practice election, which need no preview: ballots of invented voters, and an early end. */

import type { Member } from '../../../client/group/member.ts'
import { summariseTurnout } from '../../../client/queries/record-figures.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { faultOfChange } from '../../../core/ledger/changes/allowed.ts'
import { awaitsCount, hasResult, takesBallots } from '../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { makeRandomBallot } from '../base/random-ballot.ts'
import type { NetworkConnection } from '../network/connection.ts'
import type { SigningSession } from '../network/session.ts'
import { sendAndWait } from '../network/transactions.ts'
import { planRequests } from './requests/requests.ts'
import { sendRequests } from './requests/send.ts'

/** Returns how many people have voted, online or on paper. */
export function countPracticeVoters({ record }: Member): number {
  const { electronic, paper } = summariseTurnout(record)
  return electronic + paper
}

/** Casts a random ballot with each code that may vote and has not voted. Resolves when the ballots are final. */
export async function castRandomBallots(
  connection: NetworkConnection,
  uuid: string,
  codes: readonly string[],
  timeoutS: number,
): Promise<void> {
  const { record } = await connection.client.election(uuid)
  if (!takesBallots(record)) return

  const ballots: Transaction[] = []
  for (const code of codes) {
    const secret = credentialSecret(uuid, code)
    const standing = await connection.client.voter(uuid, publicCredential(secret))
    if (!standing.isOnRoll || standing.isStruckOff || standing.tracker !== undefined) continue
    const { accelerator: _, ...ballot } = makeRandomBallot(record, secret, systemRandom)
    ballots.push(ballot)
  }

  const expected = record.voted + ballots.length
  if (ballots.length > 0)
    await sendAndWait(connection, uuid, ballots, ({ voted }) => voted >= expected, timeoutS)
}

export function canClosePractice({ record }: Member, now: number): boolean {
  return faultOfChange(record, { kind: 'close' }, now) === undefined
}

/** Closes an election. Resolves when it has a result, or when its count waits for the clerk. */
export async function closePractice(session: SigningSession, uuid: string, reason: string): Promise<void> {
  const { client, key, timeoutS } = session
  const { record } = await client.election(uuid)
  if (takesBallots(record))
    await sendRequests(session, planRequests([{ record, change: { kind: 'close' } }], reason, key))
  await client.waitFor(uuid, (latest) => hasResult(latest) || awaitsCount(latest), timeoutS * 1000)
}
