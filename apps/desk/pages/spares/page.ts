/**
 * The page that lists and signs the changes of voters, and adds a voter. The page of all voters begins the other
 * changes. Names come only from this desk's register or its clerk's typing, and travel in POST requests.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { compact, countWhere } from '../../../../core/base/lists.ts'
import { allowsVoterChanges, unseenProblems } from '../../../office/acts/code-change/code-change.ts'
import { entryText } from '../../../office/acts/code-change/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { VoterChangeRow } from '../../../office/register/codes/voter-register.ts'
import { unlessFailed } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { listRolled } from '../../model/paper/boxes.ts'
import { isStruckAnywhere } from '../../model/paper/late.ts'
import type { RegisteredVoter } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { loadPaperFile } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import { nextTaskOn, type OfferedTask } from '../elections/next-task.ts'
import { formWith, type SubmittedForm } from '../forms.ts'
import { details, lead, type PageContent, paragraph, withLink } from '../frame/components.ts'
import { drawMessage, errorText } from '../frame/errors.ts'
import { checkbox, choices, electionForm, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { buttonLine, goToPage, submitRow, toOptions } from '../frame/patterns.ts'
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
import { loadSignersRegister, offerVoterChange, takeDecision, type VoterChangeCause } from './sign.ts'

const submit = redrawing(takeDecision, drawChanges)

export const sparesPage: DeskPage = electionPage({
  path: 'spares',
  show,
  submit,
  readsAnew: true,
})

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const [member] = election.members
  const home = member && (await fetchVotersHome(request, member))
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
  if (!election.members.some(allowsVoterChanges)) return { title, body: drawMessage(texts, say.spares.fixed) }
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

  const hasSpares = offerVoterChange('add', election).ok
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
      compact(rows.slice(0, current)).map(lead),
      rows.length > 0 && hasDigits(election) && drawMessage(texts, say.returnCodes.handOut),
      buttonLine('all-voters', election.uuid, t.change, 'secondary'),
      hasSpares &&
        details(t.add, [paragraph(t.addStory), additionForm(request, election, errors, form)], isAdding),
      hasSpares && paragraph(t.unused({ count: register.lettersLeft })),
      listIfAny(compact(rows.slice(current)), 'rows'),
    ],
  }
}

function additionForm(
  { texts }: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors,
  form?: SubmittedForm,
): Html {
  const { uuid, papers } = election
  const members = listRolled(election)
  const typed = (name: 'person' | 'number' | 'weight'): Html =>
    field(
      { name, label: texts.spares[name], value: form?.text(name) ?? '', more: { autocomplete: 'off' } },
      errors,
    )
  return electionForm('spares', uuid, [
    hidden('cause', 'add'),
    typed('person'),
    typed('number'),
    members.some(({ roll }) => roll?.isWeighted) && typed('weight'),
    papers && [
      paragraph(texts.spares.noPaper),
      members.map(({ uuid, title }) => checkbox(uuid, title, form?.text(uuid) === 'yes')),
    ],
    submitRow(texts.continue, 'check', 'secondary'),
  ])
}

/** Draws the form that changes one voter's code, or says why this voter's code cannot change. */
export async function drawCodeChange(
  request: DeskPageRequest,
  election: DeskElection,
  person: RegisteredVoter,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.spares
  if (tickedIn(await loadPaperFile(election))(person)) return paragraph(texts.voting.onPaper)
  if (!offerVoterChange('remove', election).ok || person.revoked === 'removed') return false

  // The list of all strikes is public. A question about one voter would tell the network whom the clerk looks at.
  const isStruckOff = await unlessFailed(isStruckAnywhere(request, election, person))
  const voter = { name: person.name, isOnRoll: true, isStruckOff: isStruckOff === true }
  const removal = offerVoterChange('remove', election, voter)
  if (!removal.ok) return paragraph(errorText(texts, removal.error))

  const causes: readonly VoterChangeCause[] = offerVoterChange('replace', election, voter).ok
    ? ['lost', 'stolen', 'proxy', 'remove']
    : ['stolen', 'remove']

  return electionForm('spares', election.uuid, [
    hidden('voter', person.credential),
    choices({
      name: 'cause',
      legend: t.change,
      hint: t.reason,
      value: causes[0]!,
      options: toOptions(causes, t.causes),
    }),
    submitRow(texts.continue, 'check', 'secondary'),
  ])
}
