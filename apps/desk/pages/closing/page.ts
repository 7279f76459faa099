/** The page that shuts down the desk. It is for people who started the desk without a terminal. */

import { Html, html } from '../../../office/base/format/html.ts'
import { readAsset } from '../../assets.ts'
import { drawBarePage, HTML_TYPE } from '../../bare-page.ts'
import { actions, linkButton, paragraph } from '../frame/components.ts'
import { button, postForm } from '../frame/fields.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'

export const closePage: DeskPage = {
  path: 'close',
  needsNoNetwork: true,
  show: async ({ texts: { closing } }) => ({
    title: closing.close,
    body: postForm('close', button(closing.close)),
  }),
  submit: async (request, form) => {
    if (request.work.isRunning && form.does !== 'anyway') {
      const t = request.texts.closing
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
  const { closed, closedStory } = texts.closing
  const head = html`<link rel="icon" href="data:,"><style>${new Html(content.toString())}</style>`
  const body = html`<body><header><p>${texts.desk}</p></header>
<main><h1>${closed}</h1><p>${closedStory}</p></main></body>`
  return {
    content: drawBarePage(texts, closed, body, head),
    type: HTML_TYPE,
    policy: "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'",
  }
}
