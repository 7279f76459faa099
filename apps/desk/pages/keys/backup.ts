/**
 * The page for backing up keys. The clerk saves a copy of each key to another storage device, and the desk
 * verifies the copy.
 */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { heldOffices, loadKeyFile, noteKeyBackup } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { link, list, paragraph, withDetail } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { fileField, fileForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { redrawing, refuseForm, requireFile } from '../refusals.ts'
import { officeOf } from './page.ts'

export const backupPage: DeskPage = {
  path: 'backup',
  show: drawKeyBackup,
  submit: redrawing(submit, drawKeyBackup),
}

/** Serves an office's encrypted key file for download. */
export const keyFilePage: DeskPage = {
  path: 'key-file',
  show: async ({ folder, query }) => {
    const office = officeOf(query.office)
    return savedFile(`${office}.key`, await loadKeyFile(folder, office))
  },
}

async function drawKeyBackup(
  { texts, folder }: DeskPageRequest,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const t = texts.keys
  const held = await heldOffices(folder)
  const isDone = held.every(({ isBackedUp }) => isBackedUp)

  return {
    title: t.backupTitle,
    back: ['keys', t.title],
    errors,
    body: [
      paragraph(held.length > 0 && isDone ? t.allCopied : t.backupStory),
      list(
        held.map(({ office, isBackedUp }) =>
          withDetail(
            link(linkTo('key-file', { office }), t.saveKey[office]),
            isBackedUp ? t.isCopied : t.notCopied,
          ),
        ),
        'rows',
      ),
      isDone
        ? buttonParagraph('elections', texts.continue)
        : fileForm('backup', [fileField('copy', t.copyFile, errors), submitRow(t.check)]),
    ],
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const { texts, folder } = request
  const copy = await requireFile(request, form, 'copy')

  for (const { office } of await heldOffices(folder))
    if (equalBytes(copy.bytes, await loadKeyFile(folder, office))) {
      await noteKeyBackup(folder, office)
      return { goTo: 'backup' }
    }
  return refuseForm({ copy: texts.keys.badCopy })
}
