/** Tells a registrar how a voter's change stands, and which letter to hand out. */
import type { Message } from '../message.ts'
import { labelOf } from '../voters/compare.ts'
import type { VoterChangeRow } from '../voters/voter-register.ts'

/** The number of a letter appears only when its code is valid, because until then it can go to another. */
export function entryText({ kind, person, spare, state }: VoterChangeRow): Message {
  return ({ spares: t }) => {
    const act = t.acts[kind]({ name: person === undefined ? t.unknown : labelOf(person) })
    if (state !== 'made') return `${act} ${t[state]}`
    return `${act} ${spare === undefined ? t.made : t.handOut({ number: spare })}`
  }
}
