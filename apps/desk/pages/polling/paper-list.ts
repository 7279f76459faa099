/**
 * Imports a polling station's list and ticks off the voters on it. A preview first shows which names match a
 * voter, and which are unclear.
 */

import { utf8 } from '../../../../core/base/index.ts'
import { type Html, type Part, userText } from '../../../office/html.ts'
import { type Message, textOf } from '../../../office/message.ts'
import { labelOf } from '../../../office/voters/compare.ts'
import { type Doubt, matchPaperList, readingDoubtsOf } from '../../../office/voters/paper-list.ts'
import type { VoterList } from '../../../office/voters/voter-list.ts'
import { recordsOf } from '../../model/members.ts'
import { asKnown, copiesAmong, votingNow } from '../../model/paper/copies.ts'
import type { DeskElectorate } from '../../model/paper/people.ts'
import { type RuledOut, ruledOutIn } from '../../model/paper/ruled-out.ts'
import type { RegisteredVoter } from '../../model/paper/search.ts'
import { ticked, tickedIn } from '../../model/paper/ticks.ts'
import type { DeskElection } from '../../model/situation.ts'
import { storeList, viewList } from '../../model/voters/list.ts'
import { versionOf } from '../../store/json-file.ts'
import { type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Form } from '../forms.ts'
import { actions, countedLines, details, facts, paragraph, stack, withDetail } from '../frame/components.ts'
import { button, electionFileForm, electionForm, hidden } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import type { FieldErrors, PageRequest, Screen } from '../page.ts'
import { optionsForm, optionsFrom } from '../voters/choices.ts'
import { listFields, refused } from '../voters/page.ts'

/** The lines of a list, matched with the voters. */
interface Matches {
  /** The matched voters, without duplicates. */
  readonly voters: readonly RegisteredVoter[]
  /** The lines that do not clearly identify one voter. `name` includes the voter number or address. */
  readonly unclear: readonly { readonly name: string; readonly doubt: Doubt | 'earlier' }[]
  readonly warnings: readonly Message[]
}

function matchesOf(
  electorate: DeskElectorate,
  list: VoterList | undefined,
  paper: PaperFile,
  { sure, maybe }: RuledOut,
): Matches {
  const isKnown = tickedIn(paper)
  const mayBeEarlier = (voter: RegisteredVoter): boolean =>
    maybe.has(voter.credential) && !sure.has(voter.credential) && !isKnown(voter)
  const voters = new Set<RegisteredVoter>()
  const unclear: Matches['unclear'][number][] = []
  const rows = list === undefined ? [] : matchPaperList(list, electorate)
  for (const row of rows) {
    // Treat a line as unclear if its voter number matches a voter but its name does not. The clerk might not
    // notice the mismatch, because the preview shows only a few names.
    if ('doubt' in row || row.isRenamed)
      unclear.push({ name: labelOf(row.written), doubt: 'doubt' in row ? row.doubt : 'unknown' })
    else if (mayBeEarlier(row.voter)) unclear.push({ name: labelOf(row.written), doubt: 'earlier' })
    else voters.add(row.voter)
  }
  return { voters: [...voters], unclear, warnings: readingDoubtsOf(rows) }
}

function doubtText({ paper: t }: LocalTexts, { name, doubt }: Matches['unclear'][number]): string {
  const texts = {
    unknown: t.noPerson,
    several: t.severalPeople,
    differs: t.otherDetails,
    absent: t.absentPerson,
    note: t.likeHeading,
    earlier: t.maybeEarlier,
  }
  return texts[doubt]({ name })
}

/** Draws the form that imports a list. */
export function bringHtml({ texts }: PageRequest, uuid: string, errors: FieldErrors): Html {
  const t = texts.paper
  return details(
    t.byList,
    [
      paragraph(t.listStory),
      electionFileForm('paper', uuid, [
        listFields(texts, errors),
        actions(button(texts.continue, 'bring', 'secondary')),
      ]),
    ],
    errors.list !== undefined,
  )
}

/** Maximum number of matched names, and of unclear names, in the preview. */
const NAMES_SHOWN = 12

/** Returns the preview of a list that the clerk has not accepted yet. */
export async function previewScreen(
  request: PageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  paper: PaperFile,
): Promise<Screen> {
  const { texts } = request
  const { uuid, folder, situation } = election
  const { offered } = paper
  const t = texts.paper
  const view = await viewList(folder, offered!)
  const isTicked = tickedIn(paper, copiesAmong(recordsOf(situation)))
  const ruledOut = await ruledOutIn(request, election)
  const list = view.list.ok ? view.list.value : undefined
  const { voters, unclear, warnings } = matchesOf(electorate, list, paper, ruledOut)
  const isKnown = tickedIn(paper)
  const added = asKnown(paper, voters, ruledOut.sure).filter((voter) => !isKnown(voter))
  const adds = new Set(added.map(({ credential }) => credential))
  const again = voters.filter((voter) => !isTicked(voter) && !adds.has(voter.credential))
  const count = voters.length - added.length - again.length
  const some = (all: readonly Part[]): Html => countedLines(all, NAMES_SHOWN)
  const named = (all: typeof added) =>
    some(all.map((one) => withDetail(userText(one.name), userText(one.about))))
  const found = stack([
    facts([
      [t.matched, named(added)],
      count > 0 && [t.alreadyTicked, count],
      again.length > 0 && [t.again, named(again)],
      unclear.length > 0 && [t.unclear, some(unclear.map((one) => doubtText(texts, one)))],
    ]),
    ...warnings.map((warning) => paragraph(textOf(warning, texts.tag))),
    unclear.length > 0 && paragraph(t.unclearStory),
    electionForm('paper', uuid, [
      hidden('seen', versionOf(offered)),
      actions(button(added.length === 0 ? texts.continue : t.take({ count: added.length }), 'take')),
    ]),
  ])
  return {
    title: t.listTitle,
    body: [
      view.list.ok ? found : refused(request, view),
      optionsForm(texts, uuid, view, offered!.options, !view.list.ok, 'paper'),
      electionForm('paper', uuid, button(texts.voters.other, 'discard', 'plain')),
    ],
  }
}

/** Handles the forms that import, reread, discard or accept a list. Returns the error messages. */
export async function takeList(
  request: PageRequest,
  election: DeskElection,
  electorate: DeskElectorate,
  form: Form,
): Promise<FieldErrors> {
  const { texts } = request
  const { folder, situation } = election
  const paper = paperFileOf(folder)
  const { offered } = await paper.read()
  const offer = (next: PaperFile['offered']): Promise<unknown> =>
    paper.change((before) => ({ ...before, offered: next }))
  switch (form.text('does')) {
    case 'bring': {
      const file = await form.file('list')
      const pasted = form.text('pasted')
      if (file === undefined && pasted === '') return { list: texts.voters.nothing }
      const name = await storeList(folder, file?.name ?? '', file?.bytes ?? utf8(pasted), 'paper')
      await offer({ file: name, options: {} })
      break
    }
    case 'read':
      if (offered !== undefined) await offer({ ...offered, options: optionsFrom(form) })
      break
    case 'discard':
      await offer(undefined)
      break
    case 'take': {
      // If another window has changed the list meanwhile, show the preview again instead of accepting it.
      if (offered === undefined || form.text('seen') !== versionOf(offered)) break
      const { list } = await viewList(folder, offered)
      if (!list.ok) break
      const ruledOut = await ruledOutIn(request, election)
      const { voters, unclear } = matchesOf(electorate, list.value, await paper.read(), ruledOut)
      const names = unclear.map(({ name }) => name)
      const noted = ({ unclearOn = {}, unclear: old }: PaperFile) =>
        copiesAmong(recordsOf(situation)).map((id) => [
          id,
          [...new Set(names.filter((name) => !old.includes(name)).concat(unclearOn[id] ?? []))],
        ])
      await paper.change((before) => ({
        ...ticked(before, asKnown(before, votingNow(situation, voters), ruledOut.sure)),
        unclear: [...new Set([...before.unclear, ...names])],
        unclearOn: { ...before.unclearOn, ...Object.fromEntries(noted(before)) },
        offered: undefined,
      }))
    }
  }
  return {}
}
