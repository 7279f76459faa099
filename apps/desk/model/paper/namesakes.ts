/** Without voter numbers, a voter who logs in for a corrected ballot paper with a new address appears as two namesakes. */

import { groupBy, setOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { changePaperFile, type KnownVoter, type PaperFile, ticksIn } from '../../store/paper.ts'
import type { DeskElection } from '../load-election.ts'
import type { RegisteredVoter } from './search.ts'
import { labelOf } from './strike.ts'

/** Changes the ticks. If a namesake can be the voter of a new tick, the name becomes unclear, so that the clerk decides. */
export function changeTicks(
  election: DeskElection,
  people: readonly RegisteredVoter[],
  update: (file: PaperFile) => PaperFile,
): Promise<PaperFile> {
  const pairs = findDoubtfulPairs(people)
  const keyOf = ({ credential, copies }: KnownVoter): string => JSON.stringify([credential, copies])

  return changePaperFile(election, (before) => {
    let file = update(before)
    const known = setOf(ticksIn(before), keyOf)
    const ticked = setOf(ticksIn(file), ({ credential }) => credential)
    for (const tick of file.waiting.filter((line) => !known.has(keyOf(line))))
      for (const [voter, other] of pairs) {
        if (voter.credential !== tick.credential || ticked.has(other.credential)) continue
        // The unclear name is for the same corrected papers as the tick. A latecomer has no other papers.
        const copies = Object.entries(tick.copies ?? {}).filter(([, answer]) => answer === 'yes')
        if (other.isLatecomer && copies.length === 0) continue

        const add = (names: readonly string[] = []) => unique([...names, labelOf(other)])
        const unclearOn = Object.fromEntries(copies.map(([uuid]) => [uuid, add(file.unclearOn?.[uuid])]))
        file = { ...file, unclear: add(file.unclear), unclearOn: { ...file.unclearOn, ...unclearOn } }
      }
    return file
  })
}

/** Returns each latecomer with each namesake, in both orders. They are two people if both have numbers or are listed. */
function findDoubtfulPairs(
  people: readonly RegisteredVoter[],
): readonly (readonly [RegisteredVoter, RegisteredVoter])[] {
  const latecomers = people.filter(({ isLatecomer }) => isLatecomer)
  if (latecomers.length === 0) return []

  const byName = groupBy(people, ({ name }) => nameKey(name))
  return latecomers.flatMap((late) =>
    byName
      .get(nameKey(late.name))!
      .filter((other) => other !== late && !(late.id && other.id) && !(late.listed && other.listed))
      .flatMap((other) => [[late, other] as const, [other, late] as const]),
  )
}
