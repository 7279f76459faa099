/**
 * Reads the draft file of several ballot papers. It looks like an election's draft file, with a list `papers`
 * instead of `questions`. Times, registrars, trustees and provisions are the same for all papers.
 */

import * as z from 'zod'
import { collect } from '../../../../core/base/lists.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { CHOOSERS, choicesIn } from '../../../../core/election/rules/choice.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { MAX_TICKETS } from '../../../../core/election/voters/log-in.ts'
import { type AccompaniedDraft, companionOf } from '../../../../core/ledger/record/companion.ts'
import { enrolledUuids, memberUuid, seriesId } from '../../../../core/ledger/record/series.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { bookletIn } from './appearance/text.ts'
import { hasCodes } from './default-terms.ts'
import { rejectDraft, requireDraftFile, requirePart } from './draft-field.ts'
import { type DraftFileContext, readDraft } from './draft-file.ts'
import { checkEligible } from './eligible.ts'
import { hashToUuid } from './exchange-drafts.ts'
import { checkSpares, isNo } from './provisions.ts'
import { PAPERS } from './schema.ts'
import { selectTranslations, shortTexts } from './translations.ts'

const NONCE_LENGTH = 22
const NO_EXCHANGE = 'several ballot papers need voting codes or a plain log-in; leave it out'

const absent = (error: string): z.ZodType<undefined> => z.undefined({ error }).optional()
const FILE = z.looseObject({
  ...PAPERS.pick({ name: true, papers: true, nonce: true, translations: true }).shape,
  uuid: absent('leave it out: psephos computes the uuids of ballot papers from the file'),
  questions: absent('move them into one of the papers'),
  eligible: absent('move it into the papers, because each has its own voters'),
  electorates: absent('leave them out, and say with "for" who gets each paper'),
  corrects: absent('a copy corrects a single paper'),
  // A desk writes `false` for log-ins.
  exchange: z.unknown().refine(isNo, NO_EXCHANGE).optional(),
})

type PapersFile = z.infer<typeof FILE>

/** Ballot papers before they are drafted. */
export interface PlannedPapers {
  readonly id: string
  readonly series: PaperSeries
  readonly drafts: readonly AccompaniedDraft[]
  /** For each paper, the JSON of an ordinary draft file. */
  readonly files: readonly object[]
}

/** The network and the administrator, on which the id of a series depends. */
export interface SeriesOrigin {
  readonly networkId: Uint8Array
  readonly administrator: Uint8Array
}

type Planned<T> = Result<T, CodedError<'draft-invalid'>>

export function isPapersFile(json: unknown): boolean {
  return isObject(json) && 'papers' in json
}

/**
 * Turns the JSON of a draft file into a draft for each paper. The same file with the same times gives the
 * same uuids, so that an interrupted command can be repeated. They follow from `written`, the file without defaults.
 */
export function planPapers(
  json: unknown,
  origin: SeriesOrigin,
  context: DraftFileContext,
  written: unknown = json,
): Planned<PlannedPapers> {
  return catchRejection(() => {
    const parsed = requireDraftFile(FILE, json)
    const { name, papers, translations } = parsed
    const untranslated = splitPapers(parsed)
    const alone = untranslated.map((file) => readPaper(file, context))

    const texts = untranslated.map((file, i) => new Set([name, ...listTexts(file, alone[i]!)]))
    const originals = Object.values(translations ?? {}).flatMap(Object.keys)
    const stray = originals.find((original) => !texts.some((paperTexts) => paperTexts.has(original)))
    if (stray !== undefined)
      rejectDraft(`"translations": no ballot paper has the text "${stray}"; correct or remove it`)
    const files = untranslated.map((file, i) => ({
      ...file,
      translations: selectTranslations(texts[i]!, translations),
    }))

    const first = alone[0]!
    const series: PaperSeries = {
      kind: 'papers',
      name,
      nonce: deriveNonce(FILE.parse(written), first, context),
      papers: papers.map(({ name }) => name),
      audiences: papers.map((paper) => paper.for?.[0] ?? null),
    }

    const id = seriesId(origin.networkId, origin.administrator, first, series)
    const drafts = files.map((file, i) =>
      readPaper(file, { ...context, series, newUuid: () => memberUuid(id, i) }),
    )
    if (!hasCodes(parsed)) checkLogIns(id, series, drafts)
    else if (choicesIn(series).length > 0)
      rejectDraft('"for": voters choose a paper when they log in; add logIn: true')
    return { id, series, drafts, files }
  })
}

function checkLogIns(id: string, series: PaperSeries, drafts: readonly AccompaniedDraft[]): void {
  const choices = choicesIn(series)
  if (choices.length === 1) rejectDraft('"for": write choice in at least two papers, or in none')
  if (enrolledUuids(id, series, choices[0]).length > MAX_TICKETS)
    rejectDraft(
      `"papers": a log-in covers at most ${MAX_TICKETS - 1} papers; all choices together count as one`,
      say.publication.errors.manyPapers({ max: MAX_TICKETS - 1 }),
    )

  for (const draft of drafts) {
    const { rules, provisions } = companionOf({ ...draft, draft })
    if (choices.length > 0 && provisions?.paper)
      rejectDraft(
        '"paper": voters who choose a ballot paper cannot vote on paper yet; let a column of the list decide',
        say.draft['papers-choice'],
      )
    requirePart(`paper "${draft.name}"`, checkSpares(draft, true))
    requirePart(`paper "${draft.name}"`, checkEligible(rules, [{}]))
    // The network would refuse more paper ballots than there are people who have logged in.
    if (provisions?.paper && rules && !rules.eligible)
      rejectDraft(
        `paper "${draft.name}": people who do not log in can vote on paper, so state its eligible voters`,
        say.draft['eligible-missing'],
      )
  }
}

function splitPapers({
  papers,
  translations: _translations,
  nonce: _nonce,
  exchange: _exchange,
  ...common
}: PapersFile) {
  const hasChoice = papers.some((paper) => paper.for?.[0]?.column === CHOOSERS.column)
  return papers.map(({ for: _, ...paper }) => ({ ...(hasChoice && { paper: false }), ...common, ...paper }))
}

function deriveNonce(file: PapersFile, first: AccompaniedDraft, context: DraftFileContext): string {
  // The companions cover the contents of pictures and documents, of which the file has only the paths.
  // A file that is incomplete without its defaults has no companions.
  const read = catchRejection(() => splitPapers(file).map((paper) => readPaper(paper, context)))
  const companions = read.ok ? read.value.filter((draft) => draft.files).map((draft) => draft.companion) : []
  return hashToUuid(JSON.stringify([file, first.opensAt, first.closesAt, ...companions]), NONCE_LENGTH)
}

function readPaper(file: { readonly name: string }, context: DraftFileContext): AccompaniedDraft {
  return requirePart(`paper "${file.name}"`, readDraft(file, context))
}

function listTexts(
  { description = '' }: { readonly description?: string | undefined },
  draft: AccompaniedDraft,
): readonly string[] {
  const statements = collect(bookletIn(draft)?.profiles.flat() ?? [], ({ statement }) => statement)
  return [...shortTexts({ ...draft, description }, companionOf({ ...draft, draft })), ...statements]
}
