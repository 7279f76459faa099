/**
 * Generates `library.md`: the declarations behind each entry of `exports` in package.json, without bodies.
 */
import type { Node } from 'typescript/ast'
import * as is from 'typescript/ast/is'
import { type Checker, type Symbol as Name, SymbolFlags } from 'typescript/sync'
import manifest from '../../package.json' with { type: 'json' }
import type { TypeCompiler } from './compiler.ts'
import { code, fenced, linkTo, page, paragraph } from './markdown.ts'

export function libraryPage(compiler: TypeCompiler): string {
  // The widget is a script without exports.
  const { './widget': _, ...typed } = manifest.exports
  const entries = Object.entries(typed).map(([entry, { types }]) => ({
    title: entry.replace('.', manifest.name),
    names: compiler
      .exportsOf(types.replace(/^.*?\/types\/(.*)\.d\.ts$/, '$1.ts'))
      .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)),
  }))
  const { checker } = compiler
  const current = entries.flatMap(({ names }) => names)
  const shown = new Set(current.flatMap((one) => declarationsOf(checker, one)))
  const textOf = (name: Name): string =>
    declarationsOf(checker, name)
      .flatMap((node) => withParts(checker, node, shown))
      .join('\n\n')
  return page(
    'The library',
    paragraph(`Each name that the package exports has a heading here, with its declaration and comments.
      A type without a heading follows the first declaration that uses it.`),
    entries.map(({ title }) => `- ${linkTo(title, code(title))}`).join('\n'),
    entries.flatMap(({ title, names }) => [
      `## ${title}`,
      ...names.flatMap((one) => [`### ${one.name}`, fenced('ts', textOf(one))]),
    ]),
  )
}

function sortKey({ name }: Name): string {
  return `${name.toLowerCase()} ${name}`
}

/** Returns the declarations of a name. A type that only renames another is replaced by that one. */
function declarationsOf(checker: Checker, name: Name): readonly Node[] {
  const { declarations } = name.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(name) : name
  return declarations.flatMap((handle) => {
    const node = handle.resolve()!
    if (!is.isTypeAliasDeclaration(node) || !is.isTypeReferenceNode(node.type)) return node
    const other = checker.getSymbolAtLocation(node.type.typeName)
    return other?.name === name.name ? declarationsOf(checker, other) : node
  })
}

/** Writes a declaration, followed by the types that it names and that are not yet `shown`. */
function withParts(checker: Checker, node: Node, shown: Set<Node>): readonly string[] {
  const texts = [signatureOf(node).replace(/^export /m, '')]
  const visit = (part: Node): void => {
    if (is.isBlock(part) || is.isObjectLiteralExpression(part) || isPrivate(part)) return
    const named = is.isTypeReferenceNode(part)
      ? part.typeName
      : is.isExpressionWithTypeArguments(part) && part.expression
    const symbol = named && checker.getSymbolAtLocation(named)
    for (const other of symbol && !isForeign(symbol) ? declarationsOf(checker, symbol) : []) {
      const isType = is.isInterfaceDeclaration(other) || is.isTypeAliasDeclaration(other)
      if (!isType || shown.has(other) || other.getSourceFile().isDeclarationFile) continue
      shown.add(other)
      texts.push(...withParts(checker, other, shown))
    }
    part.forEachChild(visit)
  }
  node.forEachChild(visit)
  return texts
}

function isForeign({ declarations }: Name): boolean {
  return declarations.some(({ path }) => path.endsWith('.d.ts'))
}

function isPrivate(node: Node): boolean {
  return is.isClassDeclaration(node.parent) && /^(?:\w+ )*(?:\*?#|private )/.test(node.getText())
}

/** Returns a declaration with its comment, without bodies, private members and the values of typed names. */
function signatureOf(node: Node): string {
  const source = node.getSourceFile()
  const whole = is.isVariableDeclaration(node) ? node.parent.parent : node
  const comment = whole.jsDoc?.at(-1)
  const start = comment === undefined ? whole.getStart() : source.text.lastIndexOf('/**', comment.end - 3)
  const upTo = (end: number): string => source.text.slice(start, end).trimEnd()
  if (is.isClassDeclaration(node)) {
    const members = [...node.members].filter((one) => !isPrivate(one))
    return [upTo(node.members.pos), ...members.map((one) => `  ${signatureOf(one)}`), '}'].join('\n')
  }
  const { body, type, initializer } = node as Partial<Record<'body' | 'type' | 'initializer', Node>>
  return upTo(body?.pos ?? (initializer && type?.end) ?? node.end)
}
