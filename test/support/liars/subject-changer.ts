/** Answers each query about a ballot or a voter with true facts about another one. */
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { ballotResponse } from '../client/certified-peers.ts'
import { aRoll } from '../ledger/ledger-builders.ts'
import { type Liar, type LiarScene, uuid } from './scene.ts'

export function subjectChanger({ view, chain }: LiarScene): Liar {
  const other = ballotId([...chain.ballots.values()][1]!)
  const { credential: neighbour } = aRoll(2)[1]!
  return {
    view,
    lies: {
      ballot: (_, question) =>
        ballotResponse(view, {
          uuid,
          ...(question.ballotId === undefined ? {} : { ballotId: other }),
          ...(question.credential === undefined ? {} : { credential: neighbour }),
        }),
    },
  }
}
