/**
 * The page about voting on paper. The clerk ticks voters off here, by name or by importing a list. The
 * ticked-off voters are collected and later struck off together (`strike.ts`).
 */

import { closingOf, hasCountBegun, isDraft, isVoid, undecidedStrikes } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { otherListHtml } from '../enrolment/agreement.ts'
import { formatOf, leftText } from '../format.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  attributesOf,
  facts,
  heading,
  link,
  linkButton,
  list,
  panel,
  paragraph,
  quiet,
  remark,
  section,
  stack,
} from '../frame/components.ts'
import { button, electionForm, field, hidden, rowButton } from '../frame/fields.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { hasDigits } from '../tasks/digits.ts'
import { logsIn } from '../tasks/enrolment.ts'
import { isRegistrar } from '../tasks/task.ts'
import { comparingOf } from '../voters/compare.ts'
import { nameHtml, uncheckedAmong } from './checked.ts'
import { lateHtml, lookForTwice } from './late.ts'
import { absentHtml, FOUND_MAX, voterButton } from './look-up.ts'
import { othersHtml, sourceHtml, sourcesHtml, takeOver, takeOverHtml } from './others.ts'
import { hasNamelessCodes, paperCodesLink } from './paper-codes.ts'
import {
  type PaperFile,
  paperFileOf,
  sourcesIn,
  ticked,
  tickedIn,
  tickOf,
  unticked,
  waitingIn,
  withoutSource,
} from './paper-file.ts'
import { bringHtml, previewScreen, takeList } from './paper-list.ts'
import { type DeskElectorate, paperElectorateOf } from './people.ts'
import { findPeople, looksLikeCode, type RegisteredVoter } from './search.ts'
import { rankingsHtml } from './strike.ts'

/**
 * How many minutes earlier than electronic voting the voting on paper should end. This leaves time to tick
 * off the last voters, and for a second registrar to strike them off.
 */
const MARGIN_MINUTES = 30
/** How long the page shows a countdown before voting closes. */
const COUNTDOWN_MS = 48 * 3_600_000
/** Maximum number of recently ticked voters that the page shows. */
const LATEST = 5

/** The pages whose background work strikes off or looks up voters. */
const WORKING_PAGES = ['strike', 'paper']

export const paperPage: Page = electionPage({ path: 'paper', show: screenOf, take, waitsFor: WORKING_PAGES })

function isWorking({ work }: Visit, uuid: string): boolean {
  return WORKING_PAGES.some((path) => work.at(linkTo(path, { election: uuid }))?.state === 'running')
}

/** The outcome of a submitted form: either search results or form errors. */
interface Outcome {
  readonly found?: Html
  readonly mistakes?: Mistakes
}

async function screenOf(visit: Visit, election: ElectionVisit, outcome: Outcome = {}): Promise<Screen> {
  const { texts, now } = visit
  const { uuid, reading, situation, folder } = election
  const { mistakes = {} } = outcome
  const t = texts.paper
  const common = { title: t.title, mistakes }
  const record = reading.value?.record
  if (record === undefined) return { ...common, body: panel(texts.errors['no-peer']) }
  if (isDraft(record) || isVoid(record))
    return { ...common, body: panel(texts.elections.obstacles['not-ready']) }
  if (!isRegistrar(situation)) return { ...common, body: panel(t.notRegistrar) }
  const file = await paperFileOf(folder).read()
  if (hasCountBegun(record)) return { ...common, body: await lateHtml(visit, election, record, file) }
  const electorate = await paperElectorateOf(election)
  if (electorate !== undefined && file.offered !== undefined)
    return previewScreen(visit, election, electorate, file)
  const people = electorate?.people
  const closesAt = record.course?.heldUntil ?? closingOf(record)
  const left = closesAt - now
  const undecided = undecidedStrikes(record)
  return {
    ...common,
    body: [
      reading.problem &&
        panel(texts.elections.asOf({ time: formatOf(texts).recentTime(reading.readAt!, now) })),
      paragraph(t.story),
      rankingsHtml(texts, record),
      left < COUNTDOWN_MS &&
        facts([[t.left, html`<span${attributesOf({ 'data-until': closesAt })}>${leftText(left)}</span>`]]),
      remark(t.margin({ minutes: MARGIN_MINUTES })),
      file.sent.length < undecided && panel(t.youAreAwaited({ count: undecided })),
      await otherListHtml(visit, election),
      people === undefined
        ? await noRegisterHtml(visit, election)
        : [
            searchHtml(visit, uuid, outcome),
            unclearHtml(visit, uuid, file),
            bringHtml(visit, uuid, mistakes),
          ],
      (people === undefined || record.draft.registrars.length > 1) && takeOverHtml(visit, uuid, mistakes),
      election.papers === undefined &&
        !hasDigits(situation) &&
        (people === undefined || logsIn(situation)) &&
        paperCodesLink(visit, uuid),
      waitingHtml(visit, uuid, file, people),
      sourcesHtml(visit, uuid, file),
      othersHtml(visit, election, record, file),
    ],
  }
}

/**
 * Says that this desk has no register to check names against. If the clerk can still import a register, links
 * to the page for doing so.
 */
async function noRegisterHtml({ texts }: Visit, election: ElectionVisit): Promise<Html> {
  const compare = paragraph(link(linkTo('compare', { election: election.uuid }), texts.compare.keep))
  const canKeep = (await comparingOf(election)) === 'keep'
  return stack([panel(texts.paper.noRegister), canKeep && compare])
}

function searchHtml({ texts }: Visit, uuid: string, { found, mistakes }: Outcome): Html {
  const t = texts.paper
  return section({ id: 'tick', tabindex: '-1' }, [
    heading(t.tick),
    electionForm('paper#tick', uuid, [
      field(
        {
          name: 'name',
          label: texts.voting.name,
          hint: texts.voting.nameHint,
          type: 'search',
          more: { autocomplete: 'off' },
        },
        mistakes,
      ),
      actions(button(t.find, 'find')),
    ]),
    found,
  ])
}

/** Lists the unclear names from imported lists, so that the clerk can search for each name. */
function unclearHtml({ texts }: Visit, uuid: string, { unclear }: PaperFile): Html | undefined {
  if (unclear.length === 0) return undefined
  const t = texts.paper
  return stack([
    heading(t.stillUnclear),
    paragraph(t.stillUnclearStory),
    list(
      unclear.map((name) =>
        stack([
          foreign(name),
          electionForm('paper#tick', uuid, [
            hidden('name', bareName(name)),
            hidden('unclear', name),
            rowButton(t.find, t.lookFor({ name }), 'find'),
            rowButton(t.dropShort, t.drop({ name }), 'drop'),
          ]),
        ]),
      ),
      'batches',
    ),
  ])
}

/**
 * Removes the voter number or address from a voter's label, so that a search finds all people with that name.
 */
function bareName(label: string): string {
  return label.replace(/ \([^()]*\)$/, '')
}

function waitingHtml(
  { texts }: Visit,
  uuid: string,
  file: PaperFile,
  people: readonly RegisteredVoter[] | undefined,
): Html {
  const t = texts.paper
  const { sent } = file
  const waiting = waitingIn(file)
  const latest = waiting.slice(-LATEST).toReversed()
  const unchecked = uncheckedAmong(latest, people)
  const rows = latest.map((voter) => {
    const untick = rowButton(t.untick, t.untickName({ name: voter.name }), 'untick')
    return stack([
      html`<span>${nameHtml(texts, voter, unchecked.includes(voter))}</span>`,
      electionForm('paper', uuid, [hidden('voter', tickOf(voter)), untick]),
    ])
  })
  const onlyLatest = waiting.length > LATEST ? paragraph(t.latest({ count: LATEST })) : undefined
  const tickedOff = stack([
    paragraph(t.notStruck),
    paragraph(linkButton(linkTo('strike', { election: uuid }), t.goOn({ count: waiting.length }))),
    onlyLatest,
    list(rows, 'batches'),
  ])
  return section({ id: 'waiting', tabindex: '-1' }, [
    heading(waiting.length === 0 ? t.nobodyWaiting : t.waiting({ count: waiting.length })),
    sent.length > 0 && paragraph(t.struck({ count: sent.length })),
    waiting.length > 0 && tickedOff,
  ])
}

async function take(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { uuid, folder, situation } = election
  const goTo = linkTo('paper', { election: uuid })
  const record = situation.election?.record
  if (record === undefined || !isRegistrar(situation)) return { goTo }
  const does = sent.text('does')
  if (hasCountBegun(record)) {
    if (does === 'twice') await lookForTwice(visit, election, record)
    return { goTo }
  }
  const paper = paperFileOf(folder)
  const electorate = (await paperElectorateOf(election)) ?? { people: [], absent: [] }
  const { people } = electorate
  // Once the desk has accepted a scanned code whose owner it does not know, the clerk can no longer tick
  // voters off by name. Unclear names from an imported list are an exception, because those voters have
  // already received a paper ballot and must be struck off.
  const isBarred = (file: PaperFile): boolean => sent.text('unclear') === '' && hasNamelessCodes(file, people)
  const barred = { mistakes: { name: visit.texts.paperCodes.afterCodes } }
  if (does === 'find' && isBarred(await paper.read())) return screenOf(visit, election, barred)
  if (does === 'find') return screenOf(visit, election, await find(visit, election, electorate, sent))
  // A tick cannot be removed while voters are being struck off.
  if (does.startsWith('untick') && isWorking(visit, uuid)) return { goTo }
  if (does === 'untick') await paper.change((file) => unticked(file, [sent.text('voter')]))
  else if (does === 'untick-file') await paper.change((file) => withoutSource(file, sent.text('source')))
  else if (does === 'drop') await paper.change((file) => ticked(file, [], [sent.text('unclear')]))
  else if (sent.text('voter') !== '') {
    const chosen = people.filter(({ credential }) => credential === sent.text('voter'))
    const after = await paper.change((file) =>
      isBarred(file) ? file : ticked(file, chosen, [sent.text('unclear')]),
    )
    if (isBarred(after)) return screenOf(visit, election, barred)
    // Focus the search field for the next voter.
    return { goTo: `${goTo}#name` }
  } else {
    const mistakes =
      does === 'take-over'
        ? await takeOver(visit, election, electorate, sent)
        : await takeList(visit, election, electorate, sent)
    if (Object.keys(mistakes).length > 0) return screenOf(visit, election, { mistakes })
  }
  return { goTo }
}

/** Searches for people by name, so that the clerk can select the right person and tick that person off. */
async function find(
  visit: Visit,
  { uuid, folder }: ElectionVisit,
  { people, absent }: DeskElectorate,
  sent: Form,
): Promise<Outcome> {
  const { texts } = visit
  const t = texts.paper
  const name = sent.text('name')
  if (name === '') return { mistakes: { name: texts.voting.noName } }
  if (looksLikeCode(name)) return { mistakes: { name: texts.voting.isCode } }
  const found = findPeople(people, name)
  const others = absentHtml(visit, absent, name)
  if (found.length === 0) return others === undefined ? { mistakes: { name: t.nobody } } : { found: others }
  const file = await paperFileOf(folder).read()
  const isTicked = tickedIn(file)
  // If a voter is ticked off only in another registrar's file, let the clerk tick the voter off here too. The
  // imported tick would vanish if the clerk removed that file.
  const files = sourcesIn(file)
  const sources = new Map(waitingIn(file).map((voter) => [tickOf(voter), voter.source]))
  const rows = found.slice(0, FOUND_MAX).map((voter) => {
    if (voter.revoked === 'removed')
      return html`${foreign(voter.name)} ${quiet(foreign(voter.about))} ${texts.spares.removed}`
    if (!isTicked(voter)) return voterButton(voter)
    const mark = html`<strong>${t.isTicked}</strong>`
    const source = sources.get(tickOf(voter))
    if (source !== undefined) return html`${voterButton(voter)} ${mark} ${sourceHtml(texts, files, source)}`
    return html`${foreign(voter.name)} ${quiet(foreign(voter.about))} ${mark}`
  })
  const count =
    found.length > FOUND_MAX
      ? texts.voting.foundMany({ count: found.length, shown: FOUND_MAX })
      : t.found({ count: found.length })
  return {
    found: stack([
      paragraph(count, { role: 'status' }),
      found.every(({ revoked }) => revoked === 'removed')
        ? list(rows, 'rows')
        : electionForm('paper', uuid, [hidden('unclear', sent.text('unclear')), list(rows, 'rows')]),
      others,
    ]),
  }
}
