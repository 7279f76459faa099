/** Implements `psephos governance hold`, `governance propose lift-hold` and `remove-file`. */

import { fromHex } from '../../../core/base/bytes.ts'
import { ok } from '../../../core/base/result.ts'
import { MAX_REMOVED_PIECES } from '../../../core/ledger/limits.ts'
import {
  findHoldToLift,
  findRemovablePart,
  listUnremovedPieces,
} from '../../office/acts/disposal/measures.ts'
import { checkedReason } from '../../office/acts/requests/requests.ts'
import { usageError } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import { type HoldOptions, signHold } from '../election/disposal.ts'
import type { DecideOptions } from './decisions.ts'
import { withValidator } from './governance.ts'
import { type ProposeOptions, proposeAs } from './propose.ts'

export function runGovernanceHold(
  id: string,
  options: DecideOptions & HoldOptions,
  context: CommandContext,
): Promise<void> {
  return withValidator(options, context, ({ connection, validator: key, state: { genesis } }) => {
    const session = { ...connection, key, genesis, timeoutS: options.timeout, reporter: context }
    return signHold(session, 'validator', id, options, context)
  })
}

export function runProposeLiftHold(
  id: string,
  options: ProposeOptions & { readonly holder?: string; readonly reason: string },
  context: CommandContext,
): Promise<void> {
  const reason = checkedReason(options.reason)
  return withValidator(options, context, async (session) => {
    const { isAlike, ...hold } = await findHoldToLift(
      session.connection.client,
      id,
      options.holder,
      session.state.genesis,
    )
    await proposeAs(
      session,
      () => ok({ kind: 'liftHold', ...hold, reason }),
      ({ read }, height) =>
        read.amendments.some(
          ({ measure }) => measure.kind === 'liftHold' && measure.from <= height && isAlike(measure),
        ),
    )
  })
}

export function runProposeRemoveFile(
  id: string,
  typed: string | undefined,
  options: ProposeOptions & { readonly reason?: string },
  context: CommandContext,
): Promise<void> {
  return withValidator(options, context, async (session) => {
    const { hashes, ...file } = await findRemovablePart(session.connection.client, id, typed)
    if (options.reason === undefined) throw usageError('a removal needs a public --reason')
    const reason = checkedReason(options.reason)
    const kept = listUnremovedPieces(
      hashes,
      session.state.read.amendments,
      options.at ?? Number.POSITIVE_INFINITY,
    )
    if (kept.length > MAX_REMOVED_PIECES)
      context.warn(
        `the file has ${kept.length} pieces left, and one motion removes ${MAX_REMOVED_PIECES}. ` +
          'When this one is decided, repeat the command for the rest',
      )
    const pieces = kept.slice(0, MAX_REMOVED_PIECES).map((hash) => fromHex(hash)!)
    await proposeAs(
      session,
      () => ok({ kind: 'removeFile', ...file, pieces, reason }),
      (_, height) => kept.length === 0 && height >= (options.at ?? 0),
    )
  })
}
