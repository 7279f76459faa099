/**
 * Persist, then speak: when a validator signs, everything that it has journalled is durable, apart from its
 * own proposal before its prepare; when a message leaves, the last-signed record is durable up to the message's
 * slot. A power cut at any moment then forgets nothing that others have heard.
 */
import type { CreateSimulationChecker } from '../types.ts'
import {
  compareSlots,
  describeStatement,
  isSame,
  readEnvelope,
  readSigned,
  slotOf,
  type WireStatement,
} from './wire.ts'

export const persistBeforeSpeak: CreateSimulationChecker = (facts, convict) => {
  const lastSigned = new Map<string, WireStatement>()
  return {
    observe: (happening) => {
      if (happening.type === 'signing') {
        const { seat, bytes, undurable } = happening
        const [before, next] = [lastSigned.get(seat), readSigned(bytes, facts.networkId)]
        lastSigned.set(seat, next)
        const followsProposal =
          before?.kind === 'proposal' &&
          next.kind === 'prepare' &&
          isSame({ ...before, kind: 'prepare' }, next)
        if (undurable > Number(followsProposal))
          convict(`${seat} signs with ${undurable} journal records that a power cut would take`)
      }
      if (happening.type !== 'said') return
      const { seat, payload, durableSlot } = happening
      const { said } = readEnvelope(payload).vote
      if (durableSlot === undefined || compareSlots(durableSlot, slotOf(said)) < 0)
        convict(
          `${seat} sends a ${describeStatement(said)}; its last-signed record is durable up to ${durableSlot?.join('/') ?? 'nothing'}`,
        )
    },
  }
}
