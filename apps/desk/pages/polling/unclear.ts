/** Lets the clerk find the voter for each unclear name of an imported list. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { userText } from '../../../office/base/format/html.ts'
import type { PaperFile } from '../../store/paper.ts'
import { heading, type PageContent } from '../frame/components.ts'
import { electionForm, hidden, hiddenFields, rowButton } from '../frame/fields.ts'
import { type DeskScreen, linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { drawSearchForm, type SearchResult } from './search.ts'

/** Lists the unclear names. A search leaves out the details, so that it finds all people with the name. */
export function drawUnclearNames(texts: Texts, uuid: string, { unclear }: PaperFile): PageContent {
  const t = texts.paper
  const rows = unclear.map((name) => [
    userText(name),
    electionForm('paper', uuid, [
      hiddenFields({ name: name.replace(/ \(.*\)$/, ''), unclear: name }),
      rowButton(texts.voting.find, t.lookFor({ name }), 'find'),
      rowButton(t.dropShort, t.drop({ name }), 'drop'),
    ]),
  ])
  return listBelow(heading(t.stillUnclear), rows, 'batches')
}

/** Shows the search for one unclear name. A search with another spelling is still about that name. */
export function showUnclearSearch(
  texts: Texts,
  uuid: string,
  unclear: string,
  { found, errors = {} }: SearchResult,
): DeskScreen {
  const search = drawSearchForm(texts, 'paper', uuid, errors, hidden('unclear', unclear))
  return {
    title: texts.paper.stillUnclear,
    back: [linkTo('paper', uuid), texts.paper.title],
    errors,
    body: [heading(userText(unclear)), found, search],
  }
}
