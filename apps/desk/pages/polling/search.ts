/** The search for a voter, and the ways to draw a voter's name. Searches are posted, to keep names out of the history. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { copiesAmong } from '../../model/paper/copies.ts'
import { looksLikeCode } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { type KnownVoter, loadPaperFile } from '../../store/paper.ts'
import { list, type PageContent, paragraph, quiet, strong, withDetail } from '../frame/components.ts'
import { button, electionForm, type FormField, field } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'

/** Maximum number of people that a search shows. */
const FOUND_MAX = 20

/** The outcome of a search: either the matches to show, or form errors. */
export interface SearchResult {
  readonly found?: PageContent
  readonly errors?: FieldErrors
}

export function drawSearchField(search: FormField, errors: FieldErrors): Html {
  return field({ ...search, type: 'search', more: { autocomplete: 'off' } }, errors)
}

/** Draws a form that sends a `name` to the page at `path`, with `more` hidden fields. */
export function drawSearchForm(
  { voting: t }: Texts,
  path: string,
  uuid: string,
  errors: FieldErrors,
  more?: Html,
): Html {
  return electionForm(path, uuid, [
    more,
    drawSearchField({ name: 'name', label: t.name, hint: t.nameHint }, errors),
    submitRow(t.find, 'find', 'secondary'),
  ])
}

/** Refuses an empty name and a voting code. If the name has no match, the error is the text `nobody`. */
export function checkSearch(
  { voting: t }: Texts,
  name: string,
  matches: number,
  nobody: string,
): FieldErrors | undefined {
  if (name === '') return { name: t.noName }
  if (looksLikeCode(name)) return { name: t.isCode }
  return matches === 0 ? { name: nobody } : undefined
}

/** Lists the first matches below `summary`. If some are left out, says that instead. */
export function drawMatches<T>(
  texts: Texts,
  matches: readonly T[],
  drawRow: (match: T) => PageContent,
  summary?: string,
): PageContent {
  const count = matches.length
  const status = count > FOUND_MAX ? texts.voting.foundMany({ count, shown: FOUND_MAX }) : summary
  return [
    status && paragraph(status, { role: 'status' }),
    list(matches.slice(0, FOUND_MAX).map(drawRow), 'rows'),
  ]
}

/** Returns a function that says whether this desk has ticked a voter off for all current ballot papers. */
export async function loadTicks(election: DeskElection): Promise<(voter: KnownVoter) => boolean> {
  return tickedIn(await loadPaperFile(election), copiesAmong(election.members))
}

export function drawName({ name, about }: Pick<KnownVoter, 'name' | 'about'>): Html {
  return withDetail(userText(name), userText(about))
}

/** Draws a voter's name, with a mark if this desk could not check the name. */
export function drawCheckedName(
  texts: Texts,
  { name, about, code }: KnownVoter,
  isUnchecked?: boolean,
): Html {
  const label = code === undefined ? undefined : `${translate(say.strike.station, texts.tag)} `
  const mark = isUnchecked ? html` ${strong(translate(say.strike.unchecked, texts.tag))}` : undefined
  return html`${userText(name)} ${quiet([label, userText(about)])}${mark}`
}

/** Draws a voter's name as a button that chooses this voter. */
export function drawNameButton({ name, about, credential }: KnownVoter): Html {
  const attributes = { name: 'voter', value: credential, 'aria-label': about !== '' && `${name}, ${about}` }
  return button(userText(name), undefined, 'plain', attributes)
}

export function drawVoterChoice(voter: KnownVoter): Html {
  return withDetail(drawNameButton(voter), userText(voter.about))
}
