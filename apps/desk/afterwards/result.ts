/**
 * The result: who is awaited before it is there, then the tables, a text to announce it, and the public
 * record, which the desk recounts itself.
 */

import { factorProofsOf, recordFigures } from '../../../client/index.ts'
import { isNumbers } from '../../../core/election/index.ts'
import { agreedTotals, type ElectionRecord, votersOnPaper } from '../../../core/ledger/index.ts'
import { makePrivateDirectory } from '../../office/files.ts'
import { type Html, html } from '../../office/html.ts'
import { withNetwork } from '../../office/network.ts'
import { keepRecord } from '../../office/report/certified.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection, whyNoRecord } from '../elections/situation.ts'
import { awaitedHtml, unknownElection } from '../elections/tasks-page.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { textLanguageForm } from '../frame/language.ts'
import { actions, button, form, hidden, readyText } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { votersTexts } from '../languages.ts'
import { type Answer, linkTo, type Page, type Screen, type Visit } from '../page.ts'
import { areTotalsDue } from '../tasks/after.ts'
import { tasksOf } from '../tasks/index.ts'
import { type Afterwards, afterwardsFile, stateOf } from './journal.ts'
import { recordFiles } from './kept.ts'
import { noticeText, resultHtml } from './tables.ts'

export const resultPage: Page = {
  path: 'result',
  show: shown('result', screenOf),
  take,
}

async function screenOf(visit: Visit, election: ElectionVisit): Promise<Screen> {
  const { texts } = visit
  const { uuid, reading, situation, folder } = election
  const t = texts.afterwards.result
  const record = reading.value?.record
  const common = {
    title: t.title,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks] as const,
  }
  if (record === undefined)
    return { ...common, body: html`<p class="panel">${whyNoRecord(visit, election)}</p>` }
  if (record.result === undefined) {
    const task = tasksOf(situation).find(({ id }) => id === 'result')
    const why = task?.obstacle === undefined ? t.notYet : texts.elections.obstacles[task.obstacle]
    return {
      ...common,
      body: html`<p class="panel">${why}</p>${task && awaitedHtml(visit, election, task)}`,
    }
  }
  const after = await afterwardsFile(folder).read()
  const { page } = await visit.folder.settings.read()
  const own = await votersTexts(visit, election.journal.letters)
  const totals = tasksOf(situation).find(({ id }) => id === 'totals')
  const agreed = agreedTotals(record)
  const struck = votersOnPaper(record)
  const figures = recordFigures(record)
  const isPaperMissing = totals !== undefined && totals.state !== 'done'
  const whyMissing = areTotalsDue(record, situation) ? t.paperMissing : t.paperNotAgreed
  const totalsLink = html`<a href="${linkTo('totals', { election: uuid })}">${texts.elections.tasks.totals}</a>`
  return {
    ...common,
    body: html`${workReport(visit, linkTo('result', { election: uuid }))}
${isPaperMissing ? html`<p class="panel">${whyMissing} ${totalsLink}</p>` : undefined}
${agreed === undefined || agreed.ballots === struck ? undefined : html`<p class="panel">${texts.afterwards.totals.otherNumber({ ballots: agreed.ballots, struck })}</p>`}
${await resultHtml(texts, figures)}
<p><a class="button secondary" href="${linkTo('kept', { election: uuid, file: 'table' })}">${t.saveTable}</a></p>
<h2>${t.recount}</h2>${recordHtml(visit, uuid, record, after)}
<h2>${t.announce}</h2>${readyText(texts, 'notice', t.notice, await noticeText(own, figures, formatOf(own).time(record.draft.closesAt), page[0]))}
${textLanguageForm(texts, own, { page: 'result', id: 'notice', query: { election: uuid } })}
${actions(html`<a class="button" href="${linkTo('put-away', { election: uuid })}">${texts.elections.tasks['put-away']}</a>`)}`,
  }
}

/** Offers to fetch and recount the public record, or says how the recount ended. */
export function recordHtml({ texts }: Visit, uuid: string, record: ElectionRecord, after: Afterwards): Html {
  const t = texts.afterwards.result
  const kept = after.record
  const number = formatOf(texts).number(record.ballots - (record.paper?.leftOut ?? 0))
  const recounting = (text: string, kind?: 'secondary'): Html =>
    form('result', html`${hidden('election', uuid)}${actions(button(text, 'recount', kind))}`)
  if (kept?.state !== stateOf(record))
    return html`<p>${kept === undefined ? t.recountStory : t.recountAgain}</p>${recounting(t.recountNow({ ballots: number }))}`
  const proven = factorProofsOf(record)?.proofs.length ?? 0
  // Without factor proofs, one trustee can change rankings and grades, but not a sum.
  const isUnproven = proven < record.decryptions.length && record.draft.questions.some(isNumbers)
  const saving = (file: string, text: string): Html =>
    html`<p><a class="button secondary" href="${linkTo('kept', { election: uuid, file })}">${text}</a></p>`
  const links = html`<p><a class="button secondary" href="${linkTo('kept', { election: uuid, file: 'report', open: 'yes' })}" target="_blank" rel="noopener">${t.openReport}</a></p>
${saving('record', t.saveRecord)}${proven > 0 ? saving('proofs', t.saveProofs) : undefined}`
  const verdict = (isUnproven ? t.isUnproven : t.isSound)({ ballots: formatOf(texts).number(kept.ballots) })
  if (kept.problem === undefined) return html`<p class="panel">${verdict}</p>${links}`
  return html`<section class="mistakes"><h3>${t.isNotSound}</h3><p>${t.isNotSoundStory}</p>
<details><summary>${texts.details}</summary><p lang="en" class="exact">${kept.problem}</p></details></section>${links}${recounting(t.recountNow({ ballots: number }), 'secondary')}`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { town, work } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, reading, folder } = election
  const goTo = linkTo('result', { election: uuid })
  if (reading.value?.record.result === undefined) return { goTo }
  await work.begin(goTo, async (person) => {
    // This desk may have had no part in the election.
    await makePrivateDirectory(folder.path)
    const { chain, board, problem } = await withNetwork(town!.options, person, (network) =>
      keepRecord(uuid, recordFiles(folder), network, person),
    )
    const record = { state: stateOf(chain.records.read.record), ballots: board?.audit.ballots ?? 0, problem }
    await afterwardsFile(folder).change((after) => ({ ...after, record }))
    // The recount may know more than what the pages have read before.
    town!.forget(uuid)
  })
  return { goTo }
}
