/**
 * Finds the branches of a script, and says which of them V8 has counted. A branch is a function's or a loop's body,
 * an arm of `if`, `?:` or `switch`, the right side of `&&`, `||` or `??`, a `catch`, or the statement after an `if`
 * without `else`. Its name is its source file, its top-level declaration and its number there. So a module and its
 * copies in bundles have the same names, and no source map is needed.
 */
import type { Profiler } from 'node:inspector'
import { type Node, type Program, parseSync, Visitor } from 'oxc-parser'

export interface Branch {
  readonly name: string
  readonly offset: number
}

/** Returns the branches in the order of the text. In a bundle, esbuild's comments say where each file begins. */
export function findBranches(path: string, text: string): readonly Branch[] {
  const { program } = parseSync('script.ts', text)
  const offsets = findOffsets(program)
  const files = path.startsWith('dist/') ? [...text.matchAll(/^\/\/ (\S+\.[cm]?[jt]s)$/gm)] : []
  const numbers = new Map<string, number>()
  const branches: Branch[] = []

  for (const statement of program.body) {
    const file = files.findLast(({ index }) => index < statement.start)?.[1] ?? path
    // A bundle tells namesakes apart by a number.
    const declared = /^(?:export )?(?:async )?(?:function\*?|class|const|let|var) ([\w$]+?)\d*\b/
    const owner = `${file} ${declared.exec(text.slice(statement.start, statement.start + 200))?.[1] ?? ''}`
    while ((offsets[branches.length] ?? Infinity) < statement.end) {
      const number = (numbers.get(owner) ?? 0) + 1
      numbers.set(owner, number)
      branches.push({ name: `${owner} ${number}`, offset: offsets[branches.length]! })
    }
  }
  return branches
}

function findOffsets(program: Program): readonly number[] {
  const offsets = new Set<number>()
  const add = (...nodes: readonly (Node | null | undefined)[]): void => {
    for (const node of nodes) if (node) offsets.add(node.start)
  }
  const addBody = ({ body }: { readonly body: Node | null }): void => add(body)
  new Visitor({
    FunctionDeclaration: addBody,
    FunctionExpression: addBody,
    ArrowFunctionExpression: addBody,
    ForStatement: addBody,
    ForOfStatement: addBody,
    ForInStatement: addBody,
    WhileStatement: addBody,
    CatchClause: addBody,
    IfStatement: ({ consequent, alternate }) => add(consequent, alternate),
    ConditionalExpression: ({ consequent, alternate }) => add(consequent, alternate),
    LogicalExpression: ({ right }) => add(right),
    SwitchCase: ({ consequent }) => add(consequent[0]),
    BlockStatement({ body }) {
      for (const [i, statement] of body.entries())
        if (statement.type === 'IfStatement' && statement.alternate === null) add(body[i + 1])
    },
  }).visit(program)
  return [...offsets].sort((a, b) => a - b)
}

/** Returns the branches that have run. V8 lists a range before the ranges inside it. */
export function selectCovered(
  branches: readonly Branch[],
  functions: readonly Profiler.FunctionCoverage[],
): readonly Branch[] {
  const firstFrom = (offset: number): number => {
    let [low, high] = [0, branches.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (branches[middle]!.offset < offset) low = middle + 1
      else high = middle
    }
    return low
  }
  const hasRun = new Uint8Array(branches.length)
  for (const { ranges } of functions)
    for (const { startOffset, endOffset, count } of ranges)
      hasRun.fill(Math.sign(count), firstFrom(startOffset), firstFrom(endOffset))
  return branches.filter((_, i) => hasRun[i] === 1)
}
