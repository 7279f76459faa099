/** The page on which a clerk opens an invitation, and types the id that the operator reads aloud. */

import { asResult } from '../../../../client/error.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { unique } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { normaliseWebAddress } from '../../../../network/http/requests.ts'
import { listValidatorPageUrls } from '../../../../network/page-addresses.ts'
import { parseGenesisOrThrow } from '../../../../node/home/home.ts'
import { SITE_TIMEOUT_MS } from '../../../office/base/limits.ts'
import { fetchDictatedTrust } from '../../../office/founding/checkpoint.ts'
import { decodeInvitation, type Invitation, invitationPeers } from '../../../office/founding/invitation.ts'
import { genesisPeers, withClient } from '../../../office/network/connection.ts'
import { readSite } from '../../../office/network/site.ts'
import { valueIn } from '../../model/failures.ts'
import type { DeskSettings } from '../../store/folder.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { errorDetails } from '../frame/errors.ts'
import { field, fileForm } from '../frame/fields.ts'
import { submitRow, withContentAbove } from '../frame/patterns.ts'
import { describeMismatch, dictatedField } from '../network/checkpoint.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  type PageResponse,
} from '../page.ts'
import { redrawing, refuseForm, requireFile } from '../refusals.ts'

export const invitationPage: DeskPage = {
  path: 'invitation',
  needsNoNetwork: true,
  show: async (request) => (request.network ? { goTo: 'network' } : drawInvitation(request)),
  submit: redrawing(submit, drawInvitation),
}

function drawInvitation(
  { texts }: DeskPageRequest,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): DeskScreen {
  const t = texts.invitation
  const again = hasErrors(errors) && { hint: t.fileAgain }
  return {
    title: t.title,
    back: ['network', texts.network.title],
    errors,
    body: [
      paragraph(t.story),
      fileForm('invitation', [
        field({ name: 'invitation', label: t.file, type: 'file', ...again }, errors),
        dictatedField('id', texts.network.id, t.idHint, errors, form),
        submitRow(texts.network.find),
      ]),
    ],
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  if (request.network) return { goTo: 'network' }

  const { texts, folder } = request
  const t = texts.invitation

  const file = await requireFile(request, form, 'invitation')
  const invitation = valueIn(decodeInvitation(file.bytes)) ?? refuseForm({ invitation: t.badFile })
  const founding = parseGenesisOrThrow(invitation.genesis)
  if (founding.genesis.practice) refuseForm({ invitation: texts.practice.notReal })

  const dictated = await fetchDictatedTrust(founding, invitationPeers(invitation), form.text('id'))
  if ('mismatch' in dictated) refuseForm({ id: describeMismatch(texts, dictated, t.otherNetwork) })

  const settings = await fetchSettings(dictated.trust, invitation)
  if ('error' in settings)
    return withContentAbove(
      drawInvitation(request, { '': t.silent }, form),
      errorDetails(texts, settings.error),
    )

  await folder.setNetwork(invitation.genesis, settings, dictated.trust)
  return { goTo: 'reply' }
}

/**
 * Asks the network for its addresses, and returns the error if it does not answer. The invitation's own
 * addresses are not stored: a cheat could add them to a true genesis file, and get them into voters' letters.
 */
async function fetchSettings(
  trust: TrustRoot,
  invitation: Invitation,
): Promise<Partial<DeskSettings> | { readonly error: unknown }> {
  const named = normaliseWebAddress(invitation.page ?? '')
  const quiet = { warn() {}, signal: () => AbortSignal.timeout(SITE_TIMEOUT_MS) }
  const offices = await withClient(trust, invitationPeers(invitation), quiet, ({ client }) =>
    asResult(client.genesis()),
  )
  if (!offices.ok) return offices

  const pages = listValidatorPageUrls(offices.value.next.validators)
  const peers = genesisPeers(offices.value.next)
  if (!named || !pages.includes(named)) return { peers }

  const site = await readSite(named, quiet.signal()).catch(ignoreError)
  if (site === undefined) return { peers, page: [named] }
  const contact = Object.values(site.office ?? {}).join(', ')
  return { peers: unique([named, ...pages]), page: [named], contact }
}
