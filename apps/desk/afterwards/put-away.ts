/**
 * Puts an election away: what the town must keep, and what it must destroy. Nothing is destroyed before the
 * voting is over.
 */

import { calendarTime } from '../../../core/base/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { type Html, html } from '../../office/html.ts'
import { deletePrivate } from '../../office/voters/forget.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection, whyNoRecord } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, form, hidden } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { CLOSED } from '../tasks/task.ts'
import { type Afterwards, afterwardsFile, contestDay, placesLeft, stateOf } from './journal.ts'
import { KEPT, type KeptFile, type KeptId, keptFiles, zippedFiles, zipWith } from './kept.ts'
import { PLACES, type PlaceId } from './places.ts'
import { recordHtml } from './result.ts'

export const putAwayPage: Page = {
  path: 'put-away',
  show: shown('put-away', screenOf),
  take,
}

/** Saves a file that the town keeps, or a zip of all of them. */
export const keptPage: Page = {
  path: 'kept',
  show: async (visit) => {
    const { query, texts } = visit
    const election = await visitElection(visit, query.election ?? '')
    const record = election?.reading.value?.record
    if (election === undefined || record?.result === undefined) return unknownElection(visit)
    const files = await keptFiles(visit, election)
    const day = new Date(calendarTime(record.draft.closesAt)).toISOString().slice(0, 10)
    if (query.file === 'all')
      return {
        content: zipWith(
          texts.afterwards.putAway
            .readMe({ election: record.draft.name, ended: formatOf(texts).time(record.draft.closesAt) })
            .replaceAll('\n', '\r\n'),
          files,
        ),
        type: 'application/zip',
        saveAs: `election-${day}.zip`,
      }
    const file = files.find(({ id }) => id === query.file)
    if (file === undefined) return unknownElection(visit)
    const { content, name } = file
    return query.open === undefined
      ? { content: piecesOf(content), type: 'application/octet-stream', saveAs: name }
      : { content: piecesOf(content), type: 'text/html; charset=utf-8', policy: REPORT_POLICY }
  },
}

/** Reports have a policy of their own that allows their one style by its hash. */
const REPORT_POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'none'"

async function* piecesOf(content: KeptFile['content']): AsyncGenerator<Uint8Array> {
  yield* content
}

/** Asks once more before the files of a place are deleted, and says what is lost. */
export const destroyPage: Page = {
  path: 'destroy',
  show: async (visit) => {
    const election = await visitElection(visit, visit.query.election ?? '')
    const id = placeIn(visit.query.what)
    return election === undefined || id === undefined ? unknownElection(visit) : asking(visit, election, id)
  },
  take: destroy,
}

function placeIn(text: string | undefined): PlaceId | undefined {
  return (Object.keys(PLACES) as readonly PlaceId[]).find((id) => id === text)
}

/** Whether the voting is over. From then on, codes and lists may be deleted. */
function isOver(record: ElectionRecord | undefined): record is ElectionRecord {
  return record !== undefined && (record.phase === 'abandoned' || CLOSED.includes(record.phase))
}

/** The day from which a place can go, such as `2027-06-14`. */
async function dayOf(id: PlaceId, folder: ElectionFolder, record: ElectionRecord): Promise<string> {
  const { phase, draft } = record
  const own = await PLACES[id].until?.(folder)
  if (own !== undefined && own !== '') return own
  if (phase !== 'abandoned' && PLACES[id].isEvidence)
    return contestDay(await afterwardsFile(folder).read(), record)
  return new Date(calendarTime(phase === 'abandoned' ? draft.opensAt : draft.closesAt))
    .toISOString()
    .slice(0, 10)
}

async function screenOf(visit: Visit, election: ElectionVisit, mistakes: Mistakes = {}): Promise<Screen> {
  const { texts } = visit
  const { uuid, reading, folder } = election
  const t = texts.afterwards.putAway
  const record = reading.value?.record
  const common = {
    title: t.title,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks] as const,
    mistakes,
  }
  if (!isOver(record)) return { ...common, body: html`<p class="panel">${stillNeeded(visit, election)}</p>` }
  const after = await afterwardsFile(folder).read()
  return {
    ...common,
    body: html`${workReport(visit, linkTo('put-away', { election: uuid }))}
${record.result === undefined ? undefined : html`<h2>${t.keep}</h2>${await keeping(visit, election, record, after)}`}
<h2>${t.destroy}</h2>${await destroying(visit, election, record, after, mistakes)}`,
  }
}

function stillNeeded(visit: Visit, election: ElectionVisit): string {
  const { texts } = visit
  const record = election.reading.value?.record
  return record === undefined
    ? whyNoRecord(visit, election)
    : texts.afterwards.putAway.stillNeeded({ until: formatOf(texts).time(record.draft.closesAt) })
}

async function keeping(
  visit: Visit,
  election: ElectionVisit,
  record: ElectionRecord,
  after: Afterwards,
): Promise<Html> {
  const { texts } = visit
  const { uuid } = election
  const t = texts.afterwards.putAway
  if (after.record?.state !== stateOf(record))
    return html`<p>${t.recountFirst}</p>${recordHtml(visit, uuid, record, after)}`
  const files = await keptFiles(visit, election)
  const zipped = zippedFiles(files)
  const row = (id: KeptId): Html | undefined => {
    const file = files.find((one) => one.id === id)
    return (
      file &&
      html`<li><a href="${linkTo('kept', { election: uuid, file: id })}">${t.kept[id].name}</a><br><span class="quiet">${t.kept[id].story} (${formatOf(texts).size(file.bytes)})</span></li>`
    )
  }
  const isArchived = after.archivedAt !== undefined
  return html`<p>${t.keepStory}</p><ul class="rows">${KEPT.map(row)}
<li><a href="keys">${t.keys}</a><br><span class="quiet">${t.keysStory}</span></li></ul>
${zipped.length < files.length ? html`<p class="panel">${t.tooLarge}</p>` : undefined}
<p><a class="button" href="${linkTo('kept', { election: uuid, file: 'all' })}">${t.saveAll}</a></p>
${form('put-away', html`${hidden('election', uuid)}${isArchived ? html`<p>${t.archivedOn({ time: formatOf(texts).time(after.archivedAt) })}</p>` : html`<p>${t.archivedStory}</p>`}${isArchived ? button(t.notArchived, 'undo', 'plain') : button(t.archived, 'archived', 'secondary')}`)}`
}

async function destroying(
  visit: Visit,
  { uuid, folder }: ElectionVisit,
  record: ElectionRecord,
  after: Afterwards,
  mistakes: Mistakes,
): Promise<Html> {
  const { texts } = visit
  const t = texts.afterwards.putAway
  const left = await placesLeft(folder)
  const rows = (Object.keys(PLACES) as readonly PlaceId[]).map(async (id) => {
    const name = texts.afterwards.places[id].name
    const deletedAt = after.destroyed[id]
    if (left.includes(id))
      return html`<li><a href="${linkTo('destroy', { election: uuid, what: id })}">${name}</a><br><span class="quiet">${t.from({ day: formatOf(texts).day(await dayOf(id, folder, record)) })}</span></li>`
    return deletedAt === undefined
      ? undefined
      : html`<li>${name}<br><span class="quiet">${t.deletedOn({ time: formatOf(texts).time(deletedAt) })}</span></li>`
  })
  return html`<p>${left.length === 0 ? t.nothingLeft : t.destroyStory}</p><ul class="rows">${await Promise.all(rows)}</ul>
${
  left.some((id) => PLACES[id].isEvidence) && record.phase !== 'abandoned'
    ? form(
        'put-away',
        html`${hidden('election', uuid)}${field({ name: 'until', label: t.contest, hint: t.contestHint, type: 'date', value: contestDay(after, record) }, mistakes)}${actions(button(texts.save, 'until', 'secondary'))}`,
      )
    : undefined
}
<h3>${t.elsewhere}</h3><ul>${t.elsewhereList.map((one) => html`<li>${one}</li>`)}</ul>`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, now } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder } = election
  const set = (changes: Partial<Afterwards>): Promise<unknown> =>
    afterwardsFile(folder).change((after) => ({ ...after, ...changes }))
  const until = sent.text('until')
  switch (sent.text('does')) {
    case 'archived':
      await set({ archivedAt: now })
      break
    case 'undo':
      await set({ archivedAt: undefined })
      break
    case 'until':
      if (!/^\d{4}-\d\d-\d\d$/.test(until) || Number.isNaN(Date.parse(until)))
        return screenOf(visit, election, { until: texts.afterwards.putAway.noDay })
      await set({ contestUntil: until })
  }
  return { goTo: linkTo('put-away', { election: uuid }) }
}

async function asking(visit: Visit, election: ElectionVisit, id: PlaceId): Promise<Screen> {
  const { uuid, folder, reading } = election
  const { texts, now } = visit
  const t = texts.afterwards.putAway
  const place = texts.afterwards.places[id]
  const record = reading.value?.record
  const common = { title: place.name, back: [linkTo('put-away', { election: uuid }), t.title] as const }
  if (!isOver(record)) return { ...common, body: html`<p class="panel">${stillNeeded(visit, election)}</p>` }
  const day = await dayOf(id, folder, record)
  return {
    ...common,
    body: html`<p>${t.forGood} ${place.loss}</p>
${now < Date.parse(day) ? html`<p class="panel">${t.early({ day: formatOf(texts).day(day) })}</p>` : undefined}
${form('destroy', html`${hidden('election', uuid)}${hidden('what', id)}${actions(button(place.destroy))}`)}`,
  }
}

/** Deletes the files of a place. If the desk is killed meanwhile, the page offers those that are left. */
async function destroy(visit: Visit, sent: Form): Promise<Answer> {
  const election = await visitElection(visit, sent.text('election'))
  const id = placeIn(sent.text('what'))
  if (election === undefined || id === undefined) return unknownElection(visit)
  const { uuid, folder, reading } = election
  if (!isOver(reading.value?.record)) return asking(visit, election, id)
  const note = (): Promise<unknown> =>
    afterwardsFile(folder).change((after) => ({
      ...after,
      destroyed: { ...after.destroyed, [id]: visit.now },
    }))
  // The date comes first, because the desk may be killed. On a full disk, there is only room for it
  // afterwards.
  const isNoted = await note().then(
    () => true,
    () => false,
  )
  await PLACES[id].destroy?.(folder, visit.now)
  await deletePrivate(await PLACES[id].find(folder.path))
  if (!isNoted) await note()
  return { goTo: linkTo('put-away', { election: uuid }) }
}
