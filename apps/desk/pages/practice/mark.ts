/**
 * Marks the names that a clerk types in the practice. An election's name is in its archive and in the texts
 * about it, so they say "practice" even away from the desk.
 */
import { nameKey } from '../../../office/importing/voters/names.ts'
import type { DraftContent } from '../../store/draft.ts'
import type { DeskPageRequest } from '../page.ts'

/** Appends "(Practice)" to a name, once. A real desk and an empty name get no mark. */
export function markedName({ network, texts }: DeskPageRequest, name: string): string {
  if (!network?.isPractice || name === '') return name
  const mark = `(${texts.practice.title})`
  return nameKey(name).includes(nameKey(mark)) ? name : `${name} ${mark}`
}

/** Marks the names of a draft and of its ballot papers. */
export function markedDraft(request: DeskPageRequest, draft: DraftContent): DraftContent {
  const paperHeads = draft.paperHeads?.map((head) => ({ ...head, name: markedName(request, head.name) }))
  return { ...draft, name: markedName(request, draft.name), paperHeads }
}
