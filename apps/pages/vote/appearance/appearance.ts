/**
 * Shows voters an election's organiser, pictures, statements, documents and random order. The page loads this
 * folder only if an election has one of them.
 */

import { shownOrder } from '../../../../client/drawing/order.ts'
import type { Election } from '../../../../client/pages.ts'
import type { QuestionAppearance } from '../../../../core/election/rules/appearance.ts'
import { loadTexts, TEXTS, type Texts } from '../../../locales/compiled/vote-appearance.ts'
import { button, styled, userText } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import { createLetterhead } from '../../parts/letterhead.ts'
import { electionOf, type ShownAppearance, type VoterSession, type VotersClient } from '../session.ts'
import { AwaitedBooklet } from './booklet.ts'
import { drawBookletLine, type ProfiledQuestion, withProfile } from './profiles.ts'
import { createStateLine } from './state-line.ts'

const random = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length))

/** Loads the texts around pictures, statements and documents in the page's language. */
export async function loadAppearance(session: VoterSession, voter: VotersClient): Promise<ShownAppearance> {
  const texts = await session.addTexts(TEXTS, loadTexts)
  const textsAt = (index: number): Texts => ({ ...texts(), ...session.budgets?.wording(index) })

  let last: { readonly key: string; readonly booklet: AwaitedBooklet } | undefined
  const loadBooklet = (election: Election): AwaitedBooklet => {
    // In a trial, the appearance changes while the clerk types.
    const key = JSON.stringify([election.uuid, election.appearance])
    if (last?.key !== key) last = { key, booklet: new AwaitedBooklet(() => voter.booklet(election)) }
    return last.booklet
  }

  const findProfiled = (index: number): ProfiledQuestion | undefined => {
    const election = electionOf(session)
    const appearance = election.appearance?.questions?.[index]
    if ((appearance?.pictures ?? appearance?.statements) === undefined) return undefined
    const { answers } = election.questions[index]!
    const isLazy = election.rules?.questions[index]?.kind === 'budget'
    return {
      ...appearance,
      place: index,
      answers,
      booklet: loadBooklet(election),
      texts: textsAt(index),
      isLazy,
    }
  }

  return {
    preload: (election) => {
      if (election.appearance?.booklet !== undefined) loadBooklet(election)
    },
    letterhead: (election) => {
      const organiser = election.appearance?.organiser
      return organiser && createLetterhead(organiser, () => voter.logo(election))
    },
    order: (index) => {
      const { questions, appearance } = electionOf(session)
      if (!appearance?.questions?.[index]?.randomOrder) return undefined
      session.memory.orders ??= questions.map((question) => shownOrder(question, random))
      return session.memory.orders[index]
    },
    notes: (index) => {
      const election = electionOf(session)
      const { document, randomOrder } = election.appearance?.questions?.[index] ?? {}
      const hasLists = election.questions[index]!.kind === 'lists'
      return [
        document && drawDocumentOffer(document, () => voter.document(election, index), texts()),
        randomOrder && styled('p', 'aside', hasLists ? texts().randomLists : textsAt(index).randomOrder),
      ]
    },
    progress: (index) => {
      const profiled = findProfiled(index)
      return profiled && drawBookletLine(profiled)
    },
    withProfile: (index, answer, row) => {
      const profiled = findProfiled(index)
      return profiled === undefined ? row : withProfile(profiled, answer, row)
    },
  }
}

/**
 * Draws the button for a document. The page only saves it, so that nothing in it runs with the page's rights.
 * `load` fetches and checks it, and gives undefined if it was removed.
 */
function drawDocumentOffer(
  { name, file }: NonNullable<QuestionAppearance['document']>,
  load: () => Promise<Uint8Array | undefined>,
  texts: Texts,
): HTMLElement {
  const { line, show } = createStateLine(texts.document)
  const save = async (): Promise<void> => {
    show('loading')
    const bytes = await load().catch(() => null)
    show(bytes ? 'offered' : bytes === null ? 'failed' : 'removed')
    if (bytes) saveFile(fileName(name, '.pdf'), bytes.slice())
  }
  show('offered')

  const saveButton = button(texts.download({ size: Math.ceil(file.bytes / 1000) }), save, {
    id: 'document',
    class: 'plain',
  })
  saveButton.prepend(userText(name), ' ')
  return styled('div', 'document', saveButton, line)
}
