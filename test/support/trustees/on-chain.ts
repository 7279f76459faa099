/**
 * Runs the daemon's trustees with a chain in memory. The chain grows when the test says so, by the
 * transactions in its mempool.
 */

import { strict as assert } from 'node:assert'
import { outageThresholdMs } from '../../../core/ledger/dkg/deadlines.ts'
import { MIN_STANDSTILL_MS } from '../../../core/ledger/limits.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { electionCeremony, electionRecord, liveElections } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type {
  Ceremony,
  ElectionDraft,
  ElectionRecord,
  ElectionWithCeremony,
} from '../../../core/ledger/types.ts'
import type { Mixer } from '../../../node/chain/verifier/verifier.ts'
import type { TrusteeKeys } from '../../../node/keys/trustee-months.ts'
import {
  createMemoryDecryptionRecords,
  type DecryptionRecords,
} from '../../../node/safety/trustee-decryptions.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { createLocalTrusteeBoard } from '../../../node/trustee/board.ts'
import type { Trustee } from '../../../node/trustee/trustee.ts'
import { aDraft, aPreparation, aRoll, seededRandom } from '../ledger/ledger-builders.ts'
import type { NodeChain } from '../node/node-chain.ts'
import { createTrustee } from './create.ts'
import { createInlineMixer } from './inline-mixer.ts'
import { seedOf, trusteeNamed } from './material.ts'
import type { TrusteeAdversary } from './tampering.ts'

/** What a test can replace in a trustee's environment. */
export interface TrusteeChanges {
  /** Replaces the trustee's board. It gets the real one. */
  readonly adversary?: TrusteeAdversary
  readonly start?: string
  /** Default: only the seed of its name. */
  readonly keys?: TrusteeKeys
  /** The decryptions that it made before. Default: none. */
  readonly decryptions?: DecryptionRecords
  readonly minVoters?: number
  readonly mixer?: Mixer
  readonly logger?: Logger
  readonly onFailure?: (error: unknown) => void
}

/**
 * Starts a trustee with the chain. Its secrets are derived from its name, its randomness from the name of
 * this start.
 */
export function startTrusteeOn(on: NodeChain, name: string, changes: TrusteeChanges = {}): Trustee {
  const { clock, networkId, chain } = on
  const board = createLocalTrusteeBoard(on)
  const trustee = createTrustee(
    { networkId, seed: seedOf(name), ...changes.keys, minVoters: changes.minVoters ?? 0 },
    {
      clock,
      random: seededRandom(`${name}, ${changes.start ?? 'first'} start`),
      board: changes.adversary?.({ networkId, name, board }) ?? board,
      decryptions: changes.decryptions ?? createMemoryDecryptionRecords(),
      mixer: changes.mixer ?? createInlineMixer(`${name}, ${changes.start ?? 'first'} start`),
      logger: changes.logger ?? SILENT,
      onFailure: changes.onFailure ?? ((error) => assert.fail(String(error))),
    },
  )
  chain.onCommit(() => trustee.refreshDuties())
  trustee.start()
  return trustee
}

/**
 * Drafts an election. Returns the draft and the registrars' transactions, which belong in the next block of
 * {@link finaliseWaiting}.
 */
export async function aDraftOn(
  on: NodeChain,
  changes: Partial<ElectionDraft>,
): Promise<{ readonly draft: ElectionDraft; readonly registrars: readonly Transaction[] }> {
  const draft = aDraft({
    opensAt: on.clock.now() + 90_000,
    closesAt: on.clock.now() + 120_000,
    ...changes,
  })
  const { draft: first, chunks, signatures } = aPreparation(on.networkId, draft, aRoll(2))
  await on.extend([first])
  await on.clock.settle()
  return { draft, registrars: [...chunks, ...signatures] }
}

/** Returns the transactions in the mempool. */
export function waitingOn(on: NodeChain): readonly Transaction[] {
  return [...on.mempool.entries()].map(({ transaction }) => transaction)
}

/** Returns the kinds of the transactions in the mempool and their trustees: `ceremonyKey by B`. */
export function waitingParts(on: NodeChain, draft: ElectionDraft): readonly string[] {
  const all = [...draft.mandatoryTrustees, ...draft.trustees]
  return waitingOn(on).map((transaction) => {
    const place = 'trustee' in transaction ? trusteePlace(draft, transaction.trustee) : undefined
    return `${transaction.kind} by ${all[place ?? -1]?.name ?? 'nobody'}`
  })
}

/** Returns the only transaction of a named trustee in the mempool. */
export function waitingOf(on: NodeChain, name: string): Transaction {
  const { publicKey } = trusteeNamed(name)
  const [found, ...others] = waitingOn(on).filter(
    (one) => 'trustee' in one && Buffer.compare(one.trustee, publicKey) === 0,
  )
  assert.ok(found !== undefined && others.length === 0, `one transaction of ${name} waits`)
  return found
}

/** Empties the mempool, as a restart does. */
export function forgetWaiting(on: NodeChain): void {
  const rejection = { code: 'malformed', detail: '' } as const
  on.mempool.dropRejected(new Map([...on.mempool.entries()].map(({ id }) => [id, rejection])))
}

/** Finalises the transactions in the mempool and the given ones, and lets the trustees react. */
export async function finaliseWaiting(on: NodeChain, others: readonly Transaction[] = []): Promise<void> {
  await on.clock.settle()
  await on.extend([...waitingOn(on), ...others])
  await on.clock.settle()
}

/**
 * Adds empty blocks up to the deadline of the current step, with the largest gaps that count fully towards
 * it.
 */
export async function passDeadline(on: NodeChain, uuid: string): Promise<void> {
  const most = outageThresholdMs(on.genesis.parameters)
  const { deadline } = ceremonyOn(on, uuid)
  for (let time = on.chain.state().head.time; time < deadline;) {
    time = Math.min(deadline, time + most)
    await passTo(on, time)
  }
}

/**
 * Adds an empty block at a time, and lets the trustees react. If an election closes at that time, any
 * standstill ends before it, so that the count does not wait.
 */
export async function passTo(on: NodeChain, time: number): Promise<void> {
  const state = on.chain.state()
  const isClosing = liveElections(state).some((one) => applies('endings', one) && closingOf(one) === time)
  if (isClosing && time - state.head.time > MIN_STANDSTILL_MS) await on.extend([], time - 1)
  await on.extend([], time)
  await on.clock.settle()
}

export function recordOn(on: NodeChain, uuid: string): ElectionRecord {
  const record = electionRecord(on.chain.state(), uuid)
  assert.ok(record, `no election ${uuid}`)
  return record
}

export function ceremonyOn(on: NodeChain, uuid: string): Ceremony {
  const ceremony = electionCeremony(on.chain.state(), uuid)
  assert.ok(ceremony, `no election ${uuid}`)
  return ceremony
}

export function electionWithCeremonyOn(on: NodeChain, uuid: string): ElectionWithCeremony {
  return { record: recordOn(on, uuid), ceremony: ceremonyOn(on, uuid) }
}
