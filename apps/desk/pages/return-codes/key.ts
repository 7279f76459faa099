/**
 * The page on which the printer sends the key of the return codes to the trustees. It is needed
 * unless the key was already due when the printer signed the roll.
 */

import { planReturnKeys, returnKeyAct, selectKeyed } from '../../../office/acts/roll/return-key.ts'
import { testTrustees } from '../../../office/acts/roll/trustees-test.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { findTask } from '../../model/tasks/index.ts'
import { electionPage } from '../elections/election-page.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { electionForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { buttonLine, goToPage, submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { letterKind } from '../letters/ready.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'

const PATH = 'return-key'

export const returnKeyPage: DeskPage = electionPage({
  path: PATH,
  show,
  actions: { test },
  submit: show,
  readsAnew: true,
})

async function show(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const { uuid } = election
  const t = texts.digits.key
  const task = findTask(election.snapshot, PATH)
  if (task === undefined) return goToPage('election', uuid)
  if (task.state === 'todo') {
    const plan = await planReturnKeys(await request.network!.client(), election.folder.credentials)
    return signAct(
      request,
      { act: returnKeyAct(pagesOf(election)), plan, path: PATH, fields: { election: uuid } },
      form,
    )
  }

  const last = request.work.at(linkTo(PATH, uuid))
  return {
    title: texts.elections.tasks[PATH],
    body: [
      drawMessage(texts, say.returnKey.story),
      task.state === 'done' && [
        paragraph(t.done),
        last?.state === 'done' && [
          paragraph(t.testedAt({ time: formatOf(texts).recentTime(last.since, now) })),
          last.warnings.length === 0 && paragraph(t.passed),
        ],
        electionForm(PATH, uuid, submitRow(t.test, 'test', 'secondary')),
      ],
      task.obstacle && paragraph(texts.elections.obstacles[task.obstacle]),
      awaitedHtml(request, election, task),
      buttonLine('election', uuid, texts.continue),
    ],
  }
}

/** Returns the address of the voters' page, if the letters are set up and name one. */
function pagesOf({ progress: { letters } }: DeskElection): readonly string[] {
  return letters !== undefined && letterKind(letters) === 'page' ? [letters.page] : []
}

/** Asks each trustee to prove that it has its part of the key. */
async function test({ network, work }: DeskPageRequest, election: DeskElection): Promise<undefined> {
  if (findTask(election.snapshot, PATH)?.state !== 'done') return

  await work.begin(linkTo(PATH, election.uuid), async (reporter) => {
    const client = await network!.client()
    await testTrustees(
      { client, trust: network!.trust },
      selectKeyed(election.members),
      pagesOf(election),
      reporter,
    )
  })
}
