/**
 * Finds the texts and amounts that YAML cuts, joins or splits, because they have no quotation marks. It checks
 * every value, whatever its field.
 */
import {
  type Document,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Node,
  type Scalar,
  visit,
  type YAMLSeq,
} from 'yaml'

export interface YamlSlip {
  /** The place of the text in the file. */
  readonly offset: number
  readonly reason: string
  /** Whether the author may well have meant what YAML reads. */
  readonly isPlausible: boolean
}

/** The fields of a kind of file that need their own treatment. */
export interface YamlFields {
  /** The field whose content stays as it is, even with empty values. */
  readonly verbatim?: string
  /** The fields whose lists have numbers, each with whether [1,500, 300] may well mean three numbers. */
  readonly amounts?: ReadonlyMap<string, boolean>
  /** Whether the value under these nested fields is free text. In any other value, each slip is plausible. */
  readonly isFreeText?: (fields: readonly string[]) => boolean
}

const QUOTE = 'put the whole text in quotation marks'

/** Returns the places at which a comment, a comma, a line break, a tag or an anchor may have changed a value. */
export function findSlips(
  document: Document,
  yaml: string,
  { verbatim, amounts, isFreeText }: YamlFields,
): readonly YamlSlip[] {
  const found: (readonly YamlSlip[])[] = []
  const rate = (slips: readonly YamlSlip[], path: readonly unknown[]): readonly YamlSlip[] =>
    slips.length === 0 || isFreeText?.(path.filter(isPair).map(({ key }) => String(key)))
      ? slips
      : slips.map((slip) => ({ ...slip, isPlausible: true }))

  visit(document, {
    Pair: (_, { key }) => (String(key) === verbatim ? visit.SKIP : undefined),
    Scalar(key, node, path) {
      if (key !== 'key' && isPlain(node))
        found.push(rate(findCuts(node, yaml), path), findJoins(node, yaml, isSeq(path.at(-1))))
    },
    Seq(_, node, path) {
      if (!node.flow) return
      const commas = commasIn(node)
      const field = path.filter(isPair).find(({ key }) => amounts?.has(String(key)))
      const hasNumbers = node.items.every((item) => !isPlain(item) || !/\p{L}/u.test(item.source ?? ''))
      found.push(
        field && hasNumbers
          ? findSplitAmounts(commas, amounts!.get(String(field.key))!)
          : rate(findSplits(commas), path),
      )
    },
    Map(_, { flow, items }) {
      for (const { key, value } of items)
        if (flow && value === null && isPlain(key))
          found.push([slipAt(key, `"${key.source}" is no field; if a comma has cut it off a text, ${QUOTE}`)])
    },
  })
  return found.flat()
}

/** Whether a value can be the beginning of a text, unlike a number, a time, a keyword, a path or an address. */
function mayBeText(source: string): boolean {
  return source === '' || (/\p{L}/u.test(source) && !/^(?:[a-z-]+|\S*[\d/.@:]\S*[^\s.:]|\S*\d)$/.test(source))
}

function findCuts(node: Scalar, yaml: string): readonly YamlSlip[] {
  const { anchor, tag, source = '' } = node
  const mark = anchor === undefined ? tag : `&${anchor}`
  if (/^[&!]/.test(mark ?? '')) return [slipAt(node, `YAML drops "${mark}" before "${source}"; ${QUOTE}`)]
  if (source !== '' && /^\p{Nd}/u.test(node.commentBefore ?? ''))
    return [slipAt(node, `YAML drops "#${node.commentBefore}" before "${source}"; ${QUOTE}`, true)]
  const comment = node.comment?.split('\n')[0]
  if (comment === undefined) return []

  // Few people begin a real comment with "#4", but texts such as "Motion #4" are common.
  const isNumber = /^\p{Nd}/u.test(comment)
  const end = node.range![1]
  const gap = yaml.slice(end, yaml.indexOf('#', end))
  const isAligned = /^(?:\t| {2})[ \t]*$/.test(gap) && comment.startsWith(' ')
  if (!isNumber && (isAligned || !mayBeText(source))) return []
  // The comments below a field without a value are about the next field.
  if (source === '' && gap.includes('\n')) return []

  // No time or share has a # in it.
  const isCut = isNumber && mayBeText(source) && !/\d:\d\d|^(?:at least|more than) /i.test(source)
  const reason =
    `"#${comment}" is a comment, so psephos reads only "${source}"; ` +
    `${QUOTE}, and leave a real comment outside them`
  return [slipAt(node, reason, !isCut)]
}

/** Finds a line that YAML adds to the text before it, although it looks like an entry of a list. */
function findJoins(node: Scalar, yaml: string, isEntry: boolean): readonly YamlSlip[] {
  const written = yaml.slice(node.range![0], node.range![1])
  if (!(isEntry ? /\n/ : /\n\s*- /).test(written)) return []
  const reason = `YAML joins several lines to "${node.source}"; correct the blanks and commas, or ${QUOTE}`
  return [slipAt(node, reason, true)]
}

/** A comma in a list, after the entry `one`. Its neighbours `a` and `b` are empty unless they are plain. */
interface Comma {
  readonly one: Node
  readonly a: string
  readonly b: string
  /** Whether it has no space beside it. */
  readonly isTight: boolean
}

function commasIn({ items }: YAMLSeq): readonly Comma[] {
  const textOf = (node: Node): string => (isPlain(node) ? (node.source ?? '') : '')
  return items.flatMap((next, i) => {
    const one = items[i - 1]
    if (!isNode(one) || !isNode(next)) return []
    return [{ one, a: textOf(one), b: textOf(next), isTight: next.range![0] === one.range![1] + 1 }]
  })
}

/** Finds a separator of thousands, as in [1,500, 300]. */
function findSplitAmounts(commas: readonly Comma[], isPlausible: boolean): readonly YamlSlip[] {
  if (commas.every(({ isTight }) => isTight)) return []
  return commas
    .filter(({ a, b, isTight }) => isTight && /^[1-9]\d{0,2},\d{3}$/.test(`${a},${b}`))
    .map(({ one, a, b }) => {
      const reason = `${a},${b} is read as two numbers; write ${a}${b} with digits only, or add a space`
      return slipAt(one, reason, isPlausible)
    })
}

function findSplits(commas: readonly Comma[]): readonly YamlSlip[] {
  const isCompact = commas.every(({ isTight }) => isTight)
  // Lists such as [1,2,3] and [100,200,300] are clear, but [1,200,2,500] is not.
  const isOfNumbers = commas.every(
    ({ a, b, isTight }) =>
      isTight && /^\d+,(?!0\d)\d+$/.test(`${a},${b}`) && !(a.length < 3 && b.length === 3),
  )
  return commas.flatMap(({ one, a, b, isTight }) => {
    const reason = `a comma makes two entries of "${a}" and "${b}"; put each entry in quotation marks`
    if (isTight && !isOfNumbers && /\p{Nd},[\p{Nd}-]/u.test(`${a},${b}`))
      return [slipAt(one, reason, isCompact && !b.startsWith('000'))]
    const isDate = /\p{L}\.? \d\d?(?:st|nd|rd|th)?$/u.test(a) && /^\d{4}\b/.test(b)
    return isDate || isUnclosed(a) || (/^\p{Lu}/u.test(a) && /^\p{Ll}/u.test(b))
      ? [slipAt(one, reason, true)]
      : []
  })
}

/** Whether a text ends within a bracket, or within curly quotation marks, which YAML takes for letters. */
function isUnclosed(text: string): boolean {
  const marks = text.match(/[“”„‟«»]/g) ?? []
  return (marks.length % 2 === 1 && !/[“”„‟«»]$/.test(text)) || /[(（「][^)）」]*$|^[‘‚][^‘’]*$/.test(text)
}

function isPlain(node: unknown): node is Scalar & { readonly type: 'PLAIN' } {
  return isScalar(node) && node.type === 'PLAIN'
}

function slipAt({ range }: Node, reason: string, isPlausible = false): YamlSlip {
  return { offset: range?.[0] ?? 0, reason, isPlausible }
}
