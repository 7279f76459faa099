/**
 * Checks that each validator signed only one statement for each kind, height and round. It does not use the
 * product's rules for decisions.
 */

import { decodeMessage } from '../../../consensus/message.ts'
import { encodeStatement } from '../../../consensus/statement.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { decodeEnvelope } from '../../../network/messages/blocks.ts'

export interface ContradictionChecker {
  /** Adds a consensus payload that was sent. */
  hear(payload: Uint8Array): void
  /** Slots for which a validator signed two different statements. */
  readonly contradictions: readonly string[]
  /** Returns the number of different statements of a validator. */
  statements(validator: number): number
}

export function aContradictionChecker(): ContradictionChecker {
  const said = new Map<string, string>()
  const contradictions: string[] = []
  return {
    contradictions,
    statements: (validator) => [...said.keys()].filter((key) => key.startsWith(`${validator}/`)).length,
    hear: (payload) => {
      const envelope = decodeEnvelope(payload)
      const message = envelope.ok ? decodeMessage(envelope.value.message) : envelope
      if (!message.ok) return
      const { signed } = message.value
      const { kind, height, round } = signed.statement
      const slot = `${signed.validator}/${height}/${round}/${kind}`
      const statement = toHex(encodeStatement(signed.statement))
      const earlier = said.get(slot)
      if (earlier !== undefined && earlier !== statement) contradictions.push(slot)
      said.set(slot, statement)
    },
  }
}
