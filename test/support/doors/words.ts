/** Reduces what a door shows to the words of `stories.ts`. */
import { strict as assert } from 'node:assert'
import type { QuestionDecision } from '../../../client/api/decision.ts'
import type { Claim, Doubt, Lack } from './stories.ts'

/** What a door says about a result. Both lists are sorted, and have no word twice. */
export interface Answer {
  readonly claims: readonly string[]
  readonly lacks: readonly string[]
}

const elected = (name: string): RegExp =>
  new RegExp(`Winner: ${name}|${name} (is elected|Elected|Leading|Provisional)`)

const CLAIMS: Readonly<Record<Claim, RegExp>> = {
  carried: /The motion is carried/,
  failed: /The motion has failed/,
  'no-quorum': /the quorum was not reached/,
  voided: /have voided this result/,
  tied: /are tied|Tie, not decided/,
  Voss: elected('Voss'),
  Haddad: elected('Haddad'),
  Cole: elected('Cole'),
  Diaz: elected('Diaz'),
}

const LACKS: Readonly<Record<Lack, RegExp>> = {
  paper: /lacks the paper ballots|count of the paper ballots is missing/,
  uncertain: /No decision: some ballots are uncertain/,
  'part-of-poll': /Only all groups together decide|an electorate of the poll is missing/,
  electorates: /not every group of voters has a result/,
  changes: /it lacks spare codes, removed voters|Only a lot between/,
}

const DOUBTS: Readonly<Record<Doubt, RegExp>> = {
  'paper-differs': /paper ballots: \d+; voters struck off: \d+/,
  'paper-cancelled': /is cancelled.*finish its correction first/,
  'tie-open': /tie-open|name="place-1"/,
  'difference-open': /difference-open|name="acceptance"/,
}

/** Returns the text of some HTML, or of a command's output, on one line. */
export function plainText(text: string): string {
  return text
    .replace(/<\/?bdi>|[\u2068\u2069]/g, '')
    .replace(/(<[^>]*>|\s)+/g, ' ')
    .replace(/&quot;|&#34;/g, '"')
    .trim()
}

export function answerInText(text: string): Answer {
  assert.doesNotMatch(text, /unknown-election|Election not found/)
  const plain = plainText(text)
  return { claims: matching(CLAIMS, plain), lacks: matching(LACKS, plain) }
}

/** Collects the decisions at every depth of the JSON. Their sentences must agree with their fields. */
export function answerInJson(json: unknown): Answer {
  const { claims: said } = answerInText(JSON.stringify(json))
  const words = decisionsIn(json).flatMap(({ status, reason, winners }) =>
    status === 'elected' ? winners.map(({ name }) => name) : [reason ?? status],
  )
  const sorted = [...new Set(words)].sort()
  const claims = sorted.filter((word) => !(word in LACKS))
  assert.deepEqual(said, claims, 'the sentences and the fields differ')
  return { claims, lacks: sorted.filter((word) => word in LACKS) }
}

export function doubtsIn(text: string): readonly string[] {
  return matching(DOUBTS, text)
}

function matching(patterns: Readonly<Record<string, RegExp>>, text: string): readonly string[] {
  return Object.entries(patterns)
    .flatMap(([word, pattern]) => (pattern.test(text) ? [word] : []))
    .sort()
}

function decisionsIn(value: unknown): readonly QuestionDecision[] {
  if (typeof value !== 'object' || value === null) return []
  if ('winners' in value && 'sentences' in value) return [value as QuestionDecision]
  return Object.values(value).flatMap(decisionsIn)
}
