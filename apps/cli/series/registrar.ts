/** Implements `psephos credentials generate` and the `roll` commands for several ballot papers. */

import { toHex } from '../../../core/base/bytes.ts'
import { minOf } from '../../../core/base/collections.ts'
import { shell } from '../../../core/base/shell.ts'
import { needsReturnKey } from '../../office/acts/roll/checks.ts'
import type { CheckedRoll, RollPlan } from '../../office/acts/roll/roll-signing.ts'
import { describeRoll, viewComparison } from '../../office/acts/roll/view.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { usageError } from '../../office/base/error.ts'
import { table } from '../../office/base/format/text.ts'
import { joinLines } from '../../office/base/lists.ts'
import { loadPapers } from '../../office/network/queries/papers.ts'
import type { CredentialsOptions } from '../../office/register/codes/credentials.ts'
import { rollOfPeople } from '../../office/register/codes/roll.ts'
import { generatePapers } from '../../office/register/rolls/series/codes.ts'
import type { CommandContext } from '../context.ts'
import { describeSecret } from '../credentials/printers-key.ts'
import { withRemedy } from '../remedies.ts'
import { returnKeyAdvice } from '../roll/return-key.ts'
import { confirmAllotment, confirmLetterVoters } from '../voters.ts'

export async function runGeneratePapers(
  options: CredentialsOptions & { readonly draft?: string },
  context: CommandContext,
): Promise<void> {
  const { election: id, draft } = options
  if (options.reserve !== undefined) throw usageError('ballot papers have no exchanges; leave out --reserve')
  const plan = draft === undefined ? undefined : await loadPapers(draft)
  if (plan?.id !== id)
    throw usageError(
      'for a meeting, give the id of its list of members. ' +
        'For ballot papers, give --draft FILE, and make that file yourself: ' +
        shell`psephos election show ${id} --json ${context.given.network} > FILE`,
    )

  const voters = await confirmLetterVoters({ ...options, series: plan.series }, context)
  await confirmAllotment(plan.series, voters, context)

  const { key, network } = context.given
  const made = await generatePapers(plan, voters, options, context)
  context.say(
    `${made.voters} credentials for the ${made.papers.length} ballot papers ${id}:`,
    `  ${options.out}  ${context.stress('private')}: psephos credentials letters prints them, credentials forget removes them`,
    `  ${made.roll}  ${context.stress('confidential')}: all rolls and registers, for the other registrars`,
    shell`    psephos roll publish ${id} ${made.roll} --voters ${options.voters} ${key} ${network}`,
    await describeSecret(options.out, context),
  )
  context.end({ election: id, ...made })
}

export function reportPapers(id: string, { all, rolls: papers }: RollPlan, context: CommandContext): void {
  const views = papers.map((paper) => {
    const { uuid: election, title: name } = paper.member
    return { election, name, ...rollJson(paper) }
  })

  const accepted = views.every((paper) => paper.accepted)
  const { registrarThreshold } = papers[0]!.member
  context.say(
    table([
      ['ballot paper', 'voters', 'signatures'],
      ...views.map((view) => [view.name, view.voters, view.signatures]),
    ]),
    '',
    accepted
      ? 'These rolls are accepted.'
      : `${registrarThreshold} registrars must sign: ` +
          shell`psephos roll sign ${id} FILE --voters LIST ${context.given.registrar}`,
    !context.ask && comparisonText(all, papers),
    papers.some(({ member }) => needsReturnKey(member)) && returnKeyAdvice(context),
  )

  const { voters, totalWeight } = rollOfPeople(all.roll)
  context.end({
    election: id,
    hash: toHex(all.roll.hash),
    voters,
    totalWeight,
    signatures: minOf(views, ({ signatures }) => signatures),
    accepted,
    registrarThreshold,
    compared: all.compared,
    papers: views,
  })
}

/** Returns the size and hash of a roll, and how far it is signed. */
export function rollJson({ roll, isAccepted: accepted, signers }: CheckedRoll) {
  return { voters: rollOfPeople(roll).voters, hash: toHex(roll.hash), accepted, signatures: signers.length }
}

/** Says how far a roll was compared with the registrar's list, and how to compare more. */
export function comparisonText(...roll: Parameters<typeof describeRoll>): string {
  const figures = describeRoll(...roll)
  const lines = englishLines([viewComparison(figures), figures.compared === 'people' && say.roll.limit])
  return joinLines(
    ...lines,
    ['nothing', 'numbers'].includes(figures.compared) && withRemedy('', 'compare-people'),
  )
}
