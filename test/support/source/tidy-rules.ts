/**
 * Style rules that the text of a file can show. Each rule takes files and returns complaints, one line each.
 */
import type { SourceFile } from './source-files.ts'
import { lineAt } from './source-text.ts'

/**
 * Words that this project replaces by another one. The list only has words that have no other meaning in this
 * code.
 */
export const GLOSSARY: Readonly<Record<string, string>> = {
  leader: 'proposer',
  miner: 'validator',
  replica: 'validator',
  epoch: 'height (or Unix time)',
  prevote: 'prepare',
  precommit: 'commit',
  qc: 'certificate',
  quorumcert: 'certificate',
  slash: 'evidence',
  slashing: 'evidence',
  mempool: 'pool',
  confirmed: 'finalised',
  finalized: 'finalised',
  finalize: 'finalise',
  elector: 'voter',
  teller: 'trustee',
  talliers: 'trustees',
  ctx: 'a name that says which context',
}

/** Finds leftovers: notes, debug output, silenced type errors, and tests that disable others. */
export function checkLeftovers(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => [
    ...find(file, 'comments', /\b(?:TODO|FIXME|XXX|HACK)\b/g, 'open an issue instead'),
    ...find(file, 'comments', /@ts-(?:ignore|nocheck)/g, 'mend the type instead'),
    ...find(file, 'code', /\bas\s+any\b/g, 'name the type'),
    ...find(file, 'code', /\bconsole\s*\.\s*log\b/g, 'write to a stream or the log'),
    ...find(file, 'code', /\b(?:describe|it|specify|suite|test)\s*\.\s*(?:only|skip)\b/g, 'run every test'),
    ...find(file, 'code', /\b(?:xit|xdescribe|fit|fdescribe)\s*\(/g, 'run every test'),
    ...find(file, 'code', /\bdebugger\b/g, 'remove it'),
  ])
}

/** Finds default exports, and names that say how something is made instead of what it is. */
export function checkNames(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => [
    ...find(file, 'code', /\bexport\s+default\b|\bas\s+default\b/g, 'exports have names'),
    ...find(file, 'code', /\b(?:class|interface|type)\s+I[A-Z][a-z]\w*/g, 'a port has the plain noun'),
    ...find(
      file,
      'code',
      /\b(?:class|interface|type)\s+\w+(?:Impl|Manager|Service|Helper|Utils?)\b/g,
      'name it after what it is',
    ),
    ...(/^(?:[a-z0-9]+-)*[a-z0-9]+(?:\.test)?\.ts$/.test(file.path.split('/').at(-1) ?? '')
      ? []
      : [`${file.path}: file names are in kebab-case`]),
  ])
}

/** Finds words in identifiers and comments that the glossary replaces. */
export function checkGlossary(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) =>
    (['code', 'comments'] as const).flatMap((part) =>
      [...file[part].matchAll(/[A-Za-z]+/g)].flatMap((match) =>
        wordsOf(match[0])
          .filter((word) => Object.hasOwn(GLOSSARY, word))
          .map((word) => complaint(file, match.index, `'${word}' is called ${GLOSSARY[word]} here`)),
      ),
    ),
  )
}

/**
 * Splits a name into words: `proposerOf` is `proposer` and `of`. Adjacent words also count together:
 * `preVote` is `prevote`.
 */
function wordsOf(name: string): readonly string[] {
  const words = name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])([A-Z][a-z])/g, '$1 $2')
    .toLowerCase()
    .split(' ')
  const pairs = words.slice(1).map((word, i) => `${words[i]}${word}`)
  return words.concat(pairs)
}

function find(
  file: SourceFile,
  part: 'code' | 'comments',
  pattern: RegExp,
  advice: string,
): readonly string[] {
  return [...file[part].matchAll(pattern)].map((match) =>
    complaint(file, match.index, `${match[0]}: ${advice}`),
  )
}

function complaint(file: SourceFile, position: number, what: string): string {
  return `${file.path}:${lineAt(file.text, position)}: ${what}`
}

/** Maximum length of a line in a template. The formatter cannot break such lines. */
export const MAX_TEMPLATE_COLUMNS = 110

/** An open template, interpolation or bracket. */
interface Scope {
  readonly opener: string
  readonly position: number
  /** Whether the current argument or element has a condition before the position that is being read. */
  hasCondition: boolean
}

/** Finds templates inside a condition inside a template, and lines of templates that are too long. */
export function checkTemplates(files: readonly SourceFile[]): readonly string[] {
  return files.flatMap((file) => {
    const complaints = new Set<string>()
    const lines = file.text.split('\n')
    const scopes: Scope[] = []
    for (const { 0: token, index } of file.code.matchAll(/[`()[\]{},]|&&|\|\||\?(?![.:])|\bif\b/g)) {
      const scope = scopes.at(-1)
      if (token === '`' && scope?.opener === '`') {
        scopes.pop()
        for (let line = lineAt(file.text, scope.position); line <= lineAt(file.text, index); line++)
          if (lines[line - 1]!.length > MAX_TEMPLATE_COLUMNS)
            complaints.add(`${file.path}:${line}: a line of a template is too long`)
      } else if ('`([{'.includes(token)) {
        const outer = scopes.findIndex(({ opener }) => opener === '`')
        if (token === '`' && outer !== -1 && scopes.slice(outer).some((one) => one.hasCondition))
          complaints.add(complaint(file, index, 'a template inside a condition inside a template'))
        scopes.push({ opener: token, position: index, hasCondition: false })
      } else if (')]}'.includes(token)) scopes.pop()
      else if (scope !== undefined) scope.hasCondition = token !== ','
    }
    return [...complaints]
  })
}
