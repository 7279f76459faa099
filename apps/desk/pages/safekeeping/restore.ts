/** The page on which a desk takes a vote's files back, from a backup or from another registrar. */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { normalisePassphrase } from '../../../../node/keys/files/keystore.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { recoverTicks } from '../../model/paper/recovered.ts'
import { findBackupKey } from '../../model/safekeeping/backup.ts'
import { takeRegisters } from '../../model/safekeeping/registers.ts'
import { restoreVote } from '../../model/safekeeping/restore.ts'
import { isRemoved } from '../../store/keys.ts'
import { electionPage } from '../elections/election-page.ts'
import { taskLink } from '../elections/task-parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { codeOf } from '../frame/errors.ts'
import { checkbox, electionFileForm, field, fileField, OTHER_PASSPHRASE } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import { refuseKeyFile, unlockKeyFile } from '../keys/page.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type FieldErrors,
  linkTo,
  type PageResponse,
  type RedirectResponse,
} from '../page.ts'
import { orRefuse, redrawing, refuseForm } from '../refusals.ts'
import { collectPlainParts, drawPlainFields } from '../voters/plain-parts.ts'

export const restorePage: DeskPage = electionPage({
  path: 'restore',
  show: drawForm,
  submit: redrawing(submit, drawForm),
  readsAnew: true,
})

/** Says that this desk lacks the register, and leads here unless the clerk has deleted it. */
export function noRegisterHtml({ texts }: DeskPageRequest, { uuid, snapshot }: DeskElection): Html {
  if (snapshot.files.safekeeping?.register === 'deleted') return paragraph(texts.voters.deleted)
  return paragraph([texts.noRegister, ' ', taskLink(texts, 'restore', uuid)])
}

async function drawForm(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts, work } = request
  const { uuid, snapshot } = election
  const t = texts.safekeeping.restore
  const last = work.at(linkTo('restore', uuid))
  const isPartial = last?.state === 'done' && snapshot.files.safekeeping?.register === 'lost'
  const asksTrust = codeOf(last?.error) === 'register-unconfirmed'

  return {
    title: texts.elections.tasks.restore,
    errors,
    body: [
      paragraph(isPartial ? t.partial : t.story),
      paragraph(t.newer),
      electionFileForm('restore', uuid, [
        fileField('file', t.file, errors),
        drawPlainFields(request, election, errors),
        (errors['old-key'] ?? errors.old) && [
          fileField('old-key', texts.keys.file, errors),
          field(
            {
              name: 'old',
              label: texts.replaceKey.oldPassphrase,
              ...OTHER_PASSPHRASE,
            },
            errors,
          ),
        ],
        asksTrust && checkbox('trust', t.trust, false),
        await unlockField(request, 'registrar', errors),
        submitRow(t.take),
      ]),
    ],
  }
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const upload = (await form.file('file')) ?? (await collectPlainParts(request, election, form))

  const { key } = orRefuse(await unlocked(request, 'registrar', form))
  const oldKey = 'bytes' in upload ? await openOldKey(request, upload.bytes, key, form) : undefined

  const isTrusted = form.isYes('trust')
  return awaitRestore(request, election.uuid, async () => {
    if ('bytes' in upload) return restoreVote(request, election, upload.bytes, key, { isTrusted, oldKey })
    await takeRegisters(request, election, {
      ...upload,
      named: election.uuid,
      registrar: key.publicKey,
      isTrusted,
    })
    await recoverTicks(request, election.voteId)
  })
}

/** Opens the form's key file if a key that has left its office has saved the backup. The desk does not keep it. */
async function openOldKey(
  { texts, network }: DeskPageRequest,
  backup: Uint8Array,
  ownKey: SigningKey,
  form: SubmittedForm,
): Promise<SigningKey | undefined> {
  const publicKey = findBackupKey(backup)
  if (!publicKey || equalBytes(publicKey, ownKey.publicKey)) return undefined
  const offices = (await network?.offices())?.value
  if (!offices || !isRemoved(offices, 'registrar', publicKey)) return undefined

  const lacksKey = { 'old-key': texts.safekeeping.restore.oldKey }
  const file = (await form.file('old-key')) ?? refuseForm(lacksKey)
  const oldKey = await unlockKeyFile(file, 'registrar', normalisePassphrase(form.exact('old'))).catch(
    refuseKeyFile(texts, 'old-key', 'old'),
  )
  return equalBytes(oldKey.publicKey, publicKey) ? oldKey : refuseForm(lacksKey)
}

/** Waits for `restore`, and leads to the vote's tasks, or to this page with the error. */
export async function awaitRestore(
  { work }: DeskPageRequest,
  election: string,
  restore: () => Promise<void>,
): Promise<RedirectResponse> {
  const pageUrl = linkTo('restore', election)
  let running: Promise<void> | undefined
  await work.begin(pageUrl, () => (running = restore()))
  const isDone = await running?.then(
    () => true,
    () => false,
  )
  return { goTo: isDone ? linkTo('election', election) : pageUrl }
}
