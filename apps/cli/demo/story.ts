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
import type { DemoVoter } from './voters.ts'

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
  const { context, voters } = stage
  const { client } = stage.connection
  const { uuid } = draft
  const total = sumOf(voters, ({ choices }) => choices.length)

  /** Makes the first (0) or second (1) ballots of these voters. */
  const prepareBallots = async (
    round: 0 | 1,
    casters: readonly DemoVoter[],
  ): Promise<readonly Prepared[]> => {
    const ballots: Prepared[] = []
    for (const [voter, { choices }] of casters.entries()) {
      const choice = choices[round]
      if (choice === undefined) continue
      const secret = credentialSecret(uuid, issued[voter]!.credential)
      ballots.push({ voter, secret, ballot: createAnyBallot(election, secret, choice, systemRandom) })
      await pause(context, 0)
    }
    return ballots
  }

  // The last voter votes as a real voter does, and gets a receipt. The other voters' ballots are prepared
  // beforehand and submitted in batches.
  const first = await prepareBallots(0, voters.slice(0, -1))
  const again = await prepareBallots(1, voters)

  await awaitStep(stage, uuid, (state) => !isUpcoming(state), draft.opensAt)
  context.show('open: ballots are accepted')
  await submitBallots(
    stage,
    uuid,
    first.map(({ ballot }) => ({ kind: 'ballot', ballot })),
    0,
    total,
  )

  const prepared = await withRetries(context, () =>
    client.prepare(uuid, issued[first.length]!.credential, voters.at(-1)!.choices[0]),
  )
  const { receipt, tracker } = await withRetries(context, async () => {
    const leftMs = draft.closesAt - Date.now()
    if (leftMs <= 0) throw new OfficeError('not-open', 'the election closed before a ballot was final')
    return prepared.cast(leftMs)
  })
  context.show(`ballots: ${first.length + 1} of ${total} final; one voter has a receipt`)

  const { archive } = await withRetries(context, () => client.export(uuid))
  const firstIds = [...first.map(({ ballot }) => ballotId(ballot)), fromBase64(tracker)!]
  const further = again.map(({ voter, secret, ballot }) => ({
    kind: 'ballot' as const,
    ballot,
    replacement: signReplacement(ballot, firstIds[voter]!, secret, systemRandom),
  }))
  await submitBallots(stage, uuid, further, first.length + 1, total)
  return { cast: total, halfWay: archive, receipt }
}

export async function awaitResult(stage: DemoStage, draft: ElectionDraft): Promise<CertifiedMember> {
  const { context } = stage
  context.progress(`closing in ${seconds(draft.closesAt - Date.now())} s`)
  const ended = await awaitStep(stage, draft.uuid, (state) => !isBeforeClosing(state), draft.closesAt)
  // The count waits if the network stood still, as it does while a laptop sleeps.
  if (awaitsCount(ended)) {
    context.show('tally: the network stood still over the closing, so the registrar releases the count')
    const { publicKey, privateKey } = await loadRegistrar(stage)
    const body = {
      kind: 'request',
      registrar: publicKey,
      request: buildRelease(ended),
      isRetraction: false,
    } as const
    await sendWithRetries(stage, [signTransaction(stage.connection.trust.networkId, body, privateKey)])
  }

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

export function decryptersOf(read: CertifiedMember): readonly string[] {
  return trusteeViews(read).flatMap(({ name, hasDecrypted }) => (hasDecrypted ? [name] : []))
}

interface Prepared {
  readonly voter: number
  readonly secret: bigint
  readonly ballot: TransactionOf<'ballot'>['ballot']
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
    if (turnout.ballots >= before + ballots.length) return
    if (!isBeforeClosing(turnout))
      throw new OfficeError(
        'not-open',
        `the election closed with ${turnout.ballots} of ${total} ballots final`,
      )
    await pause(context, LOOK_INTERVAL_MS)
  }
}
