/** A page with all components of the desk. */
import { textsFor } from '../../../apps/desk/languages.ts'
import * as components from '../../../apps/desk/pages/frame/components.ts'
import { drawDocument } from '../../../apps/desk/pages/frame/document.ts'
import * as fields from '../../../apps/desk/pages/frame/fields.ts'
import { type Html, html } from '../../../apps/office/base/format/html.ts'

const { facts, list, paragraph, stack } = components

type Name = Exclude<
  keyof typeof components | keyof typeof fields,
  Uppercase<string> | 'attributesOf' | 'hasMistake' | 'errorAttributes'
>

/** Returns a page with an example of each component. Every text in it is `text`. */
export async function examplesPage(language: string, text: string): Promise<string> {
  const texts = await textsFor(language)
  const [c, f] = [components, fields]
  const errors = { name: text, kind: text }
  const options = [
    { value: 'a', text, hint: text },
    { value: 'b', text },
  ]
  const send = f.button(text)
  // The type demands an example for each new component.
  const examples: Readonly<Record<Name, Html | undefined>> = {
    stack: stack([paragraph(text), false, undefined]),
    tagged: c.tagged('p', text),
    tableOf: c.tableOf(c.tagged('th', text, { scope: 'col' }), [c.tagged('td', text)]),
    heading: c.heading(text),
    subheading: c.subheading(text),
    paragraph: paragraph(text),
    lead: c.lead(text),
    remark: c.remark(text),
    quiet: paragraph(c.quiet(text)),
    strong: paragraph(c.strong(text)),
    verbatim: paragraph(c.verbatim(text)),
    fileField: f.fileField('file-field', text, {}),
    withDetail: paragraph(c.withDetail(text, text)),
    withDetailBelow: paragraph(c.withDetailBelow(text, text)),
    panel: c.panel(text),
    panelOf: c.panelOf([text]),
    largePanel: c.largePanel([paragraph(text), list([text])]),
    reminder: c.reminder(text),
    sheet: c.sheet(paragraph(text)),
    block: c.block({}, paragraph(text)),
    section: c.section({}, [c.heading(text), paragraph(text)]),
    details: stack([c.details(text, paragraph(text)), c.details(text, paragraph(text), true)]),
    link: paragraph(c.link('keys', text, c.NEW_TAB)),
    withLink: paragraph(c.withLink(text, 'keys', text)),
    rowLink: list([c.rowLink('keys', text, text)], 'tasks'),
    linkButton: paragraph(c.linkButton('keys', text)),
    actions: c.actions(c.linkButton('keys', text), c.linkButton('keys', text, 'secondary')),
    list: stack([list([text]), list([text], 'numbers'), list([text], 'rows'), list([text], 'batches')]),
    facts: facts([[text, text]]),
    countedLines: paragraph(c.countedLines([text, text], 1)),
    table: c.table({ caption: text, columns: [text, text], rows: [[text, 1], 'gap', [text, 2]] }),
    postForm: f.postForm('keys', send),
    fileForm: f.fileForm('keys', [f.field({ name: 'file', label: text, type: 'file' }), send]),
    electionForm: f.electionForm('keys', text, send),
    electionFileForm: f.electionFileForm('keys', text, send),
    hidden: f.hidden('seen', text),
    hiddenFields: f.hiddenFields({ kept: text }),
    hiddenNonce: f.hiddenNonce('nonce', text),
    button: f.postForm('keys', c.actions(f.button(text, 'a', 'secondary'), f.button(text, 'b', 'plain'))),
    rowButton: f.postForm('keys', f.rowButton(text, `${text} 1`)),
    field: f.field({ name: 'name', label: text, hint: text, value: text, lines: 2 }, errors),
    errorAt: f.errorAt('other', { other: text }),
    fieldset: f.fieldset({ name: 'boxes', legend: text, hint: text }, f.checkbox('box', text, false), {}),
    // The frame draws it from `errors`.
    errorSummary: undefined,
    choices: f.choices({ name: 'kind', legend: text, hint: text, value: 'a', options }, errors),
    checkbox: f.checkbox('blank', text, true),
    labelFor: f.labelFor('zone', text),
    select: f.select({ id: 'zone', name: 'zone', chosen: 'b', options }),
    selectField: f.selectField({ name: 'rule', label: text, chosen: 'b', options }, { rule: text }),
    fieldGroup: f.fieldGroup(html`${text}`, f.field({ name: 'votes', label: text, type: 'number' })),
    foldedFields: f.foldedFields(text, paragraph(text)),
    readyText: f.readyText(texts, 'notice', text, text),
  }
  return drawDocument(
    { title: text, back: ['keys', text], errors, body: Object.values(examples) },
    { texts, network: text, offices: [], path: 'keys', place: 'keys', silentSince: undefined, now: 0 },
  )
}
