/** Checks the arguments of programs. Plain JavaScript has no types, so a misspelt option would do nothing. */
import * as z from 'zod'
import { toDotPath } from 'zod/v4/core'
import { usageError } from '../base/error.ts'

export const TEXT = z.string()
export const TEXTS = z.array(TEXT)
export const OPTIONAL_TEXT = TEXT.optional()
/** Unlike {@link OPTIONAL_TEXT}, it refuses an explicit `undefined`. */
export const OMISSIBLE_TEXT = TEXT.exactOptional()
export const FLAG = z.boolean().optional()

export const REASON = z.strictObject({ reason: OPTIONAL_TEXT })
export const DISCLOSING = REASON.extend({ acceptDisclosure: FLAG })

const NO_TIME = 'give a text, a valid Date, or whole milliseconds since 1970'

/** A time, as the text that a draft file would have. */
export const TIME: z.ZodType<string> = z.union(
  [
    z.string(),
    z
      .union([z.date(), z.int().transform((ms) => new Date(ms))])
      .pipe(z.date(NO_TIME))
      .transform((date) => date.toISOString()),
  ],
  NO_TIME,
)

/** Returns a copy of an argument. Fails with `usage` unless it fits the schema. */
export function checkArgument<T>(name: string, schema: z.ZodType<T>, value: unknown): T {
  const read = schema.safeParse(value)
  if (read.success) return read.data

  // A misspelt option explains why another one is missing.
  const { issues } = read.error
  const { path, message, code } = issues.find((issue) => issue.code === 'unrecognized_keys') ?? issues[0]!
  const isOption = code === 'unrecognized_keys' && path.length === 0 && schema instanceof z.ZodObject
  const known = isOption ? `; known are ${Object.keys(schema.shape).join(', ')}` : ''
  throw usageError(`correct ${toDotPath([...name.split('.'), ...path])}: ${message}${known}`)
}

/** Fails with `usage` unless the id of an election, a poll or a series is a text. */
export function checkId(id: unknown): string {
  return checkArgument('id', TEXT, id)
}

/** Like {@link checkArgument}, for the options of a method. */
export function checkOptions<T>(schema: z.ZodType<T>, options: unknown): T {
  return checkArgument('options', schema, options)
}
