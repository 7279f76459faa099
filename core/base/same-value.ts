/**
 * Whether two immutable values are the same, or are plain objects or arrays with the same parts. It is quick
 * for two versions that share most parts. Byte arrays are the same only if they are one object.
 */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((part, i) => isSameValue(part, b[i]))
  if (!isPlainObject(a) || !isPlainObject(b)) return false

  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => name in b && isSameValue(a[name], b[name]))
  )
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
