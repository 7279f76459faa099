/**
 * The figures of a report: questions, number of voters, turnout and result. They come from the network's
 * record or from an archive.
 */
import {
  allVoters,
  allVotes,
  claimedResult,
  type ElectionRecords,
  type Figures,
  hasPaperBallots,
  type PaperFigures,
  recordFigures,
  splitVotes,
  type Trust,
  wholeOf,
} from '../../../client/index.ts'
import type { AuditReport } from '../../../core/election/audit/index.ts'
import {
  type AnyQuestion,
  type Counts,
  choiceNames,
  isForSeveral,
  isLists,
  isNumbers,
} from '../../../core/election/index.ts'
import { ruleText } from '../drafts/preview.ts'
import { foreign, type Html, html } from '../html.ts'
import type { ArchiveFacts } from './archive.ts'
import { countHtml } from './count.ts'

export interface ReportContent {
  /** The network's records with every act, if a network was asked. */
  readonly chain?: { readonly records: ElectionRecords; readonly trust: Trust }
  /** The content of the archive, and the audit of it. Undefined before the opening. */
  readonly board?: { readonly facts: ArchiveFacts; readonly audit: AuditReport }
  /** Says what is wrong, if anything is, including faults that an audit of the archive cannot find. */
  readonly problem?: string
}

/** Whether people voted on paper, and the registrars have not agreed on the totals. */
export function lacksPaperTotals(figures: Pick<Figures, 'paper'>): boolean {
  return hasPaperBallots(figures) && figures.paper?.totals === undefined
}

/** Takes the figures that the validators certified, or else those of the archive. */
export function figuresOf({ chain, board }: ReportContent): Figures {
  if (chain !== undefined) return recordFigures(chain.records.read.record)
  const { audit, facts } = board ?? {}
  const questions = audit?.outcomes.map(({ question }) => question) ?? []
  return {
    uuid: audit?.election ?? '',
    name: audit?.name || 'A record that cannot be read',
    description: facts?.election?.description ?? '',
    questions,
    ...splitVotes(questions, audit && claimedResult(audit)),
    ...(facts?.roll && { roll: facts.roll }),
    ballots: audit?.ballots ?? 0,
    voted: audit?.counted ?? 0,
    ...(facts?.talliedWeight !== undefined && { votedWeight: facts.talliedWeight }),
  }
}

/**
 * Formats a table for each question, with the votes if there is a result. With paper votes, it also has these
 * and the sum. Rankings and grades are counted, and explained.
 */
export function questionSection(figures: Figures, isArchiveOnly = false): Html {
  const { questions, result, numbers, roll, paper } = figures
  const totals = result && paper?.totals
  const [sums, whole] = [allVotes(figures), wholeOf(figures)]
  const columns: readonly (readonly [string, Counts | undefined])[] = totals
    ? [
        ['Electronic', result],
        ['On paper', totals.counts],
        ['Sum', sums],
      ]
    : [[roll?.isWeighted === true ? 'Votes (by weight)' : 'Votes', sums]]
  const heads = [...columns.map(([head]) => head), 'Share'].map(
    (head) => html`<th scope="col" class="number">${head}</th>`,
  )
  const tables = questions.map((question, i) => {
    if (isNumbers(question) && numbers !== undefined)
      return countHtml(question, numbers[i] ?? [], isArchiveOnly ? undefined : hasPaperBallots(figures))
    const rows = labelsOf(question).map((label, k) => {
      const sum = sums?.[i]?.[k]
      if (sum === undefined) return html`<tr><th scope="row">${label}</th></tr>`
      const cells = columns.map(([head, counts]) => {
        const number = grouped(counts?.[i]?.[k] ?? 0n)
        return html`<td class="number">${head === 'Sum' ? html`<strong>${number}</strong>` : number}</td>`
      })
      return html`<tr><th scope="row">${label}</th>${cells}<td class="number">${percent(sum, whole)}</td><td class="bar">${bar(sum, whole)}</td></tr>`
    })
    return html`<table class="result"><caption>${foreign(question.question)} <small>(${ruleText(question)})</small></caption>
      <thead><tr><th scope="col">Answer</th>${sums && html`${heads}<td></td>`}</tr></thead><tbody>${rows}</tbody></table>`
  })
  const isMultiple = questions.some(isForSeveral)
  const several = isMultiple
    ? '; where several answers could be chosen, they may add up to more than 100 %'
    : ''
  const note = totals
    ? `Shares are of all electronic ballots that count and all paper ballots${several}. People counted the paper ballots; the checks of the electronic votes do not cover them.`
    : hasPaperBallots(figures)
      ? `Shares are of all who voted electronically${several}. ` +
        'The votes on paper are missing, because the registrars have not agreed on their totals.'
      : `Shares are of all who voted${isArchiveOnly ? ' electronically' : ''}${several}.`
  const hasShares = sums !== undefined && !questions.every(isNumbers)
  return html`${tables}${hasShares ? html`<p class="note">${note}</p>` : undefined}`
}

/** The names in the rows of a table. Those of lists stand out from their candidates. */
function labelsOf(question: AnyQuestion): readonly Html[] {
  if (isNumbers(question)) return question.answers.map(foreign)
  if (isLists(question))
    return question.answers.flatMap(([list = '', ...candidates]) => [
      html`<strong>${foreign(list)}</strong>`,
      ...candidates.map(foreign),
    ])
  const names = choiceNames(question, 'Blank')
  return names.map((name, k) => (question.blank && k === 0 ? html`${name}` : foreign(name)))
}

export function turnoutSection(figures: Figures, isArchiveOnly = false): Html {
  const { roll, ballots, voted, votedWeight, paper } = figures
  const withShare = (voters: number): string =>
    `${grouped(voters)}${roll === undefined ? '' : ` (${percent(BigInt(voters), BigInt(roll.voters))})`}`
  const leftOut = paper?.leftOut ?? 0
  const rows = [
    ...(roll === undefined ? [] : [pair('Voters on the roll', grouped(roll.voters))]),
    isArchiveOnly ? undefined : pair('Voters who voted', withShare(allVoters(figures))),
    paper === undefined && !isArchiveOnly
      ? undefined
      : pair('Voters who voted electronically', withShare(voted)),
    pair('Ballots cast', grouped(ballots)),
    pair('Ballots replaced by a later one of the same voter', grouped(ballots - leftOut - voted)),
    ...(paper === undefined ? [] : paperRows(paper)),
  ]
  const weights =
    roll?.isWeighted === true && votedWeight !== undefined
      ? [
          pair('Weight of all voters', grouped(roll.totalWeight)),
          pair('Weight of those who voted', grouped(votedWeight)),
        ]
      : []
  return html`<table class="pairs"><tbody>${rows}${weights}</tbody></table>
    <p class="note">Everybody on the roll could vote again until the end; the last ballot of each voter counts${paper === undefined ? '' : ', unless they voted on paper'}.</p>`
}

function paperRows({ struck, undecided, leftOut, totals }: PaperFigures): readonly (Html | undefined)[] {
  return [
    pair('Voters struck off, having voted on paper', grouped(struck)),
    undecided === 0
      ? undefined
      : pair(
          'Voters named by too few registrars, so that their electronic ballots count',
          grouped(undecided),
        ),
    pair('Ballots that they had cast before, which do not count', grouped(leftOut)),
    pair(
      'Paper ballots',
      totals === undefined
        ? 'no totals yet that enough registrars agree on'
        : `${grouped(totals.ballots)}${totals.ballots === struck ? '' : ': NOT as many as voters struck off'}`,
    ),
  ]
}

export function pair(name: string, value: Html | string | readonly Html[]): Html {
  return html`<tr><th scope="row">${name}</th><td>${value}</td></tr>`
}

/** Groups digits, as in `12 345`, with narrow no-break spaces. */
export function grouped(number: number | bigint): string {
  return String(number).replace(/\B(?=(?:\d{3})+$)/g, '\u202f')
}

/** A percentage with one decimal; a dash if the total is unknown or zero. */
function percent(part: bigint, whole: bigint | undefined): string {
  if (whole === undefined || whole === 0n) return '–'
  const tenths = (part * 2000n + whole) / (2n * whole)
  return `${tenths / 10n}.${tenths % 10n}\u202f%`
}

function bar(part: bigint, whole: bigint | undefined): Html {
  const width = whole === undefined || whole === 0n ? 0 : Number((part * 1000n) / whole) / 10
  return html`<svg width="100%" height="9" aria-hidden="true"><rect width="${width}%" height="9"></rect></svg>`
}
