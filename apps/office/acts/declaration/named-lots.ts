/** Reads a lot that a registrar gives as names, in the order in which they win. */

import type { GroupModel } from '../../../../client/group/model.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import { type OpenTie, withLot } from '../../../../client/verdict/lots.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { nameKey } from '../../importing/voters/names.ts'
import { namesInLot } from '../requests/outcome.ts'
import { contestsOf, type DrawnLots } from './contests.ts'

/** Reads the names of a lot. They order one tie after the other. `used` are the names that gave `lots`. */
export function lotsFrom(
  group: GroupModel,
  names: readonly string[],
  lots: DrawnLots = {},
  used: readonly string[] = [],
): DrawnLots {
  if (names.length === 0) return lots
  const contests = contestsOf(group, lots, currentRecords(group))
  // A repeated command finds the result declared.
  if (contests.length === 0) return lots

  for (const { election, ties } of contests)
    for (const tie of ties) {
      const order = findOrder(tie, names)
      if (order === undefined) continue
      const drawn = withLot(lots[election] ?? [], { question: tie.question, order })
      const read = [...used, ...names.slice(0, order.length)]
      return lotsFrom(group, names.slice(order.length), { ...lots, [election]: drawn }, read)
    }

  const ties = contests.flatMap((contest) => contest.ties.map((tie) => [...used, ...tie.names]))
  if (ties.length === 0) throw new OfficeError('lot-unfit', 'no tie is open; leave the lot out')
  throw new OfficeError('lot-unfit', 'The names of the lot fit no tie.').withRemedy('give-lot', { ties })
}

/** Returns the tied answers in the order of the first names; undefined if these are not exactly their names. */
function findOrder(
  { answers, names: tied }: OpenTie,
  names: readonly string[],
): readonly number[] | undefined {
  const indexes = names.slice(0, tied.length).map((name) => {
    const exact = tied.indexOf(name)
    return exact >= 0 ? exact : tied.map(nameKey).indexOf(nameKey(name))
  })
  const isWhole = new Set(indexes).size === tied.length && !indexes.includes(-1)
  return isWhole ? itemsAt(answers, indexes) : undefined
}

/** Fails if a command that comes after the declaration names another lot than the declared one. */
export function requireDeclaredLot(group: GroupModel, names: readonly string[]): void {
  // Each electorate of a poll has the same lots.
  const drawn = group.contests.flatMap(([first]) => {
    const { record } = first!
    return (record.ending?.declaration?.lots ?? []).flatMap((lot) => namesInLot(shownDraft(record), lot))
  })
  if (drawn.map(nameKey).join('\n') === names.map(nameKey).join('\n')) return

  const how = drawn.length === 0 ? 'without a lot' : `with the lot ${oneLine(drawn.join(', '))}`
  throw new OfficeError(
    'lot-unfit',
    `the result is declared already, and can never change. It is declared ${how}`,
  )
}
