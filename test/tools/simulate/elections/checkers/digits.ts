/**
 * Honest trustees answer only for a ballot that counts. Its device shows the digits of the voter's letter if
 * the ballot has the voter's answers, and never otherwise.
 */
import type { CreateElectionChecker, Glance } from '../types.ts'
import { hex } from './chain.ts'
import type { Minutes } from './minutes.ts'
import { MinutedProceedings } from './proceedings.ts'

export const digits: CreateElectionChecker = ({ truth, fail }) => {
  const proceedings = new MinutedProceedings(truth)
  /** The answers that voters have found confirmed, by election and credential. */
  const confirmed = new Map<string, string>()
  return {
    block: (final) => proceedings.add(final),
    glance: (glance) => {
      const { uuid, id, credential, wanted, shown, answering } = glance
      const counting = countingBallot(proceedings.of(uuid)!, credential)
      const honest = answering.find((name) => !truth.isFaulty(name))
      if (counting === undefined)
        return void (honest && fail(`${honest} answers for a ballot that does not count`))
      const { person, answers } = truth.ballots.get(counting)!
      const [key, isRight] = [`${uuid} ${hex(credential)}`, shown?.join(' ') === expected(glance).join(' ')]
      if (isRight) confirmed.set(key, wanted.join(' '))
      if ((confirmed.get(key) ?? answers.join(' ')) !== answers.join(' '))
        fail(`${person.name} has seen the digits of ${confirmed.get(key)}, but ${answers.join(' ')} counts`)
      if (!isRight && id === counting && wanted.join(' ') === answers.join(' '))
        fail(
          `${person.name} sees ${shown?.join(' ') ?? 'no digits'} in place of ${expected(glance).join(' ')}`,
        )
    },
  }
}

function countingBallot({ isCancelled, counting }: Minutes, credential: Uint8Array): string | undefined {
  return isCancelled ? undefined : counting.find((voter) => voter.credential === hex(credential))?.ballot
}

/** Reads the letter as a voter does. No question here allows a blank vote. */
function expected({ wanted, letter }: Glance): readonly (readonly string[])[] {
  return wanted.map((row, number) => {
    const crosses = row.filter((chosen) => chosen === 1).length
    return letter
      .filter(
        ({ question, kind, value }) =>
          question === number && (kind === 'count' ? value === crosses : row[value] === 1),
      )
      .map(({ digits }) => digits)
      .sort()
  })
}
