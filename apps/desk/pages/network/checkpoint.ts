/**
 * The form with which a clerk replaces the desk's checkpoint. It heals a desk that former validators have
 * deceived or stopped, because the desk by itself only extends its checkpoint.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { fetchDictatedTrust } from '../../../office/founding/checkpoint.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, type PageContent, paragraph } from '../frame/components.ts'
import { DICTATED, field, postForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'
import { refuseForm } from '../refusals.ts'

export function checkpointForm(
  { texts }: DeskPageRequest,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  const t = texts.network
  const id = {
    name: 'present',
    label: t.presentId,
    hint: t.presentIdHint,
    value: form?.text('present') ?? '',
    ...DICTATED,
  }

  return details(
    t.renew,
    [
      paragraph(t.renewStory),
      postForm('network', [field(id, errors), submitRow(t.find, undefined, 'secondary')]),
    ],
    errors.present !== undefined,
  )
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
  if (dictated.trust.checkpoint === undefined) refuseForm({ present: t.needsPresentId })

  await network!.replaceCheckpoint(dictated.trust.checkpoint)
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
