/**
 * Comes and goes [R24]. When it goes, it sends a farewell to all, to some or to none of the others, and then
 * stays silent. It also replays the pulses and farewells of all validators. It hopes that validators that
 * disagree about its absence never meet in one round, or that an old farewell gets a correct validator skipped.
 */
import { decodePulse, encodePulse } from '../../../../network/messages/pulse.ts'
import { FAREWELL } from '../../../../node/consensus/idle/pulses.ts'
import { encodePulseForSigning } from '../../../../node/keys/signing-rules.ts'
import type { AdversaryKind, Gossiped, Hands, Sending, SimulatedAdversary } from '../types.ts'
import { indexOf, send, some } from './speech.ts'

/** Probability that it comes or goes at a tick. */
const CHANGE = 0.25
/** Maximum number of stored pulses, and of stored farewells. */
const MAX_STORED = 32

export const intermittent: AdversaryKind = {
  describe: 'comes and goes, with or without a farewell, and replays pulses',
  seatsPerIndex: 1,
  conspire: () => createIntermittent,
}

function createIntermittent(): SimulatedAdversary {
  // Farewells are rare, so they have a list of their own.
  const [pulses, farewells]: [Gossiped[], Gossiped[]] = [[], []]
  let isAway = false

  function store(message: Gossiped): void {
    const pulse = message.topic === 'pulses' ? decodePulse(message.payload) : undefined
    if (pulse?.ok !== true) return
    const list = pulse.value.awakeUntil === FAREWELL ? farewells : pulses
    if (list.push(message) > MAX_STORED) list.shift()
  }

  return {
    hear: (_from, message) => {
      store(message)
      return true
    },
    say: (message, hands) => {
      store(message)
      return isAway ? [] : [send(hands.others, message)]
    },
    tick: (hands) => {
      const { dice, others } = hands
      const sendings: Sending[] = [pulses, farewells]
        .filter((list) => list.length > 0)
        .map((list) => send(others, dice.pick(list)))
      if (!dice.chance(CHANGE)) return sendings

      isAway = !isAway
      if (isAway) {
        const farewell = signFarewell(hands)
        store(farewell)
        sendings.push(send(some(dice, others, dice.pick([0, 0.5, 1])), farewell))
      }
      return sendings
    },
  }
}

function signFarewell(hands: Hands): Gossiped {
  const pulse = {
    validator: indexOf(hands),
    height: hands.height(),
    awakeUntil: FAREWELL,
    sequence: Math.floor(hands.nowMs()),
  }
  const signature = hands.sign(encodePulseForSigning(hands.networkId, pulse))
  return { topic: 'pulses', payload: encodePulse({ ...pulse, signature }) }
}
