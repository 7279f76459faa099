/** Reads the facts for letters from a draft file, or from the output of `election show --json`. */

import * as z from 'zod'
import { present } from '../../../../core/base/present.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import * as limits from '../../base/limits.ts'
import { defaultTermsOf, withTerms } from '../../importing/drafts/default-terms.ts'
import { readTimeField } from '../../importing/drafts/draft-file.ts'
import { isNo, isYes, paperLocationOf } from '../../importing/drafts/provisions.ts'
import { wholeIn } from '../../importing/drafts/shares.ts'
import { loadShown } from '../../importing/tables/election-json.ts'
import { shortenDescription } from './description.ts'
import { ORGANISER, type WrittenOrganiser } from './organiser.ts'
import { type ReturnCodeSheets, SHEETS } from './sheets.ts'
import type { NamedPaper } from './voters-papers.ts'

/** A draft has the uuid in `uuid`; the output of `election show --json` has it in `election`. */
const ELECTION = z.looseObject({
  uuid: z.string().optional(),
  election: z.string().optional(),
  name: z.string().min(1).max(limits.ELECTION_NAME_LENGTH_MAX),
  description: z.string().catch(''),
  papers: z.array(z.object({ election: z.string(), name: z.string(), status: z.string() })).catch([]),
  opensAt: z.string(),
  closesAt: z.string(),
  organiser: ORGANISER.optional(),
  timeZone: z.string().optional(),
  paperPlace: z.string().optional(),
  questions: z.array(z.looseObject({})).optional().catch(undefined),
  provisions: z.looseObject({}).optional(),
  paper: z.unknown().optional(),
  sheets: SHEETS.optional(),
  roll: z.looseObject({ hash: z.string() }).optional(),
})

/** The hash of the accepted roll in hexadecimal, if the `--draft` file has it. */
export interface AcceptedRoll {
  readonly acceptedRoll?: string
}

export async function loadElection(
  path: string,
  warn?: (line: string) => void,
): Promise<
  AcceptedRoll & {
    readonly uuid: string
    readonly election: string
    readonly description: string
    readonly papers: readonly NamedPaper[]
    readonly opensAt: number
    readonly closesAt: number
    readonly timeZone?: string
    readonly organiser: WrittenOrganiser | undefined
    readonly isPractice?: true
    readonly isExchange: boolean
    readonly isOneBallot: boolean
    readonly countsEveryBallot: boolean
    readonly hasPublicBallots: boolean
    readonly isDistrict: boolean
    readonly canMove: boolean
    readonly paperPlace: string | undefined
    readonly hasReturnCodes: boolean
    readonly sheets: ReturnCodeSheets | undefined
    /** The number of spare codes that the draft allows. */
    readonly spares: number
  }
> {
  const wrong = (reason: string): Refusal =>
    new Refusal('election-invalid', say.letters.badFile({ file: path, reason }), 'save-election-json')

  const parsed = ELECTION.safeParse(await loadShown(path, warn))
  if (!parsed.success) throw wrong(describeIssue(parsed.error))

  // A draft file can leave out the default terms, but `election show` states all terms.
  const isShown = parsed.data.election !== undefined
  const terms = defaultTermsOf(parsed.data, { registrars: [] })
  const { name, ...file } = isShown ? parsed.data : { ...withTerms(parsed.data, terms, 0), ...parsed.data }
  const uuid = file.uuid ?? file.election
  if (uuid === undefined || !isUuid(uuid)) throw wrong('it has no uuid of an election, or a wrong one')
  const timeOf = (field: 'opensAt' | 'closesAt'): number => {
    // Refuse a relative time such as "+10m". It is relative to the moment of drafting, which the `--draft`
    // file does not record.
    const time = readTimeField(field, file[field], Number.NaN, file.timeZone)
    if (!time.ok || Number.isNaN(time.value)) throw wrong(`"${field}" is not a date with a time`)
    return time.value
  }

  return {
    uuid,
    election: name,
    description: shortenDescription(file.description),
    papers: file.papers,
    organiser: file.organiser,
    opensAt: timeOf('opensAt'),
    closesAt: timeOf('closesAt'),
    isOneBallot: isYes(file.provisions?.oneBallot ?? file.oneBallot),
    countsEveryBallot:
      isYes(file.countsEveryBallot) || wholeIn((file.provisions ?? file).leastBallots ?? 1) === 1,
    hasPublicBallots: [file, ...(file.questions ?? [])].some(({ publicBallots }) => isYes(publicBallots)),
    isDistrict: isYes(file.isDistrict),
    canMove:
      !file.provisions?.opensByHand &&
      [file.provisions?.closing, file.latestClosing, file.earliestClosing].some(
        (term) => !isNo(term ?? false),
      ),
    hasReturnCodes: isYes(
      file.series ? file.returnCodes : (file.provisions?.returnCodes ?? file.returnCodes),
    ),
    paperPlace: paperLocationOf({ ...file, paper: file.provisions?.paper ?? file.paper }),
    sheets: file.sheets,
    spares: wholeIn(file.provisions?.spares ?? file.spares ?? 0) ?? 0,
    isExchange: exchangeIn((file.questions ?? []) as unknown as readonly AnyQuestion[]) !== undefined,
    ...present({ timeZone: file.timeZone }),
    ...(String(file.practice) === 'true' && { isPractice: true }),
    ...(file.roll && { acceptedRoll: file.roll.hash }),
  }
}
