/** Tells registrars of all voters who cannot get onto the roll, because their group has no exchange. */
import type { CertifiedExchange } from '../../../client/index.ts'
import { isReserveOf } from '../../../core/election/internal.ts'
import { count } from '../text.ts'
import { groupsWithoutExchange, weightsWithoutExchange } from './weights.ts'

/** The people on a registrar's own list. */
export type Listed = readonly { readonly weight: bigint }[]

/** Describes each group whose exchange and reserve were both abandoned. */
export function abandonedTexts(all: readonly CertifiedExchange[], listed?: Listed): readonly string[] {
  return all.flatMap((first) => {
    if (first.isReserve) return []
    const reserve = all.find((other) => isReserveOf(other, first))?.read.record
    const records = [first.read.record, ...(reserve ? [reserve] : [])]
    if (records.some(({ phase }) => phase !== 'abandoned')) return []
    const { draft, reason = 'no reason is given' } = first.read.record
    const tickets = records.flatMap(({ roll }) => roll?.voters ?? [])
    const reserveText = reserve ? `and so was its reserve ${reserve.draft.uuid}` : 'and has no reserve'
    const ticketCount = tickets.length === 0 ? 'no roll' : count(Math.max(...tickets), 'ticket')
    return (
      `exchange ${draft.uuid} was abandoned (${reason}), ${reserveText}. It is for weight ` +
      `${first.weight}, group ${first.group + 1} of ${first.groups}, and had ${ticketCount}` +
      peopleText(first.weight, listed)
    )
  })
}

/**
 * Describes the voters who have no valid exchange: whole weights from the list, and single groups of a
 * weight.
 */
export function uncountedTexts(all: readonly CertifiedExchange[], listed?: Listed): readonly string[] {
  const texts = weightsWithoutExchange(all, listed ?? []).map(
    (weight) =>
      `the election has no exchange for the voters of weight ${weight} on the list, so they cannot vote` +
      peopleText(weight, listed),
  )
  for (const { weight, groups, missing } of groupsWithoutExchange(all))
    texts.push(
      `the election has no exchange for ${missing} of the ${groups} groups of weight ${weight}, ` +
        `so their voters cannot vote${peopleText(weight, listed)}`,
    )
  return texts
}

function peopleText(weight: bigint, listed: Listed | undefined): string {
  if (listed === undefined) return ''
  const people = listed.filter((one) => one.weight === weight).length
  return `; the list has ${count(people, 'voter')} of this weight`
}
