/**
 * Lists the mutants of source files, with TypeScript's own parser. A mutant replaces one expression.
 *
 * Types, assertions and the detail of a refusal have no mutants: they do not decide what correct code does.
 */
import { hash } from 'node:crypto'
import { transformSync } from 'esbuild'
import * as ts from 'typescript/ast'
import { createFileSystem } from 'typescript/fs'
import { API } from 'typescript/sync'

/** The texts of files, by their paths in the checkout. */
export type SourceTexts = Readonly<Record<string, string>>

interface Change {
  readonly replacement: string
  /** Code that is false if the replacement would give the same as the original, whose result is `$value`. */
  readonly differs?: string
}

export interface Mutant extends Change {
  /** A hash of file, declaration and change. It has no position, so it survives edits elsewhere. */
  readonly id: string
  readonly file: string
  readonly line: number
  /** The name of the outermost function or constant around the expression. */
  readonly declaration: string
  readonly start: number
  readonly end: number
  readonly original: string
}

/** Reads pairs such as `a b, c d`, and maps each word to its partner. */
function partners(pairs: string): ReadonlyMap<string, string> {
  const words = pairs.split(/,? /)
  return new Map(words.map((word, i) => [word, words[i ^ 1]!]))
}

const OPPOSITES = partners('=== !==, < >=, > <=, && ||, + -, * /, ** %, += -=, << >>>, & |')
const BOUNDARIES = partners('< <=, > >=')
const METHODS = partners('some every, min max, floor ceil, startsWith endsWith')
const DROPPED_METHODS = /^(?:filter|slice|subarray|sort|toSorted|reverse|toReversed|trim)$/
const ALWAYS: Change = { replacement: 'true', differs: '!$value' }
const NEVER: Change = { replacement: 'false', differs: '$value' }

/** Returns all mutants of these files. */
export function mutantsOf(sources: SourceTexts): readonly Mutant[] {
  const files = Object.keys(sources)
  const settings = JSON.stringify({ files, compilerOptions: { noLib: true, noResolve: true, types: [] } })
  const texts = Object.entries({ ...sources, 'tsconfig.json': settings })
  const fileSystem = createFileSystem(texts.map(([file, text]) => [`/${file}`, text]))
  const api = new API()
  try {
    const { program } = api.createSnapshot({ fileSystem, openProjects: ['/tsconfig.json'] }).getProjects()[0]!
    return files.flatMap((file) => mutantsIn(file, program.getSourceFile(`/${file}`)!))
  } finally {
    api.close()
  }
}

function mutantsIn(file: string, tree: ts.SourceFile): readonly Mutant[] {
  const mutants: Mutant[] = []
  const repeats = new Map<string, number>()
  const visit = (node: ts.Node, outer: string): void => {
    if (isExempt(node)) return
    const isNamed = ts.isFunctionDeclaration(node) || ts.isVariableDeclaration(node)
    const declaration = outer || (isNamed && node.name?.getText()) || ''
    for (const change of [...byPosition(node), ...byForm(node)]) {
      const [start, end, original] = [node.getStart(), node.getEnd(), node.getText()]
      const site = [file, declaration, original, change.replacement].join('|').replace(/\s/g, '')
      repeats.set(site, (repeats.get(site) ?? 0) + 1)
      const id = hash('sha256', `${site}|${repeats.get(site)}`).slice(0, 10)
      const line = tree.getLineAndCharacterOfPosition(start).line + 1
      mutants.push({ id, file, line, declaration, start, end, original, ...change })
    }
    node.forEachChild((child) => visit(child, declaration))
  }
  tree.forEachChild((child) => visit(child, ''))
  return mutants
}

function isExempt(node: ts.Node): boolean {
  const { parent } = node
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return true
  if (ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) || ts.isLiteralTypeNode(node))
    return true
  if (ts.isPropertyAssignment(parent) && parent.name === node) return true
  if (ts.isCallExpression(node) && /^(?:assert|unreachable)$/.test(node.expression.getText())) return true
  return (
    ts.isCallExpression(parent) && parent.expression.getText() === 'refuse' && parent.arguments[1] === node
  )
}

/** Fixes the outcome of a condition, or drops a statement. */
function byPosition(node: ts.Node): readonly Change[] {
  const { parent } = node
  if (ts.isExpressionStatement(parent)) return [{ replacement: 'undefined' }]
  if (ts.isIfStatement(parent) && parent.expression === node) return [ALWAYS, NEVER]
  if (ts.isConditionalExpression(parent) && parent.condition === node) return [ALWAYS, NEVER]
  if (!ts.isBinaryExpression(parent) || parent.operatorToken === node) return []
  const operator = parent.operatorToken.getText()
  if (operator === '&&') return [parent.left === node ? ALWAYS : { ...ALWAYS, differs: '$value !== true' }]
  return operator === '||' ? [NEVER] : []
}

/** Changes an operator, a method or a literal. */
function byForm(node: ts.Node): readonly Change[] {
  if (ts.isBinaryExpression(node)) return ofOperator(node)
  const replacement = ts.isCallExpression(node) ? otherCall(node) : otherValue(node)
  return replacement === undefined ? [] : [{ replacement }]
}

function ofOperator(node: ts.BinaryExpression): readonly Change[] {
  const [left, operator, right] = [node.left.getText(), node.operatorToken.getText(), node.right.getText()]
  if (operator === '??') return [{ replacement: left }]
  const using = (other: string): string => `(${left}) ${other} (${right})`
  const [opposite, boundary] = [OPPOSITES.get(operator), BOUNDARIES.get(operator)]
  const isRepeatable = !/\+\+|--|\bawait\b/.test(node.getText())
  return [
    ...(opposite ? [{ replacement: using(opposite) }] : []),
    ...(boundary ? [{ replacement: using(boundary), ...(isRepeatable && { differs: using('==') }) }] : []),
  ]
}

function otherCall(call: ts.CallExpression): string | undefined {
  const method = call.expression
  // The switch around a mutant would cut an optional chain in two.
  if (!ts.isPropertyAccessExpression(method) || method.getText().includes('?.')) return undefined
  const [object, name] = [method.expression.getText(), method.name.getText()]
  if (DROPPED_METHODS.test(name)) return object
  const other = METHODS.get(name)
  return other && `${object}.${other}${call.getText().slice(method.getWidth())}`
}

function otherValue(node: ts.Node): string | undefined {
  if (node.kind === ts.SyntaxKind.TrueKeyword) return 'false'
  if (node.kind === ts.SyntaxKind.FalseKeyword) return 'true'
  if (ts.isNumericLiteral(node)) return `${node.getText()} + 1`
  if (ts.isBigIntLiteral(node)) return `${node.getText()} + 1n`
  if (ts.isStringLiteral(node) || ts.isTemplateExpression(node)) return "'mutated'"
  if (ts.isArrayLiteralExpression(node) && node.elements.length > 0) return '[]'
  if (ts.isPrefixUnaryExpression(node) && /^(?:!|-(?!-))/.test(node.getText())) return node.operand.getText()
  return undefined
}

/** Draws mutants with equal chances, by a hash of seed and id. Skips a mutant that does not parse. */
export function drawn(
  mutants: readonly Mutant[],
  sources: SourceTexts,
  seed: number,
  count: number,
): readonly Mutant[] {
  const byLot = new Map(mutants.map((mutant) => [hash('sha256', `${seed} ${mutant.id}`), mutant]))
  const sample: Mutant[] = []
  for (const lot of [...byLot.keys()].sort()) {
    if (sample.length === count) break
    const mutant = byLot.get(lot)!
    if (parses(withSwitches(sources, [mutant]))) sample.push(mutant)
  }
  return sample
}

function parses(sources: SourceTexts): boolean {
  try {
    compiled(sources)
    return true
  } catch {
    return false
  }
}

/** Returns the files that have these mutants, with each mutant behind a switch that `child.ts` sets. */
export function withSwitches(sources: SourceTexts, mutants: readonly Mutant[]): SourceTexts {
  const insertions = mutants
    .toSorted((one, other) => one.start - other.start || other.end - one.end)
    .flatMap(({ id, file, start, end, replacement, differs = 'true' }, rank) => [
      {
        file,
        at: start,
        rank,
        text: ` $mutation.seen('${id}', $mutation.isOn('${id}') ? (${replacement}) : (`,
      },
      { file, at: end, rank: -rank, text: `), ($value) => ${differs})` },
    ])
    .sort((one, other) => other.at - one.at || other.rank - one.rank)
  const changed: Record<string, string> = {}
  for (const { file, at, text } of insertions) {
    const before = changed[file] ?? sources[file]!
    changed[file] = before.slice(0, at) + text + before.slice(at)
  }
  return changed
}

/** Removes the types. Throws if a file does not parse. */
export function compiled(sources: SourceTexts): SourceTexts {
  const options = { loader: 'ts', tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } } } as const
  return Object.fromEntries(
    Object.entries(sources).map(([file, text]) => [file, transformSync(text, options).code]),
  )
}
