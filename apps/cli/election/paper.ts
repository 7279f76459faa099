/** Implements `psephos election paper`. */

import { TOTALS } from '../../office/acts/paper/paper-count.ts'
import { planCountedTotals } from '../../office/acts/paper/totals-file.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { viewerOf } from '../../office/acts/view-lines.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { PAPER_COUNT_BYTES_MAX } from '../../office/base/limits.ts'
import { printReport, runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

export async function runPaper(
  uuid: string,
  file: string,
  options: OfficeKeyOptions & DisclosureOptions,
  context: CommandContext,
): Promise<void> {
  await withOffice('registrar', options, context, async (session) => {
    const plan = await planCountedTotals(session, uuid, file, await readInput(file, PAPER_COUNT_BYTES_MAX))
    const { member, isStated } = plan.parts[0]!
    if (isStated) return context.end(printReport(TOTALS.report([member], plan, viewerOf(session)), context))
    const { json } = await runAct(TOTALS, plan, session, context, {
      isRoutine: true,
      accepting: options,
      input: plan.account,
    })
    context.end(json)
  })
}
