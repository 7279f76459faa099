/** Checks what a measure does to other decisions and to elections, before a validator signs it. */

import { shell } from '../../../core/base/shell.ts'
import { checkOfficeLead } from '../../../core/ledger/governance/measure-rules.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import { fetchRemovalLines } from '../../office/acts/disposal/measures.ts'
import { OfficeError, orFail } from '../../office/base/error.ts'
import { isTooOld, versionIn } from '../../office/network/require-version.ts'
import { requireYes, yesAdvice } from '../prompter.ts'
import { measureText, noticeLines, overtakenLines, type ValidatorSession } from './decisions.ts'
import { listNeededKeys, previewTolerance } from './tolerance.ts'

const UNCHECKED =
  'before protocol version 6, this change cannot be moved, and can leave an election without enough registrars. ' +
  'Only psephos 0.9 checks that'

/** Shows the side effects of a measure, and at a terminal asks whether to go on. */
export async function confirmEffects(session: ValidatorSession, measure: Measure): Promise<void> {
  const { connection, state, context } = session
  if (measure.kind === 'removeFile') {
    // It cannot be undone, so a script needs `--yes`.
    context.progress('finding all elections that have this file')
    const facts = [
      ...(await fetchRemovalLines(connection.client, measure)),
      shell`To look at the files first: psephos election files ${measure.uuid} --out FOLDER ${context.given.network}`,
    ]
    if (await context.agrees(facts.join('\n'), 'Sign this motion?')) return
    throw new OfficeError('not-confirmed', `nothing was signed.${yesAdvice(context, 'To sign')}`)
  }

  const lines = [...noticeLines(measure, state)]
  if (measure.kind === 'liftHold')
    lines.push(
      `This decides on ${measureText(measure, state)}.`,
      'The registrars can then dispose of its records.',
    )
  if (measure.kind === 'offices') {
    orFail(checkOfficeLead(state.network, measure, state.read.height + 1))
    if (isTooOld(versionIn(state.read))) context.warn(UNCHECKED)
    else lines.push(...overtakenLines(measure, state))
    const preview = await previewTolerance(measure, session)
    const facts = [...preview.lines, ...(await listNeededKeys(measure, session))]
    if (facts.length > 0) context.show(...facts)
    if (preview.mayHalt) {
      context.warn(`the network may stop at height ${measure.from}, and then it cannot undo this change`)
      lines.push('First make sure that the remaining validators run and reach each other.')
    }
  }
  if (lines.length > 0) await requireYes(context, lines, 'Sign this motion?', 'nothing was signed')
}
