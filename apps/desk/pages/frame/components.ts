/**
 * The building blocks of the desk's pages: paragraphs, panels, links, lists and tables. Form components are
 * in `fields.ts`. All text is HTML-escaped.
 */

import { compact } from '../../../../core/base/lists.ts'
import { Html, type HtmlPart, html } from '../../../office/base/format/html.ts'

/**
 * Parts of a page, which are drawn one below the other. `false` and undefined are left out, so
 * `isDue && panel(text)` works.
 */
export type PageContent = HtmlPart | false | readonly PageContent[]

/** Joins content into HTML, with one part on each line. */
export function stack(content: PageContent): Html {
  const parts = ([content] as unknown[])
    .flat(Infinity)
    .map((part) => (part === false ? '' : html`${part as HtmlPart}`.text))
  return new Html(parts.filter(Boolean).join('\n'))
}

/**
 * The attributes of an HTML tag. An attribute set to `true` is written without a value. One set to `false` or
 * undefined is omitted.
 */
export type TagAttributes = Readonly<Record<string, string | number | boolean | undefined>>

/** Writes HTML attributes, each preceded by a space. */
export function attributesOf(values: TagAttributes = {}): Html {
  const written = Object.entries(values).map(([name, value]) => {
    if (value === undefined || value === false) return undefined
    return value === true ? html` ${name}` : html` ${name}="${value}"`
  })
  return html`${written}`
}

/** Writes an element that has a closing tag. */
export function tagged(tag: string, content: HtmlPart, attributes?: TagAttributes): Html {
  return html`<${tag}${attributesOf(attributes)}>${content}</${tag}>`
}

export function heading(text: HtmlPart, attributes?: TagAttributes): Html {
  return tagged('h2', text, attributes)
}

export function subheading(text: HtmlPart): Html {
  return tagged('h3', text)
}

export function paragraph(text: HtmlPart, attributes?: TagAttributes): Html {
  return tagged('p', text, attributes)
}

/** Draws the first and most important paragraph of a page, in larger type. */
export function lead(text: HtmlPart): Html {
  return paragraph(text, { class: 'lead' })
}

/** Draws a less important paragraph in grey. */
export function remark(text: HtmlPart): Html {
  return paragraph(text, { class: 'quiet' })
}

/** Draws less important words in grey, inside a line of text. */
export function quiet(text: HtmlPart): Html {
  return tagged('span', text, { class: 'quiet' })
}

export function strong(text: HtmlPart): Html {
  return tagged('strong', text)
}

/** Writes a command or another text that is typed exactly, from left to right in every language. */
export function verbatim(text: HtmlPart): Html {
  return tagged('code', text, { dir: 'ltr' })
}

/** Writes a text, followed by a detail in grey. */
export function withDetail(text: HtmlPart, detail: HtmlPart): Html {
  return html`${text} ${quiet(detail)}`
}

/** Writes a text, and a detail in grey on the next line. */
export function withDetailBelow(text: HtmlPart, detail: HtmlPart): Html {
  return html`${text}<br>${quiet(detail)}`
}

/** Draws a highlighted paragraph for a warning. A page has at most one above its main button. */
export function panel(text: HtmlPart, attributes?: TagAttributes): Html {
  return paragraph(text, { class: 'panel', ...attributes })
}

/** Draws a panel around several paragraphs or lists. */
export function largePanel(content: PageContent, attributes?: TagAttributes): Html {
  return block({ class: 'panel', ...attributes }, content)
}

/** Draws one panel for all these texts, if there are any. */
export function panelOf(texts: readonly HtmlPart[]): Html | undefined {
  return texts.length === 0 ? undefined : largePanel(texts.map((text) => paragraph(text)))
}

/** Draws a paragraph in red, for something that the clerk must do soon. */
export function reminder(text: HtmlPart): Html {
  return paragraph(text, { class: 'reminder' })
}

/** Draws a border around a text that voters will read. */
export function sheet(content: PageContent): Html {
  return block({ class: 'sheet' }, content)
}

export function block(attributes: TagAttributes, content: PageContent): Html {
  return tagged('div', stack(content), attributes)
}

export function section(attributes: TagAttributes, content: PageContent): Html {
  return tagged('section', stack(content), attributes)
}

/**
 * Draws a collapsible section. The content is hidden until the clerk clicks the summary, unless `isOpen` is
 * set.
 */
export function details(summary: HtmlPart, content: PageContent, isOpen = false): Html {
  return tagged('details', [tagged('summary', summary), stack(content)], { open: isOpen })
}

/** The attributes of a text that exists only in English. */
export const IN_ENGLISH: TagAttributes = { lang: 'en', dir: 'ltr' }

/** The attributes of a link that opens in a new tab. */
export const NEW_TAB: TagAttributes = { target: '_blank', rel: 'noopener' }

export function link(address: string, text: HtmlPart, attributes?: TagAttributes): Html {
  return tagged('a', text, { href: address, ...attributes })
}

/** Writes a sentence, followed by a link. */
export function withLink(sentence: HtmlPart, address: string, text: HtmlPart): Html {
  return html`${sentence} ${link(address, text)}`
}

/**
 * Draws a row for a list with the `tasks` style. The whole row is one link, which shows `name` at the start
 * and `state` at the end.
 */
export function rowLink(address: string, name: HtmlPart, state: HtmlPart): Html {
  return link(address, withDetail(tagged('span', name), state))
}

/** Draws a link that looks like a button. */
export function linkButton(
  address: string,
  text: HtmlPart,
  kind: 'primary' | 'secondary' = 'primary',
  attributes?: TagAttributes,
): Html {
  return tagged('a', text, {
    class: kind === 'primary' ? 'button' : 'button secondary',
    href: address,
    ...attributes,
  })
}

/** Draws buttons and links side by side. */
export function actions(...content: readonly PageContent[]): Html {
  return block({ class: 'actions' }, content)
}

/**
 * The list styles. The `rows` style separates the items with lines. In `tasks`, each whole row is a link. In
 * `batches`, each row ends with a button.
 */
const LISTS = {
  bullets: { tag: 'ul' },
  numbers: { tag: 'ol' },
  rows: { tag: 'ul', look: 'rows' },
  tasks: { tag: 'ul', look: 'rows tasks' },
  batches: { tag: 'ul', look: 'rows', item: 'batch' },
} as const

/** Draws a list. Items that are `false` or undefined are left out. */
export function list(
  items: readonly PageContent[],
  kind: keyof typeof LISTS = 'bullets',
  attributes?: TagAttributes,
): Html {
  const { tag, look, item }: { tag: string; look?: string; item?: string } = LISTS[kind]
  const rows = compact(items).map((content) => tagged('li', stack(content), { class: item }))
  return tagged(tag, stack(rows), { class: look, ...attributes })
}

/** A name and its value. */
export type LabelledValue = readonly [HtmlPart, HtmlPart]

/** Draws names beside their values. Rows that are `false` are left out. */
export function facts(rows: readonly (LabelledValue | false)[]): Html {
  const drawn = compact(rows).map(([name, value]) => tagged('div', [tagged('dt', name), tagged('dd', value)]))
  return tagged('dl', drawn, { class: 'facts' })
}

/**
 * Writes how many items there are, followed by the items, one per line. The list is cut off after `max`
 * items.
 */
export function countedLines(items: readonly HtmlPart[], max: number): Html {
  const shown = items.length > max ? [...items.slice(0, max), '…'] : items
  return html`${items.length}${shown.map((item) => html`<br>${item}`)}`
}

export interface TableSpec {
  /** The table's caption. It is hidden on screen, but screen readers announce it. */
  readonly caption?: string
  readonly columns: readonly HtmlPart[]
  /** The cells of each row. The value `'gap'` marks a place where rows are left out. */
  readonly rows: readonly (readonly HtmlPart[] | 'gap')[]
}

export function table({ caption, columns, rows }: TableSpec): Html {
  const head = columns.map((column) => tagged('th', column, { scope: 'col' }))
  const body = rows.map((cells) =>
    cells === 'gap'
      ? tagged('td', '…', { colspan: columns.length })
      : cells.map((cell) => tagged('td', cell)),
  )
  return tableOf(head, body, caption && tagged('caption', caption, { class: 'heard' }))
}

/** Draws a table from the cells of its head, and those of each row. */
export function tableOf(head: HtmlPart, rows: readonly HtmlPart[], caption?: HtmlPart): Html {
  const body = stack(rows.map((cells) => tagged('tr', cells)))
  return tagged('table', [caption, tagged('thead', tagged('tr', head)), '\n', tagged('tbody', body)])
}
