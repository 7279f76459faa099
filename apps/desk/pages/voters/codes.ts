/**
 * The page on which a registrar makes a voting code for each voter, then publishes and signs the roll. The
 * roll contains no names.
 */

import { CREDENTIALS_BYTES_MAX, REGISTERS_BYTES_MAX, ROLL_BYTES_MAX } from '../../../office/limits.ts'
import { REGISTERS_FILE } from '../../../office/series/registers.ts'
import { publishRollFile } from '../../../office/voters/roll-signing.ts'
import type { DeskElection } from '../../model/situation.ts'
import { oldFilesOf } from '../../model/spares.ts'
import { mayMakeCodes, type Situation, tasksOf } from '../../model/tasks/index.ts'
import { replaceRoll, writeCodes } from '../../model/voters/codes.ts'
import { versionOf } from '../../store/json-file.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, linkButton, panel, paragraph } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { publishPapers } from '../series/rolls.ts'
import { filesHtml } from './files.ts'
import { tableLinks } from './table.ts'

export const codesPage: Page = electionPage({
  path: 'codes',
  show: screenOf,
  submit,
  // Bypass the cache, because the same registrar may have made the codes at another desk a moment ago.
  readsAnew: true,
})

/**
 * Serves the roll as a download, to be passed to the other registrars. With the `register` query parameter,
 * serves the roll's register instead.
 */
export const rollPage: Page = electionPage({
  path: 'roll',
  show: async (request, election) => {
    const roll = await election.folder.roll()
    if (roll === undefined) return unknownElection(request)
    const read = (bytesMax: number, name: string): Promise<Uint8Array> =>
      request.folder.read(bytesMax, 'elections', election.uuid, 'credentials', name)
    if (election.papers !== undefined)
      return {
        content: await read(REGISTERS_BYTES_MAX, REGISTERS_FILE),
        type: 'application/zip',
        saveAs: REGISTERS_FILE,
      }
    if (request.query.register === undefined)
      return {
        content: await read(ROLL_BYTES_MAX, 'roll.json'),
        type: 'application/json',
        saveAs: 'roll.json',
      }
    const content = await read(CREDENTIALS_BYTES_MAX, 'register.csv')
    return { content, type: 'text/csv; charset=utf-8', saveAs: 'register.csv' }
  },
})

function isToDo(situation: Situation): boolean {
  return tasksOf(situation).find(({ id }) => id === 'codes')?.state === 'todo' || mayMakeCodes(situation)
}

/**
 * Whether the codes were made from an older list of voters than the current one. This happens after a failed
 * attempt to replace the roll.
 */
function areOutdated({ journal, situation }: DeskElection): boolean {
  const list = journal.codeSets?.[situation.files.roll ?? '']
  return list !== undefined && versionOf(list) !== versionOf(journal.voters)
}

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts } = request
  const { uuid, situation, journal } = election
  const t = texts.codes
  const task = tasksOf(situation).find(({ id }) => id === 'codes')
  const report = workReport(request, linkTo('codes', { election: uuid }))
  if (!isToDo(situation)) {
    const standing = task?.obstacle === undefined ? t.done : texts.elections.obstacles[task.obstacle]
    const isOnlyRegistrar = situation.election?.record.draft.registrars.length === 1
    const files = situation.files.roll !== undefined && !isOnlyRegistrar && filesHtml(texts, uuid)
    return {
      title: t.title,
      body: [
        report,
        panel(task?.state === 'awaited' ? t.ofOthers : standing),
        files,
        paragraph(linkButton(linkTo('election', { election: uuid }), texts.continue)),
      ],
    }
  }
  const count = journal.voters?.voters ?? 0
  const threshold = situation.election?.record.draft.registrarThreshold
  const keepsCodes = (await oldFilesOf(request, election))?.oldCodes !== undefined
  const [story, begin] = keepsCodes ? [t.keptStory, t.keep] : [t.story({ count }), t.make({ count })]
  return {
    title: t.title,
    errors,
    body: [
      report,
      paragraph(story),
      paragraph(t.secret),
      tableLinks(texts, uuid),
      election.custody,
      election.isShownWhole &&
        electionForm('codes', uuid, [
          seenField(journal.voters),
          passphraseField(texts, 'registrar', errors, threshold === 1 ? 'now' : 'signed', texts.final.list),
          actions(button(situation.files.roll === undefined || areOutdated(election) ? begin : t.goOn)),
        ]),
    ],
  }
}

async function submit(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, network, work } = request
  const { uuid, folder, journal, situation } = election
  const place = linkTo('codes', { election: uuid })
  if (!isToDo(situation)) return { goTo: place }
  if (sawOther(form, journal.voters)) return screenOf(request, election, { '': texts.plans.outdated })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  await work.begin(
    place,
    async (prompter) => {
      if (areOutdated(election)) return replaceRoll(request, election, journal.voters!, prompter)
      const roll =
        (await folder.roll()) ??
        (await writeCodes(request, election, journal.voters!, folder.credentials, prompter))
      const options = signingOptions(request, 'registrar')
      try {
        if (election.papers !== undefined) await publishPapers(request, election, prompter)
        else await publishRollFile(uuid, roll, options, prompter)
      } finally {
        network!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}
