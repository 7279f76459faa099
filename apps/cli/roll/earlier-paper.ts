/** Settles the paper voters of a corrected copy's original, when a registrar signs the copy's roll. */

import { dirname } from 'node:path'
import { readOriginals } from '../../../client/index.ts'
import { shell } from '../../../core/base/index.ts'
import { canStrikeVotersOff, type ElectionRecord, provisionsOf } from '../../../core/ledger/index.ts'
import {
  type ActPlan,
  type ApprovedPlan,
  type CarriedStrikes,
  type CheckedRoll,
  coveredBy,
  earlierPaperVoters,
  englishLines,
  fetchCarriedStrikes,
  listAbsent,
  listVoters,
  noteCarried,
  planStrikes,
  type RollInput,
  STRIKE,
  settleNewcomers,
  viewerOf,
} from '../../office/acts/index.ts'
import { count, ignoring, say, usageError } from '../../office/base/index.ts'
import { recordsIn, type SigningSession } from '../../office/network/index.ts'
import { labelOf, quotedNames, readRegisterFile, registerIn } from '../../office/register/index.ts'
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
  if (voters === 0 && (isExchanged || !(await mayHideVoters(copy, originals, findRegister)))) return undefined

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

  const { oldRegister } = options
  if (oldRegister === undefined)
    throw usageError('nothing was signed. To find these voters, add --old-register FILE and --voters FILE')
  const register = await findRegister()
  const struck = await fetchCarriedStrikes(client, copy, { register, oldRegister })
  const carried = await askAboutNewcomers(uuid, struck, register, options, context)
  warnOfProblems(context, { problems: listAbsent(carried) })
  if (carried.voters.length === 0) {
    if (voters > 0)
      context.warn(`${oldRegister} has none of them; give an earlier register to psephos roll carry`)
    return undefined
  }

  context.show(
    ...englishLines([say.strike.action({ count: carried.voters.length }), listVoters(carried.voters)]),
  )
  const { paperList, voters: ownList } = options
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

/** Whether an original can have had paper voters without a strike, because they had not enrolled. */
async function mayHideVoters(
  copy: ElectionRecord,
  originals: readonly ElectionRecord[],
  findRegister: () => Promise<string>,
): Promise<boolean> {
  const wasReady = ({ roll, electionKey }: ElectionRecord): boolean => Boolean(roll && electionKey)
  if (provisionsOf(copy).paper === false || !originals.some(wasReady)) return false

  // Only the register of letters has a seal.
  const register = await findRegister().catch(ignoring())
  return register !== undefined && !(await readRegisterFile(copy.draft.uuid, register)).hasSeal
}

/** Adds the paper voters who have enrolled only for the copy. Fails if there can be some, and no list says who. */
export async function askAboutNewcomers(
  uuid: string,
  carried: CarriedStrikes,
  register: string,
  { paperList, voters }: PaperListOptions,
  context: CommandContext,
): Promise<CarriedStrikes> {
  if (carried.newcomers.length === 0 || paperList === 'none') return settleNewcomers(carried, [])
  if (paperList === undefined)
    throw usageError(
      `nothing was signed. These voters have enrolled only for the copy: ${quotedNames(carried.newcomers.map(labelOf))}. ` +
        'They may have voted on paper before the correction. Add --paper-list FILE with all who did, ' +
        'including the lines that you deleted for `roll strike`, or add --paper-list none',
    )

  const file = await openPaperFile(uuid, paperList, {}, context)
  const listed = await file.findVoters([register], { voters, skipsAbsent: true })
  return settleNewcomers(carried, listed.voters)
}
