/**
 * Selects the declarations that some entries of the library reach, statement by statement. A whole file would
 * bring the types of all that it imports, down to those of other packages and of Node.js. Relies on the
 * layout of the compiler's output, in which only a statement begins with a keyword in the first column.
 */
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

const KEYWORD = '(?:import|export|declare|interface|type) '
const STATEMENT_START = new RegExp(
  String.raw`^(?<!\*/\n(?=${KEYWORD}))(?=(?:/\*\*(?:(?!\*/)[^])*\*/\n)?${KEYWORD})`,
  'm',
)
const COMMENT = /\/\*[\s\S]*?\*\//g
const LINK = /^((?:import|export)(?: type)?) (?:\{([^}]*)\}|\*(?: as (\w+))?)(?: from '(.*)')?/
const DECLARATION = /^(?:export )?(?:declare )?(?:abstract )?(?:interface|type|class|const|function) (\w+)/
/** A text, or a name with its member. The name of a property or a parameter does not match. */
const USE = /'[^'\n]*'|(?<![\w.])(\w+)(?:\.(\w+))?(?!\w|\??:)/g

interface Statement {
  readonly text: string
  /** The text without comments. */
  readonly code: string
  /** The parts that are needed: the items of a list of names, or else `*`. */
  readonly kept: Set<string>
}

/** A name that a file imports or exports. `member` is the part of a namespace that is used. */
interface Wanted {
  readonly file: string
  readonly side: 'import' | 'export'
  readonly name: string | undefined
  readonly member: string | undefined
}

/** Returns the remaining text of each declaration file. Throws if an entry needs the types of a package. */
export function reachedDeclarations(entries: readonly string[]): ReadonlyMap<string, string> {
  const files = new Map<string, readonly Statement[]>()
  const statementsOf = (file: string): readonly Statement[] => {
    if (!files.has(file)) files.set(file, statementsIn(readFileSync(file, 'utf8')))
    return files.get(file)!
  }

  const keepDeclaration = ({ code, kept }: Statement, { file, side, name }: Wanted): boolean => {
    const declared = DECLARATION.exec(code)?.[1]
    if (declared === undefined || (name ?? declared) !== declared) return false
    if (side === 'export' && !code.startsWith('export')) return false
    if (kept.size > 0) return true

    kept.add('*')
    for (const [, used, part] of code.matchAll(USE)) if (used) keep(file, 'import', used, part)
    return true
  }
  const keepStatement = (statement: Statement, wanted: Wanted): boolean => {
    const { code, kept } = statement
    const { file, side, name, member } = wanted
    const [, verb, list, space, specifier] = LINK.exec(code) ?? []
    if (verb === undefined) return keepDeclaration(statement, wanted)
    if (!verb.startsWith(side) || (space !== undefined && space !== name)) return false

    const source = (): string => {
      if (!specifier?.startsWith('.')) throw new Error(`${file} needs ${name} from ${specifier}`)
      return resolve(dirname(file), specifier).replace(/\.[jt]s$/, '.d.ts')
    }
    if (list === undefined) return keep(source(), 'export', space ? member : name) && Boolean(kept.add('*'))

    const items = list.split(',').map((item) => item.trim())
    const named = items.filter(
      (item) => item !== '' && (name === undefined || item.split(' ').at(-1) === name),
    )
    for (const item of named) {
      kept.add(item)
      const original = item.replace(/^type /, '').split(' ')[0]
      if (specifier === undefined) keep(file, 'import', original)
      else keep(source(), 'export', original)
    }
    return named.length > 0
  }
  /** Keeps what a name means inside a file, or among its exports. Without a name, keeps all exports. */
  const keep = (file: string, side: Wanted['side'], name?: string, member?: string): boolean =>
    statementsOf(file).filter((statement) => keepStatement(statement, { file, side, name, member })).length >
    0

  for (const entry of entries) keep(entry, 'export')
  const texts = [...files].map(([file, statements]) => [file, statements.map(keptText).join('')] as const)
  return new Map(texts.filter(([, text]) => text !== '').map(([file, text]) => [file, `${text}export {};\n`]))
}

function statementsIn(file: string): readonly Statement[] {
  return file
    .split(STATEMENT_START)
    .map((text) => ({ text, code: text.replace(COMMENT, '').trim(), kept: new Set() }))
}

function keptText({ text, code, kept }: Statement): string {
  if (kept.size === 0) return ''
  return kept.has('*') ? text : `${code.replace(/\{[^}]*\}/, `{ ${[...kept].join(', ')} }`)}\n`
}
