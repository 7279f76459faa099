/**
 * The page that says how to get a real network. The desk's address works only on the clerk's computer, so the
 * clerk saves the part for the operator as a file.
 */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { drawBarePage, HTML_TYPE } from '../../bare-page.ts'
import {
  actions,
  heading,
  linkButton,
  list,
  type PageContent,
  paragraph,
  sheet,
  stack,
  tagged,
  verbatim,
} from '../frame/components.ts'
import { type DeskPage, linkTo } from '../page.ts'

const STYLE = html`<style>
body { max-width: 42rem; margin: auto; padding: 1rem; font: 1.1rem/1.5 system-ui, sans-serif }
</style>`

export const operatorPage: DeskPage = {
  path: 'operator',
  needsNoNetwork: true,
  show: async ({ texts, query }) => {
    const t = texts.practice.operator
    if (query.save !== undefined) {
      const body = tagged('body', tagged('main', [tagged('h1', t.heading), '\n', drawRequest(texts)]))
      return {
        content: drawBarePage(texts, t.heading, body, STYLE),
        type: HTML_TYPE,
        saveAs: 'psephos-operator.html',
      }
    }

    return {
      title: t.title,
      back: ['network', texts.network.title],
      body: [
        paragraph(t.story),
        actions(linkButton(linkTo('operator', { save: 'yes' }), t.save)),
        sheet([heading(t.heading), drawRequest(texts)]),
      ],
    }
  },
}

function drawRequest({ practice: { operator: t } }: Texts): Html {
  const step = (text: string, code: string): PageContent => [paragraph(text), paragraph(verbatim(code))]
  const steps = [
    paragraph(t.machine),
    step(t.install, 'apt install ./psephos_*_amd64.deb'),
    step(t.setup, 'psephos setup'),
    step(t.invite, 'psephos invite --home DIR'),
    step(t.admit, 'psephos admit FILE --home DIR'),
  ]
  return stack([paragraph(t.request), list(steps, 'numbers'), step(t.guide, 'docs/guides/operators.md')])
}
