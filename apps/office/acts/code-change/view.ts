/** Shows a change of one voter: before its signature, and afterwards with the letter to hand out. */

import { present } from '../../../../core/base/present.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { labelOf } from '../../register/codes/compare.ts'
import type { VoterChangeRow } from '../../register/codes/voter-register.ts'
import { listSubjects } from '../requests/act.ts'
import type { AnyPlan } from '../requests/plan.ts'
import type { View } from '../view.ts'

/** The number of a letter appears only when its code is valid, because until then it can go to another. */
export function entryText({ kind, person, spare, state }: VoterChangeRow): TranslatableMessage {
  return ({ spares: t }) => {
    const name = person === undefined ? t.unknown : labelOf(person)
    if (state === 'made' && spare !== undefined)
      return t.handOut({ number: spare, name, isProxy: kind === 'proxy' })
    return `${t.acts[kind]({ name })} ${t[state]}`
  }
}

/** `summary` says which person changes, and how. */
export function viewVoterChange(plan: AnyPlan, summary: readonly TranslatableMessage[]): Partial<View> {
  const kind = plan.requests[0]!.request.change.kind as VoterChangeRow['kind']
  const provisions = plan.requests.map(({ record }) => provisionsOf(record))
  // A cheating page may have seen the check numbers of the old letter.
  const hasReturnCodes = ['replace', 'proxy'].includes(kind) && provisions.some((one) => one.returnCodes)
  return {
    action: say.request.ask[kind],
    button: say.request.sign,
    parts: [
      summary,
      listSubjects(plan),
      hasReturnCodes ? say.voterChange.inPerson : say.voterChange.check,
      // A removed voter cannot be struck off.
      kind === 'remove' && provisions.some(({ paper }) => paper) && say.ending.paperFirst,
    ],
    details: hasReturnCodes && { folded: say.voterChange.counter, parts: [say.returnCodes.handOut] },
  }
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
