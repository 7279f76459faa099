import { strict as assert } from 'node:assert'
import { decimalText } from '../../../../core/election/counting/fraction.ts'
import { countScottishStv } from '../../../../core/election/counting/scottish-stv.ts'
import { countStv } from '../../../../core/election/counting/stv.ts'
import type { RoundsOutcome } from '../../../../core/election/counting/transfers.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'

/** Ballots from lines such as `28 ABC`: 28 ballots that rank A, B, C of the answers A to E. */
function ballots(answers: number, ...lines: readonly string[]): readonly NumbersBallot[] {
  return lines.flatMap((line) => {
    const [count, ranking = ''] = line.split(' ')
    const ballot = Array.from({ length: answers }, (_, i) => ranking.indexOf('ABCDEFGH'[i]!) + 1)
    return Array.from({ length: Number(count) }, () => ballot)
  })
}

const votesIn = ({ rounds }: RoundsOutcome, round: number): readonly (string | undefined)[] =>
  rounds[round - 1]!.votes.map((votes) => votes && decimalText(votes, 5))

/** A well-known example with a surplus, from the documentation of counting programs. */
const BOARD = ballots(5, '28 ABC', '26 BAC', '3 C', '2 D', '1 E')

describe('the single transferable vote', () => {
  it('elects the answer that more than half of the ballots reach, with one seat', () => {
    const count = countStv(ballots(3, '4 ABC', '3 BCA', '2 CBA'), { answers: 3 })
    assert.deepEqual(count.winners, [1])
    assert.equal(count.rounds[0]!.excluded, 2)
    assert.deepEqual(votesIn(count, 2), ['4.00000', '5.00000', undefined])
    assert.deepEqual(count.ties, [])
  })

  it('passes surpluses on with exact fractions, and elects in proportion', () => {
    const count = countStv(BOARD, { answers: 5, seats: 3 })
    assert.equal(count.quota, 16)
    assert.deepEqual(count.winners, [0, 1, 2])
    const [first, second] = count.rounds
    assert.deepEqual(first!.transfer!.value, { numerator: 3n, denominator: 7n })
    // 26 and 28 * 3/7 are 38; then 22/38 of the votes move on to C.
    assert.deepEqual(votesIn(count, 2).slice(1, 3), ['38.00000', '3.00000'])
    assert.equal(decimalText(second!.transfer!.votes[2]!, 5), '22.00000')
  })

  it('counts places 1, 2, 3 only, and a blank ballot raises the quota', () => {
    const broken: readonly NumbersBallot[] = [
      [1, 1, 0],
      [1, 3, 0],
      [2, 0, 0],
      [1, 2, 200],
    ]
    const count = countStv([...ballots(3, '2 AB', '1 '), ...broken, [0, 0, 0]], { answers: 3 })
    assert.deepEqual([count.valid, count.blank, count.invalid], [2, 2, [3, 4, 5, 6]])
    assert.equal(count.quota, 3)
  })

  it('takes a total that is exactly the quota as enough, however many fractions it has', () => {
    // Seven ballots that are worth 3/7 each, and one more, are the quota of 4. Added up as floating-point
    // numbers, they are less.
    assert.ok(Array.from({ length: 7 }, () => 3 / 7).reduce((sum, weight) => sum + weight, 1) < 4)
    const count = countStv(ballots(4, '7 AB', '1 B', '2 C'), { answers: 4, seats: 2 })
    assert.equal(count.quota, 4)
    assert.deepEqual(count.rounds[1]!.elected, [1])
  })

  it('decides ties by the order of the question, by a given one, or by earlier rounds', () => {
    const tied = ballots(3, '2 A', '2 B', '2 C')
    assert.equal(countStv(tied, { answers: 3 }).rounds[0]!.excluded, 2)
    const drawn = countStv(tied, { answers: 3, tieOrder: [2, 1, 0] })
    assert.deepEqual(drawn.ties[0], { answers: [0, 1, 2], chosen: [0], about: 'exclusion', by: 'order' })
    assert.deepEqual(drawn.winners, [2])
    const later = ballots(4, '5 A', '3 B', '2 C', '1 DC')
    assert.equal(countStv(later, { answers: 4 }).rounds[1]!.excluded, 2)
    const back = countStv(ballots(4, '5 A', '2 B', '3 C', '1 DB'), { answers: 4, looksBack: true })
    assert.equal(back.rounds[1]!.excluded, 1)
    assert.deepEqual(back.ties[0]!.by, { round: 1 })
  })

  it('leaves seats empty if voters ranked fewer answers, and none wins without ballots', () => {
    assert.deepEqual(countStv(ballots(3, '2 B'), { answers: 3, seats: 2 }).winners, [1])
    const none = countStv([], { answers: 3, seats: 2 })
    assert.deepEqual([none.winners, none.rounds, none.quota], [[], [], 1])
  })

  it('keeps every vote through 25 surpluses', () => {
    const answers = 30
    const rows = Array.from({ length: 600 }, (_, i) =>
      Array.from({ length: answers }, (_, answer) => ((answer * 7 + i * (1 + (i % 5))) % answers) + 1),
    )
    const count = countStv(rows, { answers, seats: 25 })
    assert.equal(count.winners.length, 25)
    for (const { votes, elected } of count.rounds.slice(0, -1)) {
      const all = votes.reduce((sum, one) => sum + (one ? Number(decimalText(one, 9)) : 0), 0)
      const before = count.winners.indexOf(elected[0] ?? -1)
      if (before !== -1) assert.ok(Math.abs(all - (600 - before * count.quota)) < 1e-6, `${all}`)
    }
  })
})

describe("Scotland's single transferable vote", () => {
  it('elects all with the quota at once, and moves the greatest surplus first, with five decimal places', () => {
    const count = countScottishStv(BOARD, { answers: 5, seats: 3 })
    assert.deepEqual(count.rounds[0]!.elected, [0, 1])
    assert.equal(count.rounds[0]!.transfer!.from, 0)
    // B is elected already, so the surplus of 12 goes to C: 28 ballots with 12/28 = 0.42857 each.
    assert.deepEqual(votesIn(count, 2), [undefined, '26.00000', '14.99996', '2.00000', '1.00000'])
    assert.deepEqual(count.winners, [0, 1, 2])
  })

  it('counts a ballot up to the place that is missing or given twice', () => {
    const count = countScottishStv(
      [
        [1, 2, 2, 0],
        [1, 0, 3, 0],
        [1, 1, 0, 0],
        [0, 2, 0, 0],
        [0, 0, 0, 0],
        [0, 1, 0, 0],
      ],
      { answers: 4 },
    )
    assert.deepEqual([count.valid, count.blank, count.invalid, count.quota], [3, 1, [2, 3], 2])
    assert.deepEqual(count.winners, [0])
  })

  it('decides ties by the latest round with different votes, and fills the last seats without moving votes', () => {
    const count = countScottishStv(ballots(4, '5 A', '2 B', '3 C', '1 DB'), { answers: 4 })
    assert.deepEqual(count.ties, [{ answers: [1, 2], chosen: [1], about: 'exclusion', by: { round: 1 } }])
    const last = count.rounds.at(-1)!
    assert.deepEqual([last.excluded, last.remaining, last.transfer], [2, [0], undefined])
  })
})
