/** Extracts the commands from the indented blocks of a document's section, as one script. */

/** Returns the script of a section, in the order of its blocks. */
export function commandsOf(markdown: string, heading: string): string {
  const [, rest] = markdown.split(`\n## ${heading}\n`)
  const section = rest?.split(/\n## /)[0] ?? ''
  const lines = section.split('\n').filter((line, i, all) => line.startsWith('    ') || isInside(i, all))
  return lines.map((line) => `${line.slice(4)}\n`).join('')
}

/** Whether an empty line between two indented ones belongs to the block. */
function isInside(place: number, lines: readonly string[]): boolean {
  return (
    lines[place] === '' &&
    [place - 1, place + 1].every((beside) => lines[beside]?.startsWith('    ') === true)
  )
}
