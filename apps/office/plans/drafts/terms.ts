/**
 * Shows a registrar an election's name, questions, rules and times as they are on the chain. The draft file
 * that the registrar was given may say something else.
 */

import { historyLines } from '../../../../client/changes/index.ts'
import { type Client, readDescription, readOriginals } from '../../../../client/index.ts'
import { present, shell } from '../../../../core/base/index.ts'
import type { Booklet } from '../../../../core/election/files/index.ts'
import { filesOf, type Translations } from '../../../../core/election/rules/index.ts'
import {
  companionOf,
  type ElectionDraft,
  type ElectionRecord,
  lacksCompanion,
  provisionsOf,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import { ENGLISH_CHANGES } from '../../format/english.ts'
import { machineTimeZone } from '../../format/local-time.ts'
import { durationText, oneLine } from '../../format/text.ts'
import { VOTING_FAIR_MS } from '../../limits.ts'
import { fetchPublished } from '../../reading/drafts/appearance/published.ts'
import { differenceLines } from '../../reading/drafts/differences.ts'
import { draftPreview } from './preview.ts'

/** The blocks of Unicode whose characters are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

export function isShortElection({ opensAt, closesAt }: ElectionDraft): boolean {
  return closesAt - opensAt < VOTING_FAIR_MS
}

/**
 * Returns the name, the questions and the times of an election. The times come after the texts, so that a long
 * text cannot push the times off the screen.
 */
export function termsLines(
  record: WithCompanion & Pick<ElectionRecord, 'changes'>,
  booklet?: Booklet,
): readonly string[] {
  const { draft, companion } = record
  const { uuid, description } = draft
  const lines = [
    ...translationLines(companionOf(record).translations),
    ...translationLines(booklet?.translations),
    ...draftPreview({ ...draft, ...present({ companion }) }, machineTimeZone(), oneLine, booklet),
  ]
  return [
    `The network has election ${uuid} as follows. Compare it with what voters are told.`,
    ...lines.map((line) => line && `  ${line}`),
    lines.some((line) => RIGHT_TO_LEFT.test(line)) &&
      'Some characters are written from RIGHT TO LEFT, so voters may see the words in another order than ' +
        "this terminal. Read the texts on the observers' page or at the desk.",
    readDescription(description).file !== undefined &&
      'It has TRANSLATIONS, which are not shown here and can mislead voters. ' +
        "Read them on the observers' page. Do not sign while that page lacks them.",
    filesOf(companionOf(record).appearance).length > 0 &&
      'It has FILES, whose pictures and documents are not shown here and can mislead voters. ' +
        shell`Look at them: psephos election files ${uuid} --out DIRECTORY --home DIR`,
    lacksCompanion(record) &&
      'It names RULES THAT THE NETWORK DOES NOT HAVE, so its result will name no winner.',
    ...historyLines(record, ENGLISH_CHANGES).map((line) => `CHANGED since the draft, on ${oneLine(line)}`),
    shortnessLine(record),
  ].filter((line) => line !== false)
}

function shortnessLine(record: WithCompanion): string | false {
  const { draft } = record
  const { closing, opensByHand } = provisionsOf(record)
  if (opensByHand) return false
  if (isShortElection(draft))
    return `Voters have LESS THAN A DAY: it is open for ${durationText(draft.closesAt - draft.opensAt)}.`
  const isShortened = closing !== undefined && isShortElection({ ...draft, closesAt: closing.earliest })
  return isShortened && 'With the earliest closing, voters have LESS THAN A DAY.'
}

/** Returns the terms with all statements. Fails if voters could not load one of the election's files. */
export async function readTerms(client: Client, record: ElectionRecord): Promise<readonly string[]> {
  const lines = termsLines(record, (await fetchPublished(client, record)).booklet)
  const original = (await readOriginals(client, record)).at(-1)
  if (original === undefined) return lines
  return [...lines, ...differenceLines(original.record, record, machineTimeZone())]
}

function translationLines(translations: Translations = {}): readonly string[] {
  return Object.entries(translations).flatMap(([language, texts]) => [
    `TRANSLATIONS that voters see (${language}):`,
    ...Object.entries(texts).flatMap(([original, text]) => [
      `   - ${oneLine(original)}`,
      `     = ${oneLine(text)}`,
    ]),
    '',
  ])
}
