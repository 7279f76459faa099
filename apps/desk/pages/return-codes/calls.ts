/**
 * The page for a voter whose check numbers are wrong or missing: what to say on the telephone, what to do at
 * the counter, and the count of such calls.
 *
 * A call never removes a ballot. A cheating page sees each vote, so its author could pose as a voter to have
 * an unwanted ballot removed. The count has no names and no times, because a complaint can reveal the vote.
 */

import type { Member } from '../../../../client/group/member.ts'
import { minOf } from '../../../../core/base/collections.ts'
import { isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { findTask } from '../../model/tasks/index.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { afterwardsFile, loadAfterwards } from '../../store/afterwards.ts'
import { electionPage, type FormAction } from '../elections/election-page.ts'
import { actions, heading, lead, list, type PageContent, paragraph, stack } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { buttonLine, goToPage, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { sideButton } from '../parts.ts'
import { timeText } from '../phrases.ts'

const PATH = 'calls'

export const callsPage: DeskPage = electionPage({
  path: PATH,
  show,
  actions: { count: createCounter(1), undo: createCounter(-1) },
})

/** Links to this page, if the election has return codes. */
export function callsLink({ digits }: Texts, { uuid, snapshot }: DeskElection): PageContent {
  return hasDigits(snapshot) && buttonLine(PATH, uuid, digits.calls.title, 'secondary')
}

async function show({ texts }: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { uuid, folder, snapshot } = election
  if (!hasDigits(snapshot)) return goToPage('election', uuid)

  const t = texts.digits.calls
  const { calls = 0 } = await loadAfterwards(folder)
  const running = election.members.filter(isBeforeClosing)
  const until =
    running.length > 0 &&
    timeText(
      texts,
      minOf(running, ({ closesAt }) => closesAt),
    )
  const canTest = findTask(snapshot, 'return-key')?.state === 'done'

  return {
    title: t.title,
    body: [
      lead(t.rule),
      paragraph(texts.voting.whatToSay),
      list([...t.say, ...(until ? [t.sayTryAgain, t.sayCome({ until })] : [t.sayOver])]),
      until &&
        canTest &&
        electionForm('return-key', uuid, submitRow(texts.digits.key.test, 'test', 'secondary')),
      heading(t.counting, { id: 'count' }),
      lead(t.counted({ count: formatOf(texts).number(calls) })),
      electionForm(
        PATH,
        uuid,
        actions(button(t.count, 'count'), calls > 0 && button(t.undo, 'undo', 'plain')),
      ),
      paragraph(t.countStory),
      until && counterHtml(texts, uuid, running),
    ],
  }
}

function counterHtml(texts: Texts, uuid: string, members: readonly Member[]): Html {
  const t = texts.digits.calls
  const hasSpares = members.some((member) => member.hasLettersLeft)

  return stack([
    heading(t.counter),
    list([t.identity, hasSpares ? t.spare : t.noSpare, t.paper]),
    actions(
      hasSpares && sideButton('all-voters', uuid, texts.spares.change),
      sideButton('paper', uuid, texts.paper.title),
    ),
  ])
}

function createCounter(step: 1 | -1): FormAction {
  return async (_, { uuid, folder, snapshot }) => {
    if (!hasDigits(snapshot)) return undefined
    await afterwardsFile(folder).change((after) => ({
      ...after,
      calls: Math.max(0, (after.calls ?? 0) + step),
    }))
    return { goTo: `${linkTo(PATH, uuid)}#count` }
  }
}
