/**
 * Strikes off the collected voters: shows them once more, and wants the registrar's passphrase. An
 * interrupted run goes on where it was, because voters who are struck off already are skipped.
 */

import { fromHex, toHex } from '../../../core/base/index.ts'
import { isNumbers } from '../../../core/election/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { requireAllStruck, strikePaperVoters } from '../../office/voters/strike.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { Form } from '../forms.ts'
import { actions, button, choices, form, hidden, passphraseField } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase, keyPath } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { nameHtml, uncheckedAmong } from './checked.ts'
import { digestOf, paperFileOf, struckOff, waitingIn } from './paper-file.ts'
import { paperPeopleOf } from './people.ts'

export const strikePage: Page = {
  path: 'strike',
  show: shown('strike', checking),
  take,
}

async function checking(visit: Visit, election: ElectionVisit, mistakes: Mistakes = {}): Promise<Answer> {
  const { texts } = visit
  const { uuid, folder, situation } = election
  const t = texts.paper
  const file = await paperFileOf(folder).read()
  const { unclear } = file
  const waiting = waitingIn(file)
  const back = linkTo('paper', { election: uuid })
  if (waiting.length === 0 || !isStrikeable(situation)) return { goTo: back }
  const unchecked = new Set(uncheckedAmong(waiting, await paperPeopleOf(election)))
  const state = html`${hidden('election', uuid)}${hidden('seen', digestOf(waiting))}`
  const trust = unchecked.size === 0 ? undefined : trustHtml(texts, mistakes)
  const fields = html`${state}${trust}${passphraseField(texts, 'registrar', mistakes)}
${actions(button(t.strike({ count: waiting.length })))}`
  return {
    title: t.strikeTitle,
    back: [back, t.title],
    mistakes,
    body: html`${workReport(visit, linkTo('strike', { election: uuid }))}
<p>${t.strikeStory}</p>
<ol>${waiting.map((voter) => html`<li>${nameHtml(texts, voter, unchecked.has(voter))}</li>`)}</ol>
${unclear.length === 0 ? undefined : html`<p class="panel">${t.unclearLeft({ count: unclear.length })}</p>`}
${rankingsHtml(texts, situation.election!.record)}
<p class="panel">${t.forGood}</p>
${form('strike', fields)}`,
  }
}

/** Asks whether the clerk takes the other registrar's word for the names that this desk cannot check. */
function trustHtml({ paper: t }: Texts, mistakes: Mistakes): Html {
  const options = [
    { value: 'yes', text: t.trust },
    { value: 'no', text: t.noTrust },
  ]
  const question = choices({ name: 'trust', legend: t.trustQuestion, options }, mistakes)
  return html`<p class="panel">${t.uncheckedStory}</p>${question}`
}

/** Warns that the result leaves out rankings and grades on paper; undefined if the election has none. */
export function rankingsHtml(texts: Texts, { draft }: ElectionRecord): Html | undefined {
  return draft.questions.some(isNumbers) ? html`<p class="panel">${texts.paper.rankings}</p>` : undefined
}

/** Whether the clerk can still strike off voters. */
export function isStrikeable({ election, registrar }: ElectionVisit['situation']): boolean {
  const phase = election?.record.phase
  return registrar !== undefined && (phase === 'frozen' || phase === 'open')
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder: desk, town, work } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, situation } = election
  const paper = paperFileOf(folder)
  const waiting = waitingIn(await paper.read())
  const place = linkTo('strike', { election: uuid })
  if (waiting.length === 0 || !isStrikeable(situation)) return { goTo: place }
  if (digestOf(waiting) !== sent.text('seen')) return checking(visit, election, { '': texts.paper.changed })
  const trust = sent.text('trust')
  const people = await paperPeopleOf(election)
  const unchecked = uncheckedAmong(waiting, people)
  if (unchecked.length > 0 && trust === 'no') {
    // Another source can have a checked line for the same voter, and that line stays.
    await paper.change((before) => {
      const gone = new Set(uncheckedAmong(before.waiting, people))
      return { ...before, waiting: before.waiting.filter((line) => !gone.has(line)) }
    })
    return { goTo: place }
  }
  if (unchecked.length > 0 && trust !== 'yes')
    return checking(visit, election, { trust: texts.paper.noAnswer })
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return checking(visit, election, { passphrase: texts.errors['passphrase-wrong'] })
  const options = { ...town!.options, key: keyPath(desk, 'registrar'), timeout: FINALITY_TIMEOUT_S }
  const voters = waiting.map(({ name, credential, code }) => ({
    name,
    credential: fromHex(credential)!,
    isCode: code !== undefined,
  }))
  await work.begin(
    place,
    async (person) => {
      try {
        const { struck } = await strikePaperVoters(uuid, voters, paper.path, options, person)
        const leftOut = new Set(struck?.leftOut.map(({ credential }) => toHex(credential)))
        const done = waiting.filter(({ credential }) => !leftOut.has(credential))
        await paper.change((before) => struckOff(before, done))
        requireAllStruck(struck)
      } finally {
        town!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}
