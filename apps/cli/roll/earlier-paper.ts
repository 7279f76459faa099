/** Settles the paper voters of a corrected copy's original, when a registrar signs the copy's roll. */

import { dirname } from 'node:path'
import { readOriginals } from '../../../client/index.ts'
import { shell } from '../../../core/base/index.ts'
import { canStrikeVotersOff } from '../../../core/ledger/index.ts'
import {
  type ActPlan,
  type ApprovedPlan,
  type CarryFiles,
  type CheckedRoll,
  coveredBy,
  earlierPaperVoters,
  englishLines,
  fetchAllCarried,
  hadPaperVoting,
  listAbsent,
  listVoters,
  noteCarried,
  planStrikes,
  type RollInput,
  STRIKE,
  viewerOf,
} from '../../office/acts/index.ts'
import { count, ignoring, say, usageError } from '../../office/base/index.ts'
import { recordsIn, type SigningSession } from '../../office/network/index.ts'
import { readRegisterFile, registerIn } from '../../office/register/index.ts'
import { printReport, warnOfProblems } from '../confirm.ts'
import type { CommandContext } from '../context.ts'
import { openPaperFile } from './strike.ts'

export interface PaperListOptions {
  /** The path of the list of paper voters from before the correction, or `none`. */
  readonly paperList?: string
  readonly voters?: string | undefined
}

export interface EarlierPaperOptions extends PaperListOptions, Pick<RollInput, 'register' | 'oldRegister'> {
  readonly earlierPaper?: string
}

/** Gets the registrar's decision, and shows the voters. Returns the step that follows the signature. */
export async function settleEarlierPaper(
  session: SigningSession,
  { record: copy, isExchanged }: CheckedRoll,
  file: string,
  options: EarlierPaperOptions,
  context: CommandContext,
): Promise<((roll: ApprovedPlan<ActPlan>) => Promise<void>) | undefined> {
  const { client } = session
  const { uuid } = copy.draft
  const originals = recordsIn(await readOriginals(client, copy))
  const voters = earlierPaperVoters(copy, originals)
  const findRegister = async (): Promise<string> => options.register?.[0] ?? registerIn(dirname(file))
  const { oldRegister, paperList, voters: ownList } = options
  if (voters === 0 && (paperList ?? 'none') === 'none') {
    // Paper voters who had not enrolled have no strike. Only the register of letters has a seal.
    if (isExchanged || !(await hadPaperVoting(client, copy))) return undefined
    // A registrar who only signs a roll of letters has no register.
    const register = await findRegister()
      .then((path) => readRegisterFile(uuid, path))
      .catch(ignoring('file-not-found'))
    if (register === undefined || register.hasSeal) return undefined
  }

  const fact =
    voters === 0
      ? 'Voters who had not enrolled may have voted on paper before the correction'
      : `${count(voters, 'voter')} voted on paper before the correction`
  // No register links the credentials of an exchange to people.
  let answer = options.earlierPaper
  if (!isExchanged && context.ask)
    answer ??= (await context.confirms([`${fact}.`], 'Do these ballots still count?')) ? 'count' : 'void'
  if (answer === 'void') return () => noteCarried(session, uuid, [])
  if (answer === undefined) {
    if (!isExchanged)
      throw usageError(
        `nothing was signed. ${fact}. Say whether these ballots still count: --earlier-paper count, or --earlier-paper void`,
      )
    context.warn(`${fact}. If these ballots still count, strike their voters off again: psephos roll strike`)
    return undefined
  }

  if (oldRegister === undefined)
    throw usageError('nothing was signed. To find these voters, add --old-register FILE and --voters FILE')
  const register = await findRegister()
  const list = await openPaperList(uuid, options, context)
  const carried = await fetchAllCarried(client, copy, {
    register,
    oldRegister,
    paperList: list,
    voters: ownList,
  })
  warnOfProblems(context, { problems: listAbsent(carried) })
  if (carried.voters.length === 0) {
    if (voters > 0)
      context.warn(`${oldRegister} has none of them; give an earlier register to psephos roll carry`)
    return undefined
  }

  context.show(
    ...englishLines([say.strike.action({ count: carried.voters.length }), listVoters(carried.voters)]),
  )
  const files = ['--register', register, '--old-register', oldRegister]
  if (paperList) files.push('--paper-list', paperList, ...(ownList ? ['--voters', ownList] : []))
  return async (roll) => {
    await noteCarried(session, uuid, carried.voters)
    const read = await client.election(uuid)
    if (!canStrikeVotersOff(read.record))
      return context.say(
        'The copy takes strikes once it has its roll and its key. Then sign those of the earlier paper voters:',
        shell`  psephos roll carry ${uuid} ${files} ${context.given.key} ${context.given.network}`,
      )

    const plan = await planStrikes(client, [{ read }], carried.voters, context)
    // The registrar has approved these names with the roll.
    const outcomes = await STRIKE.sign(coveredBy(roll, plan), session)
    printReport(STRIKE.report(outcomes, plan, viewerOf(session)), context)
  }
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
