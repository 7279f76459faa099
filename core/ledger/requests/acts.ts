/**
 * Decides from records alone whether the registrars can make an act. Clients use the same rules to explain a
 * refusal before a registrar signs. changes/allowed.ts has the table of statuses, and the changes of plans.
 */

import { unreachable } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { findActStatusError, findChangeFault } from '../changes/allowed.ts'
import { type ActFault, actFault } from '../changes/fault.ts'
import { includesKey } from '../checks.ts'
import { MAX_SUCCESSIONS, MAX_TOTALS_MS } from '../limits.ts'
import { faultOfTotals } from '../paper/budget-totals.ts'
import { agreedTotals, areSameTotals, lacksRequiredPaperTotals } from '../paper/paper-totals.ts'
import { hasUncertainBallots } from '../paper/uncertain.ts'
import { applies } from '../protocol-version.ts'
import { isPlanChange } from '../record/changes-ssz.ts'
import { shownDraft } from '../record/companion.ts'
import { provisionsOf } from '../record/course.ts'
import { findDisposedError, isDisposed } from '../record/disposal.ts'
import {
  computeElectionGroupKey,
  type FindRecord,
  listElectionsCountedWith,
  listPollElectorates,
} from '../record/group.ts'
import { findFatalBallotShortage } from '../record/preconditions.ts'
import { administratorOf, buildCurrentDraft, successionsOf } from '../record/registrars.ts'
import {
  isAgreedAsWhole,
  isDeclarationAcceptingDifference,
  isSameRegistrarAct,
} from '../record/requests-ssz.ts'
import { canOpenSealedBallots, DISCLOSURE_ACCEPTED, isDisclosureReason } from '../record/secrecy.ts'
import { awaitsCount, hasEndedWithoutResult, hasResult, statusOf } from '../record/status.ts'
import { allTrustees } from '../record/trustees.ts'
import type {
  Act,
  DeclarationAct,
  ElectionOffice,
  ElectionRecord,
  Lot,
  PaperTotals,
  RequestPart,
  SuccessionAct,
} from '../types.ts'
import { disposalFigures, releaseFigures, resultFigures } from './figures.ts'
import { findUnstrikeError } from './unstrike.ts'

const NO_PAPER: ActFault = { code: 'noPaper', detail: 'the draft says that there are no paper ballots' }
const NO_TOTALS: ActFault = {
  code: 'noTotals',
  detail: 'the registrars must first agree on the paper totals',
}

/** Returns the sentence of {@link findActFault}. */
export function findRegistrarActError(
  record: ElectionRecord,
  act: Act,
  time: number,
  reason?: string,
): string | undefined {
  return findActFault(record, act, time, reason)?.detail
}

/** Like {@link findActFault}, but also for a change of plans in an election of protocol version 4. */
export function findObstacle(
  record: ElectionRecord,
  act: Act,
  time: number,
  reason?: string,
): ActFault | undefined {
  return isPlanChange(act) ? findChangeFault(record, act, time) : findActFault(record, act, time, reason)
}

/**
 * Says why an act cannot be made in this election at `time`; undefined if its record allows it. Only a
 * release depends on the request's `reason`. Without one, the most permissive is assumed.
 */
export function findActFault(
  record: ElectionRecord,
  act: Act,
  time: number,
  reason: string = DISCLOSURE_ACCEPTED,
): ActFault | undefined {
  if (act.kind !== 'succeed' || isDisposed(record)) {
    const disposed = findDisposedError(record)
    if (disposed !== undefined)
      return actFault(isDisposed(record) ? 'disposed' : 'disposalScheduled', disposed)
  }
  // A declared election needs its registrars for its disposal, and its administrator if none of them remains.
  if (act.kind === 'succeed' && act.office !== 'trustee' && statusOf(record) === 'declared')
    return findSeatChangeError(record, act)

  if (act.kind !== 'succeed' && act.kind !== 'dispose' && !applies('requests', record))
    return actFault('tooOld', 'the election was drafted before protocol version 5', { version: 5 })
  if (isPlanChange(act)) return findChangeFault(record, act, time)

  const isAccepting = applies('secrecy', record) && isDisclosureReason(reason)
  if (act.kind === 'release' && isAccepting && canOpenSealedBallots(record, time))
    return findReleaseFiguresError(record, act.figures)

  const wrongStatus = findActStatusError(record, act.kind, time)
  if (wrongStatus !== undefined) return wrongStatus

  switch (act.kind) {
    case 'roll':
      return record.roll === undefined ? undefined : actFault('rollAccepted', 'the roll is accepted already')
    case 'strike':
    case 'ticketStrike':
      return provisionsOf(record).paper === false ? NO_PAPER : undefined
    case 'unstrike':
      return findUnstrikeError(record, act)
    case 'totals':
      return findNewTotalsError(record, act.totals, time)
    case 'release':
      return findCountReleaseError(record, act.figures, isAccepting)
    case 'declare':
      return findDeclarationError(record, act)
    case 'succeed':
      return findSeatChangeError(record, act)
    case 'dispose':
      return equalBytes(act.figures, disposalFigures(record))
        ? undefined
        : actFault('disposalOutdated', 'the election was held, or its result has changed, since this request')
    default:
      return unreachable(act)
  }
}

function findNewTotalsError(
  record: ElectionRecord,
  totals: PaperTotals | undefined,
  time: number,
): ActFault | undefined {
  if (provisionsOf(record).paper === false) return NO_PAPER

  const { awaits, count } = record.ending!
  if (awaits === 'voting')
    return actFault(
      'othersVote',
      'another electorate or ballot paper still votes, and must not know these totals',
    )
  if (count !== undefined && time >= count.begunAt + MAX_TOTALS_MS)
    return actFault(
      'totalsTooLate',
      'the count is more than 180 days ago, so its paper totals can no longer change',
    )

  if (totals === undefined) return undefined
  if (totals.sealed && !applies('secrecy', record))
    return actFault(
      'tooOld',
      'the election was drafted before protocol version 7, so its totals cannot have sealed ballots',
      { version: 7 },
    )
  const agreed = agreedTotals(record)
  if (agreed !== undefined && areSameTotals(agreed, totals))
    return actFault('totalsAgreed', 'these totals are agreed already')
  const detail = faultOfTotals(record, totals)
  return detail === undefined ? undefined : actFault('wrongTotals', detail, { detail })
}

function findCountReleaseError(
  record: ElectionRecord,
  figures: Uint8Array,
  isAccepting: boolean,
): ActFault | undefined {
  if (record.ending?.release !== undefined) return actFault('released', 'the count is released already')
  if (findFatalBallotShortage(record) !== undefined && !isAccepting)
    return actFault(
      'tooFewToCount',
      `a count needs ${provisionsOf(record).leastBallots} ballots to keep them secret, and the election has ${record.voted}`,
      { least: provisionsOf(record).leastBallots!, voted: record.voted },
    )
  if (provisionsOf(record).reconcile && lacksRequiredPaperTotals(record)) return NO_TOTALS
  return findReleaseFiguresError(record, figures)
}

function findReleaseFiguresError(record: ElectionRecord, figures: Uint8Array): ActFault | undefined {
  return equalBytes(figures, releaseFigures(record))
    ? undefined
    : actFault('ballotsChanged', 'the ballots or strikes have changed since this request')
}

function findDeclarationError(record: ElectionRecord, act: DeclarationAct): ActFault | undefined {
  const { figures, lots } = act
  if (act.acceptsDifference && !applies('reconciliation', record))
    return actFault(
      'tooOld',
      'the election was drafted before protocol version 6, so its declaration cannot name a difference',
      { version: 6 },
    )
  if (exchangeIn(record.draft.questions) !== undefined)
    return actFault('exchangeResult', 'an exchange has no result to declare')
  if (lacksRequiredPaperTotals(record)) return NO_TOTALS
  if (!equalBytes(figures, resultFigures(record)))
    return actFault('totalsChanged', 'the paper totals have changed since this request')

  const { questions } = shownDraft(record)
  const isValidLot = ({ question, order }: Lot, i: number): boolean =>
    question > (lots[i - 1]?.question ?? -1) &&
    order.length >= 2 &&
    new Set(order).size === order.length &&
    order.every((answer) => answer < (questions[question]?.answers.length ?? 0))
  return lots.every(isValidLot)
    ? undefined
    : actFault('wrongLot', 'a lot must order two or more different answers of one question')
}

/** Returns the keys that hold the seats of an office in this election now. */
export function listOfficeSeatHolders(record: ElectionRecord, office: ElectionOffice): readonly Uint8Array[] {
  if (office === 'administrator') return [administratorOf(record)]
  const draft = buildCurrentDraft(record)
  return office === 'registrar' ? draft.registrars : allTrustees(draft).map(({ publicKey }) => publicKey)
}

function findSeatChangeError(
  record: ElectionRecord,
  { office, leaving, joining }: SuccessionAct,
): ActFault | undefined {
  const holders = listOfficeSeatHolders(record, office)
  const successions = successionsOf(record)
  if (!includesKey(holders, leaving))
    return actFault('noSeat', `the leaving ${office} has no seat in this election`, { office })

  const former = successions
    .filter((succession) => succession.office === office)
    .map((succession) => succession.leaving)
  if (includesKey([...holders, ...former], joining))
    return actFault('hadSeat', 'the successor has or had a seat in this election')
  return successions.length < MAX_SUCCESSIONS
    ? undefined
    : actFault('tooManySuccessions', `${MAX_SUCCESSIONS} seats have got successors already`, {
        count: MAX_SUCCESSIONS,
      })
}

/**
 * Describes why one request cannot name exactly these elections; undefined if it can. `find` must know all of
 * them, and the other members of their poll or series.
 */
export function findRequestScopeError(parts: readonly RequestPart[], find: FindRecord): string | undefined {
  const [first] = parts
  if (first === undefined) return 'the request names no election'

  const { act } = first
  if (parts.length > 1 && (!isAgreedAsWhole(act) || act.kind === 'totals' || act.kind === 'unstrike'))
    return 'this act belongs to one election'
  if (parts.some((part, i) => part.act.kind !== act.kind || part.uuid <= (parts[i - 1]?.uuid ?? '')))
    return 'the parts of a request must have one kind of act, and ascending uuids'

  // A disposal has a group of its own (record/disposal-group.ts).
  if (act.kind === 'dispose') return undefined

  const records = parts.map(({ uuid }) => find(uuid)!)
  const firstRecord = records[0]!
  if (new Set(records.map((record) => computeElectionGroupKey(record, find))).size > 1)
    return 'the elections of a request must belong to one poll or series'

  const reopened = act.kind === 'move' ? records.find(awaitsCount) : undefined
  if (
    reopened &&
    listElectionsCountedWith(reopened, find).some(
      (record) => !hasEndedWithoutResult(record) && record.ending?.totals !== undefined,
    )
  )
    return 'paper ballots of this poll or series are counted, so the voting cannot reopen'

  const isVoiding =
    act.kind === 'cancel' && records.some((record) => hasResult(record) && record.reconciliation)
  if (act.kind !== 'withdraw' && act.kind !== 'declare' && !isVoiding) return undefined
  const electorates = listPollElectorates(firstRecord, find)
  return (
    findPollRequestError(parts, electorates, find) ??
    (isVoiding ? findPollVoidingError(electorates) : undefined)
  )
}

function findPollVoidingError(electorates: readonly ElectionRecord[]): string | undefined {
  const remaining = electorates.filter((electorate) => !hasEndedWithoutResult(electorate))
  if (!remaining.every(hasResult)) return 'a result can be voided only when all electorates are counted'
  return remaining.length === 0 || remaining.some(hasUncertainBallots)
    ? undefined
    : 'the ballots are counted, and none of them is uncertain'
}

/** A poll's verdict needs the same candidates and lots in all its electorates. */
function findPollRequestError(
  parts: readonly RequestPart[],
  electorates: readonly ElectionRecord[],
  find: FindRecord,
): string | undefined {
  if (electorates.length === 0) return undefined

  const wantedUuids = new Set(
    electorates.filter((electorate) => !hasEndedWithoutResult(electorate)).map(({ draft }) => draft.uuid),
  )
  if (parts.length !== wantedUuids.size || parts.some(({ uuid }) => !wantedUuids.has(uuid)))
    return 'this act holds for a whole poll, so its request must name all electorates'

  const sharedActs = parts.map(({ act }) =>
    act.kind === 'declare' ? { kind: act.kind, lots: act.lots, figures: new Uint8Array(32) } : act,
  )
  // A poll of protocol version 5 can have a later copy, and only that one can accept a difference.
  const reconciling = parts.filter(({ uuid }) => applies('reconciliation', find(uuid)!))
  return new Set(reconciling.map(({ act }) => isDeclarationAcceptingDifference(act))).size <= 1 &&
    sharedActs.every((act) => isSameRegistrarAct(act, sharedActs[0]!))
    ? undefined
    : 'the act must be the same in all electorates'
}
