/** Plays a story on a test chain, as a plain election, a poll, several ballot papers or a meeting. */
import { strict as assert } from 'node:assert'
import { present } from '../../../core/base/present.ts'
import { type AnyQuestion, isNumbers } from '../../../core/election/question-types.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import type { ElectionSeries, Provisions } from '../../../core/election/rules/provisions.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft, PaperTotals } from '../../../core/ledger/types.ts'
import { credentialOf } from '../ledger/changes.ts'
import { aDraftWith, draftBy } from '../ledger/companions.ts'
import { ACCEPT, agreeOn, CANCEL, declaring, RELEASE, strikeOff } from '../ledger/endings.ts'
import {
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  aTrustee,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { aLongDecryption, anAnyBallot, aShuffle } from '../ledger/mixing-builders.ts'
import { CANDIDATES, type Camp, COUNCIL_VOTERS, type Kind, type Story } from './stories.ts'

/** The ids of a story's elections. */
export interface HeldIds {
  /** The id of the poll or series, or else the uuid of the first election. */
  readonly group: string
  /** The election in which the story happens. After a correction, this is the copy. */
  readonly subject: string
  /** The cancelled election that `subject` corrects. */
  readonly original?: string
  /** The other electorate, ballot paper or motion. */
  readonly sibling?: string
  readonly roster?: string
}

const OFFICERS: Partial<ElectionDraft> = {
  registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
  mandatoryTrustees: [aTrustee('validator 1')],
}
const MOTION = { question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }
const RANKING: AnyQuestion = {
  type: 'NonHomomorphic',
  question: 'Mayor?',
  answers: CANDIDATES,
  extra: JSON.stringify({ type: 'PreferentialVoting', method: 'InstantRunoff', lot: true }),
}
const COUNCIL = { ...MOTION, question: 'Council?', answers: ['Cole', 'Diaz'] }
const HALF = { comparison: 'more-than', numerator: 1, denominator: 2 } as const
const CAMPS: Readonly<Record<string, Camp>> = { V: 'V', v: 'V', w: 'V', H: 'H' }
const ANSWERS = { V: { choice: [0, 1], ranking: [1, 0] }, H: { choice: [1, 0], ranking: [0, 1] } } as const

/** Holds the elections of a story, and stops when the voting has closed and the paper totals are agreed. */
export function holdVote(chain: TestChain, kind: Kind, story: Story): HeldIds {
  const { id, drafts } = draftGroup(chain, kind, story)
  const [first, sibling, roster] = drafts.toReversed()
  assert.ok(first)
  for (const draft of drafts) extend(chain, [draftBy(chain, draft)])

  // In a poll, the first voter is the only one in the North.
  const voters = [...story.voters]
  const northern = kind === 'poll' ? voters.splice(0, 1) : []
  for (const draft of drafts) prepare(chain, draft, kind === 'poll' && draft === sibling ? 1 : voters.length)
  extend(chain, [], first.opensAt)
  if (kind === 'meeting') for (const { uuid } of drafts.slice(1)) agreeOn(chain, uuid, { kind: 'open' })
  if (sibling) castOnline(chain, sibling.uuid, kind === 'poll' ? northern : [...COUNCIL_VOTERS])

  if (story.cancelled) {
    castOnline(chain, first.uuid, [...story.cancelled])
    agreeOn(chain, first.uuid, CANCEL)
  }
  const ids = { group: id, subject: first.uuid, ...present({ sibling: sibling?.uuid, roster: roster?.uuid }) }
  if (story.cancelled && !story.isCorrected) {
    if (sibling) closeElection(chain, sibling.uuid)
    return ids
  }

  const subject = story.isCorrected ? openCopy(chain, first, story, voters.length) : first.uuid
  play(chain, subject, story, voters)
  if (kind === 'poll' && sibling && story.paper !== undefined) agreeOnPaper(chain, sibling.uuid, '')
  return story.isCorrected ? { ...ids, subject, original: first.uuid } : ids
}

/** Releases the counts that wait, and lets the trustee decrypt. */
export function countVote(chain: TestChain, ids: HeldIds): void {
  const waiting = withStatus(chain, ids, 'closed')
  if (waiting.length > 0) agreeOn(chain, waiting, RELEASE)
  extend(chain, [])
  while (withStatus(chain, ids, 'sorting').length > 0) extend(chain, [])

  for (const uuid of withStatus(chain, ids, 'decrypting')) {
    if (!recordOf(chain, uuid).draft.questions.some(isNumbers)) {
      extend(chain, [aDecryption(chain, uuid, 'validator 1')])
      continue
    }
    extend(chain, aShuffle(chain, uuid, 'validator 1'))
    extend(chain, aLongDecryption(chain, uuid, 'validator 1'))
  }
}

/** Lets the registrars void or declare the result, as the story says. */
export function endVote(chain: TestChain, kind: Kind, ids: HeldIds, { ending }: Story): void {
  const contest = kind === 'poll' ? withStatus(chain, ids, 'tallied') : [ids.subject]
  if (ending === 'void') agreeOn(chain, contest, CANCEL)
  if (ending === 'accept') agreeOn(chain, contest, ACCEPT)
  if (ending === 'lot') agreeOn(chain, contest, declaring({ question: 1, order: [1, 0] }))
}

function withStatus(chain: TestChain, { sibling, subject }: HeldIds, status: string): readonly string[] {
  const uuids = sibling === undefined ? [subject] : [sibling, subject]
  return uuids.filter((uuid) => statusOf(recordOf(chain, uuid)) === status)
}

function draftOf(story: Story, companion: Companion, changes: Partial<ElectionDraft> = {}): AccompaniedDraft {
  const { base = 'valid', terms } = story
  const motion = { kind: 'motion', yes: 0, no: 1, majorities: [{ ...HALF, base }] } as const
  const ranked = { kind: 'ranked', mistakes: 'invalid' } as const
  const provisions: Provisions = {
    release: true,
    paper: story.paper !== undefined,
    ...present({ leastBallots: story.leastBallots }),
    ...companion.provisions,
  }
  const fields = { ...OFFICERS, name: 'Bridge', ...changes }
  if (story.lacksRules) return aDraftWith({ ...companion, provisions }, { ...fields, questions: [RANKING] })
  return aDraftWith(
    { ...companion, provisions, rules: { questions: [motion, ranked], ...terms } },
    { ...fields, questions: [MOTION, RANKING] },
  )
}

/** Returns the drafts of a group. The story happens in the last one. */
function draftGroup(
  { networkId }: TestChain,
  kind: Kind,
  story: Story,
): { readonly id: string; readonly drafts: readonly AccompaniedDraft[] } {
  const administrator = keyOf('administrator 1')
  const plain = draftOf(story, {})
  if (kind === 'election') return { id: plain.uuid, drafts: [plain] }
  if (kind === 'poll')
    return pollDrafts(networkId, administrator, { poll: 'Town', electorates: ['North', 'South'] }, [
      plain,
      plain,
    ])

  const named = { name: 'Town', nonce: plain.uuid }
  const series: ElectionSeries =
    kind === 'papers' ? { kind, ...named, papers: ['Council', 'Bridge'] } : { kind, ...named, motions: 3 }
  const id = seriesId(networkId, administrator, aDraft(OFFICERS), series)
  const byHand: Provisions = kind === 'meeting' ? { opensByHand: true } : {}
  const roster =
    kind === 'meeting'
      ? [aDraftWith({ series, provisions: byHand }, { ...OFFICERS, name: 'Town', uuid: memberUuid(id, 0) })]
      : []
  const council = aDraftWith(
    {
      series,
      rules: { questions: [{ kind: 'seats', seats: 1 }] },
      provisions: { release: true, paper: false, ...byHand },
    },
    { ...OFFICERS, name: 'Council', questions: [COUNCIL], uuid: memberUuid(id, roster.length) },
  )
  const bridge = draftOf(story, { series, provisions: byHand }, { uuid: memberUuid(id, roster.length + 1) })
  return { id, drafts: [...roster, council, bridge] }
}

function prepare(chain: TestChain, draft: ElectionDraft, voters: number): void {
  const { keys, chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(voters))
  extend(chain, [...keys, ...chunks, ...signatures])
}

function openCopy(chain: TestChain, original: ElectionDraft, story: Story, voters: number): string {
  const uuid = createUuid(seededRandom('copy'))
  const opensAt = chain.state.head.time + 2000
  const copy = draftOf(story, { corrects: original.uuid }, { uuid, name: original.name, opensAt })
  extend(chain, [draftBy(chain, copy)])
  prepare(chain, copy, voters)
  extend(chain, [], opensAt)
  return uuid
}

function play(chain: TestChain, uuid: string, story: Story, voters: readonly string[]): void {
  const indexesOf = (marks: RegExp): number[] => voters.flatMap((mark, i) => (marks.test(mark) ? [i] : []))
  castOnline(chain, uuid, voters)
  for (const voter of indexesOf(/v/))
    agreeOn(chain, uuid, { kind: 'remove', credential: credentialOf(voter) })
  const struck = indexesOf(/[wx]/)
  if (struck.length > 0) strikeOff(chain, uuid, ...struck)

  closeElection(chain, uuid)
  if (story.paper !== undefined) agreeOnPaper(chain, uuid, story.paper)
}

function castOnline(chain: TestChain, uuid: string, voters: readonly string[]): void {
  const { questions } = recordOf(chain, uuid).draft
  const ballots = voters.flatMap((mark, voter) => {
    const camp = CAMPS[mark]
    if (camp === undefined) return []
    const answers = questions.map((one) => (isNumbers(one) ? ANSWERS[camp].ranking : ANSWERS[camp].choice))
    return [cast(anAnyBallot(chain, uuid, voter, answers))]
  })
  extend(chain, ballots)
}

function agreeOnPaper(chain: TestChain, uuid: string, ballots: string): void {
  const { questions } = recordOf(chain, uuid).draft
  const votesOf = (camp: Camp): number => ballots.split(camp).length - 1
  const piles = (['H', 'V'] as const)
    .map((camp) => ({ numbers: ANSWERS[camp].ranking, count: votesOf(camp) }))
    .filter(({ count }) => count > 0)
  const totals: PaperTotals = {
    ballots: ballots.length,
    counts: questions.map((one) => (isNumbers(one) ? [] : [BigInt(votesOf('H')), BigInt(votesOf('V'))])),
    details: {
      weight: BigInt(ballots.length),
      invalid: questions.map(() => 0n),
      numbers: questions.map((one) => (isNumbers(one) ? piles : [])),
    },
  }
  agreeOn(chain, uuid, { kind: 'totals', totals })
}
