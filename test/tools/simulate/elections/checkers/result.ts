/**
 * The result is the count in the clear: each person has one line on the roll, and one vote, which is the
 * ballot on paper or else the last electronic one. The paper count that the API shows is the true one, and
 * never changes.
 */
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import type { AnswerRows, CreateElectionChecker, HttpGet, SimulatedContest, Truth } from '../types.ts'
import { Boards, electionIn, hex } from './chain.ts'
import { MinutedProceedings } from './proceedings.ts'

export const result: CreateElectionChecker = ({ truth, ask, fail }) => {
  const boards = new Boards()
  const proceedings = new MinutedProceedings(truth)
  const hadPaper = new Set<SimulatedContest>()
  const judged = new Map<SimulatedContest, ElectionRecord>()
  return {
    block: async (final) => {
      boards.add(final)
      proceedings.add(final)
      for (const contest of truth.contests) {
        const minutes = truth.plan.changesPlans ? proceedings.of(contest.draft.uuid) : undefined
        const record = electionIn(final, contest.draft.uuid)?.record
        if (record === undefined || record === judged.get(contest)) continue
        judged.set(contest, record)
        const ids =
          minutes?.inTally.map(({ ballot }) => ballot!) ?? boards.lastBallots(contest.draft.uuid).values()
        const fault = rollFault(contest, record, boards) ?? countFault(contest, record, ids, truth, boards)
        if (fault !== undefined) fail(`election ${contest.draft.uuid}: ${fault}`)
        if (record.phase !== 'tallied' || record.paper === undefined || minutes !== undefined) continue
        const [shown, counted] = [await paperShown(contest, ask), contest.paper?.counts.join()]
        if (shown !== counted && (shown !== undefined || hadPaper.has(contest)))
          fail(`the paper ballots are ${counted}, and the API shows ${shown}`)
        if (shown !== undefined) hadPaper.add(contest)
      }
    },
    end: () => {
      for (const [contest, { phase }] of judged)
        if (phase === 'tallied' && contest.paper !== undefined && !hadPaper.has(contest))
          fail('the result lacks the paper ballots, although two honest registrars have counted them')
    },
  }
}

function rollFault(
  { people, spares = [] }: SimulatedContest,
  record: ElectionRecord,
  boards: Boards,
): string | undefined {
  for (const { credential, weight } of boards.rollOf(record) ?? []) {
    const person = [...people, ...spares].find((one) => hex(one.credential) === hex(credential))
    if (person?.weight !== weight)
      return `the roll gives ${weight} votes to ${person?.name ?? 'a credential of no voter'}`
  }
  return undefined
}

function countFault(
  contest: SimulatedContest,
  record: ElectionRecord,
  ids: Iterable<string>,
  truth: Truth,
  boards: Boards,
): string | undefined {
  if (record.phase !== 'tallied') return undefined
  const votes: { readonly answers: AnswerRows; readonly weight: bigint }[] = []
  for (const id of ids) {
    const cast = truth.ballots.get(id)
    if (cast === undefined) return `no voter has made the ballot ${id}`
    if (cast.person.onPaper === undefined) votes.push({ answers: cast.answers, weight: cast.person.weight })
  }
  const [question] = contest.draft.questions
  const { length } = question!.answers.flat()
  const isRanked = 'type' in question! && question.type === 'NonHomomorphic'
  const sumAt = (i: number): bigint =>
    votes.reduce((sum, { answers, weight }) => sum + BigInt(answers[0]![i]!) * weight, 0n)
  const numbers = [...(record.mixing?.votes ?? boards.votes.get(record.draft.uuid) ?? [])]
  const rankings = Array.from({ length: numbers.length / length }, (_, i) =>
    numbers.slice(i * length, (i + 1) * length),
  )
  const clear = isRanked
    ? votes.map(({ answers }) => answers[0]!).sort()
    : [Array.from({ length }, (_, i) => sumAt(i))]
  const published = isRanked ? rankings.sort() : (record.result ?? [])
  return published.join(' ') === clear.join(' ')
    ? undefined
    : `the result is ${published.join(' ')}, and the count in the clear is ${clear.join(' ')}`
}

async function paperShown({ draft }: SimulatedContest, ask: HttpGet): Promise<string | undefined> {
  const { body } = await ask(`/api/elections/${draft.uuid}/result.json`)
  const answers: readonly { readonly paper?: number }[] = JSON.parse(body).questions[0].answers
  return answers[0]?.paper === undefined ? undefined : answers.map(({ paper }) => paper).join()
}
