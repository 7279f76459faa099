/** Notices on a screen. A screen states them with their ranks, and the frame puts them in their places. */
import { type PageNotice, sortNotices } from '../../../client/format/notices.ts'
import { type ElementChild, element } from './element.ts'

type Rank = PageNotice<unknown>['rank']

/** Draws a notice. A screen with `background` needs the folded section `#security`. */
export function notice(rank: Rank, ...content: readonly ElementChild[]): HTMLElement {
  return element('div', { class: rank !== 'background' && 'panel', 'data-rank': rank }, content)
}

/** Leaves the most urgent notice in place, moves the others below the main button, and folds background. */
export function arrangeNotices(): void {
  const findShown = (selector: string): readonly HTMLElement[] => [
    ...document.querySelectorAll<HTMLElement>(`main ${selector}:not(details *)`),
  ]
  const notices = findShown('[data-rank]').map((content) => ({ rank: content.dataset.rank as Rank, content }))
  const { others, background } = sortNotices(notices, ['voter'])

  findShown('.actions')[0]?.after(...others.map(({ content }) => content))
  document.querySelector('#security > summary')?.after(...background.map(({ content }) => content))
}
