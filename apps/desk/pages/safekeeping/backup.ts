/** The page that saves a vote's backup. */

import { isoTime } from '../../../../core/base/index.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { makeBackup } from '../../model/safekeeping/backup.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, linkButton, type PageContent, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { button, electionForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'

export const saveCodesPage: DeskPage = electionPage({
  path: 'save-codes',
  show: drawBackup,
  submit: async (request, election, form) => {
    const opened = await unlocked(request, 'registrar', form)
    if ('errors' in opened) return drawBackup(request, election, opened.errors)

    const day = isoTime(request.now).slice(0, 10)
    return savedFile(
      `backup-${election.voteId}-${day}.psephos`,
      await makeBackup(request, election, opened.key),
    )
  },
})

async function drawBackup(
  request: DeskPageRequest,
  { uuid }: DeskElection,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.safekeeping.backup
  const onward = linkButton(linkTo('election', uuid), texts.continue, 'secondary')
  return {
    title: texts.elections.tasks['save-codes'],
    errors,
    body: electionForm('save-codes', uuid, [
      paragraph(t.story),
      await unlockField(request, 'registrar', errors),
      actions(button(t.save), onward),
    ]),
  }
}

/** Offers the backup on another page. A practice needs none. */
export function backupForm({ texts, network }: DeskPageRequest, { uuid }: DeskElection): PageContent {
  const t = texts.safekeeping.backup
  return (
    !network!.isPractice &&
    electionForm('save-codes', uuid, [paragraph(t.story), submitRow(t.save, undefined, 'secondary')])
  )
}
