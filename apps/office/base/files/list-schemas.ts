/**
 * Provides schemas for lists in untrusted JSON. These schemas stop at the first invalid element. zod's own
 * list schemas create about a kilobyte of error details for each invalid element, so a few megabytes of bad
 * input would use up all memory.
 */

import * as z from 'zod'
import { isObject } from '../../../../core/base/unknown.ts'

export function listOf<T>(element: z.ZodType<T>): z.ZodType<T[]> {
  return allOf(element).pipe(z.array(element))
}

export function recordOf<T>(element: z.ZodType<T>): z.ZodType<Record<string, T>> {
  return allOf(element).pipe(z.record(z.string(), element))
}

function allOf(element: z.ZodType): z.ZodType {
  const isRight = (item: unknown): boolean => element.safeParse(item).success
  return z.custom((items) => isObject(items) && Object.values(items).every(isRight))
}
