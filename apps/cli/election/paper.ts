/** Implements `psephos election paper`. */

import { type DisclosureOptions, planCountedTotals, TOTALS, viewerOf } from '../../office/acts/index.ts'
import { PAPER_COUNT_BYTES_MAX, readInput } from '../../office/base/index.ts'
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
    const { record, isStated } = plan.parts[0]!
    if (isStated) return context.end(printReport(TOTALS.report([record], plan, viewerOf(session)), context))
    const { json } = await runAct(TOTALS, plan, session, context, {
      isRoutine: true,
      accepting: options,
      input: plan.account,
    })
    context.end(json)
  })
}
