/**
 * Guards approvals that name a motion by only the first digits of its id. A cheating validator can make two
 * motions whose ids begin alike, let the other validators read the harmless motion, and propose the harmful
 * one when the harmless one has expired. The ledger's state forgets expired motions, so the command looks for
 * them in the blocks. It also asks the operator to confirm the measure.
 */

import type { Client } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import type { OpenMotion } from '../../../core/ledger/index.ts'
import { OfficeError, orFail } from '../../office/error.ts'
import type { Context } from '../context.ts'
import { type GovernanceState, proposalLines } from './decisions.ts'

/** Fails if the first digits of an id could refer to a motion other than `motion`. */
export async function requireMeant(
  digits: string,
  motion: OpenMotion,
  client: Client,
  state: GovernanceState,
  context: Context,
): Promise<void> {
  const id = toHex(motion.id)
  const upTo = Math.max(state.read.height, motion.height)
  const alike = orFail(await client.motionsLike(motion.id, upTo)).map(toHex)
  if (alike.some((other) => other !== id && other.startsWith(digits)))
    throw new OfficeError(
      'unknown-motion',
      `the chain has had another motion whose id begins with ${digits}, so a validator ` +
        `may be cheating; read psephos governance list again, and give the whole id`,
    )
  const text = [`Motion ${id}:`, ...proposalLines(motion, state)].join('\n')
  if (context.terminal === undefined || context.isJson) {
    context.progress(text)
    context.warn('a validator can make two motions whose ids begin alike; next time, give the whole id')
  } else if (!(await context.agrees(text))) {
    throw new OfficeError('interrupted', 'nothing was approved')
  }
}
