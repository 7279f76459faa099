/**
 * The page on which an invited clerk makes keys, and sends their cards to the operator. It then shows whether
 * the validators have admitted the clerk.
 */

import { hasVacancy } from '../../../../client/governance/vacancy.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { type Card, decodeCard } from '../../../../node/home/card.ts'
import { MAX_CARD_BYTES } from '../../../../node/home/limits.ts'
import { readBytesAs } from '../../../office/base/files/read-write.ts'
import { html } from '../../../office/base/format/html.ts'
import { cardFileOf } from '../../../office/founding/officer-keys.ts'
import { encodeReply, fingerprintOfCards } from '../../../office/founding/reply.ts'
import { type HeldOffice, heldOffices, keyPath, nameInNetwork, OFFICES } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { choices, postForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { submitRow } from '../frame/patterns.ts'
import { newKeyFields, takeNew } from '../keys/page.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, PageResponse } from '../page.ts'
import { buttonParagraph, linkParagraph } from '../parts.ts'
import { redrawing } from '../refusals.ts'

export const replyPage: DeskPage = { path: 'reply', show, submit: redrawing(submit, drawNewKeys) }

export const replyFilePage: DeskPage = {
  path: 'reply-file',
  show: async (request) => {
    const cards = await loadCards(request)
    if (cards.length === 0) return { goTo: 'reply' }
    return savedFile('reply.json', encodeReply(cards), 'json')
  },
}

async function loadCards({ folder }: DeskPageRequest): Promise<readonly Card[]> {
  return mapAsync(await heldOffices(folder), ({ office }) =>
    readBytesAs(cardFileOf(keyPath(folder, office)), MAX_CARD_BYTES, decodeCard),
  )
}

async function show(request: DeskPageRequest): Promise<DeskScreen> {
  const held = await heldOffices(request.folder)
  if (held.length === 0) return drawNewKeys(request)
  return { title: request.texts.invitation.reply, body: await drawAdmission(request, held) }
}

function drawNewKeys({ texts }: DeskPageRequest, errors: FieldErrors = {}, form?: SubmittedForm): DeskScreen {
  const t = texts.invitation
  const { offices, duties } = texts.keys
  const options = [
    { value: 'both', text: t.both, hint: t.bothHint },
    ...OFFICES.map((value) => ({ value, text: offices[value], hint: duties[value] })),
  ]

  return {
    title: t.reply,
    errors,
    body: [
      paragraph(t.keysStory),
      postForm('reply', [
        choices(
          { name: 'offices', legend: t.roles, value: form?.text('offices') || 'both', options },
          errors,
        ),
        newKeyFields(texts, errors, form),
        submitRow(texts.continue),
      ]),
      linkParagraph('keys', texts.keys.bring),
    ],
  }
}

async function drawAdmission(request: DeskPageRequest, held: readonly HeldOffice[]): Promise<PageContent> {
  const { texts, network } = request
  const t = texts.invitation
  const [{ value: offices }, { value: decisions }] = await Promise.all([
    network!.offices(),
    network!.governance(),
  ])
  const again = buttonParagraph('reply', texts.lookAgain, 'secondary')

  if (offices) {
    const isAdmittedAt = (height: number): boolean =>
      held.every(({ office, publicKey }) => nameInNetwork({ next: offices.at(height) }, office, publicKey))
    if (isAdmittedAt(offices.height + 1)) {
      const next = held.every(({ isBackedUp }) => isBackedUp) ? 'elections' : 'backup'
      return [
        paragraph(t.admitted),
        hasVacancy(offices.next) && [paragraph(t.otherRole), linkParagraph('keys', texts.keys.title)],
        buttonParagraph(next, texts.continue),
      ]
    }

    const heights = decisions?.amendments.map(({ measure }) => measure.from) ?? []
    const from = heights.find((height) => height > offices.height && isAdmittedAt(height))
    if (from) {
      const time = offices.time + (from - offices.height) * offices.next.parameters.heartbeatMs
      return [paragraph(t.decided({ time: formatOf(texts).recentTime(time, request.now) })), again]
    }
  }

  return [
    paragraph(t.send),
    buttonParagraph('reply-file', t.save),
    paragraph(t.readAloud),
    paragraph(html`<span class="exact id" dir="ltr">${fingerprintOfCards(await loadCards(request))}</span>`),
    paragraph(t.waiting),
    again,
  ]
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const chosen = OFFICES.filter((office) => [office, 'both'].includes(form.text('offices')))
  if ((await heldOffices(request.folder)).length === 0)
    for (const office of chosen) await takeNew(request, office, form)
  return { goTo: 'reply' }
}
