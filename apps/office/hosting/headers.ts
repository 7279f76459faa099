/**
 * Compares the headers of a server's response with the headers that the pages need. The server's headers are
 * allowed to be stricter, or formatted differently.
 */
import { indexBy } from '../../../core/base/collections.ts'

/** A header that is missing, weaker than it must be, or not allowed. */
export interface HeaderError {
  readonly name: string
  /** Undefined for a header that must not be there. */
  readonly expected?: string
  /** Undefined for a header that is missing. */
  readonly found?: string
}

type Comparison = (expected: string, found: string) => boolean

/** Headers that change a page's behaviour, and that a server must therefore not send. */
const UNWANTED: readonly (readonly [name: string, value: RegExp])[] = [
  ['set-cookie', /./],
  ['refresh', /./],
  ['link', /stylesheet/i],
]

/** Directives that a server is allowed to add, because they only make a content security policy stricter. */
const STRICTER: readonly string[] = ['upgrade-insecure-requests', 'block-all-mixed-content']
/** Matches the content types for JavaScript, which browsers treat alike. */
const SCRIPT = /^(?:text|application)\/(?:x-)?javascript$/

const COMPARISONS: Readonly<Record<string, Comparison>> = {
  // Browsers enforce every content security policy that they get, so one correct policy is enough.
  'content-security-policy': (expected, found) =>
    found.split(',').some((policy) => normalisePolicy(policy) === normalisePolicy(expected)),
  'permissions-policy': (expected, found) => {
    // If a permission appears twice, browsers use its last value.
    const values = indexBy(splitList(found), (item) => item.split('=')[0])
    return splitList(expected).every((item) => values.get(item.split('=')[0]) === item)
  },
  'strict-transport-security': (expected, found) => maxAgeOf(found) >= maxAgeOf(expected),
  'cache-control': (expected, found) =>
    expected.includes('immutable')
      ? maxAgeOf(found) > 0
      : /\bno-(?:cache|store)\b/i.test(found) || maxAgeOf(found) === 0,
  'content-type': (expected, found) => {
    const [type = ''] = splitType(expected)
    const [foundType = '', charset = 'charset=utf-8'] = splitType(found)
    const isSame = type === foundType || (SCRIPT.test(type) && SCRIPT.test(foundType))
    return isSame && charset === 'charset=utf-8'
  },
}

/** Returns what is wrong with the headers of an answer. */
export function findHeaderErrors(
  expected: Readonly<Record<string, string>>,
  found: Pick<Headers, 'get'>,
): readonly HeaderError[] {
  const faults = Object.entries(expected).flatMap(([name, value]): readonly HeaderError[] => {
    const present = found.get(name)
    if (present === null) return [{ name, expected: value }]
    const isEnough = COMPARISONS[name] ?? ((a, b) => a.toLowerCase() === b.trim().toLowerCase())
    return isEnough(value, present) ? [] : [{ name, expected: value, found: present }]
  })
  const unwanted = UNWANTED.flatMap(([name, value]): readonly HeaderError[] => {
    const present = found.get(name)
    return present !== null && value.test(present) ? [{ name, found: present }] : []
  })
  return [...faults, ...unwanted]
}

/** Normalises a policy by sorting its directives and their values. */
function normalisePolicy(policy: string): string {
  return policy
    .split(';')
    .map((directive) => {
      const [name = '', ...values] = directive.trim().split(/\s+/)
      return [name.toLowerCase(), ...values.sort()].join(' ')
    })
    .filter((directive) => directive !== '' && !STRICTER.includes(directive))
    .sort()
    .join(';')
}

function splitList(value: string): readonly string[] {
  return value.split(',').map((item) => item.replace(/\s/g, '').toLowerCase())
}

/** Returns the seconds of `max-age`; -1 if it is missing. */
function maxAgeOf(value: string): number {
  return Number(/\bmax-age\s*=\s*"?(\d+)/i.exec(value)?.[1] ?? -1)
}

function splitType(type: string): readonly string[] {
  return type.split(';').map((part) => part.replace(/[\s"]/g, '').toLowerCase())
}
