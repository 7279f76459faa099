/** The pages for the town's profile, and for the organiser's name, logo and colour in one draft. */

import { accentsOf } from '../../../../client/drawing/accents.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { html } from '../../../office/base/format/html.ts'
import { canShowTimesIn } from '../../../office/base/format/local-time.ts'
import { DraftField } from '../../../office/importing/drafts/draft-field.ts'
import { checkTelephone } from '../../../office/importing/drafts/translations.ts'
import { checkLabel } from '../../model/draft.ts'
import { isSent } from '../../model/draft-editing.ts'
import type { DraftOrganiser } from '../../store/draft.ts'
import { carryOrganiser, loadFormFiles } from '../../store/draft-files.ts'
import type { ElectionFolder } from '../../store/election.ts'
import type { DeskSettings } from '../../store/folder.ts'
import { loadOwnOrganiser, organiserFile } from '../../store/profile.ts'
import { toFieldErrors } from '../draft/field-errors.ts'
import { drawTownFields } from '../draft/more-fields.ts'
import { SHORT_TEXT } from '../draft/rule-parts.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, paragraph, sheet } from '../frame/components.ts'
import { button, checkbox, field, hidden, postForm } from '../frame/fields.ts'
import { goToPage } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { namedField } from '../parts.ts'
import { errorsIn } from '../refusals.ts'
import { storeUpload } from './fields.ts'
import { drawOrganiser, PICTURE_FILE, swatch, uploading } from './parts.ts'

interface LookView {
  readonly organiser?: DraftOrganiser | undefined
  /** The draft whose organiser it is; undefined for the desk's own. */
  readonly draft?: ElectionFolder | undefined
  /** The rest of the town's profile. A draft has it among its details. */
  readonly town?: Pick<DeskSettings, 'telephone' | 'timeZone'> | undefined
  readonly isForAll?: boolean
  readonly errors?: FieldErrors
}

export const appearancePage: DeskPage = {
  path: 'look',
  show: async (request) =>
    drawAppearance(request, {
      organiser: await loadOwnOrganiser(request.folder),
      town: await request.folder.settings.read(),
    }),
  submit,
}

export const draftAppearancePage: DeskPage = electionPage({
  path: 'draft-look',
  show: async (request, election) => {
    const content = await election.folder.draft.read()
    if (isSent(election, content, request.now)) return goToPage('draft', election.uuid)
    const isForAll = !(await loadOwnOrganiser(request.folder))
    return drawAppearance(request, { organiser: content.organiser, draft: election.folder, isForAll })
  },
  submit: async (request, election, form) =>
    isSent(election, await election.folder.draft.read(), request.now)
      ? undefined
      : submit(request, form, election.folder),
})

async function drawAppearance(
  request: DeskPageRequest,
  { organiser, draft, town, isForAll = false, errors = {} }: LookView,
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.look
  const back: DeskScreen['back'] = draft
    ? [linkTo('draft', draft.uuid), texts.draft.title]
    : ['elections', texts.elections.title]

  const { name = '', colour = '', logo = '' } = organiser ?? {}
  const files = await loadFormFiles({ organiser }, (draft ?? request.folder).path)
  const darker = darkerShade(colour)
  const fields = [
    draft && hidden('election', draft.uuid),
    namedField(t, 'name', name, errors),
    namedField(t, 'colour', colour, errors, SHORT_TEXT),
    html`<input type="color" data-picks="colour" aria-label="${t.pick}" hidden>`,
    hidden('logo', logo),
    field({ name: 'newLogo', label: t.logo, hint: t.pictureHint, ...PICTURE_FILE }, errors),
    town && drawTownFields(texts, town, errors),
    draft && checkbox('forAll', t.forAll, isForAll),
    actions(
      button(texts.save, 'save'),
      darker && button([swatch(darker), t.darken], 'darken', 'secondary'),
      logo && button(`${t.logo}: ${texts.draft.remove}`, 'drop-logo', 'plain'),
    ),
  ]

  const body = [
    paragraph(joinSentences([t.story, !draft && t.forNew])),
    organiser && sheet(drawOrganiser(organiser, files)),
    postForm(draft ? 'draft-look' : 'look', fields, uploading(texts)),
  ]
  return { title: draft ? t.title : t.town, back, errors, body }
}

async function submit(
  request: DeskPageRequest,
  form: SubmittedForm,
  draft?: ElectionFolder,
): Promise<PageResponse> {
  const { texts, folder: desk } = request
  const { path } = draft ?? desk
  const [upload] = await form.files('newLogo')
  const logo = upload && (await storeUpload(texts, path, 'logo', upload))
  const organiser = organiserFrom(form, logo?.ok ? logo.value : form.text('logo'))

  const telephone = form.text('telephone') || undefined
  const zone = form.text('zone')
  const town = draft ? undefined : { telephone, timeZone: canShowTimesIn(zone) ? zone : undefined }

  const root = new DraftField()
  if (organiser?.name) checkLabel(organiser.name, root.at('organiser', 'name'))
  checkTelephone(telephone, root)
  const t = texts.look
  const colour = organiser?.colour ?? ''
  const darker = darkerShade(colour)
  const errors = {
    ...toFieldErrors(texts, root.problems),
    ...errorsIn({
      name: organiser?.name === '' && t.noName,
      colour: darker
        ? t.pale({ colour: darker })
        : colour && !COLOUR.test(colour) && `${t.colour}: ${t.colourHint}`,
      newLogo: logo?.ok === false && logo.error.detail,
    }),
  }

  const view = {
    organiser,
    draft,
    town,
    errors,
    isForAll: !draft || form.isYes('forAll'),
  }
  if (hasErrors(errors)) return drawAppearance(request, view)

  if (town) await desk.settings.set(town)
  await draft?.draft.set({ organiser })
  if (view.isForAll) {
    await organiserFile(desk).set({
      organiser: await carryOrganiser(organiser, { from: path, to: desk.path }),
    })
  }

  if (form.does !== 'save') return drawAppearance(request, view)
  return { goTo: draft ? linkTo('draft', draft.uuid) : 'elections' }
}

/** Reads the form; undefined if it is empty. */
function organiserFrom(form: SubmittedForm, logo: string): DraftOrganiser | undefined {
  const typed = form
    .text('colour')
    .toLowerCase()
    .replace(/^[\da-f]{6}$/, '#$&')
  const colour = (form.does === 'darken' && darkerShade(typed)) || typed
  const organiser = {
    name: form.text('name').replace(/\s+/g, ' '),
    ...(colour && { colour }),
    ...(logo && form.does !== 'drop-logo' && { logo }),
  }
  return Object.values(organiser).some(Boolean) ? organiser : undefined
}

const COLOUR = /^#[\da-f]{6}$/

/** Returns the nearest shade with enough contrast; undefined if the colour has enough, or is no colour. */
function darkerShade(colour: string): string | undefined {
  const { light } = accentsOf(colour)
  return COLOUR.test(colour) && light !== colour ? light : undefined
}
