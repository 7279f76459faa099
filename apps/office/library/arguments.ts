/** Checks the arguments of programs. Plain JavaScript has no types, so a misspelt option would do nothing. */
import * as z from 'zod'
import { usageError } from '../error.ts'

/** Returns a copy of an argument. Fails with `usage` unless it fits the schema. */
export function checked<T>(name: string, schema: z.ZodType<T>, value: unknown): T {
  const read = schema.safeParse(value)
  if (read.success) return read.data
  const { path, message } = read.error.issues[0]!
  throw usageError(`correct ${z.core.toDotPath([name, ...path])}: ${message}`)
}
