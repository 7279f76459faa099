/** Finds texts and amounts that YAML cuts short, because they have a sign such as # and no quotation marks. */
import { type Document, isNode, isPair, isScalar, type Node, type Scalar, visit, type YAMLSeq } from 'yaml'

export interface CutText {
  /** The place of the text in the file. */
  readonly offset: number
  readonly reason: string
  /** Whether the author may well have meant what YAML reads. */
  readonly isPlausible: boolean
}

/** The fields whose texts voters read. */
const TEXTS =
  /^(?:name|description|question|answers|grades|lists|electorates|administrator|credentialAuthority)$/

const QUOTE = 'put the whole text in quotation marks'

/** Returns the places at which a comment, a comma, a tag or an anchor may have taken a part of a text. */
export function cutsIn(document: Document, yaml: string): readonly CutText[] {
  const cuts: CutText[] = []
  const fieldsOf = (path: readonly unknown[]): readonly string[] =>
    path.filter(isPair).map(({ key }) => String(key))
  const isText = (path: readonly unknown[]): boolean => {
    const fields = fieldsOf(path)
    return TEXTS.test(fields.at(-1) ?? '') || fields.includes('lists') || fields[0] === 'translations'
  }
  visit(document, {
    Scalar(key, node, path) {
      if (key !== 'key' && isText(path)) cuts.push(...cutsOfText(node, yaml))
    },
    Seq(_, node, path) {
      if (!node.flow) return
      const commas = commasIn(node)
      const found = isText(path) ? cutsOfList(commas) : cutsOfAmounts(commas, fieldsOf(path).at(-1))
      for (const cut of found) cuts.push(cut)
    },
    Map(_, { flow, items }) {
      for (const { key, value } of items)
        if (flow && value === null && isPlain(key))
          cuts.push(cutAt(key, `"${key.source}" is no field; if a comma has cut it off a text, ${QUOTE}`))
    },
  })
  return cuts
}

function cutsOfText(node: Scalar, yaml: string): readonly CutText[] {
  if (!isPlain(node)) return []
  const { anchor, tag, source } = node
  const mark = anchor === undefined ? tag : `&${anchor}`
  if (/^[&!]/.test(mark ?? '')) return [cutAt(node, `YAML drops "${mark}" before "${source}"; ${QUOTE}`)]
  if (/^\p{Nd}/u.test(node.commentBefore ?? ''))
    return [cutAt(node, `YAML drops "#${node.commentBefore}" before "${source}"; ${QUOTE}`, true)]
  const comment = node.comment?.split('\n')[0]
  if (comment === undefined) return []
  const end = node.range![1]
  // A comment on a line of its own, or after a wide gap, is most likely meant as one, but "#4" is not.
  const isApart = !/^\p{Nd}/u.test(comment) && /[\n\t]| {2}/.test(yaml.slice(end, yaml.indexOf('#', end)))
  const reason =
    `"#${comment}" is a comment, so voters would read only "${source}"; ` +
    `${QUOTE}, and leave a real comment outside them`
  return [cutAt(node, reason, isApart || /^\s*[^\s\p{Nd}]/u.test(comment))]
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

/** Finds a separator of thousands in costs or votes, as in [1,500, 300]. */
function cutsOfAmounts(commas: readonly Comma[], field: string | undefined): readonly CutText[] {
  if ((field !== 'costs' && field !== 'result') || commas.every(({ isTight }) => isTight)) return []
  return commas
    .filter(({ a, b, isTight }) => isTight && /^[1-9]\d{0,2},\d{3}$/.test(`${a},${b}`))
    .map(({ one, a, b }) => {
      const reason = `${a},${b} is read as two numbers; write ${a}${b} with digits only, or add a space`
      return cutAt(one, reason, field === 'result')
    })
}

function cutsOfList(commas: readonly Comma[]): readonly CutText[] {
  const isCompact = commas.every(({ isTight }) => isTight)
  // Lists such as [1,2,3] and [100,200,300] are clear, but [1,200,2,500] is not.
  const isOfNumbers = commas.every(
    ({ a, b, isTight }) =>
      isTight && /^\d+,(?!0\d)\d+$/.test(`${a},${b}`) && !(a.length < 3 && b.length === 3),
  )
  return commas.flatMap(({ one, a, b, isTight }) => {
    const reason = `a comma makes two entries of "${a}" and "${b}"; put each entry in quotation marks`
    if (isTight && !isOfNumbers && /\p{Nd},[\p{Nd}-]/u.test(`${a},${b}`))
      return [cutAt(one, reason, isCompact && !b.startsWith('000'))]
    const isDate = /\p{L}\.? \d\d?(?:st|nd|rd|th)?$/u.test(a) && /^\d{4}\b/.test(b)
    return isDate || (/^\p{Lu}/u.test(a) && /^\p{Ll}/u.test(b)) ? [cutAt(one, reason, true)] : []
  })
}

function isPlain(node: unknown): node is Scalar & { readonly type: 'PLAIN' } {
  return isScalar(node) && node.type === 'PLAIN'
}

function cutAt({ range }: Node, reason: string, isPlausible = false): CutText {
  return { offset: range?.[0] ?? 0, reason, isPlausible }
}
