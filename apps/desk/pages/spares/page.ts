/**
 * The page that lists and signs the changes of voters, and adds a voter. The page of all voters begins the other
 * changes. Names come only from this desk's register or its clerk's typing, and travel in POST requests.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { compact, countWhere } from '../../../../core/base/lists.ts'
import { maxVoterRemovals } from '../../../../core/ledger/changes/allowed.ts'
import { unseenProblems } from '../../../office/acts/code-change/code-change.ts'
import { entryText } from '../../../office/acts/code-change/view.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { givesCodes } from '../../../office/register/codes/validity.ts'
import type { VoterChangeRow, VoterRegister } from '../../../office/register/codes/voter-register.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { electionPage } from '../elections/election-page.ts'
import { nextTaskOn, type OfferedTask } from '../elections/next-task.ts'
import { formWith, type SubmittedForm } from '../forms.ts'
import { details, lead, paragraph, withLink } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { checkbox, electionForm, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { buttonLine, goToPage, submitRow } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { listIfAny } from '../parts.ts'
import { redrawing } from '../refusals.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { loadSignersRegister, takeDecision } from './sign.ts'

const submit = redrawing(takeDecision, drawChanges)

export const sparesPage: DeskPage = electionPage({
  path: 'spares',
  show,
  submit,
  readsAnew: true,
})

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const [record] = recordsOf(election)
  const home = record && (await fetchVotersHome(request, record))
  if (home && home !== election.uuid) return goToPage('spares', home)

  // The parameter `request` leads straight to the signature. Only a new voter must be typed at each desk.
  const id = request.query.request
  const register = id === undefined ? undefined : await loadSignersRegister(election)
  const row = register?.changes.find(({ requests }) => requests.includes(id!))
  const voter = row && isJoinable(row) && register!.find(row.person!)
  if (!voter) return drawChanges(request, election, {}, undefined, await nextTaskOn(request, 'spares'))

  const fields = { voter: toHex(voter.credentialOf()), cause: row.kind === 'replace' ? 'lost' : row.kind }
  return submit(request, election, formWith(fields))
}

function isJoinable({ state, kind, person }: VoterChangeRow): boolean {
  return state === 'waiting' && kind !== 'add' && person !== undefined
}

async function drawChanges(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
  form?: SubmittedForm,
  next?: OfferedTask,
): Promise<DeskScreen> {
  const { texts } = request
  const { title, ...t } = texts.spares
  if (!recordsOf(election).some((record) => record.roll && maxVoterRemovals(record) > 0))
    return { title, body: drawMessage(texts, (all) => all.spares.fixed) }
  const register = await loadSignersRegister(election)
  if (register === undefined) return { title, body: noRegisterHtml(request, election) }

  // The task of handing out a letter takes the place of its row.
  const isDue = ({ requests }: VoterChangeRow): boolean =>
    next?.task.id === 'spare-letter' && requests.includes(next.task.request!.id)
  const due = register.changes.some(isDue) && next!.due
  const rows = register.changes.toReversed().map((row) => {
    if (isDue(row)) return undefined
    const text = translate(entryText(row), texts.tag)
    const signing = linkTo('spares', election.uuid, { request: row.requests[0]! })
    return isJoinable(row) ? withLink(text, signing, t.review) : text
  })
  // The waiting changes and the latest made one stand first.
  const current = countWhere(register.changes, ({ state }) => state === 'waiting') + 1
  const [latest, earlier] = [rows.slice(0, current), rows.slice(current)].map(compact)

  const hasSpares = recordsOf(election).some(givesCodes)
  const isAdding =
    form?.text('cause') === 'add' ||
    register.changes.some(({ kind, state }) => kind === 'add' && state === 'waiting')

  return {
    title,
    errors,
    statesDeadline: due !== false,
    notices: unseenProblems(register).map(({ code, message }) => ({
      rank: 'act',
      content: drawMessage(texts, message, code),
    })),
    body: [
      due,
      latest!.map(lead),
      rows.length > 0 && hasDigits(election) && drawMessage(texts, (all) => all.returnCodes.handOut),
      buttonLine('all-voters', election.uuid, t.change, 'secondary'),
      hasSpares &&
        details(
          t.add,
          [paragraph(t.addStory), additionForm(request, election, register, errors, form)],
          isAdding,
        ),
      hasSpares && paragraph(t.unused({ count: register.lettersLeft })),
      listIfAny(earlier!, 'rows'),
    ],
  }
}

function additionForm(
  { texts }: DeskPageRequest,
  { uuid, papers }: DeskElection,
  { elections }: VoterRegister,
  errors: FieldErrors,
  form?: SubmittedForm,
): Html {
  const typed = (name: 'person' | 'number' | 'weight'): Html =>
    field(
      { name, label: texts.spares[name], value: form?.text(name) ?? '', more: { autocomplete: 'off' } },
      errors,
    )
  return electionForm('spares', uuid, [
    hidden('cause', 'add'),
    typed('person'),
    typed('number'),
    elections.some(({ record }) => record.roll?.isWeighted) && typed('weight'),
    papers && paragraph(texts.spares.noPaper),
    papers &&
      elections.map(({ record: { draft } }) =>
        checkbox(draft.uuid, draft.name, form?.text(draft.uuid) === 'yes'),
      ),
    submitRow(texts.continue, 'check', 'secondary'),
  ])
}
