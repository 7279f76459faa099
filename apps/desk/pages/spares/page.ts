/**
 * The page on which a registrar replaces a code, adds a voter or removes one, and joins the requests of
 * others. Names come only from this desk's register or its clerk's typing, and travel in POST requests.
 */
import { toHex } from '../../../../core/base/index.ts'
import { provisionsOf } from '../../../../core/ledger/index.ts'
import { type Html, userText } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { paperOf } from '../../../office/series/papers.ts'
import { entryText } from '../../../office/spares/words.ts'
import { personKey } from '../../../office/voters/directory.ts'
import type { VoterChangeRow, VoterRegister } from '../../../office/voters/voter-register.ts'
import { paperPeopleOf } from '../../model/paper/people.ts'
import { findPeople, looksLikeCode } from '../../model/paper/search.ts'
import type { DeskElection } from '../../model/situation.ts'
import { recordsOf } from '../../model/spares.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, heading, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, checkbox, choices, electionForm, field, hidden } from '../frame/fields.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { FOUND_MAX } from '../polling/look-up.ts'
import { bookOf, type Cause, takeDecision } from './sign.ts'

export const sparesPage: Page = electionPage({
  path: 'spares',
  show: async (request, election) => {
    // The copy of a ballot paper shares its spares with the other papers.
    const record = election.papers === undefined ? election.reading.value?.record : undefined
    const paper = await paperOf(record, async (uuid) => (await request.network!.election(uuid)).value)
    return paper ? { goTo: linkTo('spares', { election: paper.id }) } : screenOf(request, election)
  },
  actions: { find },
  submit: (request, election, form) =>
    takeDecision(request, election, form, (errors) => screenOf(request, election, errors, form)),
  readsAnew: true,
})

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
  form?: Form,
): Promise<Screen> {
  const { texts } = request
  const { uuid } = election
  const { title, ...t } = texts.spares
  if (!recordsOf(election).some((record) => record.roll && provisionsOf(record).spares))
    return { title, body: panel(textOf((all) => all.spares.fixed, texts.tag)) }
  const book = await bookOf(request, election)
  if (book === undefined) return { title, body: panel(t.noRegister) }
  const count = book.unseenAdditions
  const rows = book.changes.toReversed().map((entry) => entryHtml(request, uuid, book, entry))
  return {
    title,
    errors,
    body: [
      workReport(request, linkTo('spares', { election: uuid })),
      count > 0 && panel(textOf((all) => all.spares.unseen({ count }), texts.tag)),
      paragraph(t.unused({ count: book.unusedSpares.length })),
      rows.length > 0 && list(rows, 'rows'),
      heading(t.change),
      electionForm('spares', uuid, [
        field(
          { name: 'name', label: texts.voting.name, type: 'search', more: { autocomplete: 'off' } },
          errors,
        ),
        actions(button(texts.voting.find, 'find', 'secondary')),
      ]),
      heading(t.add),
      paragraph(t.addStory),
      additionForm(request, election, book, errors, form),
    ],
  }
}

function additionForm(
  { texts }: PageRequest,
  { uuid, papers }: DeskElection,
  { elections }: VoterRegister,
  errors: FieldErrors,
  form?: Form,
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
    actions(button(texts.continue, 'check', 'secondary')),
  ])
}

function entryHtml(
  { texts }: PageRequest,
  uuid: string,
  { people }: VoterRegister,
  entry: VoterChangeRow,
): Html {
  const { kind, person, state } = entry
  const voter =
    state === 'waiting' &&
    kind !== 'add' &&
    person &&
    people.find((one) => personKey(one) === personKey(person))
  return stack([
    paragraph(textOf(entryText(entry), texts.tag)),
    voter &&
      electionForm('spares', uuid, [
        hidden('voter', toHex(voter.credentialOf())),
        hidden('cause', kind === 'replace' ? 'lost' : kind),
        button(texts.spares.review, 'check', 'secondary'),
      ]),
  ])
}

async function find(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts } = request
  const { voting, spares: t } = texts
  const name = form.text('name')
  if (looksLikeCode(name)) return screenOf(request, election, { name: voting.isCode })
  const found = findPeople((await paperPeopleOf(election)) ?? [], name)
  const count = found.length
  if (count === 0) return screenOf(request, election, { name: name === '' ? voting.noName : voting.nobody })
  const causes: readonly Cause[] = ['lost', 'stolen', 'proxy', 'remove']
  return {
    title: t.change,
    back: [linkTo('spares', { election: election.uuid }), t.title],
    body: electionForm('spares', election.uuid, [
      choices({
        name: 'voter',
        legend: count > FOUND_MAX ? voting.foundMany({ count, shown: FOUND_MAX }) : voting.found({ count }),
        value: count === 1 ? found[0]!.credential : '',
        options: found
          .slice(0, FOUND_MAX)
          .map((one) => ({ value: one.credential, text: userText(one.name), hint: userText(one.about) })),
      }),
      choices({
        name: 'cause',
        legend: t.reason,
        value: 'lost',
        options: causes.map((value) => ({ value, text: t.causes[value] })),
      }),
      actions(button(texts.continue, 'check')),
    ]),
  }
}
