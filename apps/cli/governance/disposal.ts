/** Implements `psephos governance hold`, `governance propose lift-hold` and `remove-file`. */

import { equalBytes, fromHex, toHex } from '../../../core/base/bytes.ts'
import { without } from '../../../core/base/lists.ts'
import { ok } from '../../../core/base/result.ts'
import { MAX_REMOVED_PIECES } from '../../../core/ledger/limits.ts'
import { countHoldsOf, findStandingHold } from '../../../core/ledger/record/disposal.ts'
import { removalsAt } from '../../../core/ledger/record/removals.ts'
import type { HoldLifting } from '../../../core/ledger/state/measure.ts'
import { requireDisposals } from '../../office/acts/disposal/group.ts'
import { fetchHeldRecords } from '../../office/acts/disposal/hold.ts'
import { listHolds } from '../../office/acts/disposal/view.ts'
import { checkedReason } from '../../office/acts/requests/requests.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { nameOf } from '../../office/network/party-names.ts'
import type { CommandContext } from '../context.ts'
import { type HoldOptions, signHold } from '../election/disposal.ts'
import type { GovernanceState } from './decisions.ts'
import type { DecideOptions } from './effects.ts'
import { withValidator } from './governance.ts'
import { type ProposeOptions, proposeAs } from './propose.ts'
import { findRemovablePart } from './remove-file.ts'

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
  const { holder: typed } = options
  const reason = checkedReason(options.reason)
  return withValidator(options, context, async (session) => {
    const { client } = session.connection
    await requireDisposals(client)
    const records = await fetchHeldRecords(client, id)
    const holds = listHolds(records).map(({ office, holder }) => ({
      holder,
      name: nameOf(session.state.genesis, office, holder),
      key: toHex(holder).slice(0, 16),
    }))
    if (holds.length === 0) throw new OfficeError('hold-invalid', `no hold stands on ${id}`)
    const [chosen, other] = holds.filter(({ name, key }) => [undefined, name, key].includes(typed))
    if (chosen === undefined || other !== undefined) {
      const choices = holds.map(({ name, key }) => `"${oneLine(name)}" (key ${key})`).join(', ')
      throw usageError(`give the name or key of one holder with --holder: ${choices}`)
    }

    const { holder } = chosen
    const record = records.find((one) => findStandingHold(one, holder))!
    const number = countHoldsOf(record, holder)
    const intent = { kind: 'liftHold', uuid: record.draft.uuid, holder, number, reason } as const
    const isAlike = (measure: HoldLifting): boolean =>
      records.some(({ draft }) => draft.uuid === measure.uuid) &&
      equalBytes(measure.holder, holder) &&
      measure.number === number
    await proposeAs(
      session,
      () => ok(intent),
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
    const listKept = ({ read }: GovernanceState, height: number): readonly string[] =>
      without(
        hashes,
        removalsAt(read.amendments, height).flatMap(({ pieces }) => pieces.map(toHex)),
      )

    const kept = listKept(session.state, options.at ?? Number.POSITIVE_INFINITY)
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
