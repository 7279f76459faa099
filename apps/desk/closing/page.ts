/** The page that shuts down the desk. It is for people who started the desk without a terminal. */

import { Html, html } from '../../office/html.ts'
import { readAsset } from '../assets.ts'
import { actions, linkButton, paragraph } from '../frame/components.ts'
import { button, form } from '../frame/fields.ts'
import { languageOf } from '../languages.ts'
import type { Answer, Page, Visit } from '../page.ts'

export const closePage: Page = {
  path: 'close',
  needsNoNetwork: true,
  show: async (visit) => ({
    title: visit.texts.closing.close,
    body: form('close', button(visit.texts.closing.close)),
  }),
  take: async (visit, sent) => {
    const { texts, work } = visit
    if (work.isRunning && sent.text('does') !== 'anyway') {
      const t = texts.closing
      return {
        title: t.busy,
        body: [
          paragraph(t.busyStory),
          form('close', actions(linkButton('elections', t.wait), button(t.anyway, 'anyway', 'secondary'))),
        ],
      }
    }
    visit.close()
    return lastPage(visit)
  },
}

/**
 * Returns the page that stays in the browser after the desk has closed. Its style is inline, because the
 * server stops after this response.
 */
async function lastPage({ texts }: Visit): Promise<Answer> {
  const { content } = await readAsset('style.css')
  return {
    content: html`<!DOCTYPE html>
<html${languageOf(texts)}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${texts.closing.closed}</title>
<link rel="icon" href="data:,">
<style>${new Html(content.toString())}</style>
</head>
<body><header><p>${texts.desk}</p></header>
<main><h1>${texts.closing.closed}</h1><p>${texts.closing.closedStory}</p></main></body>
</html>
`.text,
    type: 'text/html; charset=utf-8',
    policy: "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'",
  }
}
