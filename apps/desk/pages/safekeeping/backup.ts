/** The page that saves a vote's backup. */

import { isoTime } from '../../../../core/base/iso-time.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { makeBackup } from '../../model/safekeeping/backup.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, type PageContent, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { button, electionForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors } from '../page.ts'
import { sideButton } from '../parts.ts'
import { orRefuse, redrawing } from '../refusals.ts'

export const saveCodesPage: DeskPage = electionPage({
  path: 'save-codes',
  show: drawBackup,
  submit: redrawing(async (request, election, form) => {
    const { key } = orRefuse(await unlocked(request, 'registrar', form))

    const day = isoTime(request.now).slice(0, 10)
    return savedFile(`backup-${election.voteId}-${day}.psephos`, await makeBackup(request, election, key))
  }, drawBackup),
})

async function drawBackup(
  request: DeskPageRequest,
  { uuid }: DeskElection,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.safekeeping.backup

  return {
    title: texts.elections.tasks['save-codes'],
    errors,
    body: electionForm('save-codes', uuid, [
      paragraph(t.story),
      await unlockField(request, 'registrar', errors),
      actions(button(t.save), sideButton('election', uuid, texts.continue)),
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
