/** The parts that all pages share on which a registrar signs a roll. */

import { type ElectionRecord, isDraft, registrarSeatOf } from '../../../../core/ledger/index.ts'
import type { ActPlan } from '../../../office/acts/index.ts'
import type { Problem } from '../../../office/base/index.ts'
import { requestDeadline, signaturesOf } from '../../../office/network/index.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsIn, singleMember } from '../../model/members.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import { electionSummary } from '../elections/summary.ts'
import type { SubmittedForm } from '../forms.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { buttonLine } from '../frame/patterns.ts'
import type { SigningView } from '../frame/signing.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'
import { signAfterPaperQuestion } from './earlier-paper.ts'

type RollSigning<P extends ActPlan> = Omit<SigningView<P>, 'fields'> &
  Partial<Pick<SigningView<P>, 'fields'>> & {
    /** The registrars who have signed the same rolls. */
    readonly signers?: readonly Uint8Array[]
    /** The elections or exchanges that take the rolls. Default: the election, or its ballot papers. */
    readonly records?: readonly ElectionRecord[]
  }

/** Shows a roll's plan with its election. Takes no signature while a file of the election cannot be shown. */
export async function showRollSigning<P extends ActPlan>(
  request: DeskPageRequest,
  election: DeskElection,
  signing: RollSigning<P>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { uuid, members, snapshot } = election
  const { title, signers = [], records = recordsIn(members) } = signing

  const { files, exchanges = [] } = snapshot
  const rolls = [...members, ...exchanges].flatMap((member) => singleMember(member).rolls)
  const hasSigned = rolls.some((roll) => hasOwnKey(snapshot, roll.signers))
  const { summary, more, isShownWhole } = await electionSummary(request, election, {
    hasSeenBallot: (files.hasDraft && election.progress.publisher !== undefined) || hasSigned,
  })
  if (!isShownWhole) return { title, body: [summary, more] }

  const { record } = members[0]!
  const signed = signers.map((key) => registrarSeatOf(record, key))
  const shared = {
    summary: [signing.summary, summary],
    more: [more, signing.more],
    signatures: signaturesOf(
      record,
      signed,
      requestDeadline(
        'roll',
        records.filter((copy) => isDraft(copy) && !copy.roll),
      ),
    ),
    fields: { election: uuid, ...signing.fields },
  }

  return signAfterPaperQuestion(request, election, { ...signing, ...shared }, form)
}

/** Returns the problems, by their codes, for which a page has a text. */
export function listProblems(texts: Readonly<Record<string, string | false>>): readonly Problem[] {
  return Object.entries(texts).flatMap(([code, text]) => (text ? [{ code, message: () => text }] : []))
}

/** Says how a page's last work has ended and how things stand, and leads on to the tasks. */
export function drawOutcome(
  request: DeskPageRequest,
  { uuid }: DeskElection,
  text: string,
  todo?: PageContent,
): PageContent {
  return [paragraph(text), todo, buttonLine('election', uuid, request.texts.continue, 'secondary')]
}
