/** Passes the edits of unsent forms between `keep-input.ts` in the browser and `model/unsent.ts`. */

import { ignoreError } from '../../../../core/base/unknown.ts'
import { html } from '../../../office/base/format/html.ts'
import { type FormEdits, forgetEdits, keepEdits, loadEdits, takeTurn } from '../../model/unsent.ts'
import type { SubmittedForm } from '../forms.ts'
import { type DeskPageRequest, type DeskScreen, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { block, paragraph, stack } from './components.ts'
import { autosaveResponse } from './downloads.ts'

/** Saves the edits that the script sends. */
export async function takeEdits(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  if (takeTurn(form.text('unsent-by'), Number(form.text('turn'))))
    await keepEdits(request, JSON.parse(form.text('edits')) as FormEdits)
  return autosaveResponse()
}

/**
 * Forgets a form's edits if its answer is a redirection. A screen, such as a signing page, only asks for more. Its
 * own forms then stand for that form, too.
 */
export async function settleEdits(
  request: DeskPageRequest,
  form: SubmittedForm,
  answer: PageResponse,
): Promise<PageResponse> {
  const sent = form.text('unsent')
  if (sent === '' || 'content' in answer) return answer
  if ('body' in answer) return { ...answer, sent }

  takeTurn(form.text('unsent-by'), Infinity)
  // The form has done its work, even if the disk is full now.
  await forgetEdits(request, sent.split(' ')).catch(ignoreError)
  return answer
}

/** Adds the edits of a screen's forms to it. `place` is the screen's address. */
export async function withEdits(
  request: DeskPageRequest,
  screen: DeskScreen,
  place: string,
): Promise<DeskScreen> {
  const body = stack(screen.body)
  const forms = body.text.match(/(?<= data-form=")[^"]+/g)
  // Pages must still be able to report a damaged key.
  const { edits = {}, isLocked = false } =
    (forms && (await loadEdits(request, forms).catch(ignoreError))) ?? {}
  const data = { id: 'unsent', hidden: true, 'data-edits': JSON.stringify(edits), 'data-sent': screen.sent }
  const t = request.texts.unsent
  const buttons = [t.bringBack, t.discard].map(
    (text) => html` <button type="button" class="plain">${text}</button>`,
  )
  const line = paragraph([t.typed, ...buttons], { class: 'unsent' })

  return {
    ...screen,
    body: [
      isLocked && linkParagraph(linkTo('unlock', { next: place }), t.unlock),
      body,
      !!forms && block(data, forms.some((form) => form in edits) && line),
    ],
  }
}
