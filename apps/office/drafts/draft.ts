/**
 * Drafts an election with its exchanges, or a poll with several electorates, from a file that an
 * administrator wrote.
 */

import { dirname } from 'node:path'
import { type Custody, custodyOf, readDescription } from '../../../client/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import {
  type AccompaniedDraft,
  type ElectionDraft,
  type Genesis,
  provisionsOf,
} from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { loadDraftFiles } from '../appearance/load.ts'
import { sendFiles } from '../appearance/send.ts'
import { OfficeError, ofFile, usageError } from '../error.ts'
import { readInput } from '../files.ts'
import { DRAFT_BYTES_MAX } from '../limits.ts'
import { isMidnight, localDateText, machineTimeZone } from '../local-time.ts'
import type { Connection } from '../network.ts'
import { type OfficeOptions, type SigningKey, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { readStructured } from '../reading/structured.ts'
import { custodyText } from '../records/custody.ts'
import { risksText, versionIn } from '../risks.ts'
import { requireAllotment } from '../series/allot.ts'
import { draftPapers, papersPreview } from '../series/draft.ts'
import { isPapersFile, type PlannedPapers, planPapers } from '../series/papers-file.ts'
import { oneLine } from '../text.ts'
import { warnOfWeights } from '../voters/roll.ts'
import type { VoterOptions } from '../voters/voter-list.ts'
import { votersIn } from '../voters/voters-in.ts'
import type { WeightReport } from '../voters/weight-report.ts'
import { requireCorrection } from './copy.ts'
import { draftExchanged, planExchanged } from './draft-exchanged.ts'
import { readDraft, timeZoneOf } from './draft-file.ts'
import { type DraftedPoll, draftPoll, planPoll, pollPreview } from './draft-poll.ts'
import { checkEligible } from './eligible.ts'
import { exchangePreview, exchangeWarnings, sizesPreview } from './exchange-drafts.ts'
import { withoutExchange } from './exchange-field.ts'
import { isPollFile, readPollDraft } from './poll-file.ts'
import { draftPreview, rulesIn } from './preview.ts'
import { checkSpares } from './provisions.ts'
import { isSoonForReturnKey } from './return-codes.ts'
import { isFields } from './rules.ts'
import { sendDrafts, unfinishedUuids } from './send-drafts.ts'
import { saveTranslations } from './translations.ts'

/** The parties from which a draft gets its trustees and registrars. */
export type Officers = Pick<Genesis, 'trustees' | 'registrars'>

export interface DraftOptions extends OfficeOptions, VoterOptions {
  /**
   * The path to the list of voters. The voters' weights are checked before drafting, while there is still
   * time to change them.
   */
  readonly voters?: string
  /** Whether to only show the draft, without sending it. */
  readonly dryRun?: boolean
  /** The officers of the caller's own preview. Default: those that the network has now. */
  readonly officers?: Officers
}

/** A draft that is final on the chain. */
export interface Drafted {
  /**
   * The draft. For a poll, the first electorate's draft; all electorates have the same questions and times.
   */
  readonly draft: AccompaniedDraft
  readonly weights?: WeightReport
  /** A height at which the election's draft is final. Missing for a poll. */
  readonly height?: number
  /** The exchanges of an election, in the order of their numbers. */
  readonly exchanges?: readonly ElectionDraft[]
  readonly poll?: DraftedPoll
  readonly papers?: PlannedPapers
}

/**
 * A placeholder uuid for a draft with exchanges. It is used until the real uuid is derived from the draft's
 * contents.
 */
const UNNAMED = '11111111111111'

/**
 * Reads a draft file, shows a preview, signs and sends its drafts, and waits until all are final. Returns
 * undefined after a dry run. A caller with its own preview passes the file's content as `shown`.
 */
export async function draftFromFile(
  file: string,
  options: DraftOptions,
  prompter: Prompter,
  shown?: Uint8Array,
): Promise<Drafted | undefined> {
  const bytes = shown ?? (await readInput(file, DRAFT_BYTES_MAX))
  const json = ofFile(
    file,
    readStructured(bytes, (line) => prompter.warn(`${file}: ${oneLine(line)}`)),
  )
  const { draft: content, exchange, ofElectorates } = ofFile(file, withoutExchange(json))
  const files = await loadDraftFiles(json, dirname(file), prompter)
  const list = options.voters === undefined ? undefined : await votersIn(options.voters, options, prompter)
  const weights = list && { weights: warnOfWeights(list.voters, prompter) }
  const timeZone = timeZoneOf(json) ?? machineTimeZone()
  const listed = list?.voters.map(({ weight }) => weight)
  const requireFitting = (draft: AccompaniedDraft): void => {
    const exchanges = ofElectorates ?? (exchange === undefined ? [] : [exchange])
    ofFile(file, checkSpares(draft, exchanges.length > 0))
    ofFile(file, checkEligible(rulesIn(draft), exchanges, listed))
  }
  const isWanted = async (
    custody: (draft: ElectionDraft) => Custody,
    drafts: readonly ElectionDraft[],
    more: readonly string[] = [],
    preview: readonly string[] = draftPreview(drafts[0]!, timeZone),
  ): Promise<boolean> => {
    warnOfMidnight(drafts[0]!, timeZone, prompter)
    warnOfReturnKey(drafts[0]!, prompter)
    const lines = [...preview, ...more, ...custodyPreview(drafts, custody)]
    if (options.dryRun === true) {
      for (const line of lines) prompter.progress(line)
      return false
    }
    if (await prompter.confirms([...lines, '', 'A draft cannot be changed afterwards.'])) return true
    throw new OfficeError('not-confirmed', `nothing was drafted; correct ${file}, then repeat the command`)
  }
  const keepTranslations = async ({ description }: ElectionDraft, written = json): Promise<void> => {
    if (readDescription(description).file === undefined) return
    const path = await saveTranslations(written, options.home ?? '.')
    if (path !== undefined)
      prompter.progress(
        `translations: ${path}. Copy this file to translations/ in the home ` +
          'of each node that serves pages, and beside pages on other servers',
      )
  }
  return withOffice('administrator', options, prompter, async (connection, administrator, offices) => {
    const genesis = { ...offices.next, ...options.officers }
    const custody = (draft: AccompaniedDraft): Custody =>
      custodyOf({ record: { ...draft, draft, administrator: administrator.publicKey } }, offices)
    const version = versionIn(await connection.client.governance())
    const risks = risksText(version)
    if (risks !== undefined) prompter.warn(risks)
    const newUuid = (): string => (exchange === undefined ? createUuid(systemRandom) : UNNAMED)
    const surroundings = { genesis, version, now: Date.now(), newUuid, files }
    const { parameters } = genesis
    const around = { now: surroundings.now, timeZone: timeZoneOf(json), parameters }
    if (isPapersFile(json)) {
      const origin = { networkId: connection.trust.networkId, administrator: administrator.publicKey }
      const papers = ofFile(file, planPapers(json, origin, surroundings))
      if (list !== undefined) requireAllotment(papers.series, list)
      if (!(await isWanted(custody, papers.drafts, [], papersPreview(papers, timeZone)))) return undefined
      await draftPapers(connection, papers, administrator, options.timeout, prompter)
      for (const [i, draft] of papers.drafts.entries()) await keepTranslations(draft, papers.files[i])
      return { draft: papers.drafts[0]!, papers }
    }
    if (isPollFile(content)) {
      if (exchange !== undefined && list !== undefined)
        throw usageError(
          '--voters: each electorate has a list of its own, so the exchanges cannot follow ' +
            'from one list; say in the draft how many voters each electorate has, such as { name: ' +
            'Athens, exchange: { voters: 240 } }',
        )
      const poll = ofFile(file, readPollDraft(content, surroundings))
      requireFitting(poll.drafts[0]!)
      const planned = await planPoll(connection, administrator, poll, ofElectorates, around, (read) =>
        ofFile(file, read),
      )
      for (const warning of planned.warnings) prompter.warn(warning)
      if (!(await isWanted(custody, planned.drafts, pollPreview(planned, timeZone)))) return undefined
      const drafted = await draftPoll(connection, planned, administrator, options.timeout, prompter)
      await keepTranslations(planned.drafts[0]!)
      return { draft: planned.drafts[0]!, poll: drafted, ...weights }
    }
    const draft = ofFile(file, readDraft(content, surroundings))
    requireFitting(draft)
    await requireCorrection(connection.client, draft, administrator.publicKey)
    if (exchange !== undefined) {
      const written = { draft, isNamed: draft.uuid !== UNNAMED, exchange }
      const all = await planExchanged(connection, administrator, written, { ...around, listed }, (read) =>
        ofFile(file, read),
      )
      const { election, plan, exchanges } = all
      for (const warning of exchangeWarnings(plan, election)) prompter.warn(warning)
      const preview = [...exchangePreview(plan, election, timeZone), ...sizesPreview(plan)]
      if (!(await isWanted(custody, [election], preview))) return undefined
      const height = await draftExchanged(connection, all, administrator, options.timeout, prompter)
      await keepTranslations(election)
      return { draft: election, height, exchanges, ...weights }
    }
    if (!(await isWanted(custody, [draft]))) return undefined
    const written = { draft, isNamed: isFields(json) && 'uuid' in json }
    const drafted = await draftSingle(connection, written, administrator, options.timeout, prompter)
    await keepTranslations(draft)
    return { ...drafted, ...weights }
  })
}

/** Drafts an election, or continues with the files of an interrupted run. `isNamed`: the file has a uuid. */
async function draftSingle(
  connection: Connection,
  { draft, isNamed }: { readonly draft: AccompaniedDraft; readonly isNamed: boolean },
  signingKey: SigningKey,
  timeoutS: number,
  prompter: Prompter,
): Promise<Drafted> {
  const uuid = (await unfinishedUuids(connection, draft, signingKey)).find(
    (one) => !isNamed || one === draft.uuid,
  )
  if (uuid === undefined) {
    prompter.progress(`drafting election ${draft.uuid}`)
    const [final] = await sendDrafts(connection, [draft], signingKey, timeoutS, prompter)
    return { draft, height: final!.height }
  }
  prompter.progress(`continuing with the files of election ${uuid}`)
  const { height } = await sendFiles(connection, { ...draft, uuid }, signingKey, timeoutS, prompter)
  return { draft: { ...draft, uuid }, height }
}

/**
 * Says which trustees can decrypt the ballots. If the electorates of a poll have different trustees, lists
 * each electorate separately.
 */
function custodyPreview(
  drafts: readonly ElectionDraft[],
  custody: (draft: ElectionDraft) => Custody,
): readonly string[] {
  const texts = drafts.map((draft) => custodyText(custody(draft)))
  if (new Set(texts.map((lines) => lines.join('\n'))).size === 1) return ['', ...texts[0]!]
  return drafts.flatMap(({ name }, i) => ['', `${oneLine(name)}:`, ...texts[i]!])
}

function warnOfMidnight({ closesAt }: ElectionDraft, timeZone: string, prompter: Prompter): void {
  if (isMidnight(closesAt, timeZone))
    prompter.warn(
      `voting ends at midnight, so nobody can vote on ${localDateText(closesAt, timeZone)}. ` +
        'To include that day, close at 23:59 on it',
    )
}

function warnOfReturnKey(draft: AccompaniedDraft, prompter: Prompter): void {
  if (!provisionsOf({ ...draft, draft }).returnCodes) return
  if (!isSoonForReturnKey(Date.now(), draft.opensAt)) return
  prompter.warn(
    'voting begins in less than a week, and one late trustee can use up most of that time. The printer ' +
      'must then still run psephos roll return-key before the opening, or the election is abandoned',
  )
}
