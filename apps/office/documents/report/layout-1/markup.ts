/** Builds the HTML of layout 1. The tag `html` escapes every value that is not already `Layout1Html`. */

export interface Layout1Html {
  readonly text: string
}

type Part = Layout1Html | string | undefined | readonly Part[]

const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' } as const

export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Layout1Html {
  return { text: strings.map((text, i) => text + written(parts[i])).join('') }
}

function written(part: Part = ''): string {
  if (typeof part !== 'string') return 'text' in part ? part.text : part.map(written).join('')
  return visible(part).replace(/[&<>"']/g, (sign) => ENTITIES[sign as keyof typeof ENTITIES])
}

/** Stands for a direction mark of a text, until `declaration.ts` writes what the layout has in its place. */
export const DIRECTION_MARK = '\ufffd\ufdef'

/**
 * Replaces control characters with U+FFFD. Keeps unassigned characters, because the versions of Node.js differ
 * about them.
 */
function visible(text: string): string {
  return text
    .replace(/\p{Bidi_Control}/gu, DIRECTION_MARK)
    .replace(/[^\P{C}\p{Cn}\n\t\u00ad\u200c\u200d]/gu, '\ufffd')
}

/** Marks a name inside a sentence, so that {@link lineHtml} isolates its writing direction. */
export function isolated(name: string): string {
  return `\u2068${visible(name)}\u2069`
}

export function userText(text: string): Layout1Html {
  return html`<bdi>${text}</bdi>`
}

export function lineHtml(line: string): Layout1Html {
  return html`${line.split(/\u2068+|\u2069+/).map((part, i) => (i % 2 === 1 ? userText(part) : part))}`
}

export function linesHtml(lines: readonly string[]): Layout1Html {
  return html`${lines.map(lineHtml).map(paragraph)}`
}

export function listed(names: readonly string[]): Layout1Html {
  return html`${names.map((name, i) => html`${i > 0 ? ', ' : ''}${userText(name)}`)}`
}

export function paragraph(content: Part): Layout1Html {
  return html`<p>${content}</p>`
}

/** Draws a term with its value, for a `<dl>`. */
export function termHtml(term: Part, value: Part): Layout1Html {
  return html`<div><dt>${term}</dt><dd>${value}</dd></div>`
}

/** Draws the head of a table of figures. */
export function figuresHead(first: string, headings: readonly Part[]): Layout1Html {
  const cells = headings.map((heading) => html`<th scope="col" class="number">${heading}</th>`)
  return html`<thead><tr><th scope="col">${first}</th>${cells}</tr></thead>`
}
