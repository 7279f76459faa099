/**
 * Votes for whatever is proposed, at once and unseen, and asks for every round that anybody asks for (T30).
 * When the others have decided that it leaves, it stays on its seat: it goes on voting under the place that
 * it had, which may be somebody else's by then, as a validator does that never heard of the decision, or
 * whose key was taken by whoever it was rotated away from. It hopes that somebody counts by the old set: a
 * quorum with its vote, and without one of the new validators, may make another block final.
 */
import type { AdversaryKind } from '../types.ts'
import { read, send, sign, votes, write } from './speech.ts'

export const squatter: AdversaryKind = {
  describe: 'votes for whatever is proposed, also when it has no seat any more',
  seatsPerIndex: 1,
  conspire: () => () => {
    let [askedHeight, askedRound] = [0, 0]
    return {
      hear: (_from, message, hands) => {
        const said = read(message)?.message
        if (said?.kind === 'proposal') {
          const { height, round, blockId } = said.signed.statement
          hands.send(votes(hands, { height, round, blockId }, hands.others))
        }
        if (said?.kind !== 'roundChange') return true
        const { height, round } = said.signed.statement
        // Once a round: another one of this kind hears it, and would answer for ever.
        if (height < askedHeight || (height === askedHeight && round <= askedRound)) return true
        ;[askedHeight, askedRound] = [height, round]
        const signed = sign<'roundChange'>(hands, { kind: 'roundChange', height, round })
        const asking = write({ message: { kind: 'roundChange', signed, prepares: [] } })
        hands.send([send(hands.others, asking)])
        return true
      },
    }
  },
}
