/**
 * Protects an operator who approves a motion (a proposed measure) by typing only a prefix of its id.
 *
 * A cheating validator can craft a harmless motion and a harmful one whose ids have the same prefix. It lets
 * the other validators read the harmless motion, waits until that motion expires, and then proposes the
 * harmful one. Expired motions are removed from the ledger's state, so the command searches the blocks for
 * them. It also asks the operator to confirm the measure.
 */

import type { Client } from '../../../client/connection/client.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { OpenMotion } from '../../../core/ledger/state/governance-ssz.ts'
import { OfficeError } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import { type GovernanceState, proposalLines } from './decisions.ts'

/**
 * Fails if the id prefix `digits` also matches a motion other than `motion`. Otherwise shows the motion and,
 * at a terminal, asks the operator to confirm it.
 */
export async function requireMeant(
  digits: string,
  motion: OpenMotion,
  client: Client,
  state: GovernanceState,
  context: CommandContext,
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
  if (context.terminal === undefined || context.isJson) {
    context.show(text)
    context.warn('a validator can make two motions whose ids begin alike; next time, give the whole id')
  } else if (!(await context.agrees(text, 'Is this the motion that you mean?'))) {
    throw new OfficeError('interrupted', 'nothing was approved')
  }
}
