/**
 * Shows a registrar an election's name, questions, rules and times as they are on the chain. The draft file
 * that the registrar was given may say something else.
 */

import { historyLines } from '../../../../client/changes/index.ts'
import { type Client, type Custody, readDescription, readOriginals } from '../../../../client/index.ts'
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
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { machineTimeZone } from '../../base/format/local-time.ts'
import { durationText, oneLine } from '../../base/format/text.ts'
import { FOR_PERSON, FOR_SCRIPTS, type Wording } from '../../base/format/wording.ts'
import { VOTING_FAIR_MS } from '../../base/limits.ts'
import { fetchPublished } from '../../importing/drafts/appearance/published.ts'
import { differenceLines } from '../../importing/drafts/differences.ts'
import { electionCard } from './card.ts'
import { draftPreview } from './preview.ts'

/** The blocks of Unicode whose characters are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

export function isShortElection({ opensAt, closesAt }: ElectionDraft): boolean {
  return closesAt - opensAt < VOTING_FAIR_MS
}

/**
 * Returns the name, the questions and the times of an election. The times come after the texts, so that a long
 * text cannot push the times off the screen. With `custody`, the lines are for a person, and have the card.
 */
export function termsLines(
  record: WithCompanion & Pick<ElectionRecord, 'changes'>,
  booklet?: Booklet,
  custody?: Custody,
): readonly string[] {
  const { draft, companion } = record
  const { stress } = custody ? FOR_PERSON : FOR_SCRIPTS
  const whole = { ...draft, ...present({ companion }) }
  const timeZone = machineTimeZone()
  const { uuid, description } = draft
  const lines = [
    ...translationLines(companionOf(record).translations, stress),
    ...translationLines(booklet?.translations, stress),
    ...(custody
      ? electionCard(whole, custody, { timeZone, booklet })
      : draftPreview(whole, timeZone, oneLine, booklet)),
  ]

  return [
    `The network has election ${uuid} as follows. Compare it with what voters are told.`,
    ...lines.map((line) => line && `  ${line}`),
    lines.some((line) => RIGHT_TO_LEFT.test(line)) &&
      `Some characters are written from ${stress('right to left')}, so voters may see the words in another order than ` +
        "this terminal. Read the texts on the observers' page or at the desk.",
    readDescription(description).file !== undefined &&
      `It has ${stress('translations')}, which are not shown here and can mislead voters. ` +
        "Read them on the observers' page. Do not sign while that page lacks them.",
    filesOf(companionOf(record).appearance).length > 0 &&
      `It has ${stress('files')}, whose pictures and documents are not shown here and can mislead voters. ` +
        shell`Look at them: psephos election files ${uuid} --out DIRECTORY --home DIR`,
    lacksCompanion(record) &&
      `It names ${stress('rules that the network does not have')}, so its result will name no winner.`,
    ...historyLines(record, ENGLISH_CHANGES).map(
      (line) => `${stress('Changed')} since the draft, on ${oneLine(line)}`,
    ),
    shortnessLine(record, stress('less than a day')),
  ].filter((line) => line !== false)
}

function shortnessLine(record: WithCompanion, short: string): string | false {
  const { draft } = record
  const { closing, opensByHand } = provisionsOf(record)
  if (opensByHand) return false
  if (isShortElection(draft))
    return `Voters have ${short}: it is open for ${durationText(draft.closesAt - draft.opensAt)}.`
  const isShortened = closing !== undefined && isShortElection({ ...draft, closesAt: closing.earliest })
  return isShortened && `With the earliest closing, voters have ${short}.`
}

/** Returns the terms with all statements. Fails if voters could not load one of the election's files. */
export async function readTerms(
  client: Client,
  record: ElectionRecord,
  hasCard = false,
): Promise<readonly string[]> {
  const custody = hasCard ? await client.custody(record.draft.uuid) : undefined
  const lines = termsLines(record, (await fetchPublished(client, record)).booklet, custody)
  const original = (await readOriginals(client, record)).at(-1)
  if (original === undefined) return lines
  return [
    ...lines,
    ...differenceLines(original.record, record, machineTimeZone(), hasCard ? FOR_PERSON : FOR_SCRIPTS),
  ]
}

function translationLines(
  translations: Translations | undefined,
  stress: Wording['stress'],
): readonly string[] {
  return Object.entries(translations ?? {}).flatMap(([language, texts]) => [
    `${stress('Translations')} that voters see (${language}):`,
    ...Object.entries(texts).flatMap(([original, text]) => [
      `   - ${oneLine(original)}`,
      `     = ${oneLine(text)}`,
    ]),
    '',
  ])
}
