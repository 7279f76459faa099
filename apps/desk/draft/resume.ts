/** Finishes an interrupted publication, whose draft is final but whose files are not all on the network. */
import { type ElectionRecord, isRoster } from '../../../core/ledger/index.ts'
import { loadDraftFiles } from '../../office/appearance/load.ts'
import { sendFiles } from '../../office/appearance/send.ts'
import { withOffice } from '../../office/offices.ts'
import type { Prompter } from '../../office/prompter.ts'
import { electionPage } from '../elections/election-page.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { actions, panel } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase, signingOptions } from '../keys/offices.ts'
import { organiserFile } from '../look/organiser.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { lacksFiles } from '../tasks/before.ts'
import { readPublication, sendDraft } from './send.ts'
import { pollDraftOf } from './source.ts'

export const resumePage: Page = electionPage({
  path: 'publish-files',
  show: (visit, election) => show(visit, election, {}),
  take: async (visit, election, sent) => {
    const { uuid, situation } = election
    const send = await sendingOf(visit, election)
    if (send === undefined || !lacksFiles(situation)) return undefined
    const passphrase = sent.exact('passphrase')
    if (!(await isPassphrase(visit.folder, 'administrator', passphrase)))
      return show(visit, election, { passphrase: visit.texts.errors['passphrase-wrong'] })
    const place = linkTo('publish-files', { election: uuid })
    await visit.work.begin(place, send, passphrase)
    return undefined
  },
})

/** Returns the work that sends the missing files; undefined if this clerk does not have them. */
async function sendingOf(
  visit: Visit,
  { uuid, reading, situation }: ElectionVisit,
): Promise<((prompter: Prompter) => Promise<unknown>) | undefined> {
  const record = reading.value?.record
  if (record === undefined || situation.administrator === undefined) return undefined
  if (isRoster(record)) return (prompter) => sendLogo(visit, record, prompter)
  const origin = await visitElection(visit, (await pollDraftOf(visit, uuid)) ?? uuid)
  if (!origin?.situation.files.hasDraft) return undefined
  return async (prompter) => sendDraft(visit, origin, await readPublication(visit, origin.folder), prompter)
}

/** A meeting has no draft file. Its only file is the desk's logo. */
async function sendLogo(visit: Visit, { draft }: ElectionRecord, prompter: Prompter): Promise<void> {
  const loaded = await loadDraftFiles(await organiserFile(visit.folder).read(), visit.folder.path)
  const options = signingOptions(visit, 'administrator')
  await withOffice('administrator', options, prompter, (connection, key) =>
    sendFiles(connection, { ...draft, files: [...loaded.values()] }, key, options.timeout),
  )
  visit.network!.forget(draft.uuid)
}

async function show(visit: Visit, election: ElectionVisit, mistakes: Mistakes): Promise<Answer> {
  const { texts } = visit
  const { uuid, situation } = election
  if (!lacksFiles(situation)) return { goTo: linkTo('election', { election: uuid }) }
  const reportOf = (path: string): ReturnType<typeof workReport> =>
    workReport(visit, linkTo(path, { election: uuid }))
  return {
    title: texts.look.resume,
    mistakes,
    body: [
      reportOf('publish-files') ?? reportOf('publish'),
      panel(texts.errors['files-missing']),
      (await sendingOf(visit, election)) &&
        electionForm('publish-files', uuid, [
          passphraseField(texts, 'administrator', mistakes),
          actions(button(texts.look.resume)),
        ]),
    ],
  }
}
