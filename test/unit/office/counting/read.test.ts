import { strict as assert } from 'node:assert'
import type { FileRankings } from '../../../../apps/office/counting/ballots/rankings.ts'
import { type ReadRankingsOptions, readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { anOds, anXlsx } from '../../../support/office/workbooks.ts'

const read = (text: string, options: ReadRankingsOptions = {}): FileRankings =>
  unwrap(readRankings(new TextEncoder().encode(text), options))

function faultOf(text: string, options: ReadRankingsOptions = {}): string {
  const list = readRankings(new TextEncoder().encode(text), options)
  assert.ok(!list.ok, 'it was understood')
  return list.error.detail
}

describe('lists of ballots from spreadsheet programs', () => {
  it('can have a column for each answer, with numbers or marks', () => {
    const { answers, ballots, lines, isDoubtful } = read('Ann;Bob;Cy\n1;2;3\n2.;;1st choice\nx;-;\n')
    assert.deepEqual(answers, ['Ann', 'Bob', 'Cy'])
    assert.deepEqual(ballots, [
      [1, 2, 3],
      [2, 0, 1],
      [1, 0, 0],
    ])
    assert.deepEqual([lines, isDoubtful], [[2, 3, 4], false])
  })

  it('can be what a form collected: the time, an address, and the question before each answer', () => {
    const { answers, ballots, leftOut } = read(
      [
        'Timestamp,Email,Rank them [Yes],Rank them [No],Rank them [Later]',
        '2026/12/01 10:00:12,a@example.org,1,2,3',
        '2026/12/01 10:01:00,b@example.org,3,1,2',
      ].join('\n'),
    )
    assert.deepEqual(answers, ['Yes', 'No', 'Later'])
    assert.deepEqual(ballots[1], [3, 1, 2])
    assert.deepEqual(leftOut, ['column "Timestamp"', 'column "Email"'])
  })

  it('can have a column for each place, also for two answers only and without a heading', () => {
    const places = read('1st,2nd,3rd\nCy,ann,\nAnn,Bob,Cy\nBob=Cy,Ann,\n')
    assert.deepEqual(places.answers, ['Ann', 'Bob', 'Cy'])
    assert.deepEqual(places.ballots, [
      [2, 0, 1],
      [1, 2, 3],
      [2, 1, 1],
    ])
    assert.ok(places.isDoubtful, 'a person looks for misspelled names')
    for (const text of ['first,second\nBob,Ann\nAnn,\n', 'Bob,Ann\nAnn,\n', 'Bob > Ann\nAnn\n'])
      assert.deepEqual(
        read(text).ballots,
        [
          [2, 1],
          [1, 0],
        ],
        text,
      )
  })

  it('can have the whole ranking in one cell of each row', () => {
    const { answers, ballots, leftOut } = read(
      [
        'ID,Start time,Name,Rank the candidates',
        '1,2026-12-01 10:00,anonymous,Bob;Ann;Cy;',
        '2,2026-12-01 10:05,anonymous,Cy;Bob;Ann;',
        '3,2026-12-01 10:09,anonymous,',
      ].join('\n'),
    )
    assert.deepEqual(answers, ['Ann', 'Bob', 'Cy'])
    assert.deepEqual(ballots, [
      [2, 1, 3],
      [3, 2, 1],
      [0, 0, 0],
    ])
    assert.deepEqual(leftOut, ['column "ID"', 'column "Start time"', 'column "Name"'])
  })

  it('can have grades in words, which must be named', () => {
    const text = 'Park,Pool\nGood,Good\nPoor,Good\nPoor,Poor\n'
    assert.match(faultOf(text), /seem to have grades; name them, best first: --grades "Good, Poor"/)
    assert.deepEqual(read(text, { grades: ['good', 'poor'] }).ballots, [
      [1, 1],
      [2, 1],
      [2, 2],
    ])
  })

  it('can number the ballots, which is no answer', () => {
    const numbered = read('Ballot,Ann,Bob\n1,1,2\n2,2,1\n3,1,2\n')
    assert.deepEqual([numbered.answers, numbered.leftOut], [['Ann', 'Bob'], ['column "Ballot"']])
    assert.deepEqual(read('X,Ann,Bob\n7,1,2\n8,2,1\n9,1,2\n10,1,\n').answers, ['Ann', 'Bob'])
    // Three ballots can also give an answer the places 1, 2 and 3.
    assert.equal(read('Cy,Ann,Bob\n1,2,3\n2,3,1\n3,2,1\n').answers.length, 3)
  })

  it('can say how many ballots a row stands for', () => {
    const { ballots, lines, account } = read('Votes,1st,2nd\n3,Ann,Bob\n2,Bob,\n')
    assert.deepEqual([ballots.length, lines], [5, [2, 2, 2, 3, 3]])
    assert.deepEqual(ballots[4], [0, 1])
    assert.match(account.join(), /each row counts as often as "Votes" says/)
    assert.match(faultOf('Votes,1st\n1048576,Ann\n1,Bob\n'), /there are 1048577 ballots; at most 1048576 can/)
    const short = read('3: Ann > Bob = Cy\n1: Cy\n')
    assert.deepEqual(short.ballots.slice(2), [
      [1, 2, 2],
      [0, 0, 1],
    ])
  })

  it('can be workbooks, with a title above and rows that a filter hides', () => {
    const rows = [['Board 2027'], ['Ann', 'Bob', 'Cy'], ['1', '2', ''], ['2', '1', '3']]
    const book = unwrap(readRankings(anXlsx([{ name: 'A', rows, hiddenRows: [4] }])))
    assert.equal(book.ballots.length, 2)
    assert.match(book.account.join(), /also counted: 1 hidden row/)
    assert.deepEqual(book.leftOut, ['line 1: "Board 2027"'])
    assert.deepEqual(unwrap(readRankings(anOds(rows))).answers, ['Ann', 'Bob', 'Cy'])
    const two = anXlsx([
      { name: 'A', rows },
      { name: 'B', rows },
    ])
    const unclear = readRankings(two)
    assert.match(unclear.ok ? '' : unclear.error.detail, /the sheets "A", "B"; name one with --sheet/)
    assert.equal(unwrap(readRankings(two, { sheet: 'B' })).ballots.length, 2)
  })

  it('are refused with the line or the way out', () => {
    assert.match(
      faultOf('Ann,Bob\n1,2\n1,2.5\n2,1\n'),
      /line 3: "2\.5" for Bob is neither a whole number nor a mark/,
    )
    assert.match(faultOf('Ann,ann\n1,2\n2,1\n'), /two columns are headed "ann"/i)
    assert.match(faultOf('Ann,Bob\n'), /no ballot/)
    assert.match(faultOf(''), /no ballot/)
    assert.match(faultOf('Ranking\na b\nc d\ne f\ng h\ni j\nk l\n'), /these are no rankings/)
  })
})

describe('files of counting programs', () => {
  it('BLT: equal places, places left out, answers that have withdrawn, comments', () => {
    const { answers, ballots, seats, title, withdrawn } = read(
      '# made by a program\n4 2\n-2\n3 1 3 4 0\n2 4 1=3 0 # two\n1 2 0\n1 2 - 3\n0\n"Adam" "Basil"\n"Charlotte" "Donald" "Title"\n',
    )
    assert.deepEqual([answers, seats, title], [['Adam', 'Basil', 'Charlotte', 'Donald'], 2, 'Title'])
    assert.deepEqual(
      [0, 3, 5, 6].map((i) => ballots[i]),
      [
        [1, 0, 2, 3],
        [2, 0, 2, 1],
        [0, 1, 0, 0],
        [0, 1, 3, 0],
      ],
    )
    assert.deepEqual(withdrawn, [answers.indexOf('Basil')])
    assert.deepEqual(read('2 1\n1 2 0\n0\nAnn (Party)\nBob\nWard 3').answers, ['Ann (Party)', 'Bob'])
    assert.match(faultOf('2 1\n1 2 0\n1 3 0\n0\n'), /line 3: "3" is not the number of an answer; there are 2/)
  })

  it('PrefLib: rankings of today and from before 2022, and grades', () => {
    const today = read(
      '# TITLE: Ward\n# DATA TYPE: toi\n# ALTERNATIVE NAME 1: Ann\n# ALTERNATIVE NAME 2: Bob\n# ALTERNATIVE NAME 3: Cy\n2: 3,{1,2}\n1: 2\n',
    )
    assert.deepEqual([today.title, today.answers], ['Ward', ['Ann', 'Bob', 'Cy']])
    assert.deepEqual(today.ballots, [
      [2, 2, 1],
      [2, 2, 1],
      [0, 1, 0],
    ])
    assert.deepEqual(read('3\n1,Ann\n2,Bob\n3,Cy\n3,3,2\n2,3,{1,2}\n1,2\n').ballots, today.ballots)
    const graded = read(
      '# DATA TYPE: cat\n# CATEGORY NAME 1: Yes\n# CATEGORY NAME 2: No\n# ALTERNATIVE NAME 1: Ann\n# ALTERNATIVE NAME 2: Bob\n1: {},{1,2}\n1: 2,{1}\n',
    )
    assert.deepEqual(graded.grades, ['Yes', 'No'])
    assert.deepEqual(graded.ballots, [
      [2, 2],
      [2, 1],
    ])
    assert.match(faultOf('# ALTERNATIVE NAME 1: Ann\n1: 2\n'), /line 2: "1: 2" is no ranking of 1 answers/)
  })

  it('JSON as belenios-tool reads it, and tally sheets of Debian', () => {
    assert.deepEqual(read('[[1,2],[0,1]]').ballots, [
      [1, 2],
      [0, 1],
    ])
    assert.match(faultOf('[[1,2],[1]]'), /not a list of ballots in JSON/)
    const sheet = read('   Option 1--->: Ann\n /  Option 2-->: None\nV: 21   a0b1\nV: -A   a0b2\n')
    assert.deepEqual(sheet.answers, ['Ann', 'None'])
    assert.deepEqual(sheet.ballots, [
      [2, 1],
      [0, 10],
    ])
  })

  it('a tally sheet that explains its lines, but none with a ballot of another length', () => {
    const head =
      'Lines have the form "V: places  HASH"\n  "V: vote \t\tMD5SUM"\n  Option 1--->: Ann\n /  Option 2-->: None\n'
    assert.deepEqual(read(`${head}V: 21 \t\ta0b1\n`).ballots, [[2, 1]])
    assert.match(faultOf(`${head}V: 213 \t\ta0b1\n`), /line 5.*each of the 2 answers/)
  })
})
