/** The pieces of HTML that reports and letters have in common. Released layouts of declarations use none. */
import { type Html, type HtmlPart, html } from '../../base/format/html.ts'

export function paragraph(content: HtmlPart): Html {
  return html`<p>${content}</p>`
}

export function bold(content: HtmlPart): Html {
  return html`<strong>${content}</strong>`
}

export function boldParagraph(content: HtmlPart): Html {
  return paragraph(bold(content))
}

/** Draws a paragraph in small print. */
export function note(content: HtmlPart): Html {
  return html`<p class="note">${content}</p>`
}

export function code(content: HtmlPart): Html {
  return html`<code>${content}</code>`
}

export function section(title: HtmlPart, ...content: readonly HtmlPart[]): Html {
  return html`<section><h2>${title}</h2>${content}</section>`
}

export function subheading(content: HtmlPart): Html {
  return html`<h3>${content}</h3>`
}

export function bullets(items: readonly HtmlPart[]): Html {
  return html`<ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`
}

/** Draws a cell whose content stays on one line. */
export function shortCell(content: HtmlPart): Html {
  return html`<td class="short">${content}</td>`
}

/** Draws a row of a table, whose first cell is its heading. */
export function row(name: HtmlPart, ...cells: readonly HtmlPart[]): Html {
  return html`<tr><th scope="row">${name}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`
}

/** Draws a table of names with their values. */
export function pairsTable(rows: HtmlPart, caption?: string, kind = 'pairs'): Html {
  return html`<table class="${kind}">${caption && html`<caption>${caption}</caption>`}<tbody>${rows}</tbody></table>`
}

/** Draws a table whose columns have headings. `kind` is its class in the style sheet. */
export function headedTable(
  kind: string | undefined,
  caption: string,
  headings: readonly string[],
  rows: HtmlPart,
): Html {
  return html`<table${kind && html` class="${kind}"`}><caption>${caption}</caption>
<thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
<tbody>${rows}</tbody></table>`
}

/** Draws a table of hashes or ids. Leaves out the rows without a value. */
export function hashesTable(
  hashes: readonly (readonly [name: string, hash: string | undefined])[],
  caption?: string,
): Html {
  const rows = hashes.map(([name, hash]) => (hash === undefined ? undefined : row(name, code(hash))))
  return pairsTable(rows, caption, 'pairs hashes')
}

/** Draws a warning in a frame. */
export function panel(content: HtmlPart): Html {
  return html`<p class="panel">${bold(content)}</p>`
}
