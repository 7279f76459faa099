/** Tells a registrar how a voter's change stands, and which letter to hand out. */

import { present } from '../../../../core/base/index.ts'
import { provisionsOf } from '../../../../core/ledger/index.ts'
import type { TranslatableMessage } from '../../base/diagnostics/message.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import { labelOf } from '../../register/codes/compare.ts'
import type { VoterChangeRow } from '../../register/codes/voter-register.ts'
import type { VoterPlan } from '../code-change/code-change.ts'
import type { AnyPlan } from '../requests/plan.ts'

/** The number of a letter appears only when its code is valid, because until then it can go to another. */
export function entryText({ kind, person, spare, state }: VoterChangeRow): TranslatableMessage {
  return ({ spares: t }) => {
    const name = person === undefined ? t.unknown : labelOf(person)
    if (state === 'made' && spare !== undefined)
      return t.handOut({ number: spare, name, isProxy: kind === 'proxy' })
    return `${t.acts[kind]({ name })} ${t[state]}`
  }
}

/** Whether a plan removes a voter who may have voted on paper. A removed voter cannot be struck off. */
export function mayHidePaperBallot({ requests }: AnyPlan): boolean {
  return requests.some(
    ({ record, request }) => request.change.kind === 'remove' && provisionsOf(record).paper,
  )
}

/** Says which person a plan changes, and what the registrar must mind. */
export function voterNotes(plan: VoterPlan): readonly string[] {
  const notes = plan.summary.map((line) => textOf(line))
  if (mayHidePaperBallot(plan)) notes.push(textOf((t) => t.ending.paperFirst))
  if (plan.hasReturnCodes) notes.push(textOf((t) => t.returnCodes.handOut))
  return notes
}

/** Returns a change of a voter for programs. It has the number of the spare letter once that is valid. */
export function voterChangeJson({ kind, reason, state, person, spare }: VoterChangeRow) {
  return {
    kind,
    reason,
    state,
    ...present({ voter: person && labelOf(person), letter: state === 'made' ? spare : undefined }),
  }
}
