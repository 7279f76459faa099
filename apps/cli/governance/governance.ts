/**
 * Implements `psephos governance`, the commands with which validators make decisions together. The commands
 * verify the state that they read against proofs, and sign with a validator's key.
 */

import { defaultHeight } from '../../../client/governance/intent.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import type { OpenMotion } from '../../../core/ledger/state/governance-ssz.ts'
import { canTakeEffectEarly, type Measure } from '../../../core/ledger/state/measure.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { listKeySets } from '../../../node/keys/key-set.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { includesBytes } from '../../office/base/lists.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { pollUntil } from '../../office/network/transactions.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { genesisJson, membersText } from '../founding/genesis-text.ts'
import { fetchKeyNeeds, requireNoCeremony, unknownValidator } from '../founding/key-sets.ts'
import { MOTION_DIGITS_MIN, SAFE_ID_DIGITS } from '../limits.ts'
import { requireYes } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import { canPrompt } from '../setup/prompts.ts'
import { withHomePassphrase } from '../setup/stored-passphrase.ts'
import { requireUsableAddresses } from './addresses.ts'
import {
  addressLines,
  blocksText,
  changesIn,
  type DecideOptions,
  governanceJson,
  governanceText,
  outcomeText,
  proposalLines,
  readGovernanceState,
  type ValidatorSession,
} from './decisions.ts'
import { confirmEffects } from './effects.ts'
import { requireCallForNewKeys } from './new-keys.ts'
import { findLeader, pursue, type Wish } from './pursue.ts'
import { confirmUpgrade } from './releases.ts'

export async function runGovernanceList(options: ConnectionOptions, context: CommandContext): Promise<void> {
  await withNetwork(options, context, async (connection) => {
    const state = await readGovernanceState(connection)
    sayAdvice(context, governanceText(state, options.home))
    context.end(governanceJson(state))
  })
}

export async function runGovernanceShow(options: ConnectionOptions, context: CommandContext): Promise<void> {
  await withNetwork(options, context, async ({ client, trust }) => {
    const { next, height } = await client.genesis()
    context.say(`${membersText(next, context)}\n\nCertified at height ${height}.`)
    context.end({ height, ...genesisJson(next, trust.networkId) })
  })
}

export async function runGovernanceApprove(
  id: string,
  options: DecideOptions & { readonly check?: string },
  context: CommandContext,
): Promise<void> {
  if (!/^[0-9a-f]+$/.test(id) || id.length < MOTION_DIGITS_MIN || id.length > 64)
    throw usageError(
      'give the id of a motion, or its first digits: ' +
        `${MOTION_DIGITS_MIN} to 64 lower-case hexadecimal digits, as in psephos governance list`,
    )

  await withValidator(options, context, async (session) => {
    const { connection } = session
    const isNamed = (motion: OpenMotion): boolean => toHex(motion.id).startsWith(id)
    const state = await pollUntil(
      () => readGovernanceState(connection),
      ({ read }) => read.governance.motions.some(isNamed),
    )
    const [namedMotion, ...others] = state.read.governance.motions.filter(isNamed)
    if (namedMotion === undefined)
      throw new OfficeError(
        'unknown-motion',
        `there is no open motion whose id begins with ${id}: ` +
          'it was decided, it expired, or it never existed; see psephos governance list',
      )
    if (others.length > 0)
      throw new OfficeError('unknown-motion', `the ids of several motions begin with ${id}; give more digits`)

    const { measure } = namedMotion
    requireUsableAddresses(measure, state.decided)
    const now = { ...session, state }
    if (id.length < SAFE_ID_DIGITS) await requireMeant(id, namedMotion, now)
    else for (const line of addressLines(measure)) context.show(line)
    await requireCallForNewKeys(measure, state.genesis.next, options.check, context)

    await requireHarmlessNewKeys(now, measure)
    await confirmEffects(now, measure)
    const { from } = measure
    const { height, next } = state.genesis
    if (measure.kind !== 'upgrade' && from > defaultHeight(height, next)) {
      const delay = blocksText(from - height, state)
      context.warn(`this motion applies only from height ${from} on, in about ${delay} on a quiet network`)
      await requireYes(
        context,
        ['Nothing changes until then, and the network does not rest.'],
        'Sign it with this delay?',
        'nothing was signed. Propose the same with an earlier height',
      )
    }
    await sendMotion(now, { measure, timing: 'open' })
  })
}

/** Repeats the check of `keys rotate`, because a key ceremony may have begun since the motion. */
async function requireHarmlessNewKeys(session: ValidatorSession, measure: Measure): Promise<void> {
  // Only `keys rotate` replaces a validator without an exact height.
  const changes = canTakeEffectEarly(measure) ? changesIn({ measure }) : []
  if (!changes.some(({ office, leaving, joining }) => office === 'validator' && leaving && joining)) return

  const remedy = 'their operator must run psephos keys rotate with --at'
  for (const { office, leaving, isRotation } of changes)
    if (office === 'trustee' && leaving && !isRotation)
      requireNoCeremony(await fetchKeyNeeds(session, leaving), remedy)
}

/**
 * Runs `use` with the validator key from the directory in `--home`. Fails if the key does not belong to a
 * certified validator of the network.
 */
export async function withValidator(
  options: DecideOptions,
  context: CommandContext,
  use: (session: ValidatorSession) => Promise<void>,
): Promise<void> {
  const { home } = options
  if (home === undefined) throw usageError('validators decide with the key in their home: give --home DIR')

  const opened = await withHomePassphrase({ ...options, home }, context, (ask) => loadHomeWithKeys(home, ask))
  const stranger = unknownValidator(home)
  const ownKeys = listKeySets(opened.keys).flatMap(({ validator: privateKey }) =>
    privateKey ? { publicKey: publicKeyOf(privateKey), privateKey } : [],
  )
  if (ownKeys.length === 0) throw stranger

  await withNetwork(options, context, async (connection) => {
    const state = await readGovernanceState(connection)
    const seated = ownKeys.find(({ publicKey }) => includesBytes(state.read.keys, publicKey))
    if (seated === undefined) throw stranger
    await use({ connection, validator: seated, state, home: opened, options, context })
  })
}

/** Proposes a wish or approves its motion, and ends the command with the outcome. */
export async function sendMotion(
  { connection, validator, state: seen, options, context }: ValidatorSession,
  wish: Wish,
): Promise<void> {
  await confirmUpgrade(findLeader(wish, seen)?.measure ?? wish.measure, options, context)
  context.progress('sending, and waiting until it is final')
  const { measure, decided, motion, state } = await pursue(connection, validator, seen, wish, options)
  sayAdvice(context, outcomeText(measure, state, options.approval, options.home))
  context.end({ motion: motion ? toHex(motion) : null, decided, ...governanceJson(state) })
}

/**
 * Fails if the id prefix `digits` also matches another motion. Otherwise shows the motion and, at a terminal, asks
 * the operator to confirm it.
 *
 * A cheating validator can craft a harmless motion and a harmful one whose ids have the same prefix. It lets the
 * others read the harmless one, waits until that expires, and then proposes the harmful one. Expired motions leave
 * the ledger's state, so this searches the blocks for them.
 */
async function requireMeant(
  digits: string,
  motion: OpenMotion,
  { connection: { client }, state, context }: ValidatorSession,
): Promise<void> {
  const id = toHex(motion.id)
  const upTo = Math.max(state.read.height, motion.height)
  const alike = (await client.motionsLike(motion.id, upTo)).map(toHex)
  if (alike.some((other) => other !== id && other.startsWith(digits)))
    throw new OfficeError(
      'unknown-motion',
      `the chain has had another motion whose id begins with ${digits}, so a validator ` +
        `may be cheating; read psephos governance list again, and give the whole id`,
    )

  const text = [`Motion ${id}:`, ...proposalLines(motion, state)].join('\n')
  if (!canPrompt(context)) {
    context.show(text)
    context.warn('a validator can make two motions whose ids begin alike; next time, give the whole id')
  } else if (!(await context.agrees(text, 'Is this the motion that you mean?'))) {
    throw new OfficeError('interrupted', 'nothing was approved')
  }
}
