/** The page on which a clerk opens an invitation, and types the id that the operator reads aloud. */

import { asResult, listValidatorPageUrls, type TrustRoot } from '../../../../client/index.ts'
import { normaliseWebAddress } from '../../../../network/index.ts'
import { parseGenesisOrThrow } from '../../../../node/home/index.ts'
import { SITE_TIMEOUT_MS } from '../../../office/base/index.ts'
import {
  decodeInvitation,
  fetchDictatedTrust,
  type Invitation,
  invitationPeers,
} from '../../../office/founding/index.ts'
import { genesisPeers, readSite, withClient } from '../../../office/network/index.ts'
import type { DeskSettings } from '../../store/folder.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { errorDetails } from '../frame/errors.ts'
import { DICTATED, field, fileForm } from '../frame/fields.ts'
import { submitRow, withContentAbove } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  type PageResponse,
} from '../page.ts'

export const invitationPage: DeskPage = {
  path: 'invitation',
  needsNoNetwork: true,
  show: async (request) => (request.network === undefined ? drawInvitation(request) : { goTo: 'network' }),
  submit,
}

function drawInvitation({ texts }: DeskPageRequest, errors: FieldErrors = {}, id = ''): DeskScreen {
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
        field({ name: 'id', label: texts.network.id, hint: t.idHint, value: id, ...DICTATED }, errors),
        submitRow(texts.network.find),
      ]),
    ],
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  if (request.network !== undefined) return { goTo: 'network' }

  const { texts, folder } = request
  const t = texts.invitation
  const wrong = (errors: FieldErrors): DeskScreen => drawInvitation(request, errors, form.text('id'))

  const file = await form.file('invitation')
  if (file === undefined) return wrong({ invitation: texts.noFile })
  const invitation = decodeInvitation(file.bytes)
  if (!invitation.ok) return wrong({ invitation: t.badFile })
  const founding = parseGenesisOrThrow(invitation.value.genesis)
  if (founding.genesis.practice) return wrong({ invitation: texts.practice.notReal })

  const dictated = await fetchDictatedTrust(founding, invitationPeers(invitation.value), form.text('id'))
  if ('mismatch' in dictated) {
    const { mismatch } = dictated
    return wrong({ id: 'count' in mismatch ? texts.network.idLength(mismatch) : t.otherNetwork(mismatch) })
  }

  const settings = await fetchSettings(dictated.trust, invitation.value)
  if ('error' in settings) {
    const screen = wrong({ '': t.silent })
    return withContentAbove(screen, errorDetails(texts, settings.error))
  }

  await folder.setNetwork(invitation.value.genesis, settings, dictated.trust)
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
  const quiet = { warn: () => {}, signal: () => AbortSignal.timeout(SITE_TIMEOUT_MS) }
  const offices = await withClient(trust, invitationPeers(invitation), quiet, ({ client }) =>
    asResult(client.genesis()),
  )
  if (!offices.ok) return offices

  const pages = listValidatorPageUrls(offices.value.next.validators)
  const peers = genesisPeers(offices.value.next)
  if (named === undefined || !pages.includes(named)) return { peers }

  const site = await readSite(named, quiet.signal()).catch(() => undefined)
  if (site === undefined) return { peers, page: [named] }
  const contact = Object.values(site.office ?? {}).join(', ')
  return { peers: [...new Set([named, ...pages])], page: [named], contact }
}
