/**
 * The page on which the printer sends the key of the return codes to the trustees. The desk keeps no
 * passphrase, so it needs this page unless the key was already due when the printer signed the roll.
 */
import { isVoid } from '../../../../core/ledger/index.ts'
import { sendReturnKeys } from '../../../office/voters/return-key.ts'
import { testTrustees } from '../../../office/voters/trustees-test.ts'
import type { DeskElection } from '../../model/situation.ts'
import { type Task, tasksOf } from '../../model/tasks/index.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { electionPage } from '../elections/election-page.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import type { Form } from '../forms.ts'
import { actions, linkButton, panel, paragraph } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { workReport } from '../frame/working.ts'
import { letterKind } from '../letters/ready.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'

const PATH = 'return-key'

export const returnKeyPage: Page = electionPage({
  path: PATH,
  show,
  actions: { test },
  submit,
  readsAnew: true,
})

function taskOf({ situation }: DeskElection): Task | undefined {
  return tasksOf(situation).find(({ id }) => id === 'return-key')
}

function show(request: PageRequest, election: DeskElection, errors: FieldErrors = {}): PageResponse {
  const { texts, now } = request
  const { uuid } = election
  const t = texts.digits.key
  const tasks = linkTo('election', { election: uuid })
  const task = taskOf(election)
  if (task === undefined) return { goTo: tasks }
  const place = linkTo(PATH, { election: uuid })
  const last = request.work.at(place)
  return {
    title: texts.elections.tasks['return-key'],
    errors,
    body: [
      workReport(request, place),
      paragraph(t.story),
      task.state === 'done' && [
        panel(t.done),
        last?.state === 'done' && [
          paragraph(t.testedAt({ time: formatOf(texts).recentTime(last.since, now) })),
          last.warnings.length === 0 && paragraph(t.passed),
        ],
        electionForm(PATH, uuid, actions(button(t.test, 'test', 'secondary'))),
      ],
      task.obstacle && panel(texts.elections.obstacles[task.obstacle]),
      awaitedHtml(request, election, task),
      task.state === 'todo'
        ? electionForm(PATH, uuid, [passphraseField(texts, 'registrar', errors), actions(button(t.send))])
        : paragraph(linkButton(tasks, texts.continue)),
    ],
  }
}

/** Returns the address of the voters' page, if the letters are set up and name one. */
function pagesOf({ journal: { letters } }: DeskElection): readonly string[] {
  return letters !== undefined && letterKind(letters) === 'page' ? [letters.page] : []
}

/** Asks each trustee to prove that it has its part of the key. */
async function test({ network, work }: PageRequest, election: DeskElection): Promise<undefined> {
  const { uuid, papers, reading } = election
  if (taskOf(election)?.state !== 'done') return
  const keyed = (papers?.papers ?? [reading.value!]).filter(
    ({ record }) => record.returnKey !== undefined && !isVoid(record),
  )
  await work.begin(linkTo(PATH, { election: uuid }), async (prompter) => {
    const { client } = await network!.connection()
    await testTrustees({ client, trust: network!.trust }, keyed, pagesOf(election), prompter)
  })
}

async function submit(
  request: PageRequest,
  election: DeskElection,
  form: Form,
): Promise<PageResponse | undefined> {
  const { texts, network, work } = request
  const { uuid, folder } = election
  if (taskOf(election)?.state !== 'todo') return undefined
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(request.folder, 'registrar', passphrase)))
    return show(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  const options = { ...signingOptions(request, 'registrar'), page: pagesOf(election) }
  await work.begin(
    linkTo(PATH, { election: uuid }),
    (prompter) => sendReturnKeys(folder.credentials, options, prompter).finally(() => network!.forget(uuid)),
    passphrase,
  )
  return undefined
}
