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
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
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

/** How long a poll of protocol version 6 waits for its release, unless its file says otherwise. */
const FORMER_POLL_WAIT = '7d'

/** Whether the voters on a list have different weights. */
export function hasUnequalWeights(voters: readonly { readonly weight: bigint }[]): boolean {
  return voters.some(({ weight }) => weight !== voters[0]?.weight)
}

/** Adds the wait that a poll got under protocol version 6, to find its id. `file` has its other defaults already. */
export function withFormerPollWait(file: Fields): Fields {
  if (wholeIn(file.leastBallots) === 1 || isNo(file.release) || isYes(file.reconcile)) return file
  return { release: true, releaseWithin: FORMER_POLL_WAIT, ...file }
}

/** Adds the wait of the election that the file has become, if that is from before protocol version 7. */
export function withPublishedWait(file: Fields, published: ElectionRecord): Fields {
  const { releaseMs } = provisionsOf(published)
  if (releaseMs === undefined || applies('secrecy', published)) return file
  return { release: true, releaseWithin: writtenDuration(releaseMs), ...file }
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
