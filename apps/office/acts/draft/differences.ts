/** Words the differences between a corrected copy and its original. Each certified difference is in a row. */

import { provisionLines } from '../../../../client/changes/provisions.ts'
import { quorumLines } from '../../../../client/rules/lines.ts'
import { compact, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { companionOf, type WithCompanion } from '../../../../core/ledger/record/companion.ts'
import { allTrustees } from '../../../../core/ledger/record/trustees.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { briefTime, machineTimeZone } from '../../base/format/local-time.ts'
import { compareWithOriginal, type DraftDifference, TIME_PATH } from '../../importing/drafts/differences.ts'
import { draftNames, type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import type { Part, ViewLocale } from '../view.ts'
import { ENGLISH_VIEWS } from '../view-lines.ts'
import { describeDecision, describeRule } from './ballot.ts'
import { byElectorate } from './plan.ts'
import { timeWriter } from './terms.ts'

export interface DifferenceRow {
  readonly label: string
  /** Both are empty if words cannot show the difference, as between two pictures. */
  readonly before: string
  readonly after: string
  /** Two times in a form that is short enough for a public reason. */
  readonly brief?: readonly string[] | undefined
  /** Whether one text or time replaces another, so that the row needs no context. */
  readonly isPlain: boolean
}

type Compared = WithCompanion & Pick<ElectionRecord, 'reconciliation'>
type Path = DraftDifference['path']

/** Compares each copy with its original. A difference that all share has one row. */
export function listDifferences(
  originals: readonly MemberOrRecord[],
  copies: readonly WithCompanion[],
  locale: ViewLocale,
): readonly DifferenceRow[] {
  if (copies.length !== originals.length)
    return [
      {
        label: locale.office.terms.papers,
        before: `${originals.length}`,
        after: `${copies.length}`,
        isPlain: false,
      },
    ]

  return byElectorate(
    draftNames(copies),
    copies.map((copy, i) => listRows(toRecord(originals[i]!), copy, { ...locale, name: String })),
    (row) => JSON.stringify(row),
    (row, name) => ({ ...row, label: `${name}: ${row.label}` }),
  )
}

/** Whether an officer who knows the originals needs only the differences. */
export function areDifferencesPlain(
  originals: readonly MemberOrRecord[],
  copies: readonly WithCompanion[],
): boolean {
  return listDifferences(originals, copies, ENGLISH_VIEWS).every(({ isPlain }) => isPlain)
}

export function viewDifferences(
  originals: readonly MemberOrRecord[],
  copies: readonly WithCompanion[],
): Part {
  return ({ differences: t }, locale) => {
    const changes = listDifferences(originals, copies, locale).map(({ label, before, after }) =>
      before + after === ''
        ? { label, after: t.changed }
        : { label, before: before || '–', after: after || '–' },
    )
    return compact([{ heading: t.title({ count: changes.length }) }, changes.length > 0 && { changes }])
  }
}

function listRows(
  original: ElectionRecord,
  copy: WithCompanion,
  locale: ViewLocale,
): readonly DifferenceRow[] {
  const rows: DifferenceRow[] = []
  const topics = new Map<string, Describe | undefined>()
  for (const { path, before: old, after: fresh } of compareWithOriginal(original, copy)) {
    const field = path.join('.')
    if (field === 'series.nonce' || field.startsWith('series.papers')) continue
    const label = findLabel(path, locale)
    if (label === undefined) {
      topics.set(...findTopic(path, locale))
      continue
    }

    const isTime = TIME_PATH.test(field)
    const write = (value: unknown): string => {
      if (value === undefined || value === null) return ''
      if (typeof value === 'boolean') return locale.office.terms.yesNo[value ? 0 : 1]!
      if (typeof value === 'object') return Object.values(value).map(write).join(', ')
      return isTime ? timeWriter(copy, locale)(Number(value)) : String(value)
    }
    const values = [old, fresh]
    const [before = '', after = ''] = values.map(write)
    const zone = companionOf(copy).timeZone ?? machineTimeZone()
    const brief = isTime ? values.map((ms) => (ms ? briefTime(Number(ms), zone) : '')) : undefined
    rows.push({ label, before, after, brief, isPlain: before !== '' && after !== '' })
  }

  for (const [label, describe = () => []] of topics) {
    const [old, fresh] = [describe(original), describe(copy)]
    rows.push({
      label,
      before: without(old, fresh).join(' '),
      after: without(fresh, old).join(' '),
      isPlain: false,
    })
  }
  return rows
}

/** Names a field whose value people can read as it is. */
function findLabel(path: Path, { office: { terms, differences: t } }: ViewLocale): string | undefined {
  const [field, key, part] = path
  if (field === 'questions' && (part === 'question' || part === 'answers'))
    return terms.question({ number: Number(key) + 1 })
  if (field === 'translations') return terms.translations({ language: String(key) })
  if (field === 'withdrawn') return t.withdrawn
  if (field === 'series' && key === 'audiences') return terms.audience

  const labels: Readonly<Record<string, string>> = {
    name: t.name,
    'series.name': t.name,
    description: t.description,
    opensAt: terms.opens,
    closesAt: terms.closes,
    timeZone: t.zone,
    administratorName: terms.administrator,
    credentialAuthorityName: t.registrar,
    trusteeThreshold: t.threshold,
    'provisions.closing.earliest': terms.earliest,
    'provisions.closing.latest': terms.latest,
    'provisions.spares': terms.spares,
    'provisions.paper': terms.paper,
    'provisions.leastBallots': terms.leastBallots,
  }
  return labels[path.join('.')]
}

/** Returns the sentences that describe a group of settings in an election. */
type Describe = (election: WithCompanion) => readonly string[]

function findTopic(path: Path, locale: ViewLocale): readonly [label: string, describe: Describe | undefined] {
  const t = locale.office.differences
  const [topic] = path
  const [field, index] = topic === 'rules' ? path.slice(1) : path
  if (field === 'questions' && typeof index === 'number') {
    const describe: Describe = (election) => {
      const question = election.draft.questions[index]
      const rule = companionOf(election).rules?.questions[index]
      return question
        ? [describeRule(question, locale, rule), ...describeDecision(election, index, locale)]
        : []
    }
    return [t.rule({ number: index + 1 }), describe]
  }

  switch (topic) {
    case 'provisions':
      return [
        locale.changes.headings.provisions,
        ({ draft, companion, reconciliation }: Compared) =>
          provisionLines(present({ draft, companion, reconciliation }), locale),
      ]
    case 'rules':
      return [t.rules, (election) => quorumLines(companionOf(election).rules, locale)]
    case 'trustees':
    case 'mandatoryTrustees':
      return [t.trustees, ({ draft }) => [locale.format.names(allTrustees(draft).map(({ name }) => name))]]
    case 'registrars':
    case 'appearance':
      return [t[topic], undefined]
    default:
      return [t.other, undefined]
  }
}
