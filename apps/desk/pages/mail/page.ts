/** The overview of an election's e-mails: the voters whom none reaches, and the state of each mailing. */

import { type Html, html, userText } from '../../../office/base/format/html.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { checksMaker, type ElectionMail, loadMail, mailingsOf } from '../../model/mail.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { electionPage, type FormOutcome } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  details,
  facts,
  heading,
  list,
  type PageContent,
  paragraph,
  remark,
  rowLink,
  stack,
  withDetail,
  withLink,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { button, electionForm, hiddenFields, rowButton } from '../frame/fields.ts'
import { goToPage, messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { drawOutdatedList } from '../voters/outdated-list.ts'
import { namesHtml } from './outcomes.ts'
import { notYetText, obstacleText } from './parts.ts'
import { serverForm } from './server.ts'

export const mailPage: DeskPage = electionPage({
  path: 'mail',
  show: async (request, election) => drawOverview(request, await loadMail(request, election)),
  submit: markReached,
})

function drawOverview(request: DeskPageRequest, mails: ElectionMail): DeskScreen {
  const { texts, work } = request
  const { election, recipients, log, server } = mails
  const t = texts.mail
  const title = texts.elections.tasks.mail
  const obstacle = obstacleText(texts, mails)
  if (obstacle !== undefined) return messageScreen(title, obstacle)

  const without = recipients.filter(({ address }) => address === undefined)
  if (without.length === recipients.length) return messageScreen(title, t.noAddresses)
  const describeState = (mailing: Mailing, pageUrl: string): string => {
    const { settled, voters } = log.progressOf(mailing)
    if (work.isRunningAt(pageUrl) || (voters > 0 && !log.isDone(mailing)))
      return t.handedOver({ settled, all: voters })
    if (log.isDone(mailing)) return t.done
    return notYetText(texts, mails, mailing) ?? t.states.waiting
  }

  return {
    title,
    body: [
      drawOutdatedList(texts, election),
      drawUnreached(request, mails),
      checksMaker(election)
        ? paragraph(t.cast.story)
        : hasDigits(election) && drawMessage(texts, (all) => all.returnCodes.onlyLetters),
      server.isTested &&
        paragraph(
          withLink(
            userText(t.through({ host: server.host, from: server.from })),
            linkTo('mail-server', election.uuid),
            t.changeServer,
          ),
        ),
      facts([
        [t.withAddress, recipients.length - without.length],
        [t.without, without.length],
      ]),
      without.length > 0 && details(t.withoutNames, namesHtml(texts, without)),
      !server.isTested && [
        heading(t.setServer),
        serverForm(request, election.uuid, { settings: server, stored: server }),
      ],
      list(
        mailingsOf(election).map((mailing) => {
          const pageUrl = linkTo('mailing', election.uuid, { mailing })
          return stack([
            rowLink(pageUrl, t.mailings[mailing], describeState(mailing, pageUrl)),
            mailing === 'notice' && remark(t.noticeHint),
          ])
        }),
        'tasks',
      ),
      !checksMaker(election) &&
        election.slowest?.isVotedOn !== false &&
        remark(t.cast.byOthers({ isAlone: election.slowest?.registrars.length === 1 })),
    ],
  }
}

/** Marks a voter as reached, after the clerk has phoned or written. */
async function markReached(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { book, log } = await loadMail(request, election)
  const voter = form.text('voter')
  const { unreached } = log.failures.has(voter) ? await book.note({ what: 'reached', voter }) : log
  return unreached === 0 ? goToPage('election', election.uuid) : undefined
}

/** Lists the voters whose e-mail was refused or has bounced. */
function drawUnreached({ texts }: DeskPageRequest, { election, recipients, log }: ElectionMail): PageContent {
  const t = texts.mail

  const rows = recipients.flatMap(({ name, id, voter, address = '' }): readonly Html[] => {
    const failure = log.failures.get(voter)
    if (failure === undefined || failure.isReached) return []
    const { state, mailing } = failure
    const reason = state.reason === undefined ? undefined : html`: ${userText(state.reason)}`
    const about = html`${userText(id ?? '')} ${userText(address)}<br>${t.states[state.what]}${reason}`
    const again = { formaction: 'mail-voter', 'aria-label': t.otherAddressOf({ name }) }
    return [
      stack([
        html`<span>${withDetail(userText(name), about)}</span>`,
        electionForm('mail', election.uuid, [
          hiddenFields({ voter, mailing }),
          button(t.otherAddress, undefined, 'plain', again),
          rowButton(t.reached, t.reachedName({ name })),
        ]),
      ]),
    ]
  })
  return listBelow([heading(t.unreached), paragraph(t.unreachedStory)], rows, 'batches')
}
