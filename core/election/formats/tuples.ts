/** Defines the shape of a tuple: a JSON array in which each position has its own shape. */
import { type JsonCursor, noteError, type Shape, scanPart, shapeOf, skip } from './json.ts'

/** Builds the shape of an array with one value of each shape, in order. */
export function tupleShape<T extends readonly unknown[]>(
  shapes: {
    readonly [K in keyof T]: Shape<T[K]>
  },
): Shape<T> {
  const elements: readonly Shape<unknown>[] = shapes
  const expected = `an array of ${elements.length} elements`

  const scan = (cursor: JsonCursor): T | undefined => {
    if (!skip(cursor, '[')) return noteError(cursor, expected)
    const values: unknown[] = []
    for (const [index, shape] of elements.entries()) {
      if (index > 0 && !skip(cursor, ',')) return noteError(cursor, expected)
      const value = scanPart(shape, cursor, index)
      if (value === undefined) return undefined
      values.push(value)
    }
    return skip(cursor, ']') ? (values as readonly unknown[] as T) : noteError(cursor, expected)
  }

  return shapeOf({
    scan,
    write: (values) => `[${values.map((value, i) => elements[i]!.write(value)).join(',')}]`,
  })
}
