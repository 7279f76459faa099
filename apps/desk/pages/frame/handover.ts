/** Saves and opens the encrypted file that a step passes from one registrar to the others. */

import {
  encryptHandover,
  type HandoverFiles,
  type HandoverStep,
  openHandover,
} from '../../../office/acts/handover.ts'
import { isFailure } from '../../../office/base/error.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { namesOf } from '../../../office/network/party-names.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { heldKey, isSameKey } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import type { DeskPageRequest, DownloadResponse, FieldErrors } from '../page.ts'
import { namesText } from '../phrases.ts'
import { paragraph } from './components.ts'
import { savedFile } from './downloads.ts'
import { errorText } from './errors.ts'
import { electionForm } from './fields.ts'
import { submitRow } from './patterns.ts'
import { unlocked, unlockField } from './unlock.ts'

type OrErrors<T> = Promise<T | { readonly errors: FieldErrors }>

/** Draws the button that saves the file. The page at `path` gets the action `handover`. */
export async function handoverForm(
  request: DeskPageRequest,
  { uuid, slowest }: Pick<DeskElection, 'uuid' | 'slowest'>,
  path: string,
  errors: FieldErrors = {},
): Promise<Html> {
  const { texts } = request
  const ownKey = await heldKey(request.folder, 'registrar')
  const offices = await request.network!.knownOffices()
  const others = slowest!.registrars.filter((key) => !isSameKey(key, ownKey))
  const names = namesText(texts, namesOf(offices, 'registrar', others))

  return electionForm(path, uuid, [
    paragraph(texts.handover.send({ names })),
    await unlockField(request, 'registrar', errors),
    submitRow(texts.handover.save({ names }), 'handover'),
  ])
}

/** Answers a {@link handoverForm}. */
export async function handoverDownload(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
  step: string,
  parts: HandoverFiles,
): OrErrors<DownloadResponse> {
  const opened = await unlocked(request, 'registrar', form)
  if ('errors' in opened) return opened
  const content = encryptHandover(parts, describeHandover(request, election, step), opened.key)
  return savedFile(`${step}-${election.uuid}.psephos`, content)
}

/** Opens a file that came in a form with an `unlockField`. */
export async function handoverParts(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
  step: string,
  file: Uint8Array,
): OrErrors<{ readonly parts: HandoverFiles }> {
  const opened = await unlocked(request, 'registrar', form)
  if ('errors' in opened) return opened

  try {
    return { parts: openHandover(file, describeHandover(request, election, step), opened.key) }
  } catch (error) {
    if (!isFailure(error)) throw error
    return { errors: { '': errorText(request.texts, error) } }
  }
}

function describeHandover(
  { network }: DeskPageRequest,
  { uuid, snapshot }: DeskElection,
  step: string,
): HandoverStep {
  return {
    networkId: network!.trust.networkId,
    election: uuid,
    step,
    registrars: snapshot.slowest!.registrars,
  }
}
