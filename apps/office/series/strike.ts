/** Strikes voters who voted on paper off all their ballot papers. An interrupted run can be repeated. */
import { equalBytes } from '../../../core/base/index.ts'
import { type ElectionRecord, isBeforeCount } from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import { warn } from '../message.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { rankingsText } from '../records/paper-text.ts'
import { oneLine, table } from '../text.ts'
import { quotedNames } from '../voters/compare.ts'
import type { PaperVoter } from '../voters/paper-voters.ts'
import {
  checkRegisters,
  type LeftOut,
  namesText,
  requireOpen,
  type StrikeOptions,
  strikeOff,
} from '../voters/strike.ts'
import { onPaper, type PapersRegisters, peopleOnPapers } from './people.ts'

export interface PapersStrike {
  readonly registers: PapersRegisters
  /** The voters, with their credentials in the register of all voters. */
  readonly voters: readonly PaperVoter[]
}

export interface StruckPapers {
  readonly records: readonly ElectionRecord[]
  /** Those of the given voters whom one of their papers lacks, such as removed voters. */
  readonly leftOut: readonly LeftOut[]
}

/** Strikes off the voters. Returns undefined if the user declines. */
export async function strikeOffPapers(
  connection: Connection,
  registrar: SigningKey,
  { registers, voters }: PapersStrike,
  options: StrikeOptions,
  prompter: Prompter,
): Promise<StruckPapers | undefined> {
  const all = await peopleOnPapers(registers)
  const notes: string[] = []
  for (const { read, register } of all)
    notes.push(...(await checkRegisters(connection, read, registrar, { ...options, register: [register] })))
  for (const { read, unmatched } of all.filter((one) => one.unmatched.length > 0)) {
    const paper = oneLine(read.record.draft.name)
    warn(prompter, (t) => t.papers.unmatched({ paper, names: unmatched.join(', ') }))
  }
  const strangers = voters.filter((voter) => all.every((paper) => onPaper(paper, [voter]).length === 0))
  if (strangers.length > 0)
    throw new OfficeError(
      'unknown-credential',
      `no ballot paper that takes place has ${quotedNames(strangers.map(({ name }) => name))}, ` +
        'so nobody was struck off; take them off the list',
    )
  const theirs = all
    .map((paper) => ({ paper, record: paper.read.record, credentials: onPaper(paper, voters) }))
    .filter(({ credentials }) => credentials.length > 0)
  const over = theirs.filter(({ record }) => !isBeforeCount(record))
  const papers = theirs.filter((paper) => !over.includes(paper))
  for (const { record } of papers.length > 0 ? papers : over) requireOpen(record)
  for (const { record } of over) warn(prompter, (t) => t.papers.closed({ paper: oneLine(record.draft.name) }))
  const what = [
    `${voters.length} voters will be struck off their ballot papers.`,
    ...namesText(voters),
    table([
      ['ballot paper', 'voters'],
      ...papers.map((one) => [one.record.draft.name, one.credentials.length]),
    ]),
    ...new Set([...notes, ...papers.flatMap(({ record }) => rankingsText(record))]),
    'After that, no electronic ballot from them counts on these papers. This cannot be undone.',
  ]
  if (!(await prompter.agrees(what.join('\n')))) return undefined
  const records: ElectionRecord[] = []
  const missed = new Set<PaperVoter>()
  for (const { paper, record, credentials } of papers) {
    const named = { credentials, tickets: [], held: [] }
    const struck = await strikeOff(connection, record, named, registrar, options.timeout, prompter)
    records.push(struck.record)
    const isLeftOut = ({ credential }: PaperVoter): boolean =>
      struck.leftOut.some((one) => equalBytes(one.credential, credential))
    for (const voter of voters) if (onPaper(paper, [voter]).some(isLeftOut)) missed.add(voter)
  }
  return { records, leftOut: [...missed].map((voter) => ({ ...voter, code: 'unknown-credential' })) }
}
