/** Draws pictures, an organiser's letterhead, and the fields for files. */

import { accentsOf } from '../../../../client/drawing/accents.ts'
import { decodePicture, pictureUrl } from '../../../../core/election/files/picture.ts'
import type { Picture } from '../../../../core/election/files/types.ts'
import type { ElectionOrganiser } from '../../../../core/election/rules/appearance.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { VOTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import type { DraftFiles } from '../../../office/importing/drafts/appearance/load.ts'
import { valueIn } from '../../model/failures.ts'
import type { DraftOrganiser } from '../../store/draft.ts'
import { paragraph, type TagAttributes } from '../frame/components.ts'

export const PICTURE_FILE = { type: 'file', more: { accept: 'image/jpeg,image/png,image/webp' } } as const

/** The attributes of a form that is sent as soon as the clerk chooses a file (see `upload.ts`). */
export function uploading({ look: t }: Texts): TagAttributes {
  return {
    enctype: 'multipart/form-data',
    'data-uploads': VOTERS_BYTES_MAX,
    'data-preparing': t.preparing,
    'data-too-much': t.tooMuch,
  }
}

export function pictureIn(bytes: Uint8Array | undefined): Picture | undefined {
  return valueIn(bytes && decodePicture(bytes))
}

export function pictureHtml(picture: Picture | undefined, label = ''): Html | undefined {
  return picture && html`<img class="picture" src="${pictureUrl(picture)}" alt="${label}">`
}

/** Draws a patch of a colour. It is an SVG element, because the desk's policy forbids inline styles. */
export function swatch(colour: string): Html {
  const patch = html`<rect width="100%" height="100%" fill="${colour}"></rect>`
  return html`<svg class="swatch" aria-hidden="true">${patch}</svg>`
}

export function organiserHtml(
  organiser: Omit<ElectionOrganiser, 'logo'> | undefined,
  logo: Picture | undefined,
): Html | undefined {
  if (organiser === undefined) return undefined
  const { name, colour } = organiser
  return paragraph([pictureHtml(logo), userText(name), colour && swatch(accentsOf(colour).light)], {
    class: 'organiser',
  })
}

/** Draws the organiser of a draft, whose logo is among `files`. */
export function drawOrganiser(
  organiser: DraftOrganiser | undefined,
  files: DraftFiles | undefined,
): Html | undefined {
  return organiserHtml(organiser, pictureIn(files?.get(`logo ${organiser?.logo}`)))
}
