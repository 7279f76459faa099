/** Lets the clerk find the voter for each unclear name of an imported list. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/format/html.ts'
import type { PaperFile } from '../../store/paper.ts'
import { heading, list, stack } from '../frame/components.ts'
import { electionForm, hidden, rowButton } from '../frame/fields.ts'
import { type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { type SearchResult, searchForm } from './look-up.ts'

/** Lists the unclear names. A search leaves out the details, so that it finds all people with the name. */
export function unclearHtml(
  { texts }: DeskPageRequest,
  uuid: string,
  { unclear }: PaperFile,
): Html | undefined {
  if (unclear.length === 0) return undefined
  const t = texts.paper
  return stack([
    heading(t.stillUnclear),
    list(
      unclear.map((name) =>
        stack([
          userText(name),
          electionForm('paper', uuid, [
            hidden('name', name.replace(/ \(.*\)$/, '')),
            hidden('unclear', name),
            rowButton(texts.voting.find, t.lookFor({ name }), 'find'),
            rowButton(t.dropShort, t.drop({ name }), 'drop'),
          ]),
        ]),
      ),
      'batches',
    ),
  ])
}

/** Shows the search for one unclear name. A search with another spelling is still about that name. */
export function searchScreen(
  texts: Texts,
  uuid: string,
  unclear: string,
  { found, errors = {} }: SearchResult,
): DeskScreen {
  const search = searchForm(texts, 'paper', uuid, errors, texts.voting.find, hidden('unclear', unclear))
  return {
    title: texts.paper.stillUnclear,
    back: [linkTo('paper', { election: uuid }), texts.paper.title],
    errors,
    body: [heading(userText(unclear)), found, search],
  }
}
