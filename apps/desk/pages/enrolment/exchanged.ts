/**
 * The page on which the desk computes the roll from the results of the exchanges, and the clerk signs that
 * roll.
 */

import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { weightGroups } from '../../../../core/election/voters/secrecy.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { findExchangeLosses } from '../../../office/acts/roll/exchange-problems.ts'
import { madeRollsAct } from '../../../office/acts/roll/source-acts.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { voteWeightOf } from '../../../office/register/codes/weight-report.ts'
import { loadExchangeGaps, signExchanged } from '../../model/enrolment/signing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { heldExchanges, livingExchanges } from '../../model/tasks/enrolment.ts'
import { findTask } from '../../model/tasks/index.ts'
import { loadCounted } from '../../store/enrolment.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { translate } from '../frame/message.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'
import { describeObstacle } from '../phrases.ts'
import { drawOutcome, showRollSigning } from '../voters/signing.ts'

export const exchangedPage: DeskPage = electionPage({ path: 'exchanged', show, submit: show })

async function show(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { snapshot, progress, members } = election
  const task = findTask(snapshot, 'exchanged')
  if (task?.state !== 'todo') {
    const text = describeObstacle(texts, task) ?? texts.compare.done
    return {
      title: translate(say.roll.exchangedTitle, texts.tag),
      body: drawOutcome(request, election, text),
    }
  }

  const sizes = livingExchanges(snapshot).map(({ uuid, questions, roll, voted }) => ({
    uuid,
    weight: Number(exchangeIn(questions)!.weight),
    tickets: roll?.voters ?? 0,
    ballots: voted,
  }))
  const weights = sizes.flatMap(({ weight, ballots }) => Array<number>(ballots).fill(weight))
  const held = heldExchanges(snapshot)
  const lacksGroup = held.some((exchange) => exchange.voted === 0 || hasEndedWithoutResult(exchange))
  const losses = findExchangeLosses(
    held,
    snapshot.exchanges ?? [],
    (await loadCounted(election.folder))?.rolls,
  )
  return showRollSigning(
    request,
    election,
    {
      source: { kind: 'exchanges', list: progress.voters, sizes, lacksGroup },
      people: new Map([[election.uuid, { groups: weightGroups(weights), scale: voteWeightOf(members[0]!) }]]),
      problems: [...(await loadExchangeGaps(election)), ...losses],
      signers: members[0]!.pendingRolls[0]?.signers ?? [],
      path: 'exchanged',
      act: madeRollsAct((session) => signExchanged(election, session)),
    },
    form,
  )
}
