/**
 * Style rules that the text of a file can show. Each rule takes files and returns complaints, one line each.
 */
import type { SourceFile } from './source-files.ts'
import { lineAt } from './source-text.ts'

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
