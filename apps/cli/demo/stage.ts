/**
 * Defines what all steps of a demo share: the context, timeouts, retries, and the measurement of the
 * network's speed.
 */

import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../../client/connection/client.ts'
import { type CertifiedMember, memberOf } from '../../../client/group/member.ts'
import { clamp } from '../../../core/base/collections.ts'
import { decodeStatus } from '../../../network/messages/blocks.ts'
import { interrupted, isFailure, OfficeError } from '../../office/base/error.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import { loadPartyKey, type SigningKey } from '../../office/network/session.ts'
import { send } from '../../office/network/transactions.ts'
import type { CommandContext } from '../context.ts'
import type { Testnet, TestnetNode } from '../founding/testnet.ts'
import type { DemoElection } from './questions.ts'
import type { DemoVoter } from './voters.ts'

export interface DemoStage {
  readonly context: CommandContext
  readonly connection: NetworkConnection
  readonly testnet: Testnet
  readonly directory: string
  readonly election: DemoElection
  readonly voters: readonly DemoVoter[]
}

/**
 * How long one step of the demo may take. A step takes seconds on an idle machine, and minutes on a busy one.
 */
export const STEP_TIMEOUT_S = 600
const RETRY_PAUSE_MS = 500
/** Whether an answer has come late or not at all, as happens on an overloaded machine. */
export function isTransient(error: unknown): boolean {
  return isFailure(error, 'no-peer', 'untrusted-answer', 'not-final-in-time', 'busy')
}

/** Repeats `act` while it fails with a transient error, for at most {@link STEP_TIMEOUT_S}. */
export async function withRetries<T>(context: CommandContext, act: () => Promise<T>): Promise<T> {
  const deadline = performance.now() + STEP_TIMEOUT_S * 1000
  for (;;) {
    try {
      return await act()
    } catch (error) {
      if (!isTransient(error) || performance.now() > deadline) throw error
    }
    await pause(context, RETRY_PAUSE_MS)
  }
}

export async function pause(context: CommandContext, ms: number): Promise<void> {
  await wait(ms, undefined, { signal: context.signal() }).catch(interrupted)
}

/** Waits until an election is as `isDone` wants it: for one step, after the time `from` if that is to come. */
export async function awaitStep(
  { connection }: DemoStage,
  uuid: string,
  isDone: Parameters<Client['waitFor']>[1],
  from = 0,
): Promise<CertifiedMember> {
  const timeoutMs = Math.max(0, from - Date.now()) + STEP_TIMEOUT_S * 1000
  return memberOf(await connection.client.waitFor(uuid, isDone, timeoutMs))
}

/** Sends transactions, and repeats that after a transient error. */
export function sendWithRetries(
  { context, connection }: DemoStage,
  transactions: Parameters<typeof send>[1],
): Promise<unknown> {
  return withRetries(context, () => send(connection, transactions))
}

export async function loadRegistrar({ testnet }: DemoStage): Promise<SigningKey> {
  const { party, privateKey } = await loadPartyKey(
    testnet.registrarKeys[0]!,
    testnet.genesis.registrars,
    'registrar',
  )
  return { publicKey: party.publicKey, privateKey }
}

export function seconds(ms: number): string {
  return Math.max(0, ms / 1000).toFixed(0)
}

/**
 * `awaitNetwork` measures the network's speed over `PACE_BLOCKS` blocks, and returns a slowdown factor of at
 * most `SLOWNESS_MAX`.
 */
const PACE_BLOCKS = 2
const SLOWNESS_MAX = 10
const HEIGHT_INTERVAL_MS = 100

/**
 * Waits until every daemon has finalised a block. Returns the measured time between blocks divided by the
 * heartbeat interval, but at least 1.
 */
export async function awaitNetwork(
  stage: Pick<DemoStage, 'context' | 'connection' | 'testnet'>,
): Promise<number> {
  const { context, testnet } = stage
  const [first, ...others] = testnet.nodes as [TestnetNode, ...TestnetNode[]]

  // Wait for a new block first, so that only whole intervals between blocks are measured. An idle network
  // makes one block per heartbeat.
  const height = await reachHeight(stage, first, (await reachHeight(stage, first, 0)) + 1)
  const start = performance.now()
  const reached = await reachHeight(stage, first, height + PACE_BLOCKS)
  const expected = (reached - height) * testnet.genesis.parameters.heartbeatMs
  const slowness = clamp((performance.now() - start) / expected, 1, SLOWNESS_MAX)

  for (const node of others) await reachHeight(stage, node, 1)
  const validatorsFinalise =
    others.length === 0 ? '1 validator finalises' : `${testnet.nodes.length} validators finalise`
  const slower = slowness < 1.5 ? '' : `, ${slowness.toFixed(1)} times slower than they should`
  context.show(`network: ${validatorsFinalise} blocks${slower}`)
  return slowness
}

/** Waits until a node has finalised this height, and returns the node's height. */
export async function reachHeight(
  { context, connection }: Pick<DemoStage, 'context' | 'connection'>,
  { name, address }: Testnet['nodes'][number],
  height: number,
): Promise<number> {
  const deadline = performance.now() + STEP_TIMEOUT_S * 1000
  for (;;) {
    const reached = await fetchHeight(connection, address).catch(() => 0)
    if (reached >= height) return reached
    if (performance.now() > deadline)
      throw new OfficeError('daemon-failed', `${name} finalised nothing in ${STEP_TIMEOUT_S} s; see its log`)
    await pause(context, HEIGHT_INTERVAL_MS)
  }
}

/** Rejects while the daemon is still starting. */
async function fetchHeight({ transport }: NetworkConnection, address: string): Promise<number> {
  for await (const chunk of transport.request(await transport.dial(address), 'status', new Uint8Array(0))) {
    const status = decodeStatus(chunk)
    if (status.ok) return status.value.height
  }
  return 0
}
