/** `psephos election paper` with rankings, invalid ballots and weights. */

import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { readPaperRankings } from '../../../apps/office/counting/paper/paper-files.ts'
import { statedTotals } from '../../../apps/office/network/queries/totals-status.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { maxPaperPiles } from '../../../core/ledger/record/piles.ts'
import type { Changes } from '../../../core/ledger/types.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { aPaperElection, MAYOR, MAYOR_CSV, MAYOR_TOTALS, readAs } from '../../support/desk/paper-ballots.ts'
import { ANY, assertFails, assertShows, failure } from '../../support/doors/outcomes.ts'
import { aDraftWith, COMPANION, DETAILED_TOTALS, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const { uuid } = b.aDraft()
const MAYOR_COUNT = { ballots: 5, result: [[]], invalid: [1], rankings: { 1: 'ballots.csv' } }

/** States a count as the first registrar. `ballots` is the content of `ballots.csv`. */
type State = (count: object, ballots?: string, ...options: readonly string[]) => Promise<CommandRun>

function counting(
  options: b.ChainElectionOptions,
  use: (state: State, chain: b.TestChain) => Promise<void>,
): Promise<void> {
  return atADesk(async ({ folder, peer, chain }) => {
    aPaperElection(chain, options)
    const [key, file] = [join(folder, 'plain.key'), join(folder, 'count.json')]
    await saveKey(key, b.privateKeyOf('registrar 1'), 'registrar')
    const network = ['--key', key, '--genesis', join(folder, 'genesis.json'), '--peer', peer]
    await use(async (count, ballots = MAYOR_CSV, ...more) => {
      await writeFile(file, JSON.stringify(count))
      await writeFile(join(folder, 'ballots.csv'), ballots)
      return runCommand(['election', 'paper', uuid, file, ...network, ...more])
    }, chain)
  })
}

describe('psephos election paper, with details', () => {
  it('shows the rankings of a file by name, with the differences to another registrar, and states them', () =>
    counting({}, async (state, chain) => {
      b.extend(chain, [b.aPaperCount(chain, uuid, 'registrar 2', MAYOR_TOTALS)])
      const { stdout, stderr } = await state(MAYOR_COUNT, MAYOR_CSV.replace('1,2,', '2,1,'))
      assertShows(stdout + stderr, '1. Ben, 2. Ada: 1 (You), 2 (registrar 2)')
      const { paper } = JSON.parse((await state(MAYOR_COUNT, MAYOR_CSV, '--json')).stdout)
      assert.deepEqual([paper.invalid, paper.piles], [[1], MAYOR_TOTALS.details.numbers])
      assert.deepEqual(agreedTotals(b.recordOf(chain, uuid)), MAYOR_TOTALS)
    }))

  it('reads an unclear ballot file by the mapping that the count names', () =>
    counting({}, (state) =>
      inTemporaryDirectory(async (directory) => {
        const file = join(directory, 'mapping.json')
        await writeFile(file, '{"columns": {"place": ["Best", "Next"], "copies": ["Pile"]}}')
        const ballots = 'Next,Pile,Best\nAda,3,Ben\nBen,1,Ada\n'
        assertFails(await state(MAYOR_COUNT, ballots), 'rankings-invalid', '"Pile"')
        assertFails(
          await state({ ...MAYOR_COUNT, mappings: { 2: file } }, ballots),
          'totals-invalid',
          '"mappings"',
        )
        const { stdout, stderr } = await state({ ...MAYOR_COUNT, mappings: { 1: file } }, ballots)
        assertShows(stdout + stderr, '1. Ben, 2. Ada: 3')
      }),
    ))

  it('refuses a count that does not account for each ballot, but takes a released file', () =>
    counting({}, async (state, chain) => {
      for (const [change, reason] of [
        [
          { invalid: undefined },
          failure('totals-invalid', say.totals.imbalance({ votes: '4', invalid: '0', whole: '5' })),
        ],
        [
          { invalid: [0] },
          failure('totals-invalid', say.totals.imbalance({ votes: '4', invalid: '0', whole: '5' })),
        ],
        [{ invalid: [1, 0] }, failure('totals-invalid', 'invalid')],
        [{ ballots: 3 }, failure('totals-invalid', 'ballots.csv', 4)],
        [{ weight: 6, invalid: [2] }, failure('totals-invalid', 6)],
        [{ rankings: { 0: 'ballots.csv' } }, failure('totals-invalid', 'rankings')],
        [{ rankings: undefined }, failure('totals-invalid', '"rankings"')],
      ] as const)
        assertShows((await state({ ...MAYOR_COUNT, ...change })).stderr, reason)
      assert.deepEqual(statedTotals(b.recordOf(chain, uuid), 0), [])
      const released = await state({ ballots: 5, result: [[]] })
      assert.equal(released.exitCode, 0)
      assertShows(released.stderr, say.totals.withoutRankings)
    }))

  it('reads a motion, lists, and a scanner’s file', () =>
    counting({ draft: aDraftWith(COMPANION, { questions: RULED_QUESTIONS }) }, async (state, chain) => {
      const result = DETAILED_TOTALS.counts.map((row) => row.map(Number))
      const invalid = DETAILED_TOTALS.details!.invalid.map(Number)
      const scanned = 'Rank 1,Rank 2\nGreen,Blue\nRed,undervote\novervote,Red\nGreen,Blue\n'
      const { stderr } = await state({ ballots: 4, result, invalid, rankings: { 3: 'ballots.csv' } }, scanned)
      assert.deepEqual(
        statedTotals(readAs(b.recordOf(chain, uuid), 'registrar 1'), 0)[0]?.totals,
        DETAILED_TOTALS,
        stderr,
      )
    }))

  it('asks for a weight, and for invalid ballots if votes are missing', () => {
    const questions = [{ question: 'Who?', answers: ['A', 'B', 'C'], blank: false, min: 1, max: 2 }]
    const draft = aDraftWith({ rules: { questions: [{ kind: 'seats', seats: 2 }] } }, { questions })
    return counting({ draft, weights: [2n, 2n, 2n, 2n, 2n, 2n] }, async (state) => {
      const count = { ballots: 5, result: [[4, 2, 2]] }
      assertFails(await state(count), 'totals-invalid', '"weight"')
      assertFails(
        await state({ ...count, weight: 10 }),
        'totals-invalid',
        say.totals.imbalance({ votes: ANY, invalid: '0', whole: '10' }),
      )
      assert.equal((await state({ ...count, weight: 10, invalid: [2] })).exitCode, 0)
    })
  })

  it('reads and shows grades by their names', () => {
    const extra = '{"type":"ScoreVoting","method":"MajorityJudgment","grades":["Good","Poor"]}'
    return counting({ draft: { questions: [{ ...MAYOR, extra }] } }, async (state) => {
      const { stdout, stderr } = await state(MAYOR_COUNT, `Ben,Ada,<Cy>\n${'Poor,Good,Poor\n'.repeat(4)}`)
      assertShows(stdout + stderr, 'Ada: Good, Ben: Poor, <Cy>: Poor: 4')
    })
  })
})

describe('paper rankings', () => {
  it('are read up to the number of piles and the number in a box that the ledger takes', () => {
    const record = { draft: b.aDraft({ questions: [MAYOR] }) }
    const isRead = (rows: readonly string[]): boolean =>
      readPaperRankings(utf8(`Ada,Ben,<Cy>\n${rows.join('\n')}`), record, 0).ok
    const rows = Array.from({ length: maxPaperPiles(MAYOR) + 1 }, (_, i) => `${i % 256},${i >> 8},1`)
    assert.deepEqual([rows.slice(1), rows, ['1,2,3', '2,1,3', '1,2,256']].map(isRead), [true, false, false])
  })

  it('pass over a withdrawn answer, even if a ballot has it in several places', () => {
    const change = { kind: 'withdraw', question: 0, answer: 1 }
    const changes = { made: [{ request: { change } }] } as unknown as Changes
    const file = utf8('1st,2nd,3rd\nBen,Ben,Ada\n')
    const read = (question: number): unknown => {
      const found = readPaperRankings(
        file,
        { draft: b.aDraft({ questions: [MAYOR, MAYOR] }), changes },
        question,
      )
      return found.ok && found.value.piles.map(({ numbers }) => numbers)
    }
    assert.deepEqual([read(0), read(1)], [[[1, 0, 0]], [[3, 1, 0]]])
  })

  it('have warnings that name no option, because no door has one', () => {
    const file = utf8('Pile,1st,2nd\n12x,Ada,Ben\n7x,Ben,Ada\n')
    const read = readPaperRankings(file, { draft: b.aDraft({ questions: [MAYOR] }) }, 0)
    assert.match(read.ok ? read.value.warnings.join() : '', /If column "Pile" .*, change the file$/)
  })

  it('are read in the code page that spells the candidates right', () => {
    const draft = b.aDraft({ questions: [{ ...MAYOR, answers: ['Bjørn', 'Jiří', 'Cy'] }] })
    for (const [first, numbers] of [
      ['Bj\xf8rn', [1, 0, 2]],
      ['Ji\xf8\xed', [0, 1, 2]],
    ] as const) {
      const read = readPaperRankings(Buffer.from(`1st,2nd\n${first},Cy\n`, 'latin1'), { draft }, 0)
      assert.deepEqual(read.ok ? read.value.piles : read.error, [{ numbers, count: 1 }])
    }
  })

  it('have refusals with a remedy in place of options', () => {
    const file = utf8('Ada,Ben,Di\n1,2,\n2,,1\n')
    const read = readPaperRankings(file, { draft: b.aDraft({ questions: [MAYOR] }) }, 0)
    assert.ok(!read.ok && read.error.remedy === 'change-rankings')
    assert.match(read.error.detail, /^column "Di" is none of the answers(?!.*--)/)
  })
})
