/**
 * Prepares a demo's election: the draft, the key that the trustees make, and the roll that the registrar
 * publishes.
 */

import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { thresholdText } from '../../../client/records/trustees.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { sumOf } from '../../../core/base/collections.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { hasEndedWithoutResult, isBeforeClosing, isDraft } from '../../../core/ledger/record/status.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { publishRoll, signRoll } from '../../office/acts/roll/roll-transactions.ts'
import { OfficeError } from '../../office/base/error.ts'
import { writeNewFile } from '../../office/base/files/read-write.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { loadPartyKey } from '../../office/network/session.ts'
import { sendAndWait } from '../../office/network/transactions.ts'
import { type IssuedCredential, issueCredentials } from '../../office/register/codes/credentials.ts'
import { readRoll } from '../../office/register/codes/roll.ts'
import { ballotTargetOf, buildDraft, watchCeremony } from '../../office/voting/rehearsal.ts'
import { type BallotCost, measureBallot, planTimes } from './plan.ts'
import {
  awaitStep,
  type DemoStage,
  isTransient,
  loadRegistrar,
  STEP_TIMEOUT_S,
  seconds,
  withRetries,
} from './stage.ts'

/**
 * Maximum factor by which the demo stretches an election's planned times. If that is still too short, the
 * demo gives up.
 */
const PATIENCE_MAX = 64

export interface TimeAllowance {
  /** Greater than 1 if the idle network takes longer than its heartbeat interval to make a block. */
  readonly slowness: number
  /** How long each election is open, even on a slow machine. Default: the estimated time for casting the ballots. */
  readonly openForMs?: number
}

/**
 * Drafts an election and calls `hold` with the draft. The times are planned from the cost of a ballot on this
 * machine. If the machine is too slow to meet them, drafts another election with twice the time.
 */
export async function holdInTime<T>(
  stage: DemoStage,
  allowance: TimeAllowance,
  hold: (draft: ElectionDraft) => Promise<T>,
): Promise<T> {
  const { context, connection, testnet, election, voters } = stage
  const cost = measureBallot(election.questions, voters[0]?.choices[0] ?? [])
  const ballots = sumOf(voters, ({ choices }) => choices.length)
  const cores = availableParallelism()
  const planned = planTimes({ validators: testnet.nodes.length, voters: voters.length, ballots, cores }, cost)
  const slowness = Math.max(allowance.slowness, cost.slowness)

  for (let patience = 1; ; patience *= 2) {
    const opensInMs = patience * Math.ceil(slowness * planned.opensInMs)
    const openForMs = allowance.openForMs ?? patience * Math.ceil(slowness * planned.openForMs)
    const draft = await draftElection(stage, opensInMs, openForMs, cost)
    try {
      return await hold(draft)
    } catch (error) {
      const member = await withRetries(context, () => fetchMember(connection.client, draft.uuid))
      const wasLate = !isBeforeClosing(member) || Date.now() >= draft.closesAt || isTransient(error)
      if (!wasLate || patience >= PATIENCE_MAX) throw error
      const what = hasEndedWithoutResult(member) ? 'its key and roll were ready' : 'all ballots were final'
      context.warn(`the time ran out before ${what}; starting another election with twice the time`)
    }
  }
}

async function draftElection(
  { context, connection, testnet, election }: DemoStage,
  opensInMs: number,
  openForMs: number,
  cost: BallotCost,
): Promise<ElectionDraft> {
  const { genesis, administratorKey } = testnet
  const { party, privateKey } = await loadPartyKey(administratorKey, genesis.administrators, 'administrator')
  const opensAt = Date.now() + opensInMs
  const plain: ElectionDraft = {
    uuid: createUuid(systemRandom),
    name: election.name,
    description: election.description,
    questions: election.questions,
    administratorName: party.name,
    credentialAuthorityName: genesis.registrars[0]!.name,
    registrars: genesis.registrars.map(({ publicKey }) => publicKey),
    registrarThreshold: 1,
    mandatoryTrustees: [],
    trustees: genesis.trustees,
    trusteeThreshold: quorum(genesis.trustees.length),
    opensAt,
    closesAt: opensAt + openForMs,
  }
  const { draft, body } = buildDraft(plain, election.rules, party.publicKey)
  const transaction = signTransaction(connection.trust.networkId, body, privateKey)
  await withRetries(context, () =>
    sendAndWait(connection, draft.uuid, [transaction], () => true, STEP_TIMEOUT_S),
  )

  context.show(
    `draft: election ${draft.uuid} opens in ${seconds(opensAt - Date.now())} s for ${seconds(openForMs)} ` +
      `s (a ballot takes ${cost.createMs.toFixed(0)} ms to make, ${cost.verifyMs.toFixed(0)} ms to verify)`,
  )
  return draft
}

/**
 * Publishes the roll while the trustees make the election key. Then waits until the election is frozen, which
 * happens once both the roll and the key are ready.
 */
export async function prepareElection(
  stage: DemoStage,
  uuid: string,
): Promise<{ readonly election: AnyElection; readonly issued: readonly IssuedCredential[] }> {
  const { context } = stage
  const ceremony = awaitStep(stage, uuid, watchCeremony(context.progress)).then((read) =>
    context.show(`ceremony: the key is made; ${thresholdText(read)} can decrypt`),
  )
  const [issued] = await Promise.all([publishVoters(stage, uuid), ceremony])
  const frozen = await awaitStep(stage, uuid, (state) => !isDraft(state) && !hasEndedWithoutResult(state))
  const { election } = ballotTargetOf(frozen) ?? {}
  if (election === undefined) throw new OfficeError('untrusted-answer', 'a frozen election without its key')
  return { election, issued }
}

async function publishVoters(stage: DemoStage, uuid: string): Promise<readonly IssuedCredential[]> {
  const { context, connection, voters, directory } = stage
  const voterList = voters.map(({ weight }, i) => ({ name: `voter-${i + 1}`, weight }))
  const issued = issueCredentials(uuid, voterList)
  const rollPath = join(directory, `roll-${uuid}.json`)
  const entries = issued.map(({ entry }) => entry)
  await writeNewFile(rollPath, publicCredentialsJson(entries, stage.election.weights !== undefined), 0o644)

  const roll = await readRoll(rollPath)
  const sender = { ...connection, key: await loadRegistrar(stage), timeoutS: STEP_TIMEOUT_S }
  await publishRoll(sender, uuid, roll)
  await signRoll(sender, uuid, roll)
  context.show(`roll: ${voters.length} credentials published and signed`)
  return issued
}
