/** Sends mailings in the background, and shows their progress. */

import { isDeepStrictEqual } from 'node:util'
import { memoize } from '../../../../core/base/memoize.ts'
import { warn } from '../../../office/base/diagnostics/message.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { html } from '../../../office/base/format/html.ts'
import { selectCounted } from '../../../office/mail/cast.ts'
import { createMailWriter } from '../../../office/mail/compose.ts'
import { type MailRecipient, RecipientCodes, selectAbsent } from '../../../office/mail/recipients.ts'
import { type MailingJob, sendPatiently } from '../../../office/mail/send.ts'
import type { BackgroundWork } from '../../model/background-work.ts'
import { loadElection } from '../../model/load-election.ts'
import { isReady } from '../../model/mail.ts'
import { fetchParticipation } from '../../model/paper/boxes.ts'
import { actions, block, linkButton, paragraph } from '../frame/components.ts'
import { button } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskScreen } from '../page.ts'
import { contentOf, loadOpenMailing, mailingForm, type OpenMailing } from './parts.ts'
import { rememberSecret, withSecret } from './secret.ts'

/** The controls of a running mailing. */
interface Controls {
  readonly pause: AbortController
  /** Set while the mailing waits for a busy mail server. Ends the wait. */
  retry?: AbortController | undefined
}

/** The outer map has one entry for each desk. The inner map is keyed by the URL of the mailing's page. */
const running = memoize((_: BackgroundWork) => new Map<string, Controls>())

/** Pauses a mailing, or ends its wait for a busy server. */
export function steerMailing(work: BackgroundWork, pageUrl: string, control: keyof Controls): void {
  running(work).get(pageUrl)?.[control]?.abort()
}

/**
 * Starts or resumes a mailing, or resends its e-mail to `only` one voter. If the mail server is busy, the mailing
 * waits and then continues.
 */
export async function startSending(
  mails: OpenMailing,
  password: string,
  only?: MailRecipient,
): Promise<undefined> {
  const {
    request: { folder, work },
    mailing,
    pageUrl,
    book,
  } = mails
  rememberSecret(folder, mails.server, password)
  if (work.isRunningAt(pageUrl)) return

  const controls: Controls = { pause: new AbortController() }
  running(work).set(pageUrl, controls)
  const content = contentOf(mails)
  // The key can lock long before a mailing ends, so the codes are read now.
  const codes = mailing === 'codes' ? await RecipientCodes.open(content.id, content.directory) : undefined
  const mailTo = await createMailWriter(content, codes)

  await work.begin(pageUrl, (reporter) => {
    const loadJob = async (busy?: Error): Promise<MailingJob> => {
      const current = busy ? await reload(mails) : mails
      if (current === undefined) throw busy
      const recipients = await fetchRecipients(current, only, reporter)
      if (only !== undefined && recipients.length > 0)
        await book.note({ what: 'waiting', mailing, voter: only.voter })
      return {
        mailing,
        book,
        recipients,
        isSingle: only !== undefined,
        mailTo,
        server: current.server,
        password,
      }
    }
    const ends = { pause: controls.pause.signal, stop: reporter.signal() }
    return withSecret(folder, () =>
      sendPatiently(loadJob, ends, (retry) => Object.assign(controls, { retry })),
    )
  })
}

/**
 * Reads the election and its voters again, because a limit can last a day. Returns undefined if the mailing
 * must not continue by itself: voting may be over, or the password may belong to another mail server.
 */
async function reload({
  request,
  election: { uuid },
  mailing,
  server,
}: OpenMailing): Promise<OpenMailing | undefined> {
  const election = await loadElection({ ...request, now: Date.now() }, uuid)
  const mails = election && !election.reading.problem && (await loadOpenMailing(request, election, mailing))
  return mails && isReady(mails) && isDeepStrictEqual(mails.server, server) ? mails : undefined
}

/** Returns the recipients of a mailing: all voters, those who have not voted yet, or those with a ballot. */
async function fetchRecipients(
  { request, election, recipients, mailing }: OpenMailing,
  only: MailRecipient | undefined,
  reporter: Reporter,
): Promise<readonly MailRecipient[]> {
  const asked = only === undefined ? recipients : [only]
  // The e-mail `cast` would be false for a voter without a ballot, so even a single one is checked.
  if (mailing !== 'cast' && (mailing !== 'absent' || only !== undefined)) return asked

  const people = await fetchParticipation(await request.network!.client(), election, reporter)
  if (mailing === 'absent') return selectAbsent(recipients, people)
  const voted = selectCounted(asked, people, reporter)
  if (voted.length === 0) warn(reporter, (t) => t.cast.none)
  return voted
}

/** Shows a mailing's progress and a button to pause it. Undefined if the mailing is not being sent. */
export function drawProgress(mails: OpenMailing): DeskScreen | undefined {
  const {
    request: { work },
    texts,
    mailing,
    pageUrl,
  } = mails
  if (!work.isRunningAt(pageUrl)) return undefined

  const t = texts.mail
  const { settled, voters } = mails.log.progressOf(mailing)
  const isBusy = running(work).get(pageUrl)?.retry !== undefined
  return {
    title: t.sending,
    isWaiting: true,
    body: [
      paragraph(t.sendingStory, { class: 'waiting' }),
      block({ id: 'progress', 'data-live': true }, [
        isBusy && paragraph(t.busy),
        isBusy && mailingForm(mails, submitRow(t.tryNow, 'try-now', 'secondary')),
        voters > 0 &&
          paragraph([
            html`<label for="bar">${t.handedOver({ settled, all: voters })}</label><br>`,
            html`<progress id="bar" max="${voters}" value="${settled}"></progress>`,
          ]),
      ]),
      mailingForm(
        mails,
        actions(button(t.pause, 'pause'), linkButton(pageUrl, texts.lookAgain, 'secondary')),
      ),
    ],
  }
}
