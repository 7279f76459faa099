/** Shows the clerk what a change of one voter does, and signs exactly the change that was shown. */

import { toHex } from '../../../../core/base/bytes.ts'
import {
  planVoterChange,
  VOTER_CHECKS,
  type VoterDecision,
  type VoterStanding,
} from '../../../office/acts/code-change/code-change.ts'
import type { LoadMotionRolls } from '../../../office/acts/code-change/motions.ts'
import { meetingOf } from '../../../office/acts/meeting/acts.ts'
import { type Offer, offerOf } from '../../../office/acts/offer.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { cleanName, voterNameError } from '../../../office/importing/voters/names.ts'
import { weightIn } from '../../../office/importing/voters/weights.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { notePerson } from '../../../office/register/codes/changes/added.ts'
import { loadVoterRegister, type VoterRegister } from '../../../office/register/codes/voter-register.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadMotions } from '../../model/meeting.ts'
import { listRolled, loadPapersRegisters } from '../../model/paper/boxes.ts'
import { findRegister } from '../../model/paper/people.ts'
import { knownRegisters } from '../../model/spares.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { loadPaperFile, ticksIn } from '../../store/paper.ts'
import { changeSigningPage } from '../changes/request.ts'
import { pickFields, type SubmittedForm } from '../forms.ts'
import { errorText } from '../frame/errors.ts'
import { goToPage } from '../frame/patterns.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'
import { refuseForm } from '../refusals.ts'

/**
 * The fixed public reasons, and the change that each calls for. Free text could reveal a name for ever. Wrong
 * check numbers have no reason of their own, because a complaint can depend on the vote.
 */
const KINDS = { lost: 'replace', stolen: 'replace', proxy: 'proxy', add: 'add', remove: 'remove' } as const
export type VoterChangeCause = keyof typeof KINDS

/** Says whether this desk's registrar can make this kind of change now. */
export function offerVoterChange(
  kind: VoterDecision['kind'],
  { members, group, snapshot }: DeskElection,
  voter?: VoterStanding,
): Offer {
  return offerOf(() =>
    VOTER_CHECKS[kind]({ selected: members, members: group?.members ?? [] }, snapshot, voter),
  )
}

/** Loads the register for signing; undefined if this desk has none. Throws if it lacks that of a paper. */
export async function loadSignersRegister(election: DeskElection): Promise<VoterRegister | undefined> {
  const all = await findRegister(election)
  if (all === undefined || !isRegistrar(election.snapshot)) return undefined
  return loadVoterRegister(
    await (election.papers ? loadPapersRegisters(election) : knownRegisters(election, all)),
  )
}

/** Handles the form of a change. Refuses it if it has mistakes. */
export async function takeDecision(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { texts, network } = request
  const cause = form.text('cause') as VoterChangeCause
  let register = await loadSignersRegister(election)
  if (register === undefined || !Object.hasOwn(KINDS, cause)) refuseForm({})

  const decision =
    cause === 'add'
      ? takeAddition(request, election, register, form)
      : await takeChoice(request, election, register, form, cause)

  if (cause === 'add') {
    await notePerson(register.registers, decision.person)
    register = await loadVoterRegister(register.registers)
  }

  try {
    const newReason = texts.spares.causes[cause]
    const loadRolls: LoadMotionRolls = async ({ membership }) => {
      const { value } = await network!.meeting(membership!.id)
      return value && (await loadMotions(request, meetingOf(value)))?.rolls
    }
    const plan = await planVoterChange(
      await network!.client(),
      register,
      { ...decision, newReason, loadMotions: loadRolls },
      { publicKey: election.snapshot.registrar! },
    )
    if (plan.requests.length === 0) return goToPage('spares', election.uuid)

    const names = ['cause', 'voter', 'person', 'number', 'weight', ...(decision.papers ?? [])]
    return await changeSigningPage(
      request,
      election,
      { plan, path: 'spares', fields: pickFields(form, names) },
      form,
    )
  } catch (error) {
    if (error instanceof Refusal) refuseForm({ '': errorText(texts, error) })
    throw error
  }
}

function takeAddition(
  { texts: { spares: t } }: DeskPageRequest,
  election: DeskElection,
  { weightScale }: VoterRegister,
  form: SubmittedForm,
): VoterDecision {
  const name = cleanName(form.text('person'))
  const id = cleanName(form.text('number'))
  if (voterNameError(name) !== undefined) refuseForm({ person: t.wrong })
  if (id !== '' && voterNameError(id) !== undefined) refuseForm({ number: t.wrong })
  const weight = weightIn(form.text('weight') || '1', weightScale) || refuseForm({ weight: t.wrong })

  const papers = uuidsOf(listRolled(election)).filter(
    (uuid) => election.papers === undefined || form.isYes(uuid),
  )
  if (papers.length === 0) refuseForm({ '': t.noPaper })
  return { kind: 'add', person: { name, id }, weight: BigInt(weight), papers }
}

async function takeChoice(
  { texts }: DeskPageRequest,
  election: DeskElection,
  { people }: VoterRegister,
  form: SubmittedForm,
  cause: VoterChangeCause,
): Promise<VoterDecision> {
  const chosen = form.text('voter')
  const person =
    people.find((one) => toHex(one.credentialOf()) === chosen) ?? refuseForm({ '': texts.voting.nobody })

  const ticks = ticksIn(await loadPaperFile(election))
  if (ticks.some(({ credential }) => credential === chosen)) refuseForm({ '': texts.voting.onPaper })
  // If no new code could vote, a stolen one can still be revoked.
  const isRevoked = cause === 'stolen' && !offerVoterChange('add', election).ok
  return { kind: isRevoked ? 'remove' : KINDS[cause], person }
}
