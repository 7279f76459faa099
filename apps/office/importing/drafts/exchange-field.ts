/**
 * Reads the `exchange` field of a draft file. This field says whether voters exchange their tickets for
 * credentials before the election, which hides who votes. In a poll, each electorate has its own exchanges,
 * and the file can give the number of voters for each electorate.
 */

import type * as z from 'zod'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { rejectDraft } from './draft-field.ts'
import { ELECTION, type EXCHANGE, EXCHANGE_SIZE, type EXCHANGE_TIMES } from './schema.ts'

/** Opening and closing times as they are written in the file, not yet parsed. */
export type WrittenTimes = Readonly<z.infer<typeof EXCHANGE_TIMES>>

/** The `exchange` field of a draft file, after validation against its schema. */
export type ExchangeFields = Readonly<z.infer<typeof EXCHANGE>>

/** A draft file, split into the settings of its exchanges and the rest. */
export interface DividedFile {
  readonly draft: unknown
  /** Undefined if there are no exchanges. */
  readonly exchange?: ExchangeFields
  /** The settings for each electorate of a poll, in the order of the file. */
  readonly ofElectorates?: readonly ExchangeFields[]
}

type FieldRefusal = CodedError<'draft-invalid'>

/**
 * Removes the field `exchange` from a parsed draft file and from its electorates. Returns the remaining draft
 * and the removed settings.
 */
export function splitExchange(json: unknown): Result<DividedFile, FieldRefusal> {
  return catchRejection(() => {
    if (!isObject(json) || !('exchange' in json)) return { draft: json }
    const { exchange: written, ...draft } = json
    const read =
      ELECTION.shape.exchange.unwrap().safeParse(written).data ??
      rejectDraft(
        '"exchange" is true, or has any of opensAt, closesAt, voters (their number), weights (such as {1: ' +
          '240, 5: 30}: the weight, and how many have it) and reserve (false, or its opensAt and closesAt)',
      )
    if (!read) return { draft }
    const exchange = read === true ? {} : read
    if (!Array.isArray(draft.electorates)) return { draft, exchange }
    const parts = draft.electorates.map((electorate) => splitElectorate(electorate, exchange))
    return {
      draft: { ...draft, electorates: parts.map((part) => part.draft) },
      exchange,
      ofElectorates: parts.map((part) => part.exchange),
    }
  })
}

/**
 * Removes the `exchange` field from an electorate, and returns the electorate's exchange settings. An
 * electorate may override the poll's `voters` and `weights`, but not its times.
 */
function splitElectorate(
  electorate: unknown,
  { voters, weights, ...times }: ExchangeFields,
): Required<Pick<DividedFile, 'draft' | 'exchange'>> {
  const common = { ...times, voters, weights }
  if (!isObject(electorate) || !('exchange' in electorate)) return { draft: electorate, exchange: common }

  const { exchange, ...draft } = electorate
  const sizes = EXCHANGE_SIZE.safeParse(exchange)
  const quotedName = JSON.stringify('name' in draft ? draft.name : '')
  return sizes.success
    ? { draft, exchange: { ...times, ...sizes.data } }
    : rejectDraft(
        `"exchange" of electorate ${quotedName} has voters (their number) or weights (such as {1: ` +
          '240, 5: 30}); times and reserve are the same for all electorates',
      )
}
