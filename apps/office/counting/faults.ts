/** Says why a ballot is invalid. */
import type { Ballot, CountSettings, Method } from '../../../core/election/counting/index.ts'

/** Returns the reason in words, such as `place 2 is missing`. */
export function faultOf(
  ballot: Ballot,
  method: Method,
  { grades = 0, most }: CountSettings,
  answers: readonly string[],
): string {
  if (method.startsWith('majority-judgment')) {
    const at = ballot.findIndex((grade) => grade < 1 || grade > grades)
    return ballot[at] === 0
      ? `${answers[at]} has no grade`
      : `${answers[at]} has the grade ${ballot[at]}, the last one is ${grades}`
  }
  if (method === 'score' || method === 'approval') {
    const limit = method === 'approval' ? 1 : (most ?? 0)
    const at = ballot.findIndex((points) => points > limit)
    return `${answers[at]} has ${ballot[at]} points, more than ${limit}`
  }
  const place = ballot.findIndex((_, i) => ballot.filter((one) => one === i + 1).length !== 1) + 1
  const equal = answers.filter((_, answer) => ballot[answer] === place)
  return equal.length === 0 ? `place ${place} is missing` : `${equal.join(' and ')} share place ${place}`
}
