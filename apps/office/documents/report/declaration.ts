/**
 * Writes and verifies the file of a declaration. It has one page for each declared result, and ends with a
 * comment that holds the proof of these results.
 *
 * The text of the pages is not signed. The verifier draws the pages again from the proof alone, and compares
 * the whole file. So it notices a changed word, a changed figure, and a style that hides either.
 *
 * The comment's `version` is the number of the layout. A released layout never changes, and stays for ever.
 * Layout 3 draws like layout 2, but its quorum of people counts paper ballots. The earlier layouts count
 * strikes, so a result gets one of them only if that makes no difference, and a verifier reports a `misprint`.
 * Layout 4 is layout 3 without the direction marks of names, for which the earlier layouts have U+FFFD.
 * Layout 5 adds the budgets of protocol version 7, which no earlier layout may draw.
 */

import {
  DECLARATION_PROOF,
  type ProvedElection,
  verifyDeclarationProof,
} from '../../../../client/archive/declaration.ts'
import { DECLARATION_BYTES_MAX, DECLARATION_OPENING } from '../../../../client/archive/files.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { pollDifferences } from '../../../../client/queries/results.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import {
  decodeJson,
  integerShape,
  literalShape,
  objectShape,
  textShape,
} from '../../../../core/election/formats/json.ts'
import { hashShape } from '../../../../core/election/formats/json-values.ts'
import { MAX_UUID_LENGTH } from '../../../../core/ledger/limits.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import {
  type FindRecord,
  findFirstOriginalElection,
  findLatestElectionCopy,
} from '../../../../core/ledger/record/group.ts'
import { listElectorateUuids } from '../../../../core/ledger/record/poll.ts'
import { isSeriesId, membershipOf } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, hasResult, statusOf } from '../../../../core/ledger/record/status.ts'
import { verifyPoll } from '../../../../core/ledger/record/verify-poll.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal, type Remedy } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { orFail } from '../../base/error.ts'
import { canShowTimesIn } from '../../base/format/local-time.ts'
import { oneLine } from '../../base/format/text.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import { fetchModel } from '../../network/queries/members.ts'
import { requireAddable, requireSameQuestions } from '../../network/queries/polls.ts'
import { statusText } from '../../network/queries/request-status.ts'
import { describeDifference } from './declaration-difference.ts'
import { type DeclarationLayout, type DeclaredResult, decisionByStrikes } from './declaration-layout.ts'
import type { Language } from './languages.ts'
import { DIRECTION_MARK } from './layout-1/markup.ts'
import { LAYOUT_1 } from './layout-1/page.ts'
import { LAYOUT_2 } from './layout-2/page.ts'
import { isCityBudget, LAYOUT_5 } from './layout-5/page.ts'
import { reportZoneOf } from './proof.ts'

/** The layouts in the order of their numbers, from 1. */
const LAYOUTS: readonly DeclarationLayout[] = [LAYOUT_1, LAYOUT_2, LAYOUT_2, LAYOUT_2, LAYOUT_5]
/** The number of the first layout whose quorum of people counts paper ballots. */
const QUORUM_BY_BALLOTS = 3
/** The number of the first layout that drops direction marks. */
const WITHOUT_MARKS = 4
/** The number of the first layout that knows the budgets of protocol version 7. */
const WITH_CITY_BUDGETS = 5

const FILE = objectShape({
  psephos: literalShape('declaration'),
  version: integerShape(1, LAYOUTS.length),
  network: hashShape,
  id: textShape(MAX_UUID_LENGTH, /^\w+$/),
  language: textShape(3),
  timeZone: textShape(64, /^[\w+/:-]+$/),
  proof: DECLARATION_PROOF,
})
type Stated = Parameters<typeof FILE.write>[0]

const CLOSING = '-->'

/**
 * Returns the text of the HTML file that declares the results of an election, a poll or a series. Fails with
 * `not-declared` if there is none. Warns of each member of a series that may still get a page.
 */
export async function fetchDeclarationPage(
  id: string,
  { client, trust }: Pick<NetworkConnection, 'client' | 'trust'>,
  language: Language = 'en',
  reporter?: Pick<Reporter, 'warn'>,
): Promise<string> {
  const group = await fetchModel(client, id)
  requireAddable(pollDifferences(group))

  const records = group.lineage.filter(({ isVotedOn }) => isVotedOn).map(({ record }) => record)
  const first = records.find(isDeclared)
  if (first === undefined) throw notDeclared(id, records)
  for (const record of records.filter((member) => !isDeclared(member) && !hasEndedWithoutResult(member)))
    reporter?.warn(`${oneLine(record.draft.name)} has no page, because its status is ${statusText(record)}`)

  const needed = records.filter(
    (member) => group.addsUp || isDeclared(member) || member.course?.successor !== undefined,
  )
  const proof = await client.declarationProof(needed.map(({ draft }) => draft.uuid))

  const timeZone = reportZoneOf(memberFor(first))
  const usual = canBeUncertain(needed) ? QUORUM_BY_BALLOTS : 1
  const version = hasCityBudget(needed) ? WITH_CITY_BUDGETS : usual
  const shown = LAYOUTS[version - 1]!.hasLanguage(language) ? language : 'en'
  const stated: Stated = {
    psephos: 'declaration',
    version,
    network: trust.networkId,
    id,
    language: shown,
    timeZone,
    proof,
  }
  const { text, hasMarks } = drawFile(stated, trust)
  return hasMarks && version < WITHOUT_MARKS
    ? drawFile({ ...stated, version: WITHOUT_MARKS }, trust).text
    : text
}

/** Whether a result can have uncertain ballots, which layout 1 does not show. */
function canBeUncertain(records: readonly ElectionRecord[]): boolean {
  return records.some((record) => applies('reconciliation', record))
}

function hasCityBudget(records: readonly ElectionRecord[]): boolean {
  return records.some((record) => companionOf(record).rules?.questions.some(isCityBudget))
}

function isDeclared(record: ElectionRecord): boolean {
  return statusOf(record) === 'declared'
}

function notDeclared(election: string, records: readonly ElectionRecord[]): Refusal {
  const refuse = (why: string, remedy: Remedy): Refusal =>
    new Refusal('not-declared', say.proofs.notDeclared({ election, why }), remedy)
  if (records.some((record) => !applies('endings', record))) return refuse('old', 'write-report')
  return records.some(hasResult)
    ? refuse('provisional', 'await-declaration')
    : refuse('none', 'show-election')
}

export interface VerifiedDeclaration {
  /** The offices, as the declaration proves them. */
  readonly genesis: CertifiedGenesis
  /** The id of the election, poll or series. */
  readonly id: string
  readonly results: readonly DeclaredResult[]
  /** Describes the first place in which the file differs from the pages that its proof gives. */
  readonly difference: string | undefined
}

/** Verifies the text of a declaration offline. Throws if its proof fails. Safe to call with hostile input. */
export async function verifyDeclaration(file: string, trust: TrustRoot): Promise<VerifiedDeclaration> {
  const start = file.lastIndexOf(DECLARATION_OPENING)
  const json = start < 0 ? '' : file.slice(start + '<!--'.length, file.lastIndexOf(CLOSING))
  // Read only the number first, because a later layout may have other fields.
  const layout = Number(/^\{"psephos":"declaration","version":(\d{1,9})\b/.exec(json)?.[1])
  if (layout > LAYOUTS.length)
    throw new Refusal('upgrade-needed', say.proofs.laterLayout({ layout: String(layout) }))

  const stated = decodeJson(FILE, json, DECLARATION_BYTES_MAX)
  if (!stated.ok)
    throw malformed(start < 0 ? say.proofs.missing : say.proofs.damaged({ fault: stated.error.detail }))

  const { network, id, timeZone } = stated.value
  if (!equalBytes(network, trust.networkId))
    throw new Refusal(
      'wrong-network',
      say.proofs.otherNetwork({ document: 'declaration', network: toHex(network) }),
    )
  const { text, results, genesis } = drawFile(stated.value, trust)
  return { id, results, genesis, difference: describeDifference(file, text, timeZone) }
}

function malformed(fault: TranslatableMessage): Refusal {
  return new Refusal('declaration-malformed', say.proofs.malformed({ fault }))
}

/** Verifies a proof, and draws the file that follows from it. */
function drawFile(
  stated: Stated,
  trust: TrustRoot,
): Pick<VerifiedDeclaration, 'results' | 'genesis'> & { readonly text: string; readonly hasMarks: boolean } {
  const { version, id, language, timeZone, proof } = stated
  const layout = LAYOUTS[version - 1]!
  if (!layout.hasLanguage(language) || !canShowTimesIn(timeZone))
    throw malformed(say.proofs.unknownLocale({ language, timeZone }))

  const { elections, genesis } = orFail(verifyDeclarationProof(proof, trust))
  const records = elections.map(({ record }) => record)
  if (version === 1 && canBeUncertain(records)) throw malformed(say.proofs.hidesUncertain)
  if (version < WITH_CITY_BUDGETS && hasCityBudget(records))
    throw malformed(say.proofs.misstatesBudget({ layout: String(version) }))

  const results = findResults(id, elections, trust).map((result) =>
    version < QUORUM_BY_BALLOTS ? { ...result, misprint: decisionByStrikes(result) } : result,
  )
  if (results.length === 0) throw new Refusal('bad-proof', say.proofs.noResult({ election: id }))
  const drawn = layout.draw(results, { trust, genesis }, language, timeZone)
  const pages = drawn.replaceAll(DIRECTION_MARK, version < WITHOUT_MARKS ? '\ufffd' : '')
  return {
    text: `${pages}<!--${FILE.write(stated)}${CLOSING}\n`,
    results,
    genesis,
    hasMarks: pages !== drawn,
  }
}

/** Returns the declared results that these elections prove for an id. */
function findResults(
  id: string,
  elections: readonly ProvedElection[],
  trust: TrustRoot,
): readonly DeclaredResult[] {
  const byUuid = indexBy(elections, (election) => election.record.draft.uuid)
  const find: FindRecord = (uuid) => byUuid.get(uuid)?.record
  if (!byUuid.has(id) && !isSeriesId(id)) return findPollResults(id, byUuid, find, trust)

  const declared = [...byUuid.values()]
    .map((one) => ({ one, member: membershipOf(findFirstOriginalElection(one.record, find)) }))
    .filter(
      ({ one, member }) => isDeclared(one.record) && (one.record.draft.uuid === id || member?.id === id),
    )

  const series = declared[0]?.member?.series
  const papers = series?.kind === 'papers' ? series.papers : []
  const absent = papers.filter((_, number) => !declared.some(({ member }) => member?.number === number))
  return declared.map(({ one, member }) => {
    const { uuid, name } = one.record.draft
    return { id: uuid, name, series: member?.series.name, absent, parts: [one] }
  })
}

/** Returns a poll's result only if each electorate is there, with its last copy, and has ended for good. */
function findPollResults(
  id: string,
  byUuid: ReadonlyMap<string, ProvedElection>,
  find: FindRecord,
  { networkId }: TrustRoot,
): readonly DeclaredResult[] {
  const originals = listElectorateUuids(id, find).map((uuid) => find(uuid)!)
  const names = verifyPoll(networkId, id, originals)
  if (!names.ok) return []

  const parts = names.value.electorates.map((electorate, number) => ({
    electorate,
    ...byUuid.get(findLatestElectionCopy(originals[number]!, find).draft.uuid)!,
  }))
  const records = parts.map(({ record }) => record)
  requireSameQuestions(records)
  const isFinal = records.every(
    (record) => isDeclared(record) || (hasEndedWithoutResult(record) && !record.course?.successor),
  )
  return isFinal && records.some(isDeclared) ? [{ id, name: names.value.poll, parts }] : []
}
