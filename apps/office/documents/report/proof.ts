/**
 * Writes and verifies a report with its proof. The file ends with a comment that has the certified records. The
 * release that wrote it draws the page again from that comment, and compares the whole file. Other releases word
 * reports differently, so they only verify the records, and compare the results (`result-facts.ts`). They must go on reading this comment.
 *
 * Remaining risks (docs/security/risks.md):
 * - The comment does not prove the list of steps, the ballots by day and the calls, because the transactions are too
 *   large. Without the archive, it does not prove the audit. A forger can change these in page and comment together.
 * - A forger can pass a report off as one of an earlier release, if that release knew the protocol version.
 */
import * as z from 'zod'
import {
  DECLARATION_PROOF,
  type DeclarationProof,
  verifyDeclarationProof,
} from '../../../../client/archive/declaration.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { PsephosError } from '../../../../client/error.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import { decodeSignedHead } from '../../../../client/light/light-block.ts'
import { readGroup } from '../../../../client/queries/group.ts'
import { pollDifferences } from '../../../../client/queries/results.ts'
import { condenseActs } from '../../../../client/records/condense.ts'
import { listReported } from '../../../../client/records/groups.ts'
import { withPhraseText } from '../../../../client/records/phrases.ts'
import { provingBlock } from '../../../../client/records/proving-block.ts'
import type { ElectionRecords, RecordedAct } from '../../../../client/records/types.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { fromBase64, toBase64, toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { decodePicture } from '../../../../core/election/files/picture.ts'
import { findFile } from '../../../../core/election/files/pieces.ts'
import { decodeJson } from '../../../../core/election/formats/json.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { DESK_LANGUAGES } from '../../../locales/languages.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure, orFail } from '../../base/error.ts'
import { canShowTimesIn, machineTimeZone } from '../../base/format/local-time.ts'
import { describeDifference } from './declaration-difference.ts'
import type { ReportContent } from './figures.ts'
import { groupPage } from './group-page.ts'
import type { Language } from './languages.ts'
import { loadReportLocale } from './locale.ts'
import { reportPage } from './page.ts'

/** The releases whose reports have a proof, each with the newest protocol version that it knows. */
export const REPORT_RELEASES: ReadonlyMap<string, number> = new Map([
  ['0.11.0', 7],
  ['0.12.0', 7],
])
export const THIS_RELEASE: string = [...REPORT_RELEASES.keys()].at(-1)!

const OPENING = '<!--{"psephos":"report"'
const HEX = z.hex().length(64)
const BYTES = z.instanceof(Uint8Array)

const ACT = z.object({
  kind: z.string(),
  height: z.int(),
  bound: z.enum(['latest', 'earliest']).optional(),
  transaction: HEX.optional(),
  by: z
    .object({
      office: z.enum(['administrator', 'registrar', 'trustee', 'validator']),
      name: z.string(),
      publicKey: HEX,
    })
    .optional(),
  phrase: z.unknown(),
})

/** What a report shows of an archive, and of its audit. */
const BOARD = z.object({
  facts: z.object({ hash: HEX, head: z.object({ height: z.int(), hash: HEX }).optional() }),
  audit: z.object({
    ok: z.literal(true),
    checks: z.array(
      z.object({ id: z.string(), name: z.string(), ok: z.literal(true), detail: z.string().optional() }),
    ),
    unproven: z.array(z.int()).optional(),
    result: z
      .unknown()
      .transform((result) => (result ? [] : undefined))
      .optional(),
  }),
})

const MEMBER = z.object({
  proof: z.string(),
  acts: z.array(ACT),
  blocks: z.array(z.object({ header: BYTES, certificate: BYTES })),
  days: z.array(z.object({ from: z.int(), to: z.int(), ballots: z.int() })),
  board: BOARD.optional(),
  revoked: z.object({ ballots: z.int(), weight: z.bigint() }).optional(),
  loneEnd: z.int().optional(),
})

const FILE = z.object({
  psephos: z.literal('report'),
  release: z.string(),
  /** The version of the data with which Node.js writes dates and numbers. */
  cldr: z.string().regex(/^[\d.]{1,9}$/),
  network: HEX,
  /** The id of the poll or series; missing in the report of one election. */
  group: z.string().optional(),
  language: z.enum(DESK_LANGUAGES),
  timeZone: z.string().refine(canShowTimesIn),
  calls: z.int().optional(),
  logo: BYTES.optional(),
  members: z.array(MEMBER).min(1),
})
type Stated = z.infer<typeof FILE>

/** The content of a report that the network has certified, with the proof of its record. */
export interface ProvedContent extends ReportContent {
  readonly chain: NonNullable<ReportContent['chain']>
  readonly proof: DeclarationProof
}

interface ReportOptions {
  readonly language?: Language | undefined
  readonly calls?: number | undefined
  readonly group?: GroupModel
}

/** Returns the file of a report. A report that has found a problem gets no proof. */
export async function drawReport(
  contents: readonly ProvedContent[],
  { language = 'en', calls, group }: ReportOptions,
  client: Pick<Client, 'declarationProof'>,
): Promise<string> {
  const { chain, logo } = contents[0]!
  const timeZone = reportZoneOf(memberOf(chain.records.read))
  if (contents.some(({ problem }) => problem !== undefined))
    return drawPage(contents, group, { language, timeZone, calls })

  const members: unknown[] = contents.map(({ proof, board, chain: { records } }) => ({
    proof: DECLARATION_PROOF.write(proof),
    acts: condenseActs(records.acts),
    blocks: records.blocks.map(({ head }) => head),
    days: records.days,
    board,
    revoked: Object(records.read.record).revoked,
    loneEnd: records.genesis.lone?.endTime,
  }))

  // A verifier finds the members of a group by following their copies.
  const known = new Set(contents.map(({ chain }) => chain.records.read.record.draft.uuid))
  const wanted = group?.lineage.flatMap(({ uuid, successor }) => [uuid, successor]) ?? []
  for (const uuid of wanted) {
    if (uuid === undefined || known.has(uuid)) continue
    known.add(uuid)
    const proof = await client.declarationProof([uuid], true)
    wanted.push(orFail(verifyDeclarationProof(proof, chain.trust)).elections[0]!.record.course?.successor)
    members.push({ proof: DECLARATION_PROOF.write(proof), acts: [], blocks: [], days: [] })
  }

  const head = {
    psephos: 'report',
    release: THIS_RELEASE,
    cldr: process.versions.cldr,
    network: toHex(chain.trust.networkId),
    group: group?.id,
  }
  const stated = FILE.parse({ ...head, language, timeZone, calls, logo: logo?.bytes, members })
  return drawStated(stated, chain.trust, await proveStated(stated, chain.trust))
}

/** Returns the zone of an election's documents: its own, or else that of their writer. */
export function reportZoneOf({ timeZone }: Member, writers: string = machineTimeZone()): string {
  return timeZone !== undefined && canShowTimesIn(timeZone) ? timeZone : writers
}

async function drawPage(
  contents: readonly (ReportContent & Pick<ProvedContent, 'chain'>)[],
  group: GroupModel | undefined,
  { language, timeZone, calls }: Pick<Stated, 'language' | 'timeZone' | 'calls'>,
): Promise<string> {
  const locale = await loadReportLocale(language, timeZone)
  if (group === undefined) return reportPage({ ...contents[0], calls }, locale)
  return groupPage({ ...group, ...pollDifferences(group) }, contents, locale, calls)
}

export interface VerifiedReport extends Pick<Stated, 'language' | 'timeZone'> {
  readonly group: GroupModel | undefined
  /** Each election that the proof has, with the holders of the offices. */
  readonly members: readonly ElectionRecords[]
  /** Describes the first place in which the file differs from the page that its proof gives. */
  readonly difference: string | undefined
}

/** Returns the release that a report names; undefined if it has no proof. */
export function releaseOfReport(file: string): string | undefined {
  const start = file.lastIndexOf(OPENING)
  return start < 0 ? undefined : /^,"release":"([\w.-]{1,30})"/.exec(file.slice(start + OPENING.length))?.[1]
}

/**
 * Returns the certified records in a report of any release, and compares the page if this release wrote it. `boards`
 * has the archives that the caller has audited. Safe to call with hostile input.
 */
export async function verifyReport(
  file: string,
  trust: TrustRoot,
  boards: ReadonlyMap<string, ReportContent['board']> = new Map(),
): Promise<VerifiedReport> {
  try {
    const json = file.slice(file.lastIndexOf(OPENING) + '<!--'.length, file.lastIndexOf('-->'))
    // JSON can repeat a key. Only the first release counts, because callers go by that.
    const stated = FILE.parse({ ...JSON.parse(json, revive), release: releaseOfReport(file) })
    if (stated.network !== toHex(trust.networkId))
      throw new Refusal(
        'wrong-network',
        say.proofs.otherNetwork({ document: 'report', network: stated.network }),
      )

    const { language, timeZone, release, cldr } = stated
    const proved = await proveStated(stated, trust)
    const drawn = release === THIS_RELEASE ? await drawStated(stated, trust, proved, boards) : undefined
    const difference = drawn && describeDifference(file, drawn, timeZone)
    const hint =
      cldr === process.versions.cldr
        ? ''
        : `. If only the form of a date or number differs, verify with a Node.js that has CLDR ${cldr}`
    return { language, timeZone, ...proved, difference: difference && difference + hint }
  } catch (error) {
    if (isFailure(error)) throw error
    throw new Refusal('report-differs', say.proofs.reportDamaged).causedBy(error)
  }
}

/** Verifies the records, and finds their group. */
async function proveStated(
  stated: Stated,
  trust: TrustRoot,
): Promise<Pick<VerifiedReport, 'group' | 'members'>> {
  const positions = new Map<string, number | undefined>()
  const members = stated.members.map(({ proof, revoked, loneEnd }): ElectionRecords => {
    const decoded = orFail(decodeJson(DECLARATION_PROOF, proof, proof.length))
    const { elections, genesis: offices } = orFail(verifyDeclarationProof(decoded, trust))
    const { record, ceremony, position, block } = elections[0]!
    if (ceremony === undefined) throw new Refusal('bad-proof', say.proofs.noCeremony)
    // Nothing proves these ballots, and only a provisional result is compared with the network.
    if (revoked !== undefined && statusOf(record) !== 'tallied')
      throw new Refusal('report-differs', say.proofs.notProvisional)
    positions.set(record.draft.uuid, position)

    const { height, time } = block
    const read = { record: { ...record, ...present({ revoked }) }, ceremony, height, time }
    const lone = offices.lone && { ...offices.lone, ...present({ endTime: loneEnd }) }
    return { read, genesis: { ...offices, lone }, acts: [], blocks: [], days: [] }
  })

  const byUuid = indexBy(members, ({ read }) => read.record.draft.uuid)
  const election = async (uuid: string): Promise<ElectionRecords['read']> => {
    if (byUuid.has(uuid)) return byUuid.get(uuid)!.read
    throw new PsephosError('unknown-election', `the report lacks the proof of election ${uuid}`)
  }
  const source = {
    networkId: trust.networkId,
    election,
    position: async (uuid: string) => positions.get(uuid),
  }
  return {
    members,
    group: stated.group === undefined ? undefined : modelOf(await readGroup(source, stated.group)),
  }
}

/** Draws the file that follows from its comment. */
async function drawStated(
  stated: Stated,
  trust: TrustRoot,
  { group, members }: Pick<VerifiedReport, 'group' | 'members'>,
  boards?: ReadonlyMap<string, ReportContent['board']>,
): Promise<string> {
  const shown = group ? listReported(group) : [members[0]!.read]

  const contents = shown.map(({ record }) => {
    const at = members.findIndex(({ read }) => read.record === record)
    const { read, genesis } = members[at]!
    const { days, ...own } = stated.members[at]!
    const acts = (own.acts as unknown as RecordedAct[]).map((act) => ({
      ...act,
      ...withPhraseText(act.phrase),
    }))
    const blocks = own.blocks.map((head) => provingBlock(orFail(decodeSignedHead(head)), genesis))
    const board = BOARD.optional().parse(
      boards?.get(record.draft.uuid) ?? own.board,
    ) as ReportContent['board']
    const file = findFile(stated.logo ? [stated.logo] : [], companionOf(record).appearance?.organiser?.logo)
    const logo = file && orFail(decodePicture(file))
    return { chain: { records: { read, genesis, acts, blocks, days }, trust }, ...(board && { board }), logo }
  })

  const json = JSON.stringify(stated, replace).replaceAll('<', '\\u003c').replaceAll('>', '\\u003e')
  return `${await drawPage(contents, group, stated)}<!--${json}-->\n`
}

function replace(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const own = this[key]
  if (own instanceof Uint8Array) return { $bytes: toBase64(own) }
  return typeof value === 'bigint' ? { $bigint: `${value}` } : value
}

function revive(_: string, value: unknown): unknown {
  if (!isObject(value)) return value
  if ('$bytes' in value) return fromBase64(String(value.$bytes))
  return '$bigint' in value ? BigInt(String(value.$bigint)) : value
}

/** Returns the protocol version that the writer of a report about these elections must at least have known. */
export function leastReportVersion(records: readonly ElectionRecord[]): number {
  return records.some((record) => applies('secrecy', record)) ? 7 : 1
}
