/**
 * Keeps the preview beside a draft's form up to date, and makes it show the question that the clerk is
 * editing.
 */

import { unique } from '../../../../core/base/lists.ts'
import type { PreviewNews } from '../../../pages/trial/file.ts'

/**
 * Connects a form with the preview on the same page, if there is one. The preview updates on the form's
 * `saved` event.
 */
export function followForm(form: HTMLFormElement): void {
  // The `clocks` paragraph names the saved time zone, so remove it when the clerk chooses another zone.
  document
    .getElementById('zone')
    ?.addEventListener('change', () => document.getElementById('clocks')?.remove())
  const folds = [...form.querySelectorAll<HTMLDetailsElement>('.question')]
  for (const [i, fold] of folds.entries())
    fold.addEventListener('toggle', () => {
      // A button then returns to this question, and a closed question shows its newest paper and text.
      if (fold.open) (form.elements.namedItem('open') as HTMLInputElement).value = `${i + 1}`
      const first = folds.findLast((one, k) => k <= i && !one.querySelector('[name^=joins-]:checked'))!
      const head = first.querySelectorAll<HTMLInputElement>(
        '.paper-head :is([name^=paper-], :checked, textarea)',
      )
      const fields = [...head, form.elements.namedItem(`question-${i + 1}`) as HTMLTextAreaElement]
      const words = fields.map(({ value }) => value).filter(Boolean)
      fold.querySelector('.excerpt')!.textContent = unique(words).join(' · ')
    })

  const frame = document.querySelector<HTMLIFrameElement>('iframe[data-previews]')
  if (frame === null) return

  const tell = (news: PreviewNews): void => frame.contentWindow?.postMessage(news, location.origin)
  let shown = findQuestion(document.activeElement)
  const tellPlace = (): void => tell(shown === undefined ? {} : { place: shown })
  // The preview may be ready before this script runs. If it is not, it sends a message when it is.
  tellPlace()
  addEventListener('message', ({ source }) => {
    if (source === frame.contentWindow) tellPlace()
  })
  form.addEventListener('saved', () => tell({}))
  form.addEventListener('focusin', ({ target }) => {
    const place = findQuestion(target)
    if (place === undefined || place === shown) return
    shown = place
    tell({ place })
  })
}

/**
 * Returns the index of the question that a form field belongs to. Returns -1 if the field belongs to the
 * start page, and undefined for a button that moves nothing.
 */
function findQuestion(element: EventTarget | null): number | undefined {
  const { id, name = '' } = (element ?? {}) as Partial<HTMLInputElement>
  const [, number] = /^[A-Za-z-]+-(\d+)/.exec(id || name) ?? []
  if (number !== undefined) return Number(number) - 1
  return name === '' || name === 'does' ? undefined : -1
}
