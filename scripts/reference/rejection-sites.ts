/**
 * Finds the places where a source file refuses its input. A place is a call of `refuse`, or any sentence
 * outside comments and assertions, because many rules return a sentence and leave the code to their caller.
 */

export interface RejectionSite {
  /** The top-level declaration that has the place. */
  readonly owner: string
  /** The code, if the place names it. */
  readonly code: string | undefined
  /** The sentence with its `${...}` parts. Empty if the place passes on the sentence of another check. */
  readonly detail: string
}

const LITERAL = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\$\{(?:`[^`]*`|[^}`])*\}|[^`])*`/.source
/** A comment, a regular expression, a top-level name, strings that are joined by `+`, or a bracket. */
const TOKEN = new RegExp(
  [
    /\/\*[\s\S]*?\*\/|\/\/.*/.source,
    /(?<=[(=!]\s*)\/(?:\\.|[^/\\\n])+\//.source,
    /^(?:export )?(?:function|const) (?<declared>\w+)/.source,
    `(?<literals>(?:${LITERAL})(?:\\s*\\+\\s*(?:${LITERAL}))*)`,
    /(?<callee>\w*)\(|\)/.source,
  ].join('|'),
  'gm',
)
/** Calls whose sentences are invariants, or only name a field or a part. */
const SILENT = new Set([
  'assert',
  'Error',
  'oneOf',
  'findTextError',
  'findQuestionError',
  'checkCeremonyTurn',
])

interface Call {
  readonly callee: string
  readonly sitesBefore: number
  code?: string
}

/** Lists the places in the order of the file. */
export function rejectionSites(source: string): readonly RejectionSite[] {
  const sites: RejectionSite[] = []
  const calls: Call[] = []
  let owner = ''
  for (const { 0: token, groups, index } of source.matchAll(TOKEN)) {
    const { declared, literals, callee } = groups!
    const refusal = calls.findLast((call) => call.callee === 'refuse')
    if (declared !== undefined) owner = declared
    else if (callee !== undefined) calls.push({ callee, sitesBefore: sites.length })
    else if (token === ')') {
      if (calls.pop() === refusal && refusal?.sitesBefore === sites.length)
        sites.push({ owner, code: refusal.code, detail: '' })
    } else if (literals !== undefined && !calls.some((call) => SILENT.has(call.callee))) {
      const text = [...literals.matchAll(new RegExp(LITERAL, 'g'))].map(([one]) => one.slice(1, -1)).join('')
      if (refusal && source.slice(0, index).trimEnd().endsWith('refuse(')) refusal.code = text
      else if (isSentence(text)) sites.push({ owner, code: refusal?.code, detail: text })
    }
  }
  return sites
}

function isSentence(text: string): boolean {
  const words = text.replace(/\$\{[^}]*\}/g, '0').trim()
  return words.includes(' ') && /[a-z]{2}/.test(words)
}
