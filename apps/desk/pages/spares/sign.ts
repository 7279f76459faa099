/** Shows the clerk what a change of one voter does, and signs exactly the change that was shown. */
import { toHex } from '../../../../core/base/index.ts'
import { planRequests, signRequests } from '../../../office/changes/requests.ts'
import { requestId } from '../../../office/changes/standing.ts'
import { userText } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { withOffice } from '../../../office/offices.ts'
import { notePerson } from '../../../office/spares/added.ts'
import {
  type Decision,
  Impossible,
  type Plan,
  planChange,
  planNotes,
  waitingReason,
} from '../../../office/spares/plan.ts'
import { cleanName, faultOfName } from '../../../office/voters/names.ts'
import { loadVoterRegister, type VoterRegister } from '../../../office/voters/voter-register.ts'
import { readVotes } from '../../../office/voters/votes.ts'
import { papersRegisters } from '../../model/paper/boxes.ts'
import { registerOf } from '../../model/paper/people.ts'
import type { DeskElection } from '../../model/situation.ts'
import { knownRegisters } from '../../model/spares.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { keptRegister } from '../../model/voters/kept-register.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { paperFileOf } from '../../store/paper.ts'
import type { Form } from '../forms.ts'
import { actions, facts, list, panel, paragraph } from '../frame/components.ts'
import { button, electionForm, hidden, passphraseField } from '../frame/fields.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { type FieldErrors, linkTo, type PageRequest, type PageResponse, type Screen } from '../page.ts'

/**
 * The fixed public reasons, and the change that each calls for. Free text could reveal a name for ever. Wrong
 * check numbers have no reason of their own, because a complaint can depend on the vote.
 */
const KINDS = { lost: 'replace', stolen: 'replace', proxy: 'proxy', add: 'add', remove: 'remove' } as const
export type Cause = keyof typeof KINDS

/** Loads the book of this desk's registers; undefined if it has none, or is no registrar. */
export async function bookOf(
  request: PageRequest,
  election: DeskElection,
): Promise<VoterRegister | undefined> {
  const all = (await registerOf(election)) ?? (await keptRegister(election))
  if (all === undefined || !isRegistrar(election.situation)) return undefined
  return loadVoterRegister(
    await (election.papers ? papersRegisters(request, election) : knownRegisters(election, all)),
  )
}

/** Handles the form of a change. `refuse` draws the page with errors. */
export async function takeDecision(
  request: PageRequest,
  election: DeskElection,
  form: Form,
  refuse: (errors: FieldErrors) => Promise<PageResponse>,
): Promise<PageResponse> {
  const cause = form.text('cause') as Cause
  let book = await bookOf(request, election)
  if (book === undefined || !Object.hasOwn(KINDS, cause)) return refuse({})
  const decision =
    cause === 'add'
      ? additionIn(request, election, book, form)
      : await choiceIn(request, election, book, form, cause)
  if ('errors' in decision) return refuse(decision.errors)
  if (cause === 'add') {
    await notePerson(book.registers, decision.person)
    book = await loadVoterRegister(book.registers)
  }
  try {
    const { client } = await request.network!.connection()
    const plan = await planChange(client, book, decision, { publicKey: election.situation.registrar! })
    if (plan.wishes.length === 0) return { goTo: linkTo('spares', { election: election.uuid }) }
    const reason = waitingReason(plan.wishes) ?? request.texts.spares.causes[cause]
    return await confirm(request, election, form, { book, decision, plan, reason })
  } catch (error) {
    if (error instanceof Impossible) return refuse({ '': textOf(error.words, request.texts.tag) })
    throw error
  }
}

type Typed = Decision | { readonly errors: FieldErrors }

function additionIn(
  { texts: { spares: t } }: PageRequest,
  election: DeskElection,
  { elections }: VoterRegister,
  form: Form,
): Typed {
  const [name, id] = [cleanName(form.text('person')), cleanName(form.text('number'))]
  if (faultOfName(name) !== undefined) return { errors: { person: t.wrong } }
  if (id !== '' && faultOfName(id) !== undefined) return { errors: { number: t.wrong } }
  const weight = readVotes(form.text('weight') || '1')
  if (!weight.ok) return { errors: { weight: t.wrong } }
  const papers = elections
    .map(({ record }) => record.draft.uuid)
    .filter((uuid) => election.papers === undefined || form.text(uuid) === 'yes')
  if (papers.length === 0) return { errors: { '': t.noPaper } }
  return { kind: 'add', person: { name, id }, weight: weight.value, papers }
}

async function choiceIn(
  { texts }: PageRequest,
  { folder }: DeskElection,
  { people }: VoterRegister,
  form: Form,
  cause: Cause,
): Promise<Typed> {
  const chosen = form.text('voter')
  const person = people.find((one) => toHex(one.credentialOf()) === chosen)
  if (person === undefined) return { errors: { name: texts.voting.noName } }
  const file = await paperFileOf(folder).read()
  const isTicked = [...file.waiting, ...file.sent].some(({ credential }) => credential === chosen)
  return isTicked ? { errors: { '': texts.voting.cases.ticked } } : { kind: KINDS[cause], person }
}

interface Planned {
  readonly book: VoterRegister
  readonly decision: Decision
  readonly plan: Plan
  readonly reason: string
}

async function confirm(
  request: PageRequest,
  { uuid, papers }: DeskElection,
  form: Form,
  { book, decision, plan, reason }: Planned,
): Promise<PageResponse> {
  const { texts, folder, network, work } = request
  const t = texts.spares
  const place = linkTo('spares', { election: uuid })
  const seen = [
    plan.hasBallot,
    ...plan.wishes.map(({ change }) => requestId({ change, reason, expiresAt: 0 })),
  ]
  const count = decision.kind === 'add' ? book.unseenAdditions : 0
  const fields = ['cause', 'voter', 'person', 'number', 'weight', ...(decision.papers ?? [])]
  const preview = (errors: FieldErrors): Screen => ({
    title: t.review,
    back: [place, t.title],
    errors,
    body: [
      planNotes(decision, plan).map((note) => paragraph(textOf(note, texts.tag))),
      papers && list(plan.wishes.map(({ record }) => userText(record.draft.name))),
      facts([[t.reason, userText(reason)]]),
      count > 0 && panel(textOf((all) => all.spares.unseen({ count }), texts.tag)),
      panel(t.check),
      electionForm('spares', uuid, [
        fields.map((name) => hidden(name, form.text(name))),
        seenField(seen),
        passphraseField(texts, 'registrar', errors, 'signed'),
        actions(button(t.sign, 'sign')),
      ]),
    ],
  })
  if (form.text('does') !== 'sign') return preview({})
  if (!wasSeen(form, seen)) return preview({ '': t.changed })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(folder, 'registrar', passphrase)))
    return preview({ passphrase: texts.errors['passphrase-wrong'] })
  const options = signingOptions(request, 'registrar')
  await work.begin(
    place,
    (prompter) =>
      withOffice('registrar', options, prompter, async (connection, key) => {
        await signRequests(connection, planRequests(plan.wishes, reason, key), key, options.timeout)
      }).finally(() => {
        for (const { record } of plan.wishes) network!.forget(record.draft.uuid)
      }),
    passphrase,
  )
  return { goTo: place }
}
