/**
 * Reads the `exchange` field of a draft file. This field says whether voters exchange their tickets for
 * credentials before the election, which hides who votes. In a poll, each electorate has its own exchanges,
 * and the file can give the number of voters for each electorate.
 */
import type * as z from 'zod'
import { type CodedError, isObject, ok, type Result, refuse } from '../../../../core/base/index.ts'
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
  if (!isObject(json) || !('exchange' in json)) return ok({ draft: json })

  const { exchange: written, ...draft } = json
  const read = ELECTION.shape.exchange.unwrap().safeParse(written)
  if (!read.success)
    return refuse(
      'draft-invalid',
      '"exchange" is true, or has any of opensAt, closesAt, voters (their number), weights (such as {1: ' +
        '240, 5: 30}: the weight, and how many have it) and reserve (false, or its opensAt and closesAt)',
    )

  if (read.data === false) return ok({ draft })
  const exchange = read.data === true ? {} : read.data
  if (!('electorates' in draft) || !Array.isArray(draft.electorates)) return ok({ draft, exchange })

  const electorates: unknown[] = []
  const ofElectorates: ExchangeFields[] = []
  for (const electorate of draft.electorates as readonly unknown[]) {
    const divided = splitElectorate(electorate, exchange)
    if (!divided.ok) return divided
    electorates.push(divided.value.draft)
    ofElectorates.push(divided.value.exchange)
  }
  return ok({ draft: { ...draft, electorates }, exchange, ofElectorates })
}

/**
 * Removes the `exchange` field from an electorate, and returns the electorate's exchange settings. An
 * electorate may override the poll's `voters` and `weights`, but not its times.
 */
function splitElectorate(
  electorate: unknown,
  { voters, weights, ...times }: ExchangeFields,
): Result<Required<Pick<DividedFile, 'draft' | 'exchange'>>, FieldRefusal> {
  const common = { ...times, voters, weights }
  if (!isObject(electorate) || !('exchange' in electorate)) return ok({ draft: electorate, exchange: common })

  const { exchange, ...draft } = electorate
  const sizes = EXCHANGE_SIZE.safeParse(exchange)
  const quotedName = JSON.stringify('name' in draft ? draft.name : '')
  return sizes.success
    ? ok({ draft, exchange: { ...times, ...sizes.data } })
    : refuse(
        'draft-invalid',
        `"exchange" of electorate ${quotedName} has voters (their number) or weights (such as {1: ` +
          '240, 5: 30}); times and reserve are the same for all electorates',
      )
}
