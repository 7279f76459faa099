/** Reads the ballot papers of a series from the network, or from a file for commands that work offline. */

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import {
  type CertifiedElection,
  type CertifiedSeries,
  type Client,
  readSeries,
} from '../../../../client/index.ts'
import { isoTime, present, toHex } from '../../../../core/base/index.ts'
import { checkedJson } from '../../../../core/base/json/index.ts'
import { MAX_SPARES, type PaperSeries, seriesIn } from '../../../../core/election/rules/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  eligibleOf,
  isSeriesId,
  isVoid,
  type Membership,
  madeChanges,
  membershipOf,
  memberUuid,
  openingOf,
  provisionsOf,
  seriesIdIn,
  statusOf,
} from '../../../../core/ledger/index.ts'
import { OfficeError, ofFile } from '../../error.ts'
import { oneLine } from '../../format/text.ts'
import { repeatedIn } from '../drafts/labels.ts'
import { isYes } from '../drafts/provisions.ts'
import { loadShown } from '../tables/election-json.ts'

/** What a registrar must know of a series to make its codes. */
export interface PapersPlan {
  readonly id: string
  readonly series: PaperSeries
  readonly spares: number
  readonly returnCodes?: boolean
}

export interface CertifiedPapers extends PapersPlan {
  /** The election of each paper. For a corrected paper, it is the copy. */
  readonly papers: readonly CertifiedElection[]
  /** The cancelled papers and copies that gave out spares. */
  readonly cancelled: readonly CertifiedElection[]
}

/** Returns the papers of a series; undefined for a meeting, or if a paper is not drafted yet. */
export function papersIn({ id, series, members }: CertifiedSeries): CertifiedPapers | undefined {
  if (series.kind !== 'papers' || members.length < series.papers.length) return undefined
  const papers = members.map(({ read }) => read)
  const spares = Math.min(...papers.map(({ record }) => provisionsOf(record).spares ?? 0))
  const cancelled = members
    .flatMap(({ corrected, read }) => [...corrected, read])
    .filter(({ record }) => isVoid(record))
    .filter(({ record }) => madeChanges(record).some(({ request }) => 'spare' in request.change))
  // A corrected copy can differ from the other papers, but has codes of its own then.
  const returnCodes = members.some(
    ({ corrected, read }) => provisionsOf((corrected[0] ?? read).record).returnCodes,
  )
  return { id, series, spares, returnCodes, papers, cancelled }
}

export async function fetchPapers(client: Pick<Client, 'election'>, id: string): Promise<CertifiedPapers> {
  const read = await readSeries(client.election, id)
  const papers = papersIn(read)
  if (papers !== undefined) return papers
  throw new OfficeError(
    'unknown-election',
    read.series.kind === 'meeting'
      ? `${id} is a meeting; use psephos meeting, or give the uuid of its roster, ${memberUuid(id, 0)}`
      : `only ${read.members.length} ballot papers of ${id} are drafted; ` +
          'the administrator must repeat psephos election draft with the same file',
  )
}

/**
 * Refuses a series if its papers have different provisions, if one claims to be a corrected copy, or if two
 * papers with return codes have the same name. The ledger compares only their times. This check skips ended
 * papers and real copies.
 */
export function requireSameTerms({ id, papers }: CertifiedPapers): void {
  const records = papers
    .map(({ record }) => record)
    .filter((one) => seriesIdIn(one.draft.uuid) === id && !isVoid(one))
  for (const record of records) {
    const fault = faultOfTerms(record, records[0]!) ?? faultOfName(record, records)
    if (fault === undefined) continue
    throw new OfficeError(
      'papers-unlike',
      `ballot paper "${oneLine(record.draft.name)}" ${fault}. ` +
        'Do not sign; ask the administrator to withdraw the papers and draft new ones',
    )
  }
}

function faultOfTerms(paper: ElectionRecord, first: ElectionRecord): string | undefined {
  if (companionOf(paper).corrects !== undefined)
    return 'corrects another election, so its count would not wait for the other papers'
  return isDeepStrictEqual(provisionsOf(paper), provisionsOf(first))
    ? undefined
    : `has other provisions than "${oneLine(first.draft.name)}", but one letter states the rules for both`
}

function faultOfName(paper: ElectionRecord, papers: readonly ElectionRecord[]): string | undefined {
  if (!provisionsOf(paper).returnCodes) return undefined
  return repeatedIn(papers.map(({ draft }) => draft.name)) === paper.draft.name
    ? 'has a name that looks like that of another paper, so voters could not tell their check numbers apart'
    : undefined
}

/** Returns the place of a ballot paper in its series. A corrected copy has the place of its original. */
export async function paperOf(
  record: ElectionRecord | undefined,
  read: (uuid: string) => Promise<CertifiedElection | undefined>,
): Promise<(Membership & { readonly series: PaperSeries }) | undefined> {
  const member = record && membershipOf(record)
  if (member?.series.kind === 'papers') return { ...member, series: member.series }
  const corrects = record && companionOf(record).corrects
  return corrects === undefined ? undefined : paperOf((await read(corrects))?.record, read)
}

/** Returns `oneBallot` for the letters if any paper has it. A corrected copy can differ from the others. */
export function oneBallotField({ papers }: CertifiedPapers): { readonly oneBallot?: true } {
  const live = papers.map(({ record }) => record).filter((one) => !isVoid(one))
  return live.some((record) => provisionsOf(record).oneBallot) ? { oneBallot: true } : {}
}

/** Returns the output of `election show --json`. Its times are those at which all papers are open. */
export function papersJson(read: CertifiedPapers): object {
  const { id, series, spares, papers } = read
  const records = papers.map(({ record }) => record)
  const live = records.filter((one) => !isVoid(one))
  const timed = live.length > 0 ? live : records
  return {
    election: id,
    name: series.name,
    opensAt: isoTime(Math.max(...timed.map(openingOf))),
    closesAt: isoTime(Math.min(...timed.map(closingOf))),
    ...present({ timeZone: companionOf(records[0]!).timeZone }),
    series,
    spares,
    ...present({ provisions: companionOf(timed[0]!).provisions }),
    ...oneBallotField(read),
    ...(read.returnCodes && { returnCodes: true }),
    papers: records.map((record) => ({
      election: record.draft.uuid,
      name: record.draft.name,
      phase: record.phase,
      status: statusOf(record),
      ...(record.roll && { roll: toHex(record.roll.hash), voters: eligibleOf(record)?.voters }),
      voted: record.voted,
    })),
  }
}

const SHOWN = z.looseObject({
  election: z.string().refine(isSeriesId),
  series: z.unknown(),
  spares: z.coerce.number().int().min(0).max(MAX_SPARES),
  returnCodes: z.unknown().optional(),
  papers: z.array(z.looseObject({ election: z.string(), roll: z.string().optional() })),
})

export interface ShownPapers extends PapersPlan {
  /** The hashes of the accepted rolls, by uuid. */
  readonly rolls: ReadonlyMap<string, string | undefined>
}

/** Loads the saved output of `election show --json`; undefined if it is not about ballot papers. */
export async function loadPapers(file: string): Promise<ShownPapers | undefined> {
  const { data } = SHOWN.safeParse(await loadShown(file))
  if (data === undefined) return undefined
  const series = ofFile(
    file,
    checkedJson('election-invalid', () => seriesIn(data.series)),
  )
  const rolls = new Map(data.papers.map(({ election, roll }) => [election, roll]))
  if (series.kind !== 'papers') return undefined
  return { id: data.election, series, spares: data.spares, returnCodes: isYes(data.returnCodes), rolls }
}
