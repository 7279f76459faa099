/** Keeps the preview beside a draft's form up to date, and shows the question that the clerk is writing. */
import type { PreviewNews } from '../../pages/index.ts'

/** Connects a form with the preview on the same page, if there is one. The form has an event `saved`. */
export function followForm(form: HTMLFormElement): void {
  // The sentence `clocks` names the earlier time zone, so a new choice removes it.
  document
    .getElementById('zone')
    ?.addEventListener('change', () => document.getElementById('clocks')?.remove())
  const frame = document.querySelector<HTMLIFrameElement>('iframe[data-follows]')
  if (frame === null) return
  const tell = (news: PreviewNews): void => frame.contentWindow?.postMessage(news, location.origin)
  let shown = placeOf((document.activeElement as HTMLInputElement | null)?.name)
  // The preview says when it can listen.
  addEventListener('message', ({ source }) => {
    if (source === frame.contentWindow && shown !== undefined) tell({ place: shown })
  })
  form.addEventListener('saved', () => tell({}))
  form.addEventListener('focusin', ({ target }) => {
    const place = placeOf((target as HTMLInputElement).name)
    if (place === undefined || place === shown) return
    shown = place
    tell({ place })
  })
}

/** Returns the question of a field, counted from 0, or -1 for the start page. Undefined for buttons. */
function placeOf(name = ''): number | undefined {
  const [, number] = /^(?:question|answer|max|blank)-(\d+)/.exec(name) ?? []
  if (number !== undefined) return Number(number) - 1
  return name === '' || name === 'does' ? undefined : -1
}
