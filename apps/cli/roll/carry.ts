import { noteCarried } from '../../office/acts/release/carried-notes.ts'
import { CARRY, type CarryFiles, planCarry } from '../../office/acts/strike/carried-strikes.ts'
import { runAct, warnOfProblems } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { openPaperFile } from './strike.ts'

export interface PaperListOptions {
  /** The path of the list of paper voters from before the correction, or `none`. */
  readonly paperList?: string
  readonly voters?: string | undefined
}

interface Options extends OfficeKeyOptions, PaperListOptions {
  readonly register: string
  readonly oldRegister: string
}

export function runCarry(uuid: string, options: Options, context: CommandContext): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const paperList = await openPaperList(uuid, options, context)
    const plan = await planCarry(session, uuid, { ...options, paperList })
    const { original, voters, absent } = plan.carried
    const common = { election: uuid, voters: voters.length, absent } as const
    if (voters.length === 0) {
      if (plan.carried.settled > 0) await noteCarried(session, uuid, plan.carried)
      warnOfProblems(context, plan)
      context.say(`No voter of the copy was struck off in ${original.draft.uuid}.`)
      return context.end({ ...common, done: false })
    }

    context.end({ ...common, done: true, ...(await runAct(CARRY, plan, session, context)).json })
  })
}

export async function openPaperList(
  uuid: string,
  { paperList }: PaperListOptions,
  context: CommandContext,
): Promise<CarryFiles['paperList']> {
  return paperList === undefined || paperList === 'none'
    ? paperList
    : openPaperFile(uuid, paperList, {}, context)
}
