/**
 * What a program can rely on in an answer of a command or a route: fields of JSON, columns of CSV, and
 * metrics.
 */
import { isThere } from './json-fields.ts'

/** Fields that depend on the moment, and keys that are data. */
const PASSING =
  /(?:^|\.)(?:consensus|lastHeight|lastHeard|standsAt|waiting|rounds|advice|ceremony\.deadline|peers\[\]|checks\[\]\.value)(?:$|[.[])|[ :/]|\w{22}|(?:^|\.)\d/

/** Returns the parts of an answer, which is an object for JSON and a text otherwise. */
export function partsOf(answer: unknown): readonly string[] {
  if (typeof answer !== 'string') return pathsOf(answer, '').filter((path) => !PASSING.test(path))
  if (answer.startsWith('# HELP')) return metricsOf(answer)
  const [heading = ''] = answer.split(/\r?\n/)
  return /^[\w ]+(?:,[\w ]+)+$/.test(heading) ? heading.split(',').map((name, i) => `${i + 1} ${name}`) : []
}

/** Returns those of the parts that an answer lacks. */
export function missingParts(parts: readonly string[], answer: unknown): readonly string[] {
  if (typeof answer !== 'string') return parts.filter((path) => !isThere(answer, path.split('.')))
  const present = partsOf(answer)
  return parts.filter((part) => !present.includes(part))
}

/** Of a list, the paths that all its items have. */
function pathsOf(value: unknown, path: string): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) {
    const [first = [], ...others] = value.map((item) =>
      Array.isArray(item) ? [] : pathsOf(item, `${path}[]`),
    )
    return first.filter((one) => others.every((paths) => paths.includes(one)))
  }
  return Object.entries(value).flatMap(([name, inner]) => {
    const own = path === '' ? name : `${path}.${name}`
    return [own, ...pathsOf(inner, own)]
  })
}

/**
 * `name kind` for each metric of psephos, and `name{label}` for the labels of gauges, which need no event.
 */
function metricsOf(text: string): readonly string[] {
  const types = [...text.matchAll(/^# TYPE (psephos_.*)$/gm)].map(([, type = '']) => type)
  const labels = [...text.matchAll(/^(\w+)\{(.*)\}/gm)]
    .filter(([, name]) => types.includes(`${name} gauge`))
    .flatMap(([, name, all = '']) => [...all.matchAll(/(\w+)="/g)].map(([, label]) => `${name}{${label}}`))
  return [...new Set([...types, ...labels])]
}
