/** Finishes an interrupted publication, whose draft is final but whose files are not all on the network. */
import { type ElectionRecord, isRoster } from '../../../../core/ledger/index.ts'
import { loadDraftFiles } from '../../../office/appearance/load.ts'
import { sendFiles } from '../../../office/appearance/send.ts'
import { withOffice } from '../../../office/offices.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { type DeskElection, loadElection } from '../../model/situation.ts'
import { lacksFiles } from '../../model/tasks/before.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { organiserFile } from '../../store/profile.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, panel } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { workReport } from '../frame/working.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { readPublication, sendDraft } from './send.ts'
import { pollDraftOf } from './source.ts'

export const resumePage: Page = electionPage({
  path: 'publish-files',
  show: (request, election) => show(request, election, {}),
  submit: async (request, election, form) => {
    const { uuid, situation } = election
    const send = await sendingOf(request, election)
    if (send === undefined || !lacksFiles(situation)) return undefined
    const passphrase = form.exact('passphrase')
    if (!(await isPassphrase(request.folder, 'administrator', passphrase)))
      return show(request, election, { passphrase: request.texts.errors['passphrase-wrong'] })
    const place = linkTo('publish-files', { election: uuid })
    await request.work.begin(place, send, passphrase)
    return undefined
  },
})

/** Returns the work that sends the missing files; undefined if this clerk does not have them. */
async function sendingOf(
  request: PageRequest,
  { uuid, reading, situation }: DeskElection,
): Promise<((prompter: Prompter) => Promise<unknown>) | undefined> {
  const record = reading.value?.record
  if (record === undefined || situation.administrator === undefined) return undefined
  if (isRoster(record)) return (prompter) => sendLogo(request, record, prompter)
  const origin = await loadElection(request, (await pollDraftOf(request, uuid)) ?? uuid)
  if (!origin?.situation.files.hasDraft) return undefined
  return async (prompter) =>
    sendDraft(request, origin, await readPublication(request, origin.folder), prompter)
}

/** A meeting has no draft file. Its only file is the desk's logo. */
async function sendLogo(request: PageRequest, { draft }: ElectionRecord, prompter: Prompter): Promise<void> {
  const loaded = await loadDraftFiles(await organiserFile(request.folder).read(), request.folder.path)
  const options = signingOptions(request, 'administrator')
  await withOffice('administrator', options, prompter, (connection, key) =>
    sendFiles(connection, { ...draft, files: [...loaded.values()] }, key, options.timeout),
  )
  request.network!.forget(draft.uuid)
}

async function show(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors,
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, situation } = election
  if (!lacksFiles(situation)) return { goTo: linkTo('election', { election: uuid }) }
  const reportOf = (path: string): ReturnType<typeof workReport> =>
    workReport(request, linkTo(path, { election: uuid }))
  return {
    title: texts.look.resume,
    errors,
    body: [
      reportOf('publish-files') ?? reportOf('publish'),
      panel(texts.errors['files-missing']),
      (await sendingOf(request, election)) &&
        electionForm('publish-files', uuid, [
          passphraseField(texts, 'administrator', errors),
          actions(button(texts.look.resume)),
        ]),
    ],
  }
}
