/**
 * Runs a demo's election from its opening to its result. The demo uses the same mechanisms as a real
 * election: signed transactions, certified reads, and exports that are checked against the certified bulletin
 * board.
 */

import type { CertifiedMember, Member } from '../../../client/group/member.ts'
import { trusteeViews } from '../../../client/records/trustees.ts'
import { fromBase64 } from '../../../core/base/bytes.ts'
import { batchesOf, sumOf } from '../../../core/base/collections.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { signReplacement } from '../../../core/election/ballots/replacement.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { type AnyElection, isNumbers } from '../../../core/election/question-types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import {
  awaitsCount,
  hasResult,
  isBeforeClosing,
  isDecryptingOrTallied,
  isUpcoming,
} from '../../../core/ledger/record/status.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { OfficeError } from '../../office/base/error.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import type { IssuedCredential } from '../../office/register/codes/credentials.ts'
import { buildRelease } from '../../office/voting/rehearsal.ts'
import {
  awaitStep,
  type DemoStage,
  loadRegistrar,
  pause,
  seconds,
  sendWithRetries,
  withRetries,
} from './stage.ts'

export interface DemoVoting {
  readonly cast: number
  readonly receipt: string
  /** The election's archive after every voter had voted once, before the second ballots. */
  readonly halfWay: Uint8Array
}

/** Maximum number of ballots in one submission, because a peer verifies all of them before it answers. */
const BALLOTS_AT_ONCE = 8
const LOOK_INTERVAL_MS = 500

/**
 * Casts the ballots. Every voter votes once, and some vote again. One voter gets a receipt. Fails if the
 * election closes before all ballots are final.
 */
export async function castBallots(
  stage: DemoStage,
  draft: ElectionDraft,
  election: AnyElection,
  issued: readonly IssuedCredential[],
): Promise<DemoVoting> {
  const { context, connection, voters } = stage
  const { client } = connection
  const { uuid } = draft
  const total = sumOf(voters, ({ choices }) => choices.length)

  // The last voter votes as a real voter does, and gets a receipt. The other voters' ballots are prepared
  // beforehand and submitted in batches.
  const last = voters.length - 1
  const first = await prepareBallots(stage, election, issued, 0, last)
  const again = await prepareBallots(stage, election, issued, 1, voters.length)

  await awaitStep(stage, uuid, (state) => !isUpcoming(state), draft.opensAt)
  context.show('open: ballots are accepted')
  await submitBallots(
    stage,
    uuid,
    first.map(({ transaction }) => transaction),
    0,
    total,
  )

  const choice = voters[last]?.choices[0] ?? []
  const prepared = await withRetries(context, () =>
    client.prepare(uuid, issued[last]?.credential ?? '', choice),
  )
  const { receipt, tracker } = await withRetries(context, async () => {
    const leftMs = draft.closesAt - Date.now()
    if (leftMs <= 0) throw new OfficeError('not-open', 'the election closed before a ballot was final')
    return await prepared.cast(leftMs)
  })
  context.show(`ballots: ${first.length + 1} of ${total} final; one voter has a receipt`)

  const { archive } = await withRetries(context, () => client.export(uuid))
  const firstIds = [...first.map(({ transaction }) => ballotId(transaction.ballot)), fromBase64(tracker)!]
  const further = again.map(({ voter, secret, transaction }) => ({
    ...transaction,
    replacement: signReplacement(transaction.ballot, firstIds[voter]!, secret, systemRandom),
  }))
  await submitBallots(stage, uuid, further, first.length + 1, total)
  return { cast: total, halfWay: archive, receipt }
}

export async function awaitResult(stage: DemoStage, draft: ElectionDraft): Promise<CertifiedMember> {
  const { context } = stage
  context.progress(`closing in ${seconds(draft.closesAt - Date.now())} s`)
  const ended = await awaitStep(stage, draft.uuid, (state) => !isBeforeClosing(state), draft.closesAt)
  if (awaitsCount(ended)) await releaseCount(stage, ended)

  const closed = await awaitStep(stage, draft.uuid, isDecryptingOrTallied)
  const isMixed = draft.questions.some(isNumbers)
  const task = isMixed ? 'shuffle and decrypt them' : 'decrypt the sum'
  context.show(`tally: closed with ${closed.ballots} ballots, the trustees ${task}`)

  const tallied = await awaitStep(stage, draft.uuid, hasResult)
  const shufflers = trusteeViews(tallied).flatMap(({ name, hasShuffled }) => (hasShuffled ? name : []))
  if (isMixed) context.show(`tally: shuffled by ${shufflers.join(', ')}`)
  context.show(`tally: decrypted by ${decryptersOf(tallied).join(', ')}`)
  return tallied
}

/** Releases a count that waits because the network stood still, as it does while a laptop sleeps. */
async function releaseCount(stage: DemoStage, read: CertifiedMember): Promise<void> {
  stage.context.show('tally: the network stood still over the closing, so the registrar releases the count')
  const { party, privateKey } = await loadRegistrar(stage)
  const request = buildRelease(read)
  const body = { kind: 'request', registrar: party.publicKey, request, isRetraction: false } as const
  await sendWithRetries(stage, [signTransaction(stage.connection.trust.networkId, body, privateKey)])
}

export function decryptersOf(read: CertifiedMember): readonly string[] {
  return trusteeViews(read).flatMap(({ name, hasDecrypted }) => (hasDecrypted ? [name] : []))
}

interface Prepared {
  readonly voter: number
  readonly secret: bigint
  readonly transaction: TransactionOf<'ballot'>
}

/**
 * Makes ballots for the voters whose index is below `upTo`. `round` selects each voter's first ballot (0) or
 * second ballot (1).
 */
async function prepareBallots(
  { context, voters }: DemoStage,
  election: AnyElection,
  issued: readonly IssuedCredential[],
  round: 0 | 1,
  upTo: number,
): Promise<readonly Prepared[]> {
  const ballots: Prepared[] = []
  for (const [i, { choices }] of voters.slice(0, upTo).entries()) {
    const choice = choices[round]
    if (choice === undefined) continue
    const secret = credentialSecret(election.uuid, issued[i]?.credential ?? '')
    const ballot = createAnyBallot(election, secret, choice, systemRandom)
    ballots.push({ voter: i, secret, transaction: { kind: 'ballot', ballot } })
    await pause(context, 0)
  }
  return ballots
}

async function submitBallots(
  stage: DemoStage,
  uuid: string,
  ballots: readonly TransactionOf<'ballot'>[],
  before: number,
  total: number,
): Promise<void> {
  const { context, connection } = stage
  let reportedBallots = before
  const fetchTurnout = async (): Promise<Member> => {
    const member = await withRetries(context, () => fetchMember(connection.client, uuid))
    if (member.ballots > reportedBallots) context.progress(`ballots: ${member.ballots} of ${total} final`)
    reportedBallots = Math.max(reportedBallots, member.ballots)
    return member
  }

  for (const batch of batchesOf(ballots, BALLOTS_AT_ONCE)) {
    await sendWithRetries(stage, batch)
    await fetchTurnout()
  }

  for (;;) {
    const turnout = await fetchTurnout()
    const final = turnout.ballots
    if (final >= before + ballots.length) return
    if (!isBeforeClosing(turnout))
      throw new OfficeError('not-open', `the election closed with ${final} of ${total} ballots final`)
    await pause(context, LOOK_INTERVAL_MS)
  }
}
