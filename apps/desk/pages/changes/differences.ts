/** Words the differences between a corrected copy and its original. Each certified difference is in a row. */
import { provisionLines } from '../../../../client/changes/index.ts'
import { tieRules } from '../../../../client/counting/index.ts'
import { localeForRules, quorumLines, ruleLines } from '../../../../client/rules/index.ts'
import {
  allTrustees,
  companionOf,
  type ElectionRecord,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import { zoneOfElection } from '../../../office/acts/index.ts'
import { briefTime, html, userText } from '../../../office/base/index.ts'
import { compareWithOriginal, type DraftDifference, TIME_PATH } from '../../../office/importing/index.ts'
import { type DraftLocale, describeRule, loadDraftLocale } from '../draft/preview.ts'
import { facts, heading, type LabelledValue, type PageContent } from '../frame/components.ts'
import { type LocalTexts, previewFormatOf } from '../frame/format.ts'
import { loadChangeLocale } from './parts.ts'

export interface DifferenceRow {
  readonly label: string
  /** Both are empty if words cannot show the difference, as between two pictures. */
  readonly before: string
  readonly after: string
  /** Two times in a form that is short enough for a public reason. */
  readonly brief?: readonly [before: string, after: string] | undefined
  /** Whether one text or time replaces another, so that the row needs no context. */
  readonly isPlain: boolean
}

/** A group of settings, and the sentences that describe it in an election. */
interface Topic {
  readonly label: string
  readonly describe?: (election: WithCompanion) => readonly string[]
}

export async function differenceRows(
  texts: LocalTexts,
  original: ElectionRecord,
  copy: WithCompanion,
): Promise<readonly DifferenceRow[]> {
  const words = { ...(await loadDraftLocale(texts)), name: String }
  const changes = await loadChangeLocale(texts, copy)
  const provisions: Topic = { label: texts.provisions.title, describe: (one) => provisionLines(one, changes) }

  const rows: DifferenceRow[] = []
  const topics = new Map<string, Topic>()
  for (const difference of compareWithOriginal(original, copy)) {
    const { path } = difference
    if (path.join('.') === 'series.nonce' || path.join('.').startsWith('series.papers')) continue
    const label = valueLabel(texts, path)
    if (label !== undefined) {
      const [before = '', after = ''] = [difference.before, difference.after].map((one) =>
        valueText(texts, path, one),
      )
      const time = (value: unknown): string => (value ? briefTime(Number(value), zoneOfElection(copy)) : '')
      const brief = TIME_PATH.test(path.join('.'))
        ? ([time(difference.before), time(difference.after)] as const)
        : undefined
      rows.push({ label, before, after, brief, isPlain: before !== '' && after !== '' })
    } else {
      const topic = path[0] === 'provisions' ? provisions : findTopic(words, path)
      topics.set(topic.label, topic)
    }
  }

  for (const { label, describe } of topics.values()) {
    const [old = [], fresh = []] = [original, copy].map((one) => describe?.(one))
    const only = (lines: readonly string[], others: readonly string[]): string =>
      lines.filter((line) => !others.includes(line)).join(' ')
    rows.push({ label, before: only(old, fresh), after: only(fresh, old), isPlain: false })
  }
  return rows
}

export function differencesHtml(texts: LocalTexts, rows: readonly DifferenceRow[]): PageContent {
  const drawn = rows.map(
    ({ label, before, after }): LabelledValue => [
      label,
      before + after === ''
        ? texts.correction.changed
        : html`<del>${userText(before || '–')}</del><br><ins>${userText(after || '–')}</ins>`,
    ],
  )
  return [heading(texts.publish.differences({ count: rows.length })), rows.length > 0 && facts(drawn)]
}

/** Names a field whose value people can read as it is. */
function valueLabel(texts: LocalTexts, path: DraftDifference['path']): string | undefined {
  const { draft, publish, correction } = texts
  if (path[0] === 'questions' && (path[2] === 'question' || path[2] === 'answers'))
    return draft.questionOf({ number: Number(path[1]) + 1 })
  if (path[0] === 'translations') return texts.decision.translations({ language: String(path[1]) })
  if (path[0] === 'withdrawn') return correction.topics.withdrawn
  if (path[0] === 'series' && path[1] === 'audiences') return texts.papers.audience

  const labels: Readonly<Record<string, string>> = {
    name: draft.name,
    'series.name': draft.name,
    description: draft.description,
    opensAt: draft.opens,
    closesAt: draft.closes,
    timeZone: draft.zone,
    administratorName: texts.keys.offices.administrator,
    credentialAuthorityName: texts.keys.offices.registrar,
    trusteeThreshold: correction.topics.threshold,
    'provisions.closing.earliest': publish.earliest,
    'provisions.closing.latest': publish.latest,
    'provisions.spares': publish.spares,
    'provisions.paper': publish.paper,
    'provisions.leastBallots': publish.leastBallots,
  }
  return labels[path.join('.')]
}

function valueText(texts: LocalTexts, path: DraftDifference['path'], value: unknown): string {
  if (value === undefined || value === null) return ''
  if (typeof value === 'boolean') return texts.draft.yesNo[value ? 0 : 1]!
  if (typeof value === 'object')
    return Object.values(value)
      .map((one) => valueText(texts, path, one))
      .join(', ')
  return TIME_PATH.test(path.join('.')) ? previewFormatOf(texts).time(Number(value)) : String(value)
}

function findTopic(words: DraftLocale, path: DraftDifference['path']): Topic {
  const { texts, format } = words
  const t = texts.correction.topics
  const [field, index] = path[0] === 'rules' ? path.slice(1) : path
  if (field === 'questions' && typeof index === 'number')
    return { label: t.rule({ number: index + 1 }), describe: (one) => questionLines(words, one, index) }

  switch (path[0]) {
    case 'rules':
      return { label: t.rules, describe: (one) => quorumLines(companionOf(one).rules, words) }
    case 'trustees':
    case 'mandatoryTrustees':
      return {
        label: t.trustees,
        describe: ({ draft }) => [format.names(allTrustees(draft).map(({ name }) => name))],
      }
    case 'registrars':
      return { label: t.registrars }
    case 'appearance':
      return { label: t.appearance }
    default:
      return { label: t.other }
  }
}

function questionLines(words: DraftLocale, election: WithCompanion, index: number): readonly string[] {
  const question = election.draft.questions[index]
  if (question === undefined) return []

  const { rules } = companionOf(election)
  return [
    describeRule(words, question),
    ...ruleLines(question, rules?.questions[index], localeForRules(rules, words)),
    ...tieRules(question, { ...words.format, texts: words.counting, name: words.name }),
  ]
}
