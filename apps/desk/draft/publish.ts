/**
 * Publishes an election: shows everything once more, wants its name typed, and says that nobody can change it
 * afterwards.
 */

import { ok, type Refusal, type Result } from '../../../core/base/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import type { ElectionDraft } from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/random.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import type { DraftSurroundings } from '../../office/drafts/draft-file.ts'
import type { ExchangePlan } from '../../office/drafts/exchange-plan.ts'
import { foreign, html, listed } from '../../office/html.ts'
import { nameKey } from '../../office/voters/names.ts'
import { custodySection } from '../elections/custody.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, button, facts, field, form, hidden, passphraseField } from '../frame/parts.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import { isPassphrase } from '../keys/offices.ts'
import { risksHtml } from '../network/risks.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { keepProofreader } from '../trial/record.ts'
import { viewList } from '../voters/list.ts'
import { accessFacts, planOf } from './access.ts'
import { accessOf, type DraftContent } from './content.ts'
import { groupNames, readFirst } from './groups.ts'
import { mistakesOf } from './mistakes.ts'
import { questionsHtml, warningsHtml } from './preview.ts'
import { sendDraft } from './send.ts'
import { warningsOf } from './warnings.ts'

export const publishPage: Page = {
  path: 'publish',
  show: async (visit) => {
    const uuid = visit.query.election ?? ''
    const working = workingScreen(visit, linkTo('publish', { election: uuid }))
    if (working !== undefined) return working
    const election = await visitElection(visit, uuid)
    if (election === undefined) return unknownElection(visit)
    if (election.reading.value !== undefined || election.poll !== undefined)
      return { goTo: linkTo('election', { election: uuid }) }
    return checking(visit, election, {})
  },
  take,
}

async function checking(
  visit: Visit,
  { uuid, folder, situation }: ElectionVisit,
  mistakes: Mistakes,
  sent?: Form,
): Promise<Answer> {
  const { texts, town, now } = visit
  const t = texts.publish
  const draft = await folder.draft.read()
  const address = linkTo('draft', { election: uuid })
  if (Object.keys(mistakesOf(draft, now, texts)).length > 0) return { goTo: address }
  const genesis = (await town!.offices()).value?.next ?? town!.trust.genesis
  const surroundings = { genesis, now, newUuid: () => createUuid(systemRandom) }
  const read = planned(draft, surroundings, await listedWeights(folder, draft))
  const back = [linkTo('election', { election: uuid }), texts.draft.toTasks] as const
  if (!read.ok)
    return {
      title: t.title,
      back,
      body: html`<p>${t.refused}</p><p lang="en" class="exact">${read.error.detail}</p><p><a class="button" href="${address}">${t.change}</a></p>`,
    }
  const warnings = warningsOf(draft, now)
  const groups = groupNames(draft)
  const mayPublish = situation.administrator !== undefined
  return {
    title: t.title,
    back,
    mistakes,
    body: html`${workReport(visit, linkTo('publish', { election: uuid }))}
<p class="lead">${t.story}</p>
<div class="sheet"><h2>${foreign(draft.name)}</h2>${draft.description === '' ? undefined : html`<p class="lines">${foreign(draft.description)}</p>`}
${questionsHtml(texts, read.value.draft.questions)}</div>
${factsOf(visit, read.value, draft)}
${await custodySection(visit, { record: { draft: read.value.draft, administrator: situation.administrator } })}
${warningsHtml(texts, warnings)}
${await risksHtml(texts, town!)}
${situation.files.isTried ? undefined : html`<p>${t.notTried} <a href="${linkTo('trial', { election: uuid })}">${texts.elections.tasks.trial}</a></p>`}
<p><a class="button secondary" href="${address}">${t.change}</a></p>
${
  mayPublish
    ? form(
        'publish',
        html`<h2>${t.forGood}</h2><p>${t.forGoodStory}</p>${hidden('election', uuid)}
${field({ name: 'proofreader', label: t.proofreader, hint: t.proofreaderHint, value: sent?.text('proofreader') ?? '', more: { autocomplete: 'off' } })}
${field({ name: 'name', label: t.typeName, hint: t.typeNameHint({ name: draft.name }), value: sent?.text('name') ?? '', more: { autocomplete: 'off' } }, mistakes)}
${passphraseField(texts, 'administrator', mistakes)}
${actions(button(groups.length === 0 ? t.publish : t.publishGroups({ count: groups.length })))}`,
      )
    : html`<p class="panel">${texts.elections.obstacles['not-administrator']}</p>`
}`,
  }
}

/** A draft as the network takes it, and its exchange if it has one. */
interface Planned {
  readonly draft: ElectionDraft
  readonly plan: ExchangePlan | undefined
}

/**
 * The votes of everybody on the list, if an exchange depends on them. The groups of a poll get their lists
 * later.
 */
async function listedWeights(
  folder: ElectionFolder,
  draft: DraftContent,
): Promise<readonly bigint[] | undefined> {
  const { voters } = await folder.journal.read()
  if (accessOf(draft) !== 'hidden' || draft.electorates !== undefined || voters === undefined)
    return undefined
  const { list } = await viewList(folder, voters)
  return list.ok ? list.value.voters.map(({ weight }) => weight) : undefined
}

/** Reads a draft as the command does. */
function planned(
  content: DraftContent,
  surroundings: DraftSurroundings,
  listed: readonly bigint[] | undefined,
): Result<Planned, Refusal> {
  const read = readFirst(content, surroundings)
  if (!read.ok) return read
  const { now, genesis } = surroundings
  const plan = planOf(content, read.value, { now, parameters: genesis.parameters, listed })
  return plan.ok ? ok({ draft: read.value, plan: plan.value }) : plan
}

function factsOf(
  { texts }: Visit,
  { draft, plan }: Planned,
  content: DraftContent,
): ReturnType<typeof facts> {
  const groups = groupNames(content)
  const { timeZone } = content
  const t = texts.publish
  const { opensAt, closesAt, registrars, registrarThreshold } = draft
  return facts([
    ...(groups.length === 0
      ? []
      : [[t.groups, html`${listed(groups)}<br>${t.groupsStory({ count: groups.length })}`] as const]),
    ...accessFacts(texts, content, draft, plan),
    [t.opens, formatOf(texts).timeInZone(opensAt, timeZone)],
    [t.closes, formatOf(texts).timeInZone(closesAt, timeZone)],
    [t.registrars, registrarRule(texts, registrarThreshold, registrars.length)],
  ])
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder: desk, work } = visit
  const t = texts.publish
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, reading, poll, situation } = election
  const tasks = linkTo('election', { election: uuid })
  if (reading.value !== undefined || poll !== undefined || situation.administrator === undefined)
    return { goTo: tasks }
  const draft = await folder.draft.read()
  const mistakes = {
    ...(nameKey(sent.text('name')) !== nameKey(draft.name) && { name: t.otherName }),
    ...(!(await isPassphrase(desk, 'administrator', sent.exact('passphrase'))) && {
      passphrase: texts.errors['passphrase-wrong'],
    }),
  } as Mistakes
  if (Object.keys(mistakes).length > 0) return checking(visit, election, mistakes, sent)
  await keepProofreader(folder, sent.text('proofreader'))
  const place = linkTo('publish', { election: uuid })
  await work.begin(place, (person) => sendDraft(visit, election, person), sent.exact('passphrase'))
  return { goTo: work.at(place)?.state === 'done' ? tasks : place }
}

/** Says how many registrars must sign the list of voters. */
function registrarRule(texts: Texts, needed: number, all: number): string {
  const several = needed === all ? 'all' : 'some'
  return texts.publish.registrarRule({ signers: all === 1 ? 'only' : several, needed, all })
}
