/** `psephos vote SERIES`: lists a voter's ballot papers or motions, and leads through the open ones. */

import type { OwnPaper } from '../../../client/api.ts'
import type { Client } from '../../../client/connection/client.ts'
import { invalidText } from '../../../client/queries/status.ts'
import { hasEndedWithoutResult, isUpcoming, takesBallots } from '../../../core/ledger/record/status.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import { askYesOrNo } from '../prompter.ts'

const DUE = 'open; no ballot yet'

/**
 * Offers each open paper that has no ballot, and returns the fields for `--json`. Without `voteIn`, fails with
 * the ids of the papers, because given answers could otherwise go to the wrong one.
 */
export async function voteInSeries(
  client: Client,
  letter: Parameters<Client['papers']>[0],
  voteIn: ((uuid: string) => Promise<object>) | undefined,
  context: CommandContext,
): Promise<{ readonly series: string; readonly ballots: readonly object[] }> {
  const { papers, unready, whyInvalid } = await client.papers(letter)
  if (whyInvalid !== undefined) throw new OfficeError('code-invalid', invalidText(whyInvalid))
  if (unready > 0) context.warn('some ballot papers have no roll yet, and may be yours; try again later')
  if (papers.length === 0)
    throw new OfficeError(
      'unknown-credential',
      `series ${letter.series} has no ballot paper or motion for this credential yet; compare it with your letter`,
    )

  for (const paper of papers)
    context.show(`${paper.election.uuid}  ${oneLine(paper.election.name)}: ${stateOf(paper)}`)
  if (voteIn === undefined || context.terminal === undefined) {
    const ids = papers.map(({ election }) => election.uuid).join(', ')
    throw usageError(
      `--answers, --replaces and --challenge need the id of one ballot paper or motion: ${ids}`,
    )
  }

  const ballots: object[] = []
  const due = papers.filter((paper) => stateOf(paper) === DUE)
  for (const paper of due) {
    const { uuid, name } = paper.election
    context.show(`\n${papers.indexOf(paper) + 1} of ${papers.length}: ${oneLine(name)}`)
    if (await askYesOrNo(context.terminal, 'Vote on it now?')) ballots.push(await voteIn(uuid))
  }
  context.say(`Ballots cast: ${ballots.length}. Still open for you: ${due.length - ballots.length}.`)
  return { series: letter.series, ballots }
}

function stateOf({ election, status }: OwnPaper): string {
  const { cancelled } = election
  if (cancelled !== undefined) return `cancelled ("${oneLine(cancelled.reason)}")`
  if (hasEndedWithoutResult(election)) return 'abandoned'
  if (!status.isOnRoll) return 'your code is not valid for it; ask the registrars'
  if (status.isStruckOff) return 'you voted on paper'
  if (status.isSealed) return 'your ballot stays sealed, because there were too few to count in secret'
  if (status.tracker !== undefined) return `ballot ${status.tracker} counts`
  if (isUpcoming(election)) return 'not open yet'
  return takesBallots(election) ? DUE : 'closed; no ballot'
}
