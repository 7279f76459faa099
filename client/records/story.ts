/**
 * Adds derived events to an election's acts: the key is made, the roll is accepted, a trustee is left out, or
 * the election is frozen, opened, closed, counted, declared or abandoned. These events are not signed, and
 * no transaction contains them. The certified record shows that they happened, and the rules in
 * `core/ledger/` determine when. An event happens either with the last act that it requires, or in the first
 * block at or after a certain time.
 */
import { assert, equalBytes, toHex } from '../../core/base/index.ts'
import { exchangeIn } from '../../core/election/internal.ts'
import {
  allTrustees,
  type CeremonyFault,
  closingOf,
  type ElectionRecord,
  faultText,
  hasCountBegun,
  hasFinalTally,
  isRoster,
  isVoided,
  lacksReturnKey,
  openingOf,
  placeOfOwner,
  provisionsOf,
  statusOf,
  successionsOf,
} from '../../core/ledger/index.ts'
import { ACT_TEXTS } from '../compiled/acts.ts'
import type { CertifiedElection } from '../types.ts'
import { counted, inAttempt } from './acts.ts'
import { isChangeable, requestText } from './changes.ts'
import { accuserOf } from './missing.ts'
import { faultOfMixing, joinedWork } from './mixing.ts'
import { type Agreement, agreementsIn, seatOfAuthor } from './registrars.ts'
import type { Act } from './types.ts'

/** Heights of the first blocks that reached the times at which the clock moved an election. */
export interface Turns {
  readonly opening?: number
  readonly closing?: number
  /** From protocol version 5 on: the beginning of the count, and the end of its time. */
  readonly count?: number
  readonly timeout?: number
}

/**
 * An act with its sort key. For a transaction, `order` is its index in the list of acts. A derived event gets
 * a fractional `order`, which places it between two acts.
 */
interface Placed {
  readonly act: Act
  readonly order: number
}

/** Returns the turns that an election has made, with their times. The caller looks up their blocks. */
export function turnsOf(read: CertifiedElection): readonly (readonly [keyof Turns, number])[] {
  const { record, ceremony } = read
  const { board, course = {}, ending } = record
  const opening = ['opening', openingOf(record)] as const
  const closing = ['closing', closingOf(record)] as const
  if (board === undefined) {
    if (statusOf(record) !== 'abandoned' || wasGivenUp(read)) return []
    return [course.awaitsOpening && ceremony.step === 'done' ? closing : opening]
  }
  if ((course.cancelledAt ?? read.time) < closingOf(record)) return [opening]
  if (ending?.count === undefined) return [opening, closing]
  const { begunAt, failsAt } = ending.count
  const timeout = ending.cause?.code === 'countTimedOut' ? [['timeout', failsAt] as const] : []
  return [opening, closing, ['count', begunAt], ...timeout]
}

/** Returns all events of an election in order. `all` must hold every act that has a transaction, in order. */
export function storyOf(read: CertifiedElection, all: readonly Act[], turns: Turns): readonly Act[] {
  const acts = joinedWork(read, all)
  const { record, ceremony } = read
  const { roll, board, voted } = record
  const placed: Placed[] = acts.map((act, order) => ({ act, order }))
  const add = (kind: Act['kind'], text: string, place: number): void => {
    placed.push(after(acts, place, kind, text))
  }
  const addAt = (kind: Act['kind'], text: string, height: number | undefined): void => {
    placed.push(before(acts, height, kind, text))
  }
  const hash = roll && toHex(roll.hash)
  const lastSignature = acts.findLastIndex((act) => act.kind === 'rollSignature' && act.roll?.hash === hash)
  const lastPart = acts.findLastIndex(
    ({ kind, attempt }) => attempt === ceremony.attempt && (kind === 'ceremonyKey' || kind === 'trusteeKey'),
  )
  const lastDecryption = acts.findLastIndex(
    ({ kind }) => kind === 'partialDecryption' || kind === 'decrypted',
  )
  const returnKey = acts.findIndex(({ kind }) => kind === 'returnKey')
  const whenReady = Math.max(lastPart, lastSignature, returnKey)
  const isExchange = exchangeIn(record.draft.questions) !== undefined
  const voting = isExchange ? 'exchange' : 'voting'

  placed.push(...ceremony.faults.map((fault) => leftOut(read, acts, fault)))
  if (ceremony.step === 'done') add('keyMade', ACT_TEXTS.keyMade, lastPart)
  if (roll !== undefined) add('rollAccepted', rollText(roll, acts[lastSignature]), lastSignature)
  if (record.electionKey !== undefined) add('frozen', ACT_TEXTS.frozen, whenReady)
  const changes = agreedEvents(record, acts)
  placed.push(...changes)
  const byHand = changes.find(({ act }) => act.request?.kind === 'open')
  if (byHand !== undefined) add('opened', `The ${voting} began`, Math.floor(byHand.order))
  else if (board !== undefined) addAt('opened', `The ${voting} began`, turns.opening)
  if (board !== undefined && turns.closing !== undefined)
    placed.push(...countEvents(read, acts, turns, voting))
  if (record.result !== undefined)
    add(
      'tallied',
      'Enough trustees had decrypted: ' +
        `${isExchange ? `${counted(voted, 'credential')} were exchanged` : 'the result was known'}`,
      lastDecryption,
    )
  if (turns.closing !== undefined && roll !== undefined && isRoster(record))
    addAt('meetingEnded', ACT_TEXTS.meetingEnded, turns.closing)
  else if (statusOf(record) === 'abandoned') {
    const text = `${ACT_TEXTS.abandoned}: ${record.reason ?? 'no reason is given'}`
    const fault = endOf(ceremony)
    if (board !== undefined) add('abandoned', text, lastDecryption)
    else if (!wasGivenUp(read)) addAt('abandoned', text, turns.opening ?? turns.closing)
    else if (fault === undefined) add('abandoned', text, whenReady)
    else {
      const { act, order } = leftOut(read, acts, fault)
      placed.push({ act: { ...act, kind: 'abandoned', text }, order })
    }
  }
  if (statusOf(record) === 'failed') placed.push(failure(record, acts, turns))
  const story = placed.sort((a, b) => a.order - b.order).map(({ act }) => act)
  return isChangeable(record) ? story.map(asChangeable) : story
}

/** The texts that replace those which say that nothing can change. */
const CHANGEABLE: Readonly<Partial<Record<Act['kind'], string>>> = ACT_TEXTS.changeable

function asChangeable(act: Act): Act {
  const text = CHANGEABLE[act.kind]
  return text === undefined ? act : { ...act, text, isChangeable: true }
}

function rollText(
  { signers, voters }: NonNullable<ElectionRecord['roll']>,
  signature: Act | undefined,
): string {
  const spares = signature?.roll?.spares ?? 0
  const accepted = `The roll was accepted, signed by ${counted(signers.length, 'registrar')}`
  const text = `${accepted}: ${counted(voters - spares, 'voter')}`
  return spares === 0 ? text : `${text} and ${counted(spares, 'spare code')}`
}

/** Returns the events of the closing and of the count's beginning. They are one if the count did not wait. */
function countEvents(
  read: CertifiedElection,
  acts: readonly Act[],
  { closing, count = closing }: Turns,
  voting: string,
): readonly Placed[] {
  const { record } = read
  const { ballots, voted, mixing, ending } = record
  const ended = `The ${voting} ended with ${counted(ballots, 'ballot')}`
  const held = before(acts, closing, 'held', `${ended}; no count began`)
  const hasBegun = ending ? ending.count !== undefined : hasCountBegun(record) || hasFinalTally(record)
  if (!hasBegun) return [held]
  // Until the tally is final, more voters can still be struck off by their tickets.
  const fixed = mixing === undefined ? 'their encrypted sum was fixed' : 'these were fixed'
  const counting = hasFinalTally(record) ? `, of which ${voted} count; ${fixed}` : ''
  const begun = `${ACT_TEXTS.countBegun} with ${counted(ballots, 'ballot')}${counting}`
  const own =
    count === closing
      ? [before(acts, closing, 'closed', ended + counting)]
      : [held, before(acts, count, 'countBegun', begun)]
  return [...own, ...sealing(record, acts, count), ...passedOver(read, acts, count ?? 0)]
}

/** Returns the event of sealed ballots. If the count had to open tickets first, it follows the last of them. */
function sealing(record: ElectionRecord, acts: readonly Act[], count: number | undefined): readonly Placed[] {
  const { sealed } = record.reconciliation ?? {}
  if (sealed === undefined) return []
  const text = `${ACT_TEXTS.sealed}: ${sealed.ballots} of the ${provisionsOf(record).leastBallots} that are needed`
  const atCount = before(acts, count, 'sealed', text)
  const opened = acts.findLastIndex(({ kind }) => kind === 'ticketDecryption')
  if (opened < atCount.order) return [atCount]
  const { act, order } = after(acts, opened, 'sealed', text)
  return [{ act: { ...act, bound: 'earliest' }, order }]
}

/** Returns the event that ends a failed count. Some causes leave no trace of their block. */
function failure(record: ElectionRecord, acts: readonly Act[], turns: Turns): Placed {
  const text = `${ACT_TEXTS.failed}: ${record.reason}`
  if (turns.timeout !== undefined) return before(acts, turns.timeout, 'failed', text)
  const givenUp = agreementsIn(record, acts)
    .find(({ act }) => act.kind === 'cancel')
    ?.places.at(-1)
  if (givenUp !== undefined) return after(acts, givenUp, 'failed', text)
  // A failed election still takes successions, retractions and evidence.
  const last = acts.findLastIndex(({ kind }) => !['request', 'retraction', 'evidence'].includes(kind))
  const [afterAct, atTurn] = [
    after(acts, last, 'failed', text),
    before(acts, turns.count ?? turns.closing, 'failed', text),
  ]
  const { act, order } = afterAct.order > atTurn.order ? afterAct : atTurn
  return { act: { ...act, bound: 'earliest' }, order }
}

/** Returns an event for each act that had enough signatures, after the last of them. */
function agreedEvents(record: ElectionRecord, acts: readonly Act[]): readonly Placed[] {
  return agreementsIn(record, acts).flatMap((agreement) => {
    const { places, signers } = agreement
    const last = places.at(-1)
    if (last === undefined) return []
    const signatures = places.map((place) => acts[place]!).filter(({ kind }) => kind !== 'retraction')
    // The last signature of a seat is the one that counts. An earlier one is that of a predecessor.
    const bySeat = new Map(signatures.map((act) => [seatOfAuthor(record, act), act.by!.name]))
    const names = [...bySeat].flatMap(([seat, name]) => (signers.includes(seat) ? [name] : []))
    const { act, order } = after(acts, last, ...agreedText(record, agreement, names.join(' and ')))
    return [{ act: { ...act, request: acts[last]!.request! }, order }]
  })
}

function agreedText(
  record: ElectionRecord,
  { act, terms: { reason = '' }, hadBallot }: Agreement,
  names: string,
): readonly [Act['kind'], string] {
  switch (act.kind) {
    case 'release':
      return ['released', `${names} released the count`]
    case 'totals':
      return [
        'totalsAgreed',
        `${names} agreed on the count of ${counted(act.totals.ballots, 'paper ballot')}`,
      ]
    case 'declare':
      return ['declared', `${names} made the result final: ${requestText(act, reason, record.draft)}`]
    case 'succeed': {
      const { name } = successionsOf(record).find(
        ({ office, joining }) => office === act.office && equalBytes(joining, act.joining),
      )!
      return [
        'succeeded',
        `${name} took the seat of a former ${act.office}, as signed by ${names || 'the administrator'}`,
      ]
    }
    default: {
      const usual = hadBallot ? 'took a ballot out of the count' : 'took effect'
      const effect = act.kind === 'cancel' && isVoided(record) ? 'voided the result' : usual
      return ['changed', `A change signed by ${names} ${effect}: ${requestText(act, reason, record.draft)}`]
    }
  }
}

/**
 * Returns the event that excludes a trustee from the key ceremony, with its sort key. If a complaint caused
 * the exclusion, the event comes right after the complaint. If the trustee missed a deadline, the event comes
 * right before the first act of the next attempt. If there is no such act, the event comes after the last act
 * of the failed attempt.
 */
function leftOut({ record }: CertifiedElection, acts: readonly Act[], fault: CeremonyFault): Placed {
  const { attempt } = fault
  // The ceremony cannot continue without a mandatory trustee.
  const isMandatory = fault.place < record.draft.mandatoryTrustees.length
  const outcome = isMandatory ? 'which ended' : 'and was left out of'
  const text = `${faultText(record.draft, fault)}, ${outcome} the key ceremony${inAttempt(attempt)}`
  const last = acts.findLastIndex((act) => act.kind === 'draft' || (act.attempt ?? attempt + 1) <= attempt)
  const next = acts.findIndex((act) => act.attempt === attempt + 1)
  if (accuserOf(fault) !== undefined) return after(acts, last, 'leftOut', text)
  const { act, order } = after(acts, next < 0 ? last : next, 'leftOut', text)
  return next < 0
    ? { act: { ...act, bound: 'earliest' }, order }
    : { act: { ...act, bound: 'latest' }, order: next - 0.5 }
}

/**
 * Returns an event, with its sort key, for each trustee whose shuffle or decryption was skipped. If the
 * trustee published invalid work, the event is placed in the block with the last part of that work. If the
 * trustee did not respond, the event is placed at the election's closing, because no transaction shows when
 * the trustee's turn ended.
 */
function passedOver(
  { record, ceremony }: CertifiedElection,
  acts: readonly Act[],
  closing: number,
): readonly Placed[] {
  const { draft, mixing } = record
  const lastShuffle = acts.findLastIndex(({ kind }) => kind === 'shuffled')
  const whileShuffling = mixing?.turn === 0 ? acts.slice(0, lastShuffle + 1) : acts
  return (mixing?.faults ?? []).map((fault) => {
    const place = placeOfOwner(draft, ceremony, fault.owner)
    const text = faultOfMixing(draft, place, fault)
    const author = toHex(allTrustees(draft)[place]?.publicKey ?? new Uint8Array())
    const earlier = fault.kind === 'false-shuffle' ? whileShuffling : acts
    const cause = earlier.findLastIndex(({ kind, by }) => kind === 'mixingPart' && by?.publicKey === author)
    if (fault.kind !== 'silent' && cause >= 0) return after(acts, cause, 'passedOver', text)
    const next = acts.findIndex((act) => act.height >= closing)
    return {
      act: { kind: 'passedOver', text, height: closing, bound: 'earliest' },
      order: next < 0 ? acts.length + 0.1 : next - 0.4,
    }
  })
}

/**
 * For an election that was abandoned before it opened: returns true if its trustees were the cause, and false
 * if it was just not ready in time, or was not opened by hand.
 */
function wasGivenUp({ record, ceremony }: CertifiedElection): boolean {
  if (record.electionKey !== undefined) return false
  return (
    endOf(ceremony) !== undefined ||
    (ceremony.step === 'done' && record.roll !== undefined && !lacksReturnKey(record))
  )
}

/**
 * Returns the fault that ended the key ceremony for good, if there is one. A fault does so when too few
 * trustees remain for another attempt.
 */
function endOf({ attempt, faults }: CertifiedElection['ceremony']): CeremonyFault | undefined {
  return faults.find((fault) => fault.attempt === attempt)
}

/** Returns an event that is sorted directly after the act that caused it, in the same block. */
function after(acts: readonly Act[], place: number, kind: Act['kind'], text: string): Placed {
  const cause = acts[place]
  assert(cause !== undefined, 'what follows from an act has that act before it')
  return { act: { kind, text, height: cause.height }, order: place + 0.1 }
}

/** Returns an event that the clock causes, such as the opening. It comes before all acts of its block. */
function before(acts: readonly Act[], height: number | undefined, kind: Act['kind'], text: string): Placed {
  assert(height !== undefined, 'the first block of a time was found')
  const next = acts.findIndex((act) => act.height >= height)
  return { act: { kind, text, height }, order: next < 0 ? acts.length : next - 0.5 }
}
