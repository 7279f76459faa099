/** Puts the table of the latest vote above the list of elections, so that its winners need no click. */
import { closingOf } from '../../../core/ledger/record/course.ts'
import { element, h2, paragraph, userText } from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import type { GroupScreen } from './group.ts'
import type { ListedVote } from './list.ts'
import { linkTo, type ObserverLocale } from './parts.ts'

/** How long after its closing a result heads the list. Each visitor has to load and verify that result. */
const LATEST_MS: number = 7 * 86_400_000

/** Returns the id of the counted vote that closed last, if that was shortly before `now`. */
export function findLatest(entries: readonly ListedVote[], now: number): string | undefined {
  return entries
    .filter(({ group, leading }) => group === 'tallied' && now - closingOf(leading) < LATEST_MS)
    .sort((one, other) => closingOf(other.leading) - closingOf(one.leading))[0]?.id
}

/** Adds the table of the screen `vote`, whose address is `id`. */
export function withLatest(
  list: PageScreen,
  id: string,
  vote: GroupScreen,
  { texts }: ObserverLocale,
): GroupScreen {
  const { title, overview } = vote
  if (overview === undefined) return list

  const more = paragraph(linkTo(id, texts.folds.figures))
  const latest = element('section', { class: 'latest' }, h2(userText(title)), overview, more)
  return { ...list, overview, body: [latest, list.body] }
}
