/**
 * Hides the votes of a third validator, its victim [R24]. Its puppet hears no vote or pulse of the victim, so
 * its certificates lack the victim. It passes on the commits of all others and commits at once, so that their
 * quorums form without the victim, too. At the victim's turn it asks for the next round. It hopes that the others
 * take the victim for absent, and skip it.
 */
import { proposerOf } from '../../../../consensus/quorum.ts'
import { decodePulse } from '../../../../network/messages/pulse.ts'
import type { AdversaryKind, Gossiped, Hands, Sending } from '../types.ts'
import { indexOf, read, send, sign, votes, write } from './speech.ts'

export const voteHider: AdversaryKind = {
  describe: "hides a third validator's votes, and asks for the next round at its turn",
  seatsPerIndex: 1,
  conspire: (dice) => {
    const choice = dice.between(0, 1000)
    /** All conspirators have the same victim, except one that would be its own. */
    const victimOf = (hands: Hands): number => {
      const place = choice % hands.n
      return place === indexOf(hands) ? (place + 1) % hands.n : place
    }

    return () => {
      let askedAt = 0
      const askForNextRound = (hands: Hands): readonly Sending[] => {
        const height = hands.height() + 1
        if (height === askedAt || proposerOf(height, 0, hands.n) !== victimOf(hands)) return []
        askedAt = height
        const signed = sign<'roundChange'>(hands, { kind: 'roundChange', height, round: 1 })
        return [send(hands.others, write({ message: { kind: 'roundChange', signed, prepares: [] } }))]
      }

      return {
        hear: (_from, message, hands) => {
          hands.send(askForNextRound(hands))
          if (authorOf(message) === victimOf(hands)) return false

          const heard = read(message)?.message
          if (heard?.kind === 'proposal') hands.send(votes(hands, heard.signed.statement, hands.others))
          if (heard?.kind === 'commit') hands.send([send(hands.others, message)])
          return true
        },
        say: (message, hands) => [...askForNextRound(hands), send(hands.others, message)],
      }
    }
  },
}

/** Returns the place of the validator that signed a vote or a pulse. */
function authorOf(message: Gossiped): number | undefined {
  if (message.topic !== 'pulses') return read(message)?.message.signed.validator
  const pulse = decodePulse(message.payload)
  return pulse.ok ? pulse.value.validator : undefined
}
