/** The page that shuts down the desk. It is for people who started the desk without a terminal. */

import { Html, html } from '../../../office/format/html.ts'
import { readAsset } from '../../assets.ts'
import { languageOf } from '../../languages.ts'
import { actions, linkButton, paragraph } from '../frame/components.ts'
import { button, postForm } from '../frame/fields.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'

export const closePage: DeskPage = {
  path: 'close',
  needsNoNetwork: true,
  show: async (request) => ({
    title: request.texts.closing.close,
    body: postForm('close', button(request.texts.closing.close)),
  }),
  submit: async (request, form) => {
    const { texts, work } = request
    if (work.isRunning && form.text('does') !== 'anyway') {
      const t = texts.closing
      return {
        title: t.busy,
        body: [
          paragraph(t.busyStory),
          postForm(
            'close',
            actions(linkButton('elections', t.wait), button(t.anyway, 'anyway', 'secondary')),
          ),
        ],
      }
    }

    request.close()
    return drawLastPage(request)
  },
}

/**
 * Returns the page that stays in the browser after the desk has closed. Its style is inline, because the
 * server stops after this response.
 */
async function drawLastPage({ texts }: DeskPageRequest): Promise<PageResponse> {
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
