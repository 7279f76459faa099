/** Gives each voter a voting code, publishes the list without names, and signs it. */

import { html } from '../../office/html.ts'
import { CREDENTIALS_BYTES_MAX, ROLL_BYTES_MAX } from '../../office/limits.ts'
import { publishRollFile } from '../../office/voters/roll-signing.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import type { Form } from '../forms.ts'
import { actions, button, form, hidden, passphraseField } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase, keyPath } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { mayMakeCodes, type Situation, tasksOf } from '../tasks/index.ts'
import { filesHtml } from './files.ts'
import { replaceRoll, writeCodes } from './replace.ts'

export const codesPage: Page = {
  path: 'codes',
  show: shown('codes', screenOf),
  take,
}

/** The files for the other registrars: the public list of codes, or with `register` the names beside them. */
export const rollPage: Page = {
  path: 'roll',
  show: async (visit) => {
    const election = await visitElection(visit, visit.query.election ?? '')
    const roll = await election?.folder.roll()
    if (election === undefined || roll === undefined) return unknownElection(visit)
    const read = (bytesMax: number, name: string): Promise<Uint8Array> =>
      visit.folder.read(bytesMax, 'elections', election.uuid, 'credentials', name)
    if (visit.query.register === undefined)
      return {
        content: await read(ROLL_BYTES_MAX, 'roll.json'),
        type: 'application/json',
        saveAs: 'roll.json',
      }
    const content = await read(CREDENTIALS_BYTES_MAX, 'register.csv')
    return { content, type: 'text/csv; charset=utf-8', saveAs: 'register.csv' }
  },
}

function isToDo(situation: Situation): boolean {
  return tasksOf(situation).find(({ id }) => id === 'codes')?.state === 'todo' || mayMakeCodes(situation)
}

/** Whether the codes were made from an earlier list of voters, as after a replacement that has failed. */
function areOutdated({ journal, situation }: ElectionVisit): boolean {
  const list = journal.codeSets?.[situation.files.roll ?? '']
  return list !== undefined && versionOf(list) !== versionOf(journal.voters)
}

function screenOf(visit: Visit, election: ElectionVisit, mistakes: Mistakes = {}): Screen {
  const { texts } = visit
  const { uuid, situation, journal } = election
  const t = texts.codes
  const task = tasksOf(situation).find(({ id }) => id === 'codes')
  const back = [linkTo('election', { election: uuid }), texts.draft.toTasks] as const
  const report = workReport(visit, linkTo('codes', { election: uuid }))
  if (!isToDo(situation)) {
    const standing = task?.obstacle === undefined ? t.done : texts.elections.obstacles[task.obstacle]
    const files = situation.files.roll === undefined ? undefined : filesHtml(texts, uuid)
    return {
      title: t.title,
      back,
      body: html`${report}<p class="panel">${task?.state === 'awaited' ? t.ofOthers : standing}</p>
${files}<p><a class="button" href="${back[0]}">${texts.continue}</a></p>`,
    }
  }
  const count = journal.voters?.voters ?? 0
  return {
    title: t.title,
    back,
    mistakes,
    body: html`${report}<p>${t.story({ count })}</p><p>${t.secret}</p>${election.custody}
${form(
  'codes',
  html`${hidden('election', uuid)}${passphraseField(texts, 'registrar', mistakes)}
${actions(button(situation.files.roll === undefined || areOutdated(election) ? t.make({ count }) : t.goOn))}`,
)}`,
  }
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder: desk, town, work } = visit
  // The same registrar may have made the codes at another desk a moment ago.
  town?.forget(sent.text('election'))
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, journal, situation } = election
  const place = linkTo('codes', { election: uuid })
  if (!isToDo(situation)) return { goTo: place }
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(visit, election, { passphrase: texts.errors['passphrase-wrong'] })
  await work.begin(
    place,
    async (person) => {
      if (areOutdated(election)) return replaceRoll(visit, election, journal.voters!, person)
      const roll =
        (await folder.roll()) ??
        (await writeCodes(visit, folder, journal.voters!, folder.credentials, person))
      const options = { ...town!.options, key: keyPath(desk, 'registrar'), timeout: FINALITY_TIMEOUT_S }
      try {
        await publishRollFile(uuid, roll, options, person)
      } finally {
        town!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}
