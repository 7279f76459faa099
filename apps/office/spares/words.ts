/** Tells a registrar how a voter's change stands, and which letter to hand out. */
import type { Message } from '../message.ts'
import { labelOf } from '../voters/compare.ts'
import type { VoterChangeRow } from '../voters/voter-register.ts'

/** The number of a letter appears only when its code is valid, because until then it can go to another. */
export function entryText({ kind, person, spare, state }: VoterChangeRow): Message {
  return ({ spares: t }) => {
    const name = person === undefined ? t.unknown : labelOf(person)
    if (state === 'made' && spare !== undefined)
      return t.handOut({ number: spare, name, isProxy: kind === 'proxy' })
    return `${t.acts[kind]({ name })} ${t[state]}`
  }
}
