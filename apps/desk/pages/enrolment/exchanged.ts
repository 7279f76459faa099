/**
 * The page on which the desk computes the roll from the results of the exchanges, and the clerk signs that
 * roll.
 */

import { exchangeIn } from '../../../../core/election/internal.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/index.ts'
import type { Problem } from '../../../office/base/index.ts'
import { isShortExchange } from '../../../office/register/index.ts'
import { signExchanged } from '../../model/enrolment/signing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsIn } from '../../model/members.ts'
import { heldExchanges, livingExchanges } from '../../model/tasks/enrolment.ts'
import { findTask } from '../../model/tasks/index.ts'
import { planFrom } from '../../model/voters/rolls.ts'
import { loadCounted } from '../../store/enrolment.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { list } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'
import { drawOutcome, listProblems, showRollSigning } from '../voters/signing.ts'
import { findExchangeGaps } from './gaps.ts'

export const exchangedPage: DeskPage = electionPage({ path: 'exchanged', show, submit: show })

async function show(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { snapshot, progress, members } = election
  const t = texts.enrolment
  const task = findTask(snapshot, 'exchanged')
  if (task?.state !== 'todo') {
    const text = task?.obstacle === undefined ? texts.compare.done : texts.elections.obstacles[task.obstacle]
    return { title: t.exchangedTitle, body: drawOutcome(request, election, text) }
  }

  const records = recordsIn(livingExchanges(snapshot))
  const sizes = records.map(({ draft, roll, voted }) => ({
    uuid: draft.uuid,
    weight: Number(exchangeIn(draft.questions)!.weight),
    tickets: roll?.voters ?? 0,
    ballots: voted,
  }))
  const { time } = formatOf(texts)
  const problems = [
    ...(await findExchangeGaps(texts, election)),
    ...records.filter(isShortExchange).flatMap(({ draft }) =>
      listProblems({
        'short-exchange': t.shortExchange({ from: time(draft.opensAt), to: time(draft.closesAt) }),
      }),
    ),
    ...listProblems({
      'not-exchanged': sizes.some((size) => size.ballots < size.tickets) && t.notAllExchanged,
    }),
    ...(await findLostExchanges(request, election)),
  ]

  const lacksGroup = heldExchanges(snapshot).some(
    ({ record }) => record.voted === 0 || hasEndedWithoutResult(record),
  )
  return showRollSigning(
    request,
    election,
    {
      title: t.exchangedTitle,
      plan: await planFrom(request, election, { list: progress.voters, sizes }, problems),
      summary: list(sizes.map(t.exchangeSizes)),
      signers: members[0]!.record.rolls[0]?.signers ?? [],
      button: lacksGroup ? t.signWithout : t.sign,
      path: 'exchanged',
      sign: (_, session) => signExchanged(request, election, session),
    },
    form,
  )
}

/** Returns a problem for each abandoned exchange. It says how many people had enrolled, if that is known. */
async function findLostExchanges(
  { texts }: DeskPageRequest,
  { folder, snapshot }: DeskElection,
): Promise<readonly Problem[]> {
  const rolls = (await loadCounted(folder))?.rolls ?? []
  const records = recordsIn(snapshot.exchanges)
  const lost = heldExchanges(snapshot).filter(({ record }) => hasEndedWithoutResult(record))

  return lost.flatMap(({ record }) => {
    const { weight, group } = exchangeIn(record.draft.questions)!
    const sizes = records.flatMap(({ draft, roll }) => {
      const stated = exchangeIn(draft.questions)
      if (stated?.weight !== weight || stated.group !== group) return []
      return roll?.voters ?? rolls.find((made) => made.election === draft.uuid)?.voters ?? []
    })
    const enrolled =
      sizes.length === 0 ? '' : ` ${texts.enrolment.hadEnrolled({ enrolled: Math.max(...sizes) })}`
    return listProblems({
      'exchange-lost': texts.enrolment.exchangeLost({ weight: Number(weight) }) + enrolled,
    })
  })
}
