/**
 * The one table of the terms that a draft gets if it is silent, at the desk, from a file and from a program.
 * Each default is the safe value, so a draft must write down an unsafe one.
 *
 * Ids follow from the file as it is written, so no default changes them. Only a poll's id covers its terms.
 */

import { isVacancy } from '../../../../client/governance/vacancy.ts'
import type { Member } from '../../../../client/group/member.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { collect } from '../../../../core/base/lists.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { MAX_SPARES, MAX_WAIT_MS } from '../../../../core/election/rules/limits.ts'
import { closingOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord, Genesis } from '../../../../core/ledger/types.ts'
import { readTime } from '../tables/times.ts'
import { toMember } from './appearance/published.ts'
import { timeZoneOf } from './draft-file.ts'
import { isNo, isYes, paperLocationOf, writtenDuration } from './provisions.ts'
import { isFields, splitRule } from './rules.ts'
import { wholeIn } from './shares.ts'

type Fields = Readonly<Record<string, unknown>>

export interface DefaultTerms {
  /** Minimum number of online ballots in a result. With 1, every ballot is counted. */
  readonly leastBallots: number
  /** Whether people also vote on paper. */
  readonly paper: boolean | undefined
  /** Whether an election with paper is counted only after its paper totals are agreed. */
  readonly reconcile: boolean
  /** How far registrars can move the closing, so that voting can reopen after an outage. */
  readonly extensionMs: number
  /** Whether a lot decides a tie in rankings and grades. Otherwise the order of the answers does. */
  readonly lot: boolean
  /** Maximum number of spare codes. The registrars sign the actual number with the roll. */
  readonly spares: number
  /** Whether only one registrar may make the codes. */
  readonly maker: boolean
}

export const DEFAULT_TERMS: Omit<DefaultTerms, 'paper' | 'maker'> = {
  leastBallots: 3,
  reconcile: true,
  extensionMs: 86_400_000,
  lot: true,
  spares: MAX_SPARES,
}

/** How long a count that can be a disclosure waits for its release. A week outlasts a long weekend. */
const WEIGHTED_RELEASE_MS = 7 * 86_400_000

/** Whether the voters on a list have different weights. */
export function hasUnequalWeights(voters: readonly { readonly weight: bigint }[]): boolean {
  return voters.some(({ weight }) => weight !== voters[0]?.weight)
}

/**
 * Lets the count of a poll or of unequal weights wait. Before protocol version 7, registrars can accept a
 * disclosure only in their release. `file` has its other defaults already.
 */
export function withWeightedRelease(file: Fields): Fields {
  if (wholeIn(file.leastBallots) === 1 || isNo(file.release) || isYes(file.reconcile)) return file
  const { release = true, releaseWithin = writtenDuration(WEIGHTED_RELEASE_MS) } = file
  return { ...file, release, releaseWithin }
}

/**
 * Gives a copy with earlier paper voters the longest wait. Before protocol version 7, a deadline begins its count
 * without the check of a release. `file` has its other defaults already.
 */
export function withLongestWait(file: Fields): Fields {
  if (!isYes(file.release) || isYes(file.reconcile) || isNo(file.paper ?? true)) return file
  return { ...file, releaseWithin: file.releaseWithin ?? writtenDuration(MAX_WAIT_MS) }
}

/** Whether an election has the terms that {@link withWeightedRelease} adds. */
export function hasWeightedRelease(record: ElectionRecord): boolean {
  const { release, releaseMs } = provisionsOf(record)
  return release === true && releaseMs === WEIGHTED_RELEASE_MS
}

/** Returns the defaults of a new election. */
export function defaultTermsOf(file: Fields, genesis: Pick<Genesis, 'registrars'>): DefaultTerms {
  const all = genesis.registrars.filter((registrar) => !isVacancy(registrar))
  const hasSeveral = (electorate: unknown): boolean => {
    const { registrars = all } = { ...file, ...(isFields(electorate) && electorate) }
    return Array.isArray(registrars) && registrars.length > 1
  }
  const electorates = Array.isArray(file.electorates) ? file.electorates : [file]

  return {
    ...DEFAULT_TERMS,
    paper: paperLocationOf(file) === undefined ? undefined : true,
    maker: electorates.some(hasSeveral),
  }
}

/** Returns the terms of a published election, which are the defaults of its copies. */
export function keptTermsOf(election: Member | ElectionRecord): DefaultTerms {
  const { terms, record } = toMember(election)
  const { leastBallots = 1, paper, reconcile, closing, spares = 0, maker } = terms
  const methods = collect(record.draft.questions.filter(isNumbers), statedMethod)
  return {
    leastBallots,
    paper,
    reconcile: reconcile ?? !paper,
    extensionMs: Math.max(0, (closing?.latest ?? 0) - closingOf(record)),
    lot: methods.every(({ hasLot, settings }) => hasLot || settings.tieOrder),
    spares,
    maker: maker ?? false,
  }
}

/** Whether a registrar makes the voters' codes. Earlier desks wrote `exchange: false` for log-ins. */
export function hasCodes({ logIn, exchange }: Fields): boolean {
  return !isYes(logIn) && exchange === undefined
}

/** Writes these terms into a draft file where it is silent. Times such as `+1h` count from `now`. */
export function withTerms(file: Fields, terms: DefaultTerms, now: number): Fields {
  const paper = file.paper ?? terms.paper
  // A draft that states how long its count waits has chosen a deadline instead.
  const canReconcile = isYes(paper) && !isNo(file.release) && file.releaseWithin === undefined
  const closing = readTime(String(file.closesAt), now, timeZoneOf(file))

  const defaults = {
    leastBallots: findMinimum(file, terms),
    paper,
    reconcile: canReconcile ? terms.reconcile : undefined,
    latestClosing: closing.ok && terms.extensionMs > 0 && isoTime(closing.value + terms.extensionMs),
    ...(hasCodes(file) && { spares: terms.spares, maker: terms.maker }),
  }
  const added = Object.entries(defaults).filter(
    ([name, value]) => value !== undefined && file[name] === undefined,
  )
  return { ...withLots(file, terms.lot), ...Object.fromEntries(added) }
}

function findMinimum({ countEveryBallot }: Fields, { leastBallots }: DefaultTerms): number {
  if (isYes(countEveryBallot)) return 1
  // A copy can undo the choice of its original.
  return countEveryBallot !== undefined && leastBallots === 1 ? DEFAULT_TERMS.leastBallots : leastBallots
}

/** Says in each ranking of a file or of its ballot papers whether a lot decides, unless it has a rule for ties. */
function withLots(file: Fields, lot: boolean): Fields {
  const { questions, papers } = file
  if (Array.isArray(papers))
    return { ...file, papers: papers.map((paper) => (isFields(paper) ? withLots(paper, lot) : paper)) }
  if (!Array.isArray(questions)) return file

  const addLot = (asked: Fields): Fields => {
    const { question } = splitRule(asked)
    const lacksRule =
      isFields(question) && 'method' in question && (question.lot ?? question.tieOrder) === undefined
    return lacksRule ? { ...asked, lot } : asked
  }
  return { ...file, questions: questions.map(addLot) }
}
