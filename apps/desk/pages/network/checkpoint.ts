/**
 * The form with which a clerk replaces the desk's checkpoint. It heals a desk that former validators have
 * deceived or stopped, because the desk by itself only extends its checkpoint.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { fetchDictatedTrust } from '../../../office/founding/checkpoint.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, type PageContent, paragraph } from '../frame/components.ts'
import { DICTATED, field, postForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'
import { refuseForm } from '../refusals.ts'

/** Draws the field for an id that an operator reads aloud. It keeps the text of the refused `form`. */
export function dictatedField(
  name: string,
  label: string,
  hint: string,
  errors: FieldErrors,
  form?: SubmittedForm,
): Html {
  return field({ name, label, hint, value: form?.text(name) ?? '', ...DICTATED }, errors)
}

export function checkpointForm(
  { network: t }: Texts,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  const id = dictatedField('present', t.presentId, t.presentIdHint, errors, form)
  const content = [
    paragraph(t.renewStory),
    postForm('network', [id, submitRow(t.find, undefined, 'secondary')]),
  ]
  return details(t.renew, content, 'present' in errors)
}

/** Takes the checkpoint whose id the clerk has typed. Refuses the form if no peer shows one. */
export async function renewCheckpoint(
  { texts, network, folder }: DeskPageRequest,
  form: SubmittedForm,
): Promise<void> {
  const t = texts.network
  const dictated = await fetchDictatedTrust(network!.trust, network!.peers, form.text('present'))
  if ('mismatch' in dictated) refuseForm({ present: describeMismatch(texts, dictated, t.unknownId) })
  // The network id says nothing about changes, so it must not take a checkpoint away.
  const checkpoint = dictated.trust.checkpoint ?? refuseForm({ present: t.needsPresentId })

  await network!.replaceCheckpoint(checkpoint)
  await folder.saveCheckpoint(dictated.trust)
}

type Mismatched = Extract<Awaited<ReturnType<typeof fetchDictatedTrust>>, { mismatch: unknown }>

/** Says why a dictated id is wrong. `differs` words that for an id of the right length. */
export function describeMismatch(
  { network: t }: Texts,
  { mismatch }: Mismatched,
  differs = t.otherNetwork,
): string {
  return 'count' in mismatch ? t.idLength(mismatch) : differs(mismatch)
}
