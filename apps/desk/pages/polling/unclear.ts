/** Lets the clerk find the voter for each unclear name of an imported list. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/html.ts'
import { votingNow } from '../../model/paper/copies.ts'
import { labelOf, pickedFor, ruledOutIn, splitLabel } from '../../model/paper/ruled-out.ts'
import { ticked } from '../../model/paper/ticks.ts'
import type { DeskElection } from '../../model/situation.ts'
import { type KnownVoter, type PaperFile, paperFileOf } from '../../store/paper.ts'
import { actions, heading, list, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, hidden, hiddenFields, rowButton } from '../frame/fields.ts'
import { linkTo, type PageRequest, type Screen } from '../page.ts'
import { type SearchResult, searchForm } from './look-up.ts'

/** Lists the unclear names. A search leaves out the details, so that it finds all people with the name. */
export function unclearHtml({ texts }: PageRequest, uuid: string, { unclear }: PaperFile): Html | undefined {
  if (unclear.length === 0) return undefined
  const t = texts.paper
  return stack([
    heading(t.stillUnclear),
    list(
      unclear.map((name) =>
        stack([
          userText(name),
          electionForm('paper', uuid, [
            hidden('name', splitLabel(name).name),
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

function frameOf({ paper: t }: Texts, election: string): Pick<Screen, 'title' | 'back'> {
  return { title: t.stillUnclear, back: [linkTo('paper', { election }), t.title] }
}

/** Shows the search for one unclear name. A search with another spelling is still about that name. */
export function searchScreen(
  texts: Texts,
  uuid: string,
  unclear: string,
  { found, errors = {} }: SearchResult,
): Screen {
  const search = searchForm(texts, 'paper', uuid, errors, texts.voting.find, hidden('unclear', unclear))
  return { ...frameOf(texts, uuid), errors, body: [heading(userText(unclear)), found, search] }
}

/** Asks whether a line means a new paper ballot, or only the one from before a correction. */
export function questionScreen(texts: Texts, uuid: string, unclear: string, voter: KnownVoter): Screen {
  const t = texts.paper
  const body = electionForm('paper', uuid, [
    hiddenFields({ unclear, voter: voter.credential }),
    paragraph(t.sinceQuestion({ name: labelOf(voter) })),
    actions(button(t.votedSince, 'voted-since', 'secondary'), button(t.notSince, 'not-since', 'secondary')),
  ])
  return { ...frameOf(texts, uuid), body }
}

/** Settles an unclear name. Returns false and changes nothing if the clerk must first answer the question. */
export async function settle(
  request: PageRequest,
  election: DeskElection,
  unclear: string,
  voter: KnownVoter,
  answer: string,
): Promise<boolean> {
  const ruledOut = await ruledOutIn(request, election)
  let isSettled = true
  await paperFileOf(election.folder).change((before) => {
    if (answer === 'voted-since') return ticked(before, votingNow(election, [voter]), [unclear])
    const { file, isCurrent } = pickedFor(election, before, unclear, voter, ruledOut)
    isSettled = isCurrent || answer === 'not-since'
    return isSettled ? file : before
  })
  return isSettled
}
