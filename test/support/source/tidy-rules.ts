/**
 * Style rules that the text of a file can show. Each rule takes files and returns complaints, one line each.
 */
import type { SourceFile } from './source-files.ts'
import { lineAt } from './source-text.ts'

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
