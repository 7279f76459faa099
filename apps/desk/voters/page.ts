/**
 * Brings the list of voters: shows how the desk understands the file, asks what is not clear, and takes it
 * over only when the clerk agrees.
 */

import { utf8 } from '../../../core/base/index.ts'
import { exchangeIn } from '../../../core/election/any/index.ts'
import { weightsWithoutExchange } from '../../office/exchange/weights.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { optionOf } from '../../office/reading/unclear.ts'
import { mayFixRegister } from '../../office/voters/fixed-registers.ts'
import type { VoterList } from '../../office/voters/voter-list.ts'
import { weightReport, weightWarning } from '../../office/voters/weight-report.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, button, facts, field, fileForm, form, hidden, passphraseField } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase } from '../keys/offices.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { isCosigned, mayReplaceRoll, type Situation } from '../tasks/index.ts'
import { optionsForm, optionsFrom } from './choices.ts'
import { useList } from './code-sets.ts'
import { adoptIfFitting } from './kept-register.ts'
import { differencesOf, type ListView, storeList, viewList } from './list.ts'
import { outdatedPeopleHtml } from './outdated-list.ts'
import { replaceRoll } from './replace.ts'

export const votersPage: Page = {
  path: 'voters',
  show: shown('voters', screenOf),
  take,
}

async function screenOf(visit: Visit, election: ElectionVisit, mistakes: Mistakes = {}): Promise<Screen> {
  const { texts } = visit
  const { uuid, journal, folder } = election
  const t = texts.voters
  const back = [linkTo('election', { election: uuid }), texts.draft.toTasks] as const
  const { offered, voters } = journal
  const report = workReport(visit, linkTo('voters', { election: uuid }))
  if (offered !== undefined && !isFixed(election)) {
    const view = await viewList(folder, offered)
    const earlier = voters && (await viewList(folder, voters)).list
    const before = earlier?.ok ? earlier.value : undefined
    const shownList = view.list.ok
      ? understood(visit, election, view.list.value, mistakes, before)
      : refused(visit, view)
    return {
      title: t.isRight,
      back,
      mistakes,
      body: html`${report}${shownList}
${optionsForm(texts, uuid, view, offered.options, !view.list.ok)}
${form('voters', html`${hidden('election', uuid)}${button(t.other, 'discard', 'plain')}`)}`,
    }
  }
  if (voters === undefined) return { title: t.title, back, mistakes, body: bringing(visit, uuid, mistakes) }
  const { list } = await viewList(folder, voters)
  // A registrar without codes can still correct its own list, to compare the register of an accepted roll.
  const record = election.reading.value?.record
  const areMade = isFixed(election) || (record?.roll !== undefined && !mayFixRegister(record))
  return {
    title: t.title,
    back,
    mistakes,
    body: html`${report}<p class="lead">${t.taken({ count: voters.voters })}</p>
${list.ok ? await outdatedPeopleHtml(texts, election, list.value.voters) : undefined}
${list.ok ? firstRows(visit, list.value) : undefined}
${
  areMade
    ? html`<p class="panel">${t.isFixed}</p>`
    : html`${actions(html`<a class="button" href="${linkTo('election', { election: uuid })}">${texts.continue}</a>`)}
<details><summary>${t.replace}</summary>${bringing(visit, uuid, mistakes)}</details>`
}`,
  }
}

/** Whether the voters have codes from this desk that cannot be replaced. */
function isFixed({ situation }: ElectionVisit): boolean {
  return situation.files.roll !== undefined && !mayReplaceRoll(situation)
}

function bringing({ texts }: Visit, uuid: string, mistakes: Mistakes): Html {
  const t = texts.voters
  return fileForm(
    'voters',
    html`<p>${t.story}</p>${hidden('election', uuid)}
${field({ name: 'list', label: t.file, hint: t.fileHint, type: 'file', more: { accept: '.xlsx,.ods,.csv,.tsv,.txt' } }, mistakes)}
${field({ name: 'pasted', label: t.pasted, hint: t.pastedHint, lines: 4 }, mistakes)}
${actions(button(texts.continue, 'bring'))}`,
  )
}

/** What the desk cannot decide, as a question, or what is wrong in the file. */
export function refused({ texts }: Visit, { list }: ListView): Html {
  if (list.ok) return html``
  const option = optionOf(list.error)
  if (option !== undefined) return html`<p class="panel">${texts.voters.questions[option]}</p>`
  const { wrong, faults } = texts.voters
  const exact = html`<p lang="en" dir="ltr">${list.error.detail}.</p>`
  const fault = 'fault' in list.error ? list.error.fault : undefined
  if (fault === undefined) return html`<div class="panel"><p>${wrong}</p>${exact}</div>`
  const lines = fault.lines.join(', ')
  return html`<div class="panel"><p>${wrong}</p><p>${faults[fault.kind]({ line: lines, lines, name: fault.name })}</p>
<details><summary>${texts.details}</summary>${exact}</details></div>`
}

/** Rows and names that a page shows. */
const ROWS_SHOWN = 6
const NAMES_SHOWN = 8

function understood(
  visit: Visit,
  election: ElectionVisit,
  list: VoterList,
  mistakes: Mistakes,
  earlier?: VoterList,
): Html {
  const { texts } = visit
  const t = texts.voters
  const { voters, leftOut, layout, isWeighted } = list
  const votes = voters.reduce((sum, { weight }) => sum + weight, 0n)
  const foreignNames = [
    ...new Set(voters.map(({ name }) => name).filter((name) => /[^\0-\x7f]/.test(name))),
  ].slice(0, 3)
  const warning = isWeighted ? weightWarning(weightReport(voters.map(({ weight }) => weight))) : undefined
  const exchanges = (election.situation.exchanges ?? []).flatMap(
    ({ record }) => exchangeIn(record.draft.questions) ?? [],
  )
  const left = weightsWithoutExchange(exchanges, voters)
  const differences = earlier && differencesOf(earlier.voters, voters)
  const some = (names: readonly string[]): Html =>
    html`${names.length}${names.length > 0 ? ': ' : ''}${formatOf(texts).names(names.slice(0, NAMES_SHOWN))}${names.length > NAMES_SHOWN ? ', …' : ''}`
  return html`${facts([
    [t.count, voters.length],
    ...(isWeighted ? [[t.votes, votes] as const] : []),
    ...(layout.sheet.name === undefined ? [] : [[t.sheet, layout.sheet.name] as const]),
    ...(leftOut.length === 0
      ? []
      : [
          [
            t.leftOut,
            leftOut
              .slice(0, NAMES_SHOWN)
              .map(({ line, text }) => html`${t.line({ number: line })} ${foreign(text)}<br>`),
          ] as const,
        ]),
    ...(differences === undefined
      ? []
      : [
          [t.added, some(differences.added)] as const,
          [t.removed, some(differences.removed)] as const,
          [t.changed, some(differences.changed)] as const,
        ]),
  ])}
${firstRows(visit, list)}
${foreignNames.length === 0 ? undefined : html`<p class="panel">${t.spelling({ names: formatOf(texts).names(foreignNames) })}</p>`}
${warning === undefined ? undefined : html`<p class="panel" lang="en">${warning}.</p>`}
${left.length === 0 ? undefined : html`<p class="panel">${texts.enrolment.noExchange({ votes: left.join(', ') })}</p>`}
${form(
  'voters',
  html`${hidden('election', election.uuid)}${hidden('seen', versionOf(election.journal.offered))}
${taking(visit, election, voters.length, mistakes)}`,
)}`
}

/** Whether a new list leads to new codes. A roll that another registrar has signed cannot be replaced. */
function replacesRoll(situation: Situation): boolean {
  return mayReplaceRoll(situation) && !isCosigned(situation)
}

/** The button that takes the list. If the list replaces a roll, it needs the registrar's key. */
function taking({ texts }: Visit, election: ElectionVisit, count: number, mistakes: Mistakes): Html {
  if (!replacesRoll(election.situation)) return actions(button(texts.voters.take({ count }), 'take'))
  return html`<p class="panel">${texts.codes.replaces}</p>${election.custody}
${passphraseField(texts, 'registrar', mistakes)}
${actions(button(texts.codes.make({ count }), 'take'))}`
}

/** The first and the last voters, in the columns that the desk has understood. */
function firstRows({ texts }: Visit, { voters, isWeighted, layout }: VoterList): Html {
  const t = texts.voters
  const { id, email } = layout.columns
  const half = ROWS_SHOWN / 2
  const shown = voters.length <= ROWS_SHOWN ? voters : [...voters.slice(0, half), ...voters.slice(-half)]
  const heading = [
    t.name,
    ...(isWeighted ? [t.votes] : []),
    ...(id === undefined ? [] : [t.id]),
    ...(email === undefined ? [] : [t.email]),
  ]
  return html`<table><caption class="heard">${t.title}</caption><thead><tr>${heading.map((one) => html`<th scope="col">${one}</th>`)}</tr></thead>
<tbody>${shown.map(
    (
      voter,
      i,
    ) => html`${i === half && shown.length < voters.length ? html`<tr><td colspan="${heading.length}">…</td></tr>` : undefined}<tr><td>${foreign(voter.name)}</td>${isWeighted ? html`<td>${voter.weight}</td>` : undefined}${id === undefined ? undefined : html`<td>${foreign(voter.id ?? '')}</td>`}${email === undefined ? undefined : html`<td>${foreign(voter.email ?? '')}</td>`}</tr>
`,
  )}</tbody></table>`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, journal } = election
  const address = linkTo('voters', { election: uuid })
  if (isFixed(election) || visit.work.at(address)?.state === 'running') return { goTo: address }
  const offer = (offered: typeof journal.offered): Promise<unknown> =>
    folder.journal.change((before) => ({ ...before, offered }))
  switch (sent.text('does')) {
    case 'bring': {
      const file = await sent.file('list')
      const pasted = sent.text('pasted')
      if (file === undefined && pasted === '')
        return screenOf(visit, election, { list: texts.voters.nothing })
      const name = await storeList(folder, file?.name ?? '', file?.bytes ?? utf8(pasted))
      await offer({ file: name, options: {} })
      break
    }
    case 'read':
      if (journal.offered !== undefined) await offer({ ...journal.offered, options: optionsFrom(sent) })
      break
    case 'discard':
      await offer(undefined)
      break
    case 'take':
      return taken(visit, election, sent)
  }
  return { goTo: address }
}

/**
 * Takes over the list that the clerk has seen. If another window has changed it meanwhile, the clerk sees it
 * again.
 */
async function taken(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { uuid, folder, journal, situation } = election
  const { offered } = journal
  const goTo = linkTo('voters', { election: uuid })
  if (offered === undefined || versionOf(offered) !== sent.text('seen')) return { goTo }
  const { list } = await viewList(folder, offered)
  if (!list.ok) return { goTo }
  const voters = { ...offered, voters: list.value.voters.length }
  if (!replacesRoll(situation)) {
    await adoptIfFitting(election, voters, list.value.voters)
    await useList(folder, voters)
    return { goTo }
  }
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(visit.folder, 'registrar', passphrase)))
    return screenOf(visit, election, { passphrase: visit.texts.errors['passphrase-wrong'] })
  // If the replacement fails, the clerk needs the new list to compare another registrar's roll.
  await useList(folder, voters)
  await visit.work.begin(goTo, (person) => replaceRoll(visit, election, voters, person), passphrase)
  return { goTo }
}
