/**
 * What people did in a vote, and what follows from it. Each verdict is counted by hand.
 *
 * A ballot has a motion and a ranking of two candidates. Camp H votes for the motion and for Haddad. Camp V votes
 * against it and for Voss.
 */
import type { ElectionRules } from '../../../core/election/rules/types.ts'

export type Kind = 'election' | 'poll' | 'papers' | 'meeting'
export type Camp = 'V' | 'H'

/** A statement about the outcome. */
export type Claim =
  'carried' | 'failed' | 'no-quorum' | 'voided' | 'tied' | 'Voss' | 'Haddad' | 'Cole' | 'Diaz'
/** A reason for giving no verdict. */
export type Lack = 'paper' | 'uncertain' | 'part-of-poll' | 'electorates' | 'changes'
/** A matter that registrars must hear of before they sign. */
export type Doubt = 'paper-differs' | 'paper-cancelled' | 'tie-open' | 'difference-open'

export interface Story {
  readonly title: string
  /** Default: all kinds. */
  readonly kinds?: readonly Kind[]
  /**
   * One letter for each voter on the roll. In a poll, the first voter is the only one in the North.
   *
   * - `V`, `H`: votes online.
   * - `v`: votes online for V, and is then removed.
   * - `w`: votes online for V, and is then struck off.
   * - `x`: is struck off.
   * - `-`: does nothing online, and is not struck off.
   */
  readonly voters: string
  /** The camp of each paper ballot. Without it, the draft rules out paper. */
  readonly paper?: string
  /** The online ballots that were cast before the registrars cancelled the election. */
  readonly cancelled?: string
  /** Whether the voters vote again, on a corrected copy. */
  readonly isCorrected?: true
  /** The motion needs more than half of this. Default: the valid votes. */
  readonly base?: 'eligible'
  readonly terms?: Pick<ElectionRules, 'quorum' | 'eligible'>
  /** If set, the ballot has only the ranking, and the draft has no rules. */
  readonly lacksRules?: true
  readonly leastBallots?: number
  /** What the registrars do after the count. Their lot favours Haddad. */
  readonly ending?: 'lot' | 'accept' | 'void'

  readonly beforeRelease?: Doubt
  readonly beforeDeclaration?: Doubt
  readonly verdict: readonly Claim[]
}

export const KINDS: readonly Kind[] = ['election', 'poll', 'papers', 'meeting']
export const CANDIDATES: readonly string[] = ['Voss', 'Haddad']

/** The other ballot paper or motion fills a seat on the council. Two vote for Diaz, and one for Cole. */
export const COUNCIL_VOTERS = 'VVH'
export const COUNCIL_VERDICT: readonly Claim[] = ['Diaz']

/** The paper ballots and the strikes differ by enough to change the verdict. */
const DIFFERING = { beforeRelease: 'paper-differs', beforeDeclaration: 'difference-open' } as const
const ACCEPTED = { ...DIFFERING, ending: 'accept' } as const
const QUORUM_OF_FIVE = { counts: 'people', needs: 5 } as const

/** In most stories, a door that misses what happened gives another verdict. */
export const STORIES: readonly Story[] = [
  { title: 'with a clear majority', voters: 'VHH', verdict: ['carried', 'Haddad'] },
  { title: 'cancelled', voters: 'V--', cancelled: 'HH', beforeRelease: 'paper-cancelled', verdict: [] },
  { title: 'corrected', voters: 'VHH', cancelled: 'VV', isCorrected: true, verdict: ['carried', 'Haddad'] },
  {
    title: 'tied',
    voters: 'VH-',
    ending: 'lot',
    beforeDeclaration: 'tie-open',
    verdict: ['failed', 'Haddad'],
  },
  { title: 'voided', voters: 'VV---', paper: 'HHH', ending: 'void', ...DIFFERING, verdict: ['voided'] },
  { title: 'with paper', voters: 'VVwxx', paper: 'HHH', verdict: ['carried', 'Haddad'] },
  { title: 'with a removed voter', voters: 'VvHH', base: 'eligible', verdict: ['carried', 'Haddad'] },
  {
    title: 'with paper voters who are not on the roll',
    kinds: ['election', 'poll'],
    voters: 'VH-',
    paper: 'HHHV',
    terms: { quorum: QUORUM_OF_FIVE, eligible: { people: 20, weight: 20 } },
    ...ACCEPTED,
    verdict: ['carried', 'Haddad'],
  },
  {
    title: 'with a late list of paper voters',
    kinds: ['election'],
    voters: 'VH---',
    paper: 'HHV',
    terms: { quorum: QUORUM_OF_FIVE },
    ...ACCEPTED,
    verdict: ['carried', 'Haddad'],
  },
  {
    title: 'with strikes but too few ballots',
    kinds: ['election'],
    voters: 'HHxxxx',
    paper: 'H',
    terms: { quorum: QUORUM_OF_FIVE },
    ...ACCEPTED,
    verdict: ['no-quorum'],
  },
  {
    title: 'with a paper ballot too many that changes nothing',
    kinds: ['papers'],
    voters: 'HHHH-',
    paper: 'V',
    beforeRelease: 'paper-differs',
    verdict: ['carried', 'Haddad'],
  },
  {
    title: 'with one sealed ballot',
    kinds: ['election'],
    voters: 'Vxxxx',
    paper: 'HHHH',
    leastBallots: 3,
    verdict: ['carried', 'Haddad'],
  },
  {
    title: 'without its quorum',
    kinds: ['election', 'poll'],
    voters: 'VHH--',
    terms: { quorum: QUORUM_OF_FIVE },
    verdict: ['no-quorum'],
  },
  { title: 'without rules', kinds: ['poll'], voters: 'VHH', lacksRules: true, verdict: ['Haddad'] },
]

/** Whether the verdict may depend on something that no archive records. */
export function isBeyondArchives({ paper, ending, voters }: Story): boolean {
  return paper !== undefined || ending !== undefined || voters.includes('v')
}
