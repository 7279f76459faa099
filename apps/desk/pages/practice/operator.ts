/**
 * The page that says how to get a real network. The desk's address works only on the clerk's computer, so the
 * clerk saves the part for the operator as a file.
 */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { drawBarePage, HTML_TYPE } from '../../bare-page.ts'
import { actions, heading, linkButton, list, paragraph, sheet, stack, verbatim } from '../frame/components.ts'
import { type DeskPage, linkTo } from '../page.ts'

export const operatorPage: DeskPage = {
  path: 'operator',
  needsNoNetwork: true,
  show: async ({ texts, query }) => {
    const t = texts.practice.operator
    if (query.save !== undefined)
      return { content: drawFile(texts), type: HTML_TYPE, saveAs: 'psephos-operator.html' }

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
  const code = (text: string): Html => paragraph(verbatim(text))
  const steps = [
    paragraph(t.machine),
    [paragraph(t.install), code('apt install ./psephos_*_amd64.deb')],
    [paragraph(t.setup), code('psephos setup')],
    [paragraph(t.invite), code('psephos invite --home DIR')],
    [paragraph(t.admit), code('psephos admit FILE --home DIR')],
  ]
  return stack([
    paragraph(t.request),
    list(steps, 'numbers'),
    paragraph(t.guide),
    code('docs/guides/operators.md'),
  ])
}

function drawFile(texts: Texts): string {
  const title = texts.practice.operator.heading
  const style = html`<style>
body { max-width: 42rem; margin: auto; padding: 1rem; font: 1.1rem/1.5 system-ui, sans-serif }
</style>`
  return drawBarePage(
    texts,
    title,
    html`<body><main><h1>${title}</h1>
${drawRequest(texts)}</main></body>`,
    style,
  )
}
