/**
 * Implements `psephos governance`, the commands with which validators make decisions together. The commands
 * verify the state that they read against proofs, and sign with a validator's key.
 */

import { setTimeout as wait } from 'node:timers/promises'
import { type CertifiedGovernance, defaultHeight } from '../../../client/index.ts'
import { durationText, equalBytes, toHex } from '../../../core/base/index.ts'
import { publicKeyOf } from '../../../core/crypto/index.ts'
import {
  applies,
  type Measure,
  motionStep,
  type OpenMotion,
  signTransaction,
  type TransactionOf,
} from '../../../core/ledger/index.ts'
import { type Home, loadHomeWithKeys } from '../../../node/home/index.ts'
import { OfficeError, POLL_INTERVAL_MS, usageError, versionIn } from '../../office/base/index.ts'
import {
  type ConnectionOptions,
  type NetworkConnection,
  pollUntil,
  type SigningKey,
  send,
} from '../../office/network/index.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { genesisJson, membersText } from '../founding/genesis-text.ts'
import { MOTION_DIGITS_MIN, SAFE_ID_DIGITS } from '../limits.ts'
import { sayAdvice } from '../say-advice.ts'
import { withHomePassphrase } from '../setup/stored-passphrase.ts'
import { wordingOf } from '../wording.ts'
import { addressLines, requireUsableAddresses } from './addresses.ts'
import {
  findAmendment,
  type GovernanceState,
  governanceJson,
  governanceText,
  outcomeText,
  readGovernanceState,
  type SentMotion,
} from './decisions.ts'
import { confirmEffects } from './effects.ts'
import { confirmUpgrade } from './releases.ts'
import { requireMeant } from './short-id.ts'

export interface DecideOptions extends ConnectionOptions {
  readonly timeout: number
  /** The command with which the other validators approve, if it is not `governance approve`. */
  readonly approval?: string
}

export async function runGovernanceList(options: ConnectionOptions, context: CommandContext): Promise<void> {
  await withNetwork(options, context, async (connection) => {
    const state = await readGovernanceState(connection)
    sayAdvice(context, governanceText(state, options.home))
    context.end({ ok: true, ...governanceJson(state) })
  })
}

export async function runGovernanceShow(options: ConnectionOptions, context: CommandContext): Promise<void> {
  await withNetwork(options, context, async ({ client, trust }) => {
    const { next, height } = await client.genesis()
    context.say(`${membersText(next, wordingOf(context))}\n\nCertified at height ${height}.`)
    context.end({ ok: true, height, ...genesisJson(next, trust.networkId) })
  })
}

export async function runGovernanceApprove(
  id: string,
  options: DecideOptions,
  context: CommandContext,
): Promise<void> {
  if (!/^[0-9a-f]+$/.test(id) || id.length < MOTION_DIGITS_MIN || id.length > 64)
    throw usageError(
      'give the id of a motion, or its first digits: ' +
        `${MOTION_DIGITS_MIN} to 64 lower-case hexadecimal digits, as in psephos governance list`,
    )

  await withValidator(options, context, async (connection, validator, state) => {
    const isNamed = (motion: OpenMotion): boolean => toHex(motion.id).startsWith(id)
    const { decisions, motions } = await pollUntil(
      async () => (await connection.client.governance()).governance,
      (read) => read.motions.some(isNamed),
    )
    const [namedMotion, ...others] = motions.filter(isNamed)
    if (namedMotion === undefined)
      throw new OfficeError(
        'unknown-motion',
        `there is no open motion whose id begins with ${id}: ` +
          'it was decided, it expired, or it never existed; see psephos governance list',
      )
    if (others.length > 0)
      throw new OfficeError('unknown-motion', `the ids of several motions begin with ${id}; give more digits`)

    requireUsableAddresses(namedMotion.measure, state.genesis.at(Number.POSITIVE_INFINITY))
    if (id.length < SAFE_ID_DIGITS) await requireMeant(id, namedMotion, connection.client, state, context)
    else for (const line of addressLines(namedMotion.measure)) context.show(line)
    await confirmEffects(connection, namedMotion.measure, state, options, context)
    await confirmDelay(namedMotion.measure, state, context)
    await sendApproval(connection, validator, { ...namedMotion, decisions }, options, context)
  })
}

/** Approves a motion, and reports the outcome. */
export async function sendApproval(
  connection: NetworkConnection,
  validator: SigningKey,
  motion: MotionAtStake,
  options: DecideOptions,
  context: CommandContext,
): Promise<void> {
  await confirmUpgrade(motion.measure, options, context)
  const unsigned = { kind: 'approval', validator: validator.publicKey, motion: motion.id } as const
  const approval = signTransaction(connection.trust.networkId, unsigned, validator.privateKey)
  await sendAndReport(connection, approval, motion, options, context)
}

/**
 * Warns if a measure takes effect later than the default height. At a terminal, also asks the operator
 * whether to continue. A late measure is risky, because before protocol version 6 no other decision can
 * overtake it. Protocol upgrades skip this check.
 */
async function confirmDelay(
  measure: Measure,
  { read, genesis }: GovernanceState,
  context: CommandContext,
): Promise<void> {
  const { from } = measure
  if (measure.kind === 'upgrade' || from <= defaultHeight(genesis.height, genesis.next)) return

  const delay = durationText((from - genesis.height) * genesis.next.parameters.heartbeatMs)
  context.warn(`this motion applies only from height ${from} on, in about ${delay} on a quiet network`)
  const what = applies('overtaking', versionIn(read))
    ? 'Nothing changes until then, and the network does not rest.'
    : 'It cannot be moved, and the party that it concerns cannot be removed before then. ' +
      "If it changes a validator's seat, no other seat can change until then."
  if (await context.confirms([what], 'Sign it with this delay?')) return
  throw new OfficeError('not-confirmed', 'nothing was signed. Propose the same with an earlier height')
}

/**
 * Runs `use` with the validator key from the directory in `--home`. Fails if the key does not belong to a
 * certified validator of the network.
 */
export async function withValidator(
  options: ConnectionOptions,
  context: CommandContext,
  use: (
    connection: NetworkConnection,
    validator: SigningKey,
    state: GovernanceState,
    home: Home,
  ) => Promise<void>,
): Promise<void> {
  const { home } = options
  if (home === undefined) throw usageError('validators decide with the key in their home: give --home DIR')

  const opened = await withHomePassphrase({ ...options, home }, context, (ask) => loadHomeWithKeys(home, ask))
  const reason = `${home} is not the home of a validator of this network`
  const stranger = new OfficeError('unknown-validator', reason)
  const { validator: privateKey } = opened.keys
  if (privateKey === undefined) throw stranger
  const publicKey = publicKeyOf(privateKey)

  await withNetwork(options, context, async (connection) => {
    const state = await readGovernanceState(connection)
    if (!state.read.keys.some((key) => equalBytes(key, publicKey))) throw stranger
    await use(connection, { publicKey, privateKey }, state, opened)
  })
}

/** A motion, and the number of decisions that the validators had made before it. */
type MotionAtStake = SentMotion & { readonly decisions: number }

/** Sends a motion or an approval, waits until it is final, and reports the state of the motion. */
export async function sendAndReport(
  connection: NetworkConnection,
  transaction: ReturnType<typeof signTransaction>,
  sent: MotionAtStake,
  { timeout, approval, home }: DecideOptions,
  context: CommandContext,
): Promise<void> {
  const { id, decisions: before } = sent
  const { validator } = transaction as TransactionOf<'motion' | 'approval'>
  await send(connection, [transaction])
  context.progress('sent; waiting until it is final')

  const until = performance.now() + timeout * 1000
  for (;;) {
    const read = await connection.client.governance()
    const { decisions, motions } = read.governance
    const motion = motions.find((openMotion) => equalBytes(openMotion.id, id))
    const isDecided = hasDecided(read, sent)
    if (decisions > before && !isDecided)
      throw new OfficeError(
        'stale-motion',
        'the validators decided another motion first, which ended this one; ' +
          'see psephos governance list, and propose it again if it is still needed',
      )

    if (isDecided || (motion !== undefined && hasApproved(read, motion, validator))) {
      const state = await readGovernanceState(connection)
      sayAdvice(context, outcomeText(sent, state, approval, home))
      context.end({ ok: true, motion: toHex(id), decided: isDecided, ...governanceJson(state) })
      return
    }

    if (transaction.kind === 'motion' && (transaction.step ?? 0) < nextMotionStep(read))
      throw new OfficeError('wrong-step', 'an earlier decision took effect before the motion was final')
    if (performance.now() >= until)
      throw new OfficeError(
        'not-final-in-time',
        `not final within ${timeout} s, but it may still become final; see psephos governance list`,
      )
    await wait(POLL_INTERVAL_MS)
  }
}

/** Returns the step that a motion must name in the next block. */
export function nextMotionStep(read: CertifiedGovernance): number {
  return motionStep(read, read.height + 1)
}

function hasDecided(read: CertifiedGovernance, sent: SentMotion): boolean {
  const { measure } = sent
  if (measure.kind !== 'upgrade') return findAmendment(sent, read) !== undefined
  const { upgrade } = read.governance
  return upgrade?.version === measure.version && upgrade.from === measure.from
}

export function hasApproved(
  { keys }: CertifiedGovernance,
  { approvals }: OpenMotion,
  key: Uint8Array,
): boolean {
  return approvals.some((index) => keys[index] !== undefined && equalBytes(keys[index], key))
}
