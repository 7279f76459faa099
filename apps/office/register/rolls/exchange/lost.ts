/**
 * Builds warnings about voters who cannot get onto the roll because their exchange is missing or was
 * abandoned.
 */

import { storedCause } from '../../../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../../../client/causes/text.ts'
import type { CertifiedExchange } from '../../../../../client/queries/exchanges.ts'
import { collect, compact, countWhere } from '../../../../../core/base/lists.ts'
import { isReserveOf } from '../../../../../core/election/exchange/exchange.ts'
import { ALL_TEXTS as CAUSES } from '../../../../locales/compiled/causes-eager.ts'
import type { Texts } from '../../../../locales/compiled/office.ts'
import type { TranslatableMessage } from '../../../base/diagnostics/message.ts'
import { canHaveResult } from '../../../network/queries/records.ts'
import { groupsWithoutExchange, weightsWithoutExchange } from './weights.ts'

/** The people on a registrar's own list of voters. */
export type ListedPeople = readonly { readonly weight: bigint }[]

/** Describes each group whose exchange and reserve were both abandoned. */
export function abandonedMessages(
  exchanges: readonly CertifiedExchange[],
  listed?: ListedPeople,
): readonly TranslatableMessage[] {
  return exchanges.flatMap((first): TranslatableMessage | [] => {
    if (first.isReserve) return []
    const reserve = exchanges.find((exchange) => isReserveOf(exchange, first))?.read.record
    const records = compact([first.read.record, reserve])
    if (records.some(canHaveResult)) return []

    const { draft } = first.read.record
    const cause = storedCause(first.read.record)
    const tickets = collect(records, ({ roll }) => roll?.voters)
    return (t) =>
      t.abandoned({
        exchange: draft.uuid,
        reason: storedCauseText(cause, { causes: CAUSES[t.tag], name: String }),
        hasReserve: reserve !== undefined,
        reserve: reserve?.draft.uuid ?? '',
        weight: String(first.weight),
        group: first.group + 1,
        groups: first.groups,
        hasRoll: tickets.length > 0,
        tickets: Math.max(0, ...tickets),
        listed: peopleOf(first.weight, listed, t),
      })
  })
}

/** Describes the voters whose weight or group has no valid exchange. */
export function uncountedMessages(
  exchanges: readonly CertifiedExchange[],
  listed?: ListedPeople,
): readonly TranslatableMessage[] {
  const values = (weight: bigint, t: Parameters<TranslatableMessage>[0]) => ({
    weight: String(weight),
    listed: peopleOf(weight, listed, t),
  })
  return [
    ...weightsWithoutExchange(exchanges, listed ?? []).map(
      (weight): TranslatableMessage =>
        (t) =>
          t.weightWithoutExchange(values(weight, t)),
    ),
    ...groupsWithoutExchange(exchanges).map(
      ({ weight, groups, missing }): TranslatableMessage =>
        (t) =>
          t.groupsWithoutExchange({ ...values(weight, t), groups, missing }),
    ),
  ]
}

function peopleOf(weight: bigint, listed: ListedPeople | undefined, t: Texts): string {
  return listed ? t.listed({ people: countWhere(listed, (person) => person.weight === weight) }) : ''
}
