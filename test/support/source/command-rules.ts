/** Checks that the tag `shell` builds each printed command that has a value, and lists a source's strings. */
import { type Node, parseSync, Visitor } from 'oxc-parser'
import type { SourceFile } from './source-files.ts'
import { lineAt } from './source-text.ts'

/** Other programs whose commands psephos prints. */
const PROGRAMS = 'belenios-tool (?:setup|election|archive)|chmod|chown|journalctl|kill|runuser|systemctl'
/** The words of a command up to a value. Punctuation before a blank, a bracket or markup ends a command. */
const WORDS = String.raw`(?:(?![.,;:] |\\[n\x60])[^)<\n])*`
/** Options that take a path or a name, which advice also prints without their command. */
const OPTIONS = '--(?:backup|genesis|home|in-place-of|into|key|lot|out|passphrase-file|peer|voters|withdraw)'

/** Returns one line for each value that a template without the tag puts into one of these commands. */
export function unquotedValues(files: readonly SourceFile[], commands: readonly string[]): readonly string[] {
  const start = `\\b(?:psephos (?:${commands.join('|')})|${PROGRAMS}) `
  const beforeValue = new RegExp(`(?:${start}${WORDS}|(?:^ *|: )psephos |${OPTIONS}[ =]["']?)$`)
  return files.flatMap((file) =>
    untaggedTexts(file)
      .filter(({ text }) => beforeValue.test(text))
      .map(({ end }) => `${file.path}:${lineAt(file.text, end)}: build this command with the tag shell`),
  )
}

/** Returns the text before each value of the templates that lack the tag. */
function untaggedTexts({ code, text }: SourceFile): readonly { text: string; end: number }[] {
  const found = []
  const open: ('shell' | 'template' | 'brace')[] = []
  let from = 0
  for (const { 0: mark, index } of code.matchAll(/(?:\bshell)?`|\$?\{|\}/g)) {
    const inner = open.at(-1) ?? 'brace'
    if (mark.endsWith('{')) {
      if (inner === 'template') found.push({ text: text.slice(from, index), end: index })
      open.push('brace')
    } else if (mark === '}' || inner !== 'brace') open.pop()
    else open.push(mark === '`' ? 'template' : 'shell')
    from = index + mark.length
  }
  return found
}

/** Stands for a value that only the running program knows. */
const VALUE = '\0'

/** Returns the strings of a source text, with their parts joined. A choice between parts gives each of them. */
export function listStrings(source: string): readonly string[] {
  const strings: string[] = []
  const add = (node: Node): void => void strings.push(...evaluate(node))
  new Visitor({ Literal: add, TemplateLiteral: add, BinaryExpression: add }).visit(
    parseSync('a.ts', source).program,
  )
  return [...new Set(strings)]
}

function evaluate(node: Node | null): readonly string[] {
  const join = (parts: readonly (readonly string[])[], between = ''): readonly string[] =>
    parts.reduce((heads, tails) => heads.flatMap((head) => tails.map((tail) => head + between + tail)))

  switch (node?.type) {
    case 'Literal':
      return [typeof node.value === 'string' ? node.value : VALUE]
    case 'TemplateLiteral':
      return join(
        node.quasis.flatMap(({ value, tail }, i) => [
          [value.cooked ?? ''],
          tail ? [''] : evaluate(node.expressions[i]!),
        ]),
      )
    case 'TaggedTemplateExpression':
      return evaluate(node.quasi)
    case 'BinaryExpression':
      return node.operator === '+' ? join([evaluate(node.left), evaluate(node.right)]) : [VALUE]
    case 'ConditionalExpression':
      return [...evaluate(node.consequent), ...evaluate(node.alternate)]
    case 'ArrayExpression':
      return node.elements.length === 0 ? [''] : join(node.elements.map(evaluate), ' ')
    default:
      return [VALUE]
  }
}
