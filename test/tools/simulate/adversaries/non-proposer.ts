/**
 * Votes like a correct validator, but never proposes [R24]. Its votes show that it is alive, so each of its
 * turns costs a timeout. It hopes that validators that wait for it and validators that skip it never meet in
 * one round.
 */
import type { AdversaryKind } from '../types.ts'
import { readOwn, send } from './speech.ts'

export const nonProposer: AdversaryKind = {
  describe: 'votes, but never proposes',
  seatsPerIndex: 1,
  conspire: () => () => ({
    say: (message, hands) =>
      readOwn(message, hands)?.message.kind === 'proposal' ? [] : [send(hands.others, message)],
  }),
}
