/** Draws whole HTML documents, without the desk's navigation and assets. */
import type { Texts } from '../locales/compiled/desk.ts'
import { type Html, html } from '../office/base/format/html.ts'
import { languageOf } from './languages.ts'

export const HTML_TYPE = 'text/html; charset=utf-8'

/** Returns a whole document. `body` is its `<body>` element, and `head` follows its title. */
export function drawBarePage(texts: Texts, title: string, body: Html, head?: Html): string {
  return html`<!DOCTYPE html>
<html${languageOf(texts)}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
${head}
</head>
${body}
</html>
`.text
}

/** Returns a page that leads to `url` at once. */
export function drawForwarding(texts: Texts, url: string, head: Html): string {
  return drawBarePage(
    texts,
    texts.desk,
    html`<body><p><a href="${url}">${texts.continue}</a></p></body>`,
    html`${head}<meta http-equiv="refresh" content="0; url=${url}">`,
  )
}
