/** Finds the columns of a list of voters that can say who gets which ballot paper. */

import { unique } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { MAX_SERIES } from '../../../../core/election/rules/limits.ts'
import { headingsOf } from '../../../office/importing/voters/addresses/address.ts'
import { groupValues } from '../../../office/importing/voters/values.ts'
import type { VoterList } from '../../../office/importing/voters/voter-list.ts'

/** Maximum number of values that a draft offers from a column that the mapping names for ballot papers. */
const MAPPED_VALUES_MAX = 1000

export interface WardColumn {
  readonly heading: string
  /** `voters` is undefined for a value of a column that was not counted. */
  readonly values: readonly { readonly value: string; readonly voters: number | undefined }[]
}

/** Returns the columns whose values divide the voters, the most likely one first. */
export const wardColumns = memoize(findColumns)

function findColumns({ voters, otherColumns, paperColumns, address }: VoterList): readonly WardColumn[] {
  const { city = [], region = [], postcode = [] } = address
  const free = otherColumns.filter((heading) => heading !== '' && !headingsOf(address).includes(heading))
  const { compare } = new Intl.Collator('en', { numeric: true })
  return unique([...paperColumns, ...free, ...city, ...region, ...postcode]).flatMap((heading) => {
    const index = otherColumns.indexOf(heading)
    // A column such as the date of birth has another value for almost every voter.
    const max = paperColumns.includes(heading)
      ? MAPPED_VALUES_MAX
      : Math.min(MAX_SERIES, Math.ceil(voters.length / 2))
    const groups = groupValues(
      voters.map(({ others }) => others?.[index] ?? ''),
      max,
    )
    if (groups.size < 2 || groups.size > max) return []

    const values = [...groups.values()]
      .filter(({ value }) => value !== '')
      .map(({ value, places }) => ({ value, voters: places.length }))
    return [{ heading, values: values.sort((a, b) => compare(a.value, b.value)) }]
  })
}
