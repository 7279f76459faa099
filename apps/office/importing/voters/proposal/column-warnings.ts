/** Finds the columns whose proposed role, or lack of one, the user should check. */

import { without } from '../../../../../core/base/lists.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { headingKey } from '../../tables/headings.ts'
import { optionValue, type RoleColumns } from '../../tables/mapping.ts'
import type { VoterRole } from '../mapping.ts'
import { type ColumnProposal, findNameLike, freeColumns, isUnique, type ProfiledTable } from './columns.ts'
import { guessCompoundKind, mentions } from './compound-headings.ts'
import { columnsText, type MappingWarning } from './mapping-warning.ts'
import type { CellShape } from './shapes.ts'

/** The message and the option of each warning. */
const DOUBTS = {
  'name-guessed': ['guessedName', 'name'],
  'name-unclear': ['unclearName', 'name'],
  'weight-guessed': ['guessedWeight', 'weight'],
  'weight-unclear': ['unclearWeight', 'weight'],
  'numbers-unused': ['unusedNumbers', 'weight'],
  'ids-unused': ['unusedIds', 'id'],
  'city-guessed': ['guessedPlace', 'city'],
  'postcode-guessed': ['guessedPlace', 'postcode'],
  'email-guessed': ['guessedEmail', 'email'],
  'emails-unused': ['unusedAddresses', 'email'],
  'addresses-unused': ['unusedAddresses', 'address'],
} as const

export function checkColumns(
  table: ProfiledTable,
  roles: RoleColumns<VoterRole>,
  rivals: ColumnProposal['rivals'],
): readonly MappingWarning[] {
  const { headings, hasHeading, profiles, stated } = table
  const { name = [], id = [], email = [], weight = [], papers: _papers, ...address } = roles

  const nameLike = findNameLike(table, roles)
  const doubts: MappingWarning[] = []
  const add = (code: keyof typeof DOUBTS, columns: readonly number[] = []): void => {
    const [key, field] = DOUBTS[code]
    if (columns.length === 0 || stated[field === 'address' ? 'line' : field]) return

    const option = (role: string, indexes: readonly number[]) => [
      role,
      indexes.map((i) => optionValue(i, headings)).join('+') || 'none',
    ]
    const alone = (candidates: readonly number[]) => candidates.map((i) => [i])
    const names = code === 'name-guessed' ? [columns, ...alone(nameLike)] : alone(columns)
    const readings = field === 'name' ? addJoinedReadings(names) : [...alone(columns), []]
    const ids =
      field === 'weight' && code !== 'weight-guessed' && id.length === 0
        ? columns.filter((i) => isUnique(table, [i]))
        : []
    const options = [
      ...ids.map((i) => option('id', [i])),
      ...readings.map((reading) => option(field, reading)),
    ]
    doubts.push({
      code,
      message: say.mapping[key]({ columns: columnsText(columns, headings) }),
      option: `${field}Column`,
      remedy: 'choose-columns',
      values: { readings: options },
      isBlocking: code.endsWith('unclear'),
    })
  }

  const free = freeColumns(table, roles)
  const unused = (shape: CellShape): readonly number[] => free.filter((i) => profiles[i]!.shape === shape)

  const isUnknown = (i: number): boolean => hasHeading && !guessCompoundKind(headings[i]!)
  const isPartial = name.length === 1 && !profiles[name[0]!]!.hasSpaces && nameLike.length > 0
  const areNumbers = headings.length > 1 && !hasHeading && name.some((i) => profiles[i]!.shape === 'number')
  if (rivals.name) add('name-unclear', rivals.name)
  else if (isPartial || areNumbers || (headings.length > 1 && name.some(isUnknown))) add('name-guessed', name)

  if (rivals.weight) add('weight-unclear', rivals.weight)
  else if (weight.length === 0) add('numbers-unused', unused('number'))
  // `weight` is the heading that psephos itself writes and documents.
  else
    add(
      'weight-guessed',
      weight.filter((i) => headingKey(headings[i]!) !== 'weight' || headings[i]!.includes('(')),
    )

  // A heading such as "N° adhérent" says that its column has numbers, but not whose.
  const mayBeIds = (i: number): boolean =>
    isUnknown(i) &&
    mentions(headings[i]!, 'id') &&
    !/t[eé]l|phone|mobil/i.test(headings[i]!) &&
    profiles[i]!.isFilled &&
    isUnique(table, [i])
  if (id.length === 0)
    add('ids-unused', without(free, weight.length === 0 ? unused('number') : []).filter(mayBeIds))

  // A list whose street the user had to name can have a second address, with better known headings.
  if (stated.line?.length || stated.street?.length) {
    add('city-guessed', address.city)
    add('postcode-guessed', address.postcode)
  }

  add(
    'email-guessed',
    email.filter((i) => isUnknown(i) && !name.includes(i)),
  )
  add('emails-unused', unused('email'))

  if (
    !Object.values(address)
      .flat()
      .some((i) => profiles[i]!.shape === 'street') &&
    !address.street?.length
  )
    add(
      'addresses-unused',
      unused('street').filter((i) => profiles[i]!.isVaried),
    )

  // A comma between words is taken for part of a name such as "Weiß, Jörg". Without a space, it rarely is.
  if (!stated.name && headings.length <= 1 && table.rows.every(({ cells }) => /,\S/.test(cells[0]!)))
    doubts.push({
      code: 'separator-possible',
      message: say.mapping.maybeSeparator,
      option: 'separator',
      remedy: 'confirm-commas',
    })
  return doubts
}

/** Adds the readings in which the first two candidates are the parts of one name, in either order. */
function addJoinedReadings(candidates: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const [first = [], second] = candidates
  return second ? [...candidates, [...first, ...second], [...second, ...first]] : candidates
}
