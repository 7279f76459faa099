import { hasFields } from '../../../../core/base/collections.ts'
import type { HandoverFiles } from '../../../office/acts/handover.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { partNames } from '../../model/safekeeping/registers.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, type PageContent } from '../frame/components.ts'
import { fileField } from '../frame/fields.ts'
import { type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'
import { checkForm, refuseForm } from '../refusals.ts'

function fieldOf(part: string): string {
  return part === 'roll.json' ? 'roll' : 'register'
}

/** Draws the fields for unencrypted files, if the clerk has asked for them or must choose them again. */
export function drawPlainFields(
  { texts, query, work }: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors,
  question?: Html,
): PageContent {
  const hasFailed = ['compare', 'restore'].some(
    (path) => work.at(linkTo(path, election.uuid))?.state === 'failed',
  )
  const isWanted = query.view === 'plain' || (question ?? errors.roll ?? errors.register) !== undefined

  const fields = partNames(election).map((label) => fileField(fieldOf(label), label, errors))
  return (isWanted || hasFailed) && details(texts.plainFiles, [fields, question], isWanted)
}

export async function collectPlainParts(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<{ readonly parts: HandoverFiles }> {
  const parts: Record<string, Uint8Array> = {}
  const errors: Record<string, string> = {}
  for (const name of partNames(election)) {
    const plain = await form.file(fieldOf(name))
    if (plain === undefined) errors[fieldOf(name)] = request.texts.noFile
    else parts[name] = plain.bytes
  }

  if (!hasFields(parts)) refuseForm({ file: request.texts.noFile })
  checkForm(errors)
  return { parts }
}
