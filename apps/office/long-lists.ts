/**
 * Forms of lists in JSON that another party has written. They stop at the first wrong element. zod would
 * describe each one in about a kilobyte, so a few megabytes of wrong elements would use all memory.
 */
import * as z from 'zod'

export function listOf<T>(element: z.ZodType<T>): z.ZodType<T[]> {
  return allOf(element).pipe(z.array(element))
}

export function recordOf<T>(element: z.ZodType<T>): z.ZodType<Record<string, T>> {
  return allOf(element).pipe(z.record(z.string(), element))
}

function allOf(element: z.ZodType): z.ZodType {
  const isRight = (one: unknown): boolean => element.safeParse(one).success
  return z.custom((all) => typeof all === 'object' && all !== null && Object.values(all).every(isRight))
}
