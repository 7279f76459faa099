/** The release and the declaration of an election of protocol version 5 or later ("Closed elections"). */
import { bigEndian, demand, demandSame, type Hex, hashHex, hexOf } from './basics.ts'
import { provisionsOf } from './provisions.ts'
import { LOTS, type PlainDeclaration, type PlainRecord } from './record.ts'
import { ACCEPT, bodyOf, type PlainRequested } from './requests.ts'
import { bytes, container } from './ssz.ts'

const DEFAULT_RELEASE_MS = 86_400_000
const DECLARATION_BODY = container({ figures: bytes(32), lots: LOTS })

const releaseFigures = (head: Hex, revision: number): Hex =>
  hashHex(hexOf('psephos/release/1') + head + bigEndian(revision, 4))

/**
 * Checks how the count began, and returns the declaration if there is one. `closedHead` is the hash of the
 * board with all ballots, as it was before the count left any out.
 */
export function checkEnding(
  record: PlainRecord,
  requested: PlainRequested,
  closedHead: Hex,
): PlainDeclaration | undefined {
  const [ending] = record.ending ?? []
  if (ending === undefined) return undefined
  const { closing, paper, release: needsRelease, leastBallots = 0, ...stated } = provisionsOf(record)
  const releaseMs = stated.releaseMs ?? Math.max(DEFAULT_RELEASE_MS, closing?.reopenMs ?? 0)
  const { acts, release, revision, struck, totalsAct } = requested
  demand(ending.revision === revision, 'the record counts other strikes and changes than the registrars made')
  demand(
    record.voted === 0 || record.voted >= leastBallots || isCountAccepted(record, acts),
    'the count has fewer ballots than its minimum',
  )
  demand(paper !== false || (struck === 0 && !totalsAct), 'an election without paper has paper ballots')
  demand(ending.release.length === 0 || release, 'too few registrars signed the release')
  demand(
    !stated.reconcile || (release && totalsAct),
    'the count began without a release after the paper totals',
  )
  if (release === undefined) {
    const deadline = (record.course?.[0]?.closesAt[0] ?? record.draft.closesAt) + releaseMs
    const isInTime = !needsRelease || (ending.count[0]?.begunAt ?? 0) >= deadline
    demand(isInTime, 'the count began without a release, and before its deadline')
  } else {
    demand(release.revision === revision, 'a strike or a change came after the release')
    demand(release.act.slice(2) === releaseFigures(closedHead, revision), 'the release names other figures')
    const earlier = acts.slice(0, acts.indexOf(release.last))
    demand(!earlier.some(({ kind }) => kind === 6 || kind === 18), 'trustees counted before the release')
  }
  return checkDeclaration(record, requested)
}

/** Whether enough registrars have accepted the count's disclosure, with the roll or by a request ("Secrecy"). */
function isCountAccepted({ draft, secrecy }: PlainRecord, acts: PlainRequested['acts']): boolean {
  const [stated] = secrecy ?? []
  if (!stated?.isAcceptedWithRoll && !stated?.acceptedPaper.length) return false
  const accepting = acts.filter(({ fingerprints, whole }) =>
    stated.isAcceptedWithRoll ? fingerprints : whole?.reason.startsWith('Disclosure accepted: '),
  )
  const seats = new Set(accepting.flatMap(({ seat }) => (seat < 0 ? [] : seat)))
  demand(seats.size >= draft.registrarThreshold, 'too few registrars accepted the disclosure')
  return true
}

function checkDeclaration(
  record: PlainRecord,
  { declaration: signed, revision, struck, totalsAct }: PlainRequested,
): PlainDeclaration | undefined {
  const [declaration] = record.ending![0]!.declaration
  if (declaration === undefined) return undefined
  demand(signed, 'too few registrars signed the declaration')
  const hasPaper = provisionsOf(record).paper === true || struck > 0
  demand(totalsAct || !hasPaper, 'the declaration lacks the paper totals')
  const { figures, lots } = bodyOf(DECLARATION_BODY, signed.act)
  // The archive ends at this head, with the result that the other checks have proved.
  const counted = releaseFigures(record.board[0]!.hash, revision)
  demand(
    figures === hashHex(hexOf('psephos/declaration/1') + counted + (totalsAct ?? '')),
    'the declaration names other figures',
  )
  demandSame(
    [declaration.lots, declaration.reason, record.reconciliation?.[0]?.isAccepted ?? false],
    [lots, signed.reason, signed.act.startsWith(ACCEPT)],
    'the record has another declaration than the registrars signed',
  )
  return declaration
}
