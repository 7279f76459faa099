/** Budgets of each kind, with electronic ballots and ten on paper. One registrar counts at the desk, the other with files. */

import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { TEXTS as DESK_TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { Registrar } from '../../../apps/office/library/office.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import type { ProjectMarks } from '../../../core/election/budgets/marks.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { aPaperBudget, BUDGETS } from '../../support/desk/paper-budgets.ts'
import { ANY, assertShows } from '../../support/doors/outcomes.ts'
import { decryptBy } from '../../support/ledger/endings.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../support/ledger/mixing-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const { uuid: election } = b.aDraft()
const SIGN = { does: 'sign', passphrase: PASSPHRASE }

interface Count {
  /** Sends the desk's form, and returns the words of the next page. */
  type(fields: Readonly<Record<string, string | Uint8Array>>): Promise<string>
  open(path: string): Promise<string>
  /** Runs `election paper` as the second registrar, and returns all that it prints. */
  state(count: object, ballots?: string, ...options: readonly string[]): Promise<string>
  openLibrary(): Promise<Registrar>
  /** Returns the votes of each project and the funded ones, or undefined without agreed totals. */
  decided(): unknown
}

function counting(
  kind: keyof typeof BUDGETS,
  online: ProjectMarks,
  use: (count: Count) => Promise<void>,
): Promise<void> {
  return atADesk(async ({ folder, peer, chain, browser }) => {
    aPaperBudget(chain, BUDGETS[kind], online)
    if (!isNumbers(BUDGETS[kind].question)) decryptBy(chain, election)
    else
      for (const publish of [aShuffle, aLongDecryption])
        for (const name of ['validator 1', 'validator 2']) b.extend(chain, publish(chain, election, name))

    const [keyFile, genesis, file] = ['plain.key', 'genesis.json', 'count.json'].map((name) =>
      join(folder, name),
    ) as [string, string, string]
    await saveKey(keyFile, b.privateKeyOf('registrar 2'), 'registrar')
    await use({
      async type(fields) {
        const { text } = await browser.open(`totals?election=${election}`)
        const hidden = [...text.matchAll(/name="(seen|version)" value="(\w+)"/g)].map((match) =>
          match.slice(1),
        )
        return words(
          (await browser.send('totals', { election, ...Object.fromEntries(hidden), does: 'type', ...fields }))
            .text,
        )
      },
      open: async (path) => words((await browser.open(`${path}election=${election}`)).text),
      async state(count, ballots = '', ...options) {
        await writeFile(file, JSON.stringify({ ballots: 10, ...count }))
        await writeFile(join(folder, 'ballots'), ballots)
        const network = ['--key', keyFile, '--genesis', genesis, '--peer', peer]
        const { stdout, stderr } = await runCommand([
          'election',
          'paper',
          election,
          file,
          ...network,
          ...options,
        ])
        return options.length > 0 ? stdout : words(stdout + stderr)
      },
      openLibrary: () =>
        Registrar.open({ keyFile, genesisFile: genesis, peers: [peer], onWarning: () => {} }),
      decided() {
        const record = b.recordOf(chain, election)
        const [question] = decide(recordFigures(record)).questions
        if (agreedTotals(record) === undefined) return undefined
        assert.ok(question?.kind === 'votes' && question.verdict?.kind === 'budget')
        const answers = question.rows.filter(({ kind }) => kind === 'answer')
        return { votes: answers.map(({ sum }) => Number(sum)), funded: question.verdict.funded }
      },
    })
  })
}

/** Returns the text of a page or a terminal, which must show no encoded answer. */
function words(page: string): string {
  const text = page
    .replace(/<\/?bdi>|[\u2068\u2069]/g, '')
    .replaceAll('&quot;', '"')
    .replace(/(<[^>]+>|\s)+/g, ' ')
  assert.doesNotMatch(text, /(project \d+: \d|byte \d|place \d)/)
  return text
}

/** Returns the desk's fields for the blank votes and each project. */
function votes(...counts: readonly number[]): Record<string, string> {
  return { ballots: '10', ...Object.fromEntries(counts.map((count, i) => [`votes-1-${i + 1}`, `${count}`])) }
}

describe('paper ballots of a budget', () => {
  it('with ticks are refused beyond the money or the categories of the valid ballots, and then decide', () =>
    counting('ticks', [1, 0, 0, 0, 0], async ({ type, state, open, decided }) => {
      assertShows(
        await open('paper-forms?'),
        'Green 3 Project 3 300.00',
        say.paperBudgets.invalid({ isRanked: false, isBlankAllowed: true }),
        say.paperBudgets.mark({ kind: 'ticks' }),
        say.paperBudgets.others,
      )
      assertShows(
        await open('paper-forms?sheet=yes&'),
        '3 Project 3',
        'Green',
        '300.00',
        say.paperBudgets.invalid({ isRanked: false, isBlankAllowed: true }),
      )

      assertShows(
        await type(votes(1, 9, 9, 0, 0, 0)),
        '9000.09',
        '9000.00',
        say.paperBudgets.excess({
          hasName: false,
          name: ANY,
          kind: 'spending',
          reached: '9000.09 EUR',
          ballots: '9',
          isOver: true,
          bound: '9000.00 EUR',
        }),
      )
      assertShows(
        await type(votes(1, 0, 0, 7, 6, 6)),
        'Green',
        19,
        18,
        say.paperBudgets.excess({
          hasName: true,
          name: '"Green"',
          kind: 'choices',
          reached: '19',
          ballots: '9',
          isOver: true,
          bound: '18',
        }),
      )
      assertShows(
        await state({ result: [[1, 1, 1, 1, 3, 3]] }),
        '2200.01',
        '2700.00',
        say.paperBudgets.excess({
          hasName: false,
          name: ANY,
          kind: 'spending',
          reached: '2200.01 EUR',
          ballots: '9',
          isOver: false,
          bound: '2700.00 EUR',
        }),
      )

      assertShows(
        await type({ ...votes(1, 0, 8, 7, 6, 0), 'invalid-1': '1' }),
        '2. Project 2 8 3. Project 3 7',
      )
      await type(SIGN)
      await state({ result: [[1, 0, 8, 7, 6, 0]], invalid: [1] })
      assert.deepEqual(decided(), { votes: [3, 8, 7, 6, 0], funded: [1, 2, 3] })
    }))

  it('with points catch a lost digit and swapped rows, and can be corrected', () =>
    counting('points', [3, 0, 0, 0, 0], async ({ type, state, openLibrary, decided }) => {
      assertShows(
        await type(votes(1, 0, 1, 7, 5, 1)),
        say.paperBudgets.excess({
          hasName: false,
          name: ANY,
          kind: 'points',
          reached: '14',
          ballots: '9',
          isOver: false,
          bound: '27',
        }),
      )
      assertShows(
        await state({ result: [[1, 0, 140, 7, 5, 1]] }),
        say.paperBudgets.excess({
          hasName: true,
          name: '"2. Project 2"',
          kind: 'points',
          reached: '140',
          ballots: '9',
          isOver: true,
          bound: '27',
        }),
      )
      assertShows(await state({ result: [[1, 0, 14]] }), 6, '"blank", "1. Project 1"')

      await type(votes(1, 0, 14, 7, 5, 1))
      await type(SIGN)
      assertShows(await state({ result: [[1, 0, 14, 5, 7, 1]] }), '3. Project 3: 5 (You), 7 (registrar 1)')
      assert.equal(decided(), undefined)
      const { paper } = JSON.parse(await state({ result: [[1, 0, 14, 7, 5, 1]] }, '', '--json'))
      assert.deepEqual(paper.result, [[1, 0, 14, 7, 5, 1]])

      await type({ does: 'restart' })
      await type(votes(1, 6, 8, 7, 5, 1))
      await type(SIGN)
      await using registrar = await openLibrary()
      await (await registrar.planTotals(election, { ballots: 10, result: [[1, 6, 8, 7, 5, 1]] })).sign()
      assert.deepEqual(decided(), { votes: [15, 8, 7, 5, 1], funded: [0, 2, 4] })
    }))

  it('with ranks are the same if they are typed by number or come from a table by name', () =>
    counting('ranks', [1, 0, 0, 0, 0], async ({ type, state, decided }) => {
      const lines = '7 x 2 3 4\n-\n5, 1\n'
      assertShows(
        await type({ ballots: '10', 'lines-1': `${lines}23 4` }),
        DESK_TEXTS.paperTotals.unreadLine({ line: 4, text: ANY }),
        say.paperBudgets.lineNeeds({ count: 5 }),
      )
      assertShows(
        await type({ ballots: '10', 'lines-1': `${lines}1 2 3 4` }),
        say.paperBudgets.breaks({
          line: 4,
          hasName: false,
          name: ANY,
          kind: 'choices',
          reached: '4',
          isOver: true,
          bound: '3',
        }),
      )
      const preview = await type({ ballots: '10', 'lines-1': `${lines}1 2 3 4`, 'invalid-1': '1' })
      assertShows(preview, 'Projects 2 3 4 7', 'Projects 5 1 1', '1. Project 1 2 2. Project 2 21', 'Blank 1')
      await type(SIGN)

      const table = `Choice 2,Choice 1,Choice 3\n${'Project 3,Project 2,4\n'.repeat(7)}-\n1,5\n,1,2\n`
      const { paper } = JSON.parse(await state({ result: [[]], rankings: { 1: 'ballots' } }, table, '--json'))
      assert.deepEqual(
        [paper.result, paper.piles[0][1]],
        [[[1, 2, 21, 14, 7, 3]], { projects: [2, 3, 4], count: 7 }],
      )
      assert.deepEqual(decided(), { votes: [11, 21, 14, 7, 3], funded: [1, 2, 3] })
    }))

  it('for Equal Shares count those over a limit as invalid, from a table or a Pabulib file', () =>
    counting('approvals', [1, 0, 0, 0, 0], async ({ type, state, decided }) => {
      const table = utf8(`1,2,3,4,5\n${',x,x,x,\n'.repeat(9)}x,x,,,\n`)
      const fault = ['1000.01 EUR', '1000.00 EUR']
      assertShows(await type({ ballots: '10', 'file-1': table }), fault)
      await type({ ballots: '9' })
      await type({ ballots: '10', 'invalid-1': '1' })
      await type(SIGN)

      const projects = [4, 3, 2, 1].map((number) => `p${number};1;Project ${number}`)
      const ballots = [...'abcdefghi'].map((voter) => `${voter};p4,p2,p3`)
      const file = [
        'META\nkey;value\nvote_type;approval\nPROJECTS\nproject_id;cost;name',
        ...projects,
        'VOTES\nvoter_id;vote',
        ...ballots,
        'j;p1,p2',
      ]
      assertShows(await state({ result: [[]], rankings: { 1: 'ballots' } }, file.join('\n')), fault)
      // The nine valid paper voters have 750 EUR of the budget.
      assert.deepEqual(decided(), { votes: [3, 9, 9, 9, 0], funded: [3, 2] })
    }))
})
