/** Settles the paper voters of a corrected copy's original, when a registrar signs the copy's roll. */

import { dirname } from 'node:path'
import { readOriginals } from '../../../client/index.ts'
import { shell } from '../../../core/base/index.ts'
import { canStrikeVotersOff } from '../../../core/ledger/index.ts'
import {
  type ActPlan,
  type ApprovedPlan,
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
  viewerOf,
} from '../../office/acts/index.ts'
import { count, say, usageError } from '../../office/base/index.ts'
import { recordsIn, type SigningSession } from '../../office/network/index.ts'
import { registerIn } from '../../office/register/index.ts'
import { printReport, warnOfProblems } from '../confirm.ts'
import type { CommandContext } from '../context.ts'

export interface EarlierPaperOptions extends Pick<RollInput, 'register' | 'oldRegister'> {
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
  if (voters === 0) return undefined

  const fact = `${count(voters, 'voter')} voted on paper before the correction`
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
  const register = options.register?.[0] ?? (await registerIn(dirname(file)))
  const carried = await fetchCarriedStrikes(client, copy, { register, oldRegister })
  warnOfProblems(context, { problems: listAbsent(carried) })
  if (carried.voters.length === 0) {
    context.warn(`${oldRegister} has none of them; give an earlier register to psephos roll carry`)
    return undefined
  }

  context.show(
    ...englishLines([say.strike.action({ count: carried.voters.length }), listVoters(carried.voters)]),
  )
  return async (roll) => {
    await noteCarried(session, uuid, carried.voters)
    const read = await client.election(uuid)
    if (!canStrikeVotersOff(read.record))
      return context.say(
        'The copy takes strikes once it has its roll and its key. Then sign those of the earlier paper voters:',
        shell`  psephos roll carry ${uuid} ${['--register', register, '--old-register', oldRegister]} ${context.given.key} ${context.given.network}`,
      )

    const plan = await planStrikes(client, [{ read }], carried.voters, context)
    // The registrar has approved these names with the roll.
    const struck = await STRIKE.sign(coveredBy(roll, plan), session)
    printReport(STRIKE.report(struck, plan, viewerOf(session)), context)
  }
}
