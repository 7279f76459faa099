/** Checks that the tag `shell` builds each printed command that has a value. */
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
