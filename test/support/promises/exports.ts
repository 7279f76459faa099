/** Reads the names that an entry of the package exports, and lists those that no release had. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { LibraryEntry } from '../../../scripts/build/settings.ts'

const CLIENT_TYPES = [
  'Abortable',
  'Appearance',
  'BasePart',
  'BudgetRule',
  'ClosingRange',
  'Companion',
  'ContestRule',
  'CountAwaits',
  'DecidedList',
  'DecidedTie',
  'DecisionProgress',
  'ElectionOrganiser',
  'ElectionRules',
  'ElectionSeries',
  'ElectronicVotes',
  'FileReference',
  'ListsRule',
  'Lot',
  'Majority',
  'MajorityBase',
  'MeetingSeries',
  'MemberDecision',
  'MistakeRule',
  'MotionRule',
  'NamedAnswer',
  'NoRule',
  'PaperAudience',
  'PaperSeries',
  'Provisions',
  'QuestionAppearance',
  'QuestionDecision',
  'QuestionRule',
  'RankedRule',
  'RequiredShare',
  'SeatsRule',
  'StatedBase',
  'TieRule',
  'Translations',
  'TurnoutQuorum',
  'Uncertainty',
  'VerdictGap',
]

/** Values and types that are new since the last release. The next release promises them for good. */
export const ADDED: Readonly<Record<LibraryEntry, readonly string[]>> = {
  election: [],
  ledger: [],
  consensus: [],
  office: [],
  client: CLIENT_TYPES,
  'client (browser)': CLIENT_TYPES,
}

/** Returns the sorted names of the values and types that a source file exports. */
export function namesIn(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8').replace(/\/\*\*.*?\*\//gs, '')
  const found = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = '']) => one)
  const names = [
    ...found(/^export (?:type )?\{(.*?)\}/gms).flatMap((list) => list.split(',')),
    ...found(/^export (?:\w+ )?(?:type|interface|const|let|class|function\*?|\* as) (\w+)/gm),
    ...found(/^export (?:type )?\* from '(.*)'/gm).flatMap((path) => namesIn(join(dirname(file), path))),
  ]
  return [...new Set(names.flatMap((one) => /\w+$/.exec(one.trim()) ?? []))].sort()
}
