/** Checks what a measure does to other decisions and to elections, before a validator signs it. */

import { checkMaxOfficeChangeLead, type Measure } from '../../../core/ledger/index.ts'
import { OfficeError, orFail } from '../../office/base/index.ts'
import {
  type ConnectionOptions,
  isTooOld,
  type NetworkConnection,
  versionIn,
} from '../../office/network/index.ts'
import type { CommandContext } from '../context.ts'
import { type GovernanceState, noticeLines, overtakenLines } from './decisions.ts'
import { listNeededKeys, previewTolerance } from './tolerance.ts'

const UNCHECKED =
  'before protocol version 6, this change cannot be moved, and can leave an election without enough registrars. ' +
  'Only psephos 0.9 checks that'

/** Shows the side effects of a measure, and at a terminal asks whether to go on. */
export async function confirmEffects(
  connection: NetworkConnection,
  measure: Measure,
  state: GovernanceState,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  const lines = [...noticeLines(measure, state)]
  if (measure.kind === 'offices') {
    orFail(checkMaxOfficeChangeLead(state.network, measure, state.read.height + 1))
    if (isTooOld(versionIn(state.read))) context.warn(UNCHECKED)
    else lines.push(...overtakenLines(measure, state))
    const preview = await previewTolerance(measure, state, options, context)
    const facts = [...preview.lines, ...(await listNeededKeys(connection, measure, state))]
    if (facts.length > 0) context.show(...facts)
    if (preview.mayHalt) {
      context.warn(`the network may stop at height ${measure.from}, and then it cannot undo this change`)
      lines.push('First make sure that the remaining validators run and reach each other.')
    }
  }
  if (lines.length > 0 && !(await context.confirms(lines, 'Sign this motion?')))
    throw new OfficeError('not-confirmed', 'nothing was signed')
}
