/** Adds a new election. `draft.ts` has the rules for a draft that do not depend on the state. */

import { equalBytes, toHex, utf8 } from '../../base/bytes.ts'
import { groupBy } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { present } from '../../base/present.ts'
import { refuse } from '../../base/result.ts'
import { findLimitsError } from '../../election/budgets/limit-statement.ts'
import { exchangeIn, exchangeUuidsWhile } from '../../election/exchange/exchange.ts'
import { CITY_FIELDS } from '../../election/rules/parse-budget.ts'
import { ENDING_PROVISIONS } from '../../election/rules/provisions.ts'
import { findNewerForms } from '../../election/rules/version-5-forms.ts'
import { findCopyError, findElectorateCopyError, findUnusedCopyError } from '../changes/copy.ts'
import { PASSED } from '../checks.ts'
import { newCeremony } from '../dkg/ceremony.ts'
import { isReadableName } from '../governance/measure-rules.ts'
import * as limits from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { provedLimitsOf } from '../record/ballot-limits.ts'
import { encodeCeremony } from '../record/ceremony-ssz.ts'
import { companionOf, findCompanionError, type WithCompanion } from '../record/companion.ts'
import { provisionsOf } from '../record/course.ts'
import { awaitsPaperCheck, listOriginals } from '../record/group.ts'
import { electorateUuid, isPollId } from '../record/poll.ts'
import { isListsOrNumbers } from '../record/questions-ssz.ts'
import { membershipOf, memberUuid } from '../record/series.ts'
import {
  createDraftElectionState,
  createRecordFinder,
  type FindElection,
  updateRoots,
  withElectionRecordFields,
} from '../state/election-state.ts'
import { encodeCeremonyDbKey, encodeCompanionDbKey } from '../state/image.ts'
import { isKeyAmongParties, nextGenesisOf, type State, withElection } from '../state/state.ts'
import { withVotersRoot } from '../state/voters-root.ts'
import type { ApplyContext, CheckContext, KindRules } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionDraft, Genesis, Party } from '../types.ts'
import { markCompletePoll } from './complete-poll.ts'
import { findDisposedGroupError } from './disposed-group.ts'
import { checkDraft, checkDraftForm, checkExtraDepth } from './draft.ts'
import { findQuotaError } from './draft-quota.ts'
import { findCodeMakerError, findDraftedPaper } from './maker.ts'
import {
  checkRegistrarsInOffice,
  findCopyOfficersError,
  findInstitutionName,
  findRemovedTrusteeError,
  findRepeatedInstitutionError,
  findRotatedTrusteeError,
  findSeriesMembershipError,
  listNonInheritedTrustees,
} from './officers.ts'
import { findReusableFilePieces } from './pieces.ts'
import { findReturnCodesError } from './return-key.ts'
import { createNewDraftSafeguards } from './safeguards.ts'

export const NEW_DRAFT: KindRules<'draft'> = {
  since: 1,
  phases: 'none',
  check: checkNewDraft,
  proofs: 'none',
  apply: applyDraft,
  cost: 'none',
}

// Cached, because the mempool checks a pending draft repeatedly, and these results do not depend on
// the state.
const cachedCheckExtraDepth = memoize(checkExtraDepth)
const cachedCheckDraftForm = memoize(checkDraftForm)
const cachedCheckDraft = memoize(checkDraft)
const cachedExchangeIn = memoize(exchangeIn)
const cachedQuestionsError = memoize(findExchangeQuestionError)

function checkNewDraft(state: State, transaction: TransactionOf<'draft'>, at: CheckContext): Checked {
  const { find, time } = at
  const { draft, administrator } = transaction
  const { inside } = state
  const genesis = nextGenesisOf(state)
  if (!isKeyAmongParties(genesis.administrators, administrator))
    return refuse('unknown-administrator', `no administrator has the key ${toHex(administrator)}`)

  if (applies('limits', at) && !cachedCheckExtraDepth(draft).ok) return cachedCheckExtraDepth(draft)
  const checked = applies('portableDrafts', at) ? cachedCheckDraftForm(draft) : cachedCheckDraft(draft)
  if (!checked.ok) return checked
  if (!applies('allQuestions', at) && draft.questions.some(isListsOrNumbers))
    return refuse('wrong-version', 'lists, rankings and grades need protocol version 2')
  if (find(draft.uuid) !== undefined) return refuse('election-exists', `there is an election ${draft.uuid}`)
  const tooNew = findCompanionVersionError(transaction, at)
  if (tooNew !== undefined) return refuse('wrong-version', tooNew)

  const seated = checkRegistrarsInOffice(transaction, at)
  if (!seated.ok) return seated
  if (draft.opensAt <= time) return refuse('draft-invalid', 'opensAt must be in the future')
  if (inside.elections.length >= limits.MAX_ELECTIONS || inside.live.length >= limits.MAX_LIVE_ELECTIONS)
    return refuse('draft-invalid', 'the network has as many elections as it can hold')
  if (!applies('limits', at)) return PASSED

  const pieces = findReusableFilePieces(state, find, transaction)
  const chosen = listNonInheritedTrustees(transaction, at).filter(
    (party) => findInstitutionName(party, at) !== party.name,
  )
  const error =
    findClosingYearError(draft) ??
    cachedQuestionsError(draft) ??
    findRemovedTrusteeError(transaction, at) ??
    findRotatedTrusteeError(transaction, at) ??
    findRepeatedInstitutionError(transaction, at) ??
    findTrusteeNameError(chosen, genesis) ??
    findQuotaError(state, administrator, { ...transaction, ...present({ pieces }) }, time) ??
    findExchangeCompanionError(transaction) ??
    findCompanionError(transaction) ??
    findLimitsError(provedLimitsOf(transaction)) ??
    findClosingRangeError(transaction) ??
    findReturnCodesError(transaction) ??
    findSeriesMembershipError(transaction, at) ??
    findMotionGapError(transaction, find) ??
    findSeriesTimesError(transaction, find) ??
    findCodeMakerError(transaction, at) ??
    findCopyError(transaction, find) ??
    (applies('endings', at) ? findUnusedCopyError(transaction, find) : undefined) ??
    (applies('pollCopies', at) ? findElectorateCopyError(transaction, find) : undefined) ??
    findCopyOfficersError(transaction, at) ??
    findExchangeUuidError(draft, administrator, find) ??
    findPollIdError(draft, find) ??
    (applies('disposals', at) ? findDisposedGroupError(transaction, at) : undefined)
  return error === undefined ? PASSED : refuse('draft-invalid', error)
}

/** Describes which provision or rule of a draft needs a later protocol version; undefined if none does. */
function findCompanionVersionError(drafted: WithCompanion, at: CheckContext): string | undefined {
  if (!applies('endings', at) && ENDING_PROVISIONS.some((name) => name in provisionsOf(drafted)))
    return 'provisions for paper ballots, for the count and for a maker need protocol version 5'
  if (!applies('reconciliation', at) && provisionsOf(drafted).reconcile)
    return 'the provision reconcile needs protocol version 6'
  if (!applies('disposals', at) && provisionsOf(drafted).keepMs !== undefined)
    return 'a time for which records must be kept needs protocol version 7'

  const { rules, appearance } = companionOf(drafted)
  if (!applies('disposals', at) && appearance?.booklet?.sizes !== undefined)
    return 'a booklet with the sizes of its pieces needs protocol version 7'
  if (!applies('finerRules', at) && (rules?.weightScale ?? rules?.questions.flatMap(findNewerForms).length))
    return 'further bases, answers that cannot win, cents and weightScale need protocol version 5'

  const field = CITY_FIELDS.find((name) => rules?.questions.some((rule) => name in rule))
  return field && !applies('cityBudgets', at) ? `${field} in a budget needs protocol version 7` : undefined
}

function applyDraft(state: State, transaction: TransactionOf<'draft'>, block: ApplyContext): State {
  const { draft, administrator, companion } = transaction
  const index = state.inside.elections.length
  const drafted = createDraftElectionState(index, draft, administrator, newCeremony(draft, block.moment))

  const safeguards = applies('safeguards', block) ? createNewDraftSafeguards(draft, block.time) : undefined
  const course = provisionsOf(transaction).opensByHand && ({ awaitsOpening: true } as const)
  const pieces = findReusableFilePieces(state, block.find, transaction)
  const ending = applies('endings', block) ? { revision: 0 } : undefined
  const reconciliation = applies('reconciliation', block)
    ? present({ struckWeight: 0n, hasNoDeadline: mustBeReleased(transaction, block) })
    : undefined
  const secrecy = applies('secrecy', block) ? { acceptingSeats: [] } : undefined
  const fields = present({ safeguards, companion, pieces, course, ending, reconciliation, secrecy })
  const recorded = withElectionRecordFields(drafted, fields)
  const election = updateRoots(applies('snapshots', block) ? withVotersRoot(recorded) : recorded)

  if (companion !== undefined) block.log.put(encodeCompanionDbKey(index), utf8(companion))
  block.log.put(encodeCeremonyDbKey(index), encodeCeremony(election.ceremony))
  for (const changed of [election, ...markCompletePoll(election, block)]) block.touch(changed)
  return withElection(state, election)
}

/** Whether no deadline may begin an election's count. */
function mustBeReleased(drafted: WithCompanion, block: ApplyContext): true | undefined {
  const { reconcile } = provisionsOf(drafted)
  if (reconcile || !applies('releasedCopies', block)) return reconcile
  return awaitsPaperCheck(drafted, listOriginals(drafted, createRecordFinder(block.find))) || undefined
}

function findClosingYearError({ closesAt }: ElectionDraft): string | undefined {
  return closesAt > limits.MAX_CLOSING_MS ? 'closesAt must be before the year 10000' : undefined
}

function findClosingRangeError(drafted: WithCompanion): string | undefined {
  const { closing, opensByHand } = provisionsOf(drafted)
  if (closing === undefined) return undefined

  const { opensAt, closesAt } = drafted.draft
  if (closing.earliest > closesAt || closing.latest < closesAt)
    return 'closesAt must be between the earliest and the latest closing'
  if (closing.earliest <= opensAt && !opensByHand) return 'the earliest closing must be after opensAt'
  return closing.latest > limits.MAX_CLOSING_MS
    ? 'the latest closing must be before the year 10000'
    : undefined
}

/**
 * Refuses a ballot paper with other times than the rest, because its result could be known before they end.
 */
function findSeriesTimesError(drafted: WithCompanion, find: FindElection): string | undefined {
  if (membershipOf(drafted)?.series.kind !== 'papers') return undefined
  if (provisionsOf(drafted).opensByHand) return 'a ballot paper cannot open by hand'

  const timesOf = (paper: WithCompanion): string =>
    JSON.stringify([paper.draft.opensAt, paper.draft.closesAt, provisionsOf(paper).closing])
  const other = findDraftedPaper(drafted, find)
  return other === undefined || timesOf(other.record) === timesOf(drafted)
    ? undefined
    : 'all ballot papers of a series must have the same times'
}

/** Refuses a motion after a gap in the numbers, because voters' devices would not find it. */
function findMotionGapError(drafted: WithCompanion, find: FindElection): string | undefined {
  const member = membershipOf(drafted)
  if (member?.series.kind !== 'meeting' || member.number === 0) return undefined
  const previous = find(memberUuid(member.id, member.number - 1))?.record
  return previous && membershipOf(previous) ? undefined : 'the motions of a meeting must be drafted in order'
}

/** Refuses a companion of an exchange, because no page or command would show it. */
function findExchangeCompanionError({ draft, companion }: WithCompanion): string | undefined {
  const isAccompanied = companion !== undefined && cachedExchangeIn(draft.questions) !== undefined
  return isAccompanied ? 'an exchange cannot have a companion' : undefined
}

/**
 * Refuses a draft that mixes an exchange's question with other questions, because the election's displayed
 * terms and results would omit the exchange's question.
 */
function findExchangeQuestionError({ questions }: ElectionDraft): string | undefined {
  const isMixed = questions.length > 1 && questions.some((question) => exchangeIn([question]) !== undefined)
  return isMixed ? 'the question of an exchange must be the only question' : undefined
}

/**
 * Refuses a draft if an unrelated election already has one of the uuids reserved for the draft's exchanges.
 * Otherwise, election listings would mistake the unrelated election for an exchange and hide it. Checks the
 * same uuids as `exchangesAmong`. Ignores elections of other administrators, so that no administrator can
 * block another's draft.
 */
function findExchangeUuidError(
  draft: ElectionDraft,
  administrator: Uint8Array,
  find: FindElection,
): string | undefined {
  for (const uuid of exchangeUuidsWhile(draft.uuid, (candidate) => find(candidate) !== undefined)) {
    const record = find(uuid)?.record
    if (record === undefined || !equalBytes(record.administrator, administrator)) continue
    if (cachedExchangeIn(record.draft.questions)?.election !== draft.uuid)
      return `election ${uuid} has the uuid of an exchange for this one, but is none; choose another uuid`
  }
  return undefined
}

/**
 * Refuses a draft whose uuid could be the id of an existing poll. Otherwise, clients would show the poll
 * under that id, and never this election's result.
 */
function findPollIdError({ uuid }: ElectionDraft, find: FindElection): string | undefined {
  const first = isPollId(uuid) ? find(electorateUuid(uuid, 0))?.record : undefined
  if (first === undefined) return undefined
  return (
    `${uuid} could be the id of a poll, because the administrator with the key ` +
    `${toHex(first.administrator)} has drafted election ${first.draft.uuid}; choose another uuid`
  )
}

/** Groups the network's validators and trustees by name, normalised with `foldName`. */
const groupInstitutionsByName = memoize(({ validators, trustees }: Genesis) =>
  groupBy([...validators, ...trustees], ({ name }) => foldName(name)),
)

/**
 * Refuses a trustee that has the same name as one of the network's validators or trustees, but a different
 * key.
 */
function findTrusteeNameError(trustees: readonly Party[], genesis: Genesis): string | undefined {
  const institutions = groupInstitutionsByName(genesis)
  for (const { name, publicKey } of trustees) {
    if (!isReadableName(name)) return "a trustee's name has characters that cannot be read"
    const namesakes = institutions.get(foldName(name))
    if (namesakes !== undefined && !isKeyAmongParties(namesakes, publicKey))
      return (
        `the trustee "${name}" has the name of one of the network's institutions, but another key; ` +
        'give an outside trustee a name of its own'
      )
  }
  return undefined
}

/**
 * Removes spaces and converts ASCII letters to lower case. The ledger cannot use Unicode's case tables,
 * because they differ between releases of Node.js. This simple normalisation is enough, because clients
 * identify trustees from outside the network by key, not by name.
 */
function foldName(name: string): string {
  return name.replaceAll(' ', '').replace(/[A-Z]/g, (letter) => letter.toLowerCase())
}
