/**
 * The letters with the voting codes: in batches that a browser prints, and single ones again. They are made
 * when they are shown, so there is no second copy of the codes on the disk.
 */

import { join } from 'node:path'
import { parsePageAddress } from '../../../client/index.ts'
import { exists } from '../../../node/home/home.ts'
import { LANGUAGES } from '../../locales/index.ts'
import { OfficeError } from '../../office/error.ts'
import { replaceFile } from '../../office/files.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { lettersOf, type ReadyLetters } from '../../office/letters/letters.ts'
import { CONTACT_LENGTH_MAX, LETTERS_IN_FILE_MAX } from '../../office/limits.ts'
import { electionJson } from '../../office/records/election-text.ts'
import { toJson } from '../../office/text.ts'
import { nameKey } from '../../office/voters/names.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { LetterSettings } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'
import { type Form, isOutdated } from '../forms.ts'
import { actions, button, choices, field, form, hidden } from '../frame/parts.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { tasksOf } from '../tasks/index.ts'
import { keptLetters } from './kept.ts'

export const lettersPage: Page = {
  path: 'letters',
  show: shown('letters', screenOf),
  take,
}

/**
 * Shows letters for the browser's print command: a batch (`batch`, from 1), or a single one (`letter`, from
 * 0).
 */
export const lettersFilePage: Page = {
  path: 'letters-file',
  show: async (visit) => {
    const { query, work } = visit
    const election = await visitElection(visit, query.election ?? '')
    if (election === undefined) return unknownElection(visit)
    const ready = await lettersIn(visit, election)
    const from =
      query.letter === undefined ? (Number(query.batch) - 1) * LETTERS_IN_FILE_MAX : Number(query.letter)
    const upTo =
      query.letter === undefined ? Math.min(from + LETTERS_IN_FILE_MAX, ready.voters.length) : from + 1
    if (!(from >= 0 && upTo <= ready.voters.length && from < upTo)) return unknownElection(visit)
    return {
      content: [...lettersOf(ready, { from, upTo }, work.person)].join(''),
      type: 'text/html; charset=utf-8',
      // The letters have a policy of their own that allows their one style by its hash.
      policy: "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'none'",
    }
  },
}

/** What the letters say of the election, as `psephos election show --json` prints it. */
const ELECTION_FILE = 'election.json'

async function lettersIn({ texts }: Visit, { folder, journal }: ElectionVisit): Promise<ReadyLetters> {
  const { letters } = journal
  if (letters === undefined) throw new OfficeError('no-letters', texts.letters.settings)
  const { timeZone } = await folder.draft.read()
  const { language, contact, page } = letters
  const isPage = parsePageAddress(page).ok
  const ready = await keptLetters(folder.credentials, {
    draft: join(folder.path, ELECTION_FILE),
    language,
    timeZone,
    ...(isPage ? { page: [page] } : { where: page }),
    // Without a page, the letter has no place for a contact.
    ...(isPage && contact !== '' && { contact }),
  })
  const notice = {
    language: { tag: texts.tag, direction: LANGUAGES[texts.tag].direction },
    heading: texts.letters.private,
    text: texts.letters.privateStory,
  }
  return { ...ready, content: { ...ready.content, notice } }
}

async function screenOf(
  visit: Visit,
  election: ElectionVisit,
  mistakes: Mistakes = {},
  more: { readonly sent?: Form; readonly found?: Html } = {},
): Promise<Screen> {
  const { texts, folder: desk } = visit
  const { uuid, journal, situation, folder } = election
  const t = texts.letters
  const task = tasksOf(situation).find(({ id }) => id === 'letters')
  const common = {
    title: t.title,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks] as const,
    mistakes,
  }
  if (task === undefined || task.obstacle !== undefined)
    return {
      ...common,
      body: html`<p class="panel">${task?.obstacle === undefined ? t.ofOthers : texts.elections.obstacles[task.obstacle]}</p>`,
    }
  const settings = await desk.settings.read()
  const preset: LetterSettings = journal.letters ?? {
    language: texts.tag,
    page: settings.page[0] ?? '',
    contact: settings.contact,
  }
  const isReady = journal.letters !== undefined && (await exists(join(folder.path, ELECTION_FILE)))
  const editing = settingsForm(visit, uuid, { stored: journal.letters, preset }, mistakes, more.sent)
  if (!isReady) return { ...common, body: html`<p>${t.settings}</p>${editing}` }
  return {
    ...common,
    body: html`<p>${t.story}</p>${batches(visit, election)}
<h2>${t.again}</h2><p>${t.againStory}</p>
${form('letters', html`${hidden('election', uuid)}${field({ name: 'name', label: t.name, type: 'search' }, mistakes)}${actions(button(t.find, 'find', 'secondary'))}`)}
${more.found}
<details${more.sent && html` open`}><summary>${t.change}</summary>${editing}</details>`,
  }
}

function batches({ texts }: Visit, { uuid, journal }: ElectionVisit): Html {
  const t = texts.letters
  const count = journal.voters?.voters ?? 0
  const all = Array.from({ length: Math.ceil(count / LETTERS_IN_FILE_MAX) }, (_, i) => i + 1)
  return html`<ul class="rows">${all.map((batch) => {
    const [from, upTo] = [(batch - 1) * LETTERS_IN_FILE_MAX + 1, Math.min(batch * LETTERS_IN_FILE_MAX, count)]
    const isPrinted = journal.printed.includes(batch)
    return html`<li class="batch"><a href="${linkTo('letters-file', { election: uuid, batch })}" target="_blank" rel="noopener">${t.batch({ from, upTo, isSingle: from === upTo })}</a>
${form('letters', html`${hidden('election', uuid)}${hidden('batch', String(batch))}<span class="quiet">${isPrinted ? t.isPrinted : t.notPrinted}</span> ${button(isPrinted ? t.undo : t.printed, isPrinted ? 'undo' : 'printed', 'plain')}`)}</li>
`
  })}</ul>`
}

function settingsForm(
  { texts }: Visit,
  uuid: string,
  { stored, preset }: { readonly stored: LetterSettings | undefined; readonly preset: LetterSettings },
  mistakes: Mistakes,
  sent?: Form,
): Html {
  const t = texts.letters
  const textOf = (name: keyof LetterSettings): string => sent?.text(name) ?? preset[name]
  return form(
    'letters',
    html`${hidden('election', uuid)}${hidden('before', versionOf(stored ?? null))}
${choices({
  name: 'language',
  legend: t.language,
  hint: t.languageHint,
  value: textOf('language'),
  options: Object.entries(LANGUAGES).map(([value, { name }]) => ({
    value,
    text: html`<span lang="${value}">${name}</span>`,
  })),
})}
${field({ name: 'page', label: t.page, hint: t.pageHint, value: textOf('page') }, mistakes)}
${field({ name: 'contact', label: t.contact, hint: t.contactHint, value: textOf('contact'), more: { maxlength: CONTACT_LENGTH_MAX } }, mistakes)}
${actions(button(t.make, 'settings'))}`,
  )
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, town } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, reading, journal } = election
  const t = texts.letters
  const goTo = linkTo('letters', { election: uuid })
  const does = sent.text('does')
  const batch = Number(sent.text('batch'))
  if (does === 'find') return found(visit, election, sent.text('name'))
  if (does === 'printed' || does === 'undo') {
    const others = (printed: readonly number[]): readonly number[] => printed.filter((one) => one !== batch)
    await folder.journal.change((journal) => ({
      ...journal,
      printed: does === 'undo' ? others(journal.printed) : [...others(journal.printed), batch],
    }))
    return { goTo }
  }
  const language = Object.hasOwn(LANGUAGES, sent.text('language')) ? sent.text('language') : 'en'
  const [page, contact] = [sent.text('page'), sent.text('contact')]
  if (page === '') return screenOf(visit, election, { page: t.noPage }, { sent })
  if (/^http/i.test(page) && !parsePageAddress(page).ok)
    return screenOf(visit, election, { page: texts.network.siteErrors['page-invalid']! }, { sent })
  const letters = { language, page, contact }
  if (isOutdated(sent, journal.letters ?? null, letters))
    return screenOf(visit, election, { '': texts.changedElsewhere }, { sent })
  const genesis = (await town!.offices()).value
  if (reading.value === undefined || genesis === undefined)
    return screenOf(visit, election, { '': texts.errors['no-peer'] }, { sent })
  await replaceFile(join(folder.path, ELECTION_FILE), toJson(electionJson(reading.value, genesis)))
  await folder.journal.change((now) => ({ ...now, letters }))
  return { goTo }
}

/** Voters that a search shows. */
const FOUND_MAX = 20

/** Finds the letters of voters by a part of their names. */
async function found(visit: Visit, election: ElectionVisit, name: string): Promise<Answer> {
  const t = visit.texts.letters
  const wanted = nameKey(name)
  if (wanted === '') return screenOf(visit, election, { name: t.noName })
  const { voters } = await lettersIn(visit, election)
  const matches = voters.flatMap((voter, letter) =>
    nameKey(voter.name).includes(wanted) ? [{ voter, letter }] : [],
  )
  const rows = matches.slice(0, FOUND_MAX).map(({ voter, letter }) => {
    const about = Object.entries(voter.columns ?? {}).flatMap(([column, cell]) =>
      ['name', 'credential', 'weight', 'voting link'].includes(column) || cell === '' ? [] : [cell],
    )
    return html`<li><a href="${linkTo('letters-file', { election: election.uuid, letter })}" target="_blank" rel="noopener">${foreign(voter.name)}</a> <span class="quiet">${about.slice(0, 3).join(', ')}</span></li>`
  })
  const list = html`<p role="status">${matches.length > FOUND_MAX ? t.foundMany({ count: matches.length, shown: FOUND_MAX }) : t.found({ count: matches.length })}</p><ul class="rows">${rows}</ul>`
  return screenOf(visit, election, {}, { found: list })
}
