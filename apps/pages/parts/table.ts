/** Draws the tables of the observers' page and the dashboard. */
import { type ElementChild, element } from './element.ts'

/** Draws a table with a heading for each column. */
export function table(heads: readonly string[], rows: readonly (readonly ElementChild[])[]): HTMLElement {
  const cells = heads.map((head) => element('th', { scope: 'col' }, head))
  return element('table', {}, element('thead', {}, element('tr', {}, cells)), tableBody(rows))
}

/** Draws the rows of a table. The first cell of each row is that row's heading. */
export function tableBody(rows: readonly (readonly ElementChild[])[]): HTMLElement {
  const drawRow = ([first, ...others]: readonly ElementChild[]): HTMLElement =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, first),
      others.map((cell) => element('td', {}, cell)),
    )
  return element('tbody', {}, rows.map(drawRow))
}
