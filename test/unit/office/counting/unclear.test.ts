/** Files that can be misread so that another answer wins. Each is read as its author meant it, or refused. */
import { strict as assert } from 'node:assert'
import { catchRejection } from '../../../../apps/office/base/diagnostics/rejection.ts'
import {
  type KnownOptions,
  prepareKnownBallots,
  readKnownBallots,
} from '../../../../apps/office/counting/ballots/known.ts'
import { type ReadRankingsOptions, readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'

type Options = Partial<KnownOptions> & ReadRankingsOptions

/** Returns the answers and ballots in one line, and then all remarks; or the refusal. ` / ` divides lines. */
function reading(text: string, given: Options = {}): string {
  const options = { method: 'stv', ...given } as const
  const read = readRankings(utf8(text.replaceAll(' / ', '\n')), options)
  const known = read.ok
    ? catchRejection(() => prepareKnownBallots(read.value, { answers: read.value.answers, ...options }))
    : read
  if (!known.ok) return `refused: ${known.error.detail}`
  const { answers, ballots, spoiled, account, warnings } = known.value
  const all = [...ballots.map((ballot) => ballot.join('')), ...spoiled.map(() => 'spoiled')]
  return [`${answers.join('|')}: ${all.join(' ')}`, ...account, ...warnings].join('\n')
}

function reads(text: string, expected: string, options?: Options): void {
  assert.equal(reading(text, options).split('\n')[0], expected)
}

function refuses(text: string, cause: RegExp, options?: Options): void {
  assert.match(reading(text, options), new RegExp(`^refused: .*${cause.source}`))
}

const SCORE = { method: 'score' } as const
const APPROVAL = { method: 'approval' } as const

describe('a list with a column for each answer', () => {
  it('tells a row of sums from a grade or a comment with the same word', () => {
    const graded = { method: 'majority-judgment', grades: ['Good', 'Average'] } as const
    reads('Ann,Bob / Average,Good / Good,Average', 'Ann|Bob: 21 12', graded)
    reads('Ann,Bob,Comment / 1,2,Average / 2,1,', 'Ann|Bob: 12 21', { leaveOut: ['Comment'] })
    assert.match(reading('id,Ann,Bob / 1,5,0 / 2,3,4 / Mean,4,2', SCORE), /counted as ballots: line 4/)
  })

  it('takes no column for an answer whose numbers are on another scale', () => {
    const days = 'Ballot,Cast on,Ann,Bob / B1,46329,5,3 / B2,46329,4,4 / B3,46330,0,2'
    refuses(days, /"Cast on".* can be an answer or something else.*--leave-out/, SCORE)
    reads(days, 'Ann|Bob: 53 44 02', { ...SCORE, leaveOut: ['Cast on'] })
    refuses('Ann,Bob,Ikä,Alku,Loppu / 5,3,34,46329,46329 / 4,4,71,46329,46330', /Ikä.*Alku.*Loppu/, SCORE)
    reads('Ann,Bob,Cy / 90,5,5 / 8,2,90 / 85,10,5', 'Ann|Bob|Cy: 9055 8290 85105', SCORE)
  })

  it('takes no column for an answer that only says where rankings break off', () => {
    const rows = '1,2,3, / 2,1,3, / 1,,,2 / 3,2,1, / ,,,1 / 1,3,2,'
    for (const heading of ['overvote_rank', 'ylivalinta'])
      refuses(`Ann,Bob,Cy,${heading} / ${rows}`, new RegExp(`${heading}.* an answer or something else`))
    refuses('Ann,Bob,Cy,overvote_rank / 1,2,, / 2,,1, / 1,,,2', /overvote_rank/)
    reads(`Ann,Bob,Cy,Di / ${rows} / 2,,,1`, 'Ann|Bob|Cy|Di: 1230 2130 1002 3210 0001 1320 2001')
  })

  it('counts only one of several contests, whatever sign joins their names to the answers', () => {
    for (const sign of ['!!', ': ', ' - ', '|']) {
      const headings = ['Chair.Ann', 'Chair.Bob', 'Clerk.Cy', 'Clerk.Di'].map((one) => one.replace('.', sign))
      const points = `${headings} / 5,2,5,0 / 2,4,5,1`
      refuses(points, /several questions. For "Chair", give --leave-out .*Cy.*Di.*For "Clerk"/, SCORE)
      reads(points, `${headings[0]}|${headings[1]}: 52 24`, { ...SCORE, leaveOut: headings.slice(2) })
      refuses(`${headings} / 1,2,2,1 / 2,1,1,2`, /several questions/)
      reads(`${headings} / 1,2,3,4 / 2,1,4,3`, `${headings.join('|')}: 1234 2143`)
    }
  })

  it('asks whether the headings 1, 2, 3 above numbers are places or answers', () => {
    for (const headings of ['1,2,3', '1.,2.,3.', 'Q1[1],Q1[2],Q1[3]', 'Q[#1],Q[#2],Q[#3]']) {
      const text = `Ballot,${headings} / 1,3,1,2 / 2,3,1,2 / 3,2,3,1`
      const names = headings.split(',')
      refuses(text, /a place or an answer.*--answers.*--places/)
      reads(text, '1|2|3: 231 231 312', { places: names })
      reads(text, `${names.join('|')}: 312 312 231`, { answers: names })
    }
  })

  it('counts numbered headings neither as a ballot nor as answers', () => {
    const rows = 'Kim,3,1,2 / Lee,3,1,2 / Max,2,3,1'
    refuses(`Judge,1,2,3 / ${rows}`, /a heading or a ballot/, { answers: ['Ann', 'Bob', 'Cy'] })
    reads(`Name,1,2,3 / ${rows}`, '1|2|3: 231 231 312', { places: ['1', '2', '3'] })
    refuses(`Name,Priority 1 of 3,Priority 2 of 3,Priority 3 of 3 / ${rows}`, /a place or an answer/)
  })

  it('warns that 1 is the best grade, and says how to count stars', () => {
    const graded = (...grades: string[]): string =>
      reading('Ann,Bob / 3,1 / 3,2', { method: 'majority-judgment', grades })
    assert.match(graded('Good', 'Fair', 'Poor'), /31 32.*1 counts as the best grade.*3, 2, 1/s)
    assert.match(graded('3', '2', '1'), /13 12(?!.*best grade)/s)
    assert.match(graded('1', '2', '3'), /31 32.*1 counts as the best grade.*3, 2, 1/s)
    assert.match(graded('0', '1', '2', '3'), /0 counts as the best grade, and 3 as the worst.*3, 2, 1, 0/)
    assert.match(graded('1 star', '2 stars', '3 stars'), /1 star counts as the best grade/)
    const stars = { method: 'majority-judgment', grades: ['3', '2', '1'] } as const
    assert.match(reading('[[3,1],[3,2]]', stars), /31 32.*1 counts as the best grade, "3"/s)
  })

  it("says that 1 is the best place, because a teller's points for Borda look the same", () => {
    assert.match(reading('Ann,Bob,Cy / 3,2,1 / 3,1,2', { method: 'borda' }), /a place, and 1 is the best/)
    const falling = { method: 'borda', grades: ['3', '2', '1'] } as const
    assert.match(reading('Ann,Bob,Cy / 3,2,1 / 2,1,3', falling), /123 231(?!.*1 is the best)/s)
  })

  it('refuses to leave out a column of equal ballots whose numbers it cannot read', () => {
    for (const [one, nine] of [
      ['1x', '9x'],
      ['1 vote', '9 votes'],
      ['I', 'IIII IIII'],
    ]) {
      const text = `Ann,Bob,Count / 1,2,${one} / 2,1,${nine}`
      refuses(text, /--leave-out "Count"/)
      refuses(`1st,2nd,Count / Ann,Bob,${one} / Bob,Ann,${nine}`, /--leave-out "Count"/)
      refuses(text, /is no number of ballots; correct it/, { copies: ['Count'] })
      assert.match(reading(text, { answers: ['Ann', 'Bob'] }), /each row counts once/)
    }
  })

  it('leaves out names under "Voters", but no amounts', () => {
    reads('Voters,Ann,Bob / Tom,1,2 / Voter 2,2,1', 'Ann|Bob: 12 21')
    reads('Voters,Vote / Tom,Ann>Bob / Sue,Bob>Ann', 'Ann|Bob: 12 21')
    for (const amount of ['9 voters', 'x9', 'IIII'])
      refuses(`Voters,1st,2nd / ${amount},Ann,Bob / ${amount},Bob,Ann`, /--leave-out "Voters"/)
    refuses('Count,1st,2nd / one,Ann,Bob / nine,Bob,Ann', /--leave-out "Count"/)
  })

  it("refuses a scanner's name that stands both with and without its id", () => {
    refuses('1st,2nd / Ann (12),Bob / Ann (12),Bob / Ann,Bob / Bob,Ann', /can be the same answer as "Ann"/)
  })

  it('does not take a question without a title for JSON', () => {
    reads(' [Ann], [Bob] / 1,2 / 2,1', 'Ann|Bob: 12 21')
    reads(' [12 May], [19 May] / 1,2 / 2,1', '12 May|19 May: 12 21')
    reads(' [1], [2] / Ann,Bob / Bob,Ann', 'Ann|Bob: 12 21')
    reads(' [$50], [$75] / 1,2 / 2,1', '$50|$75: 12 21')
    reads('[1] Ann,[2] Bob / 1,2 / 2,1', '[1] Ann|[2] Bob: 12 21')
    reads('[2026] Chair, / Ann,Bob / 1,2 / 2,1', 'Ann|Bob: 12 21')
    reads(' [10:00], [11:00] / 1,2 / 2,1', '10:00|11:00: 12 21')
  })

  it('does not count the heading "Round 1, 1, 2, 3" above the names of voters', () => {
    refuses('Round 1,1,2,3 / Kim,5,3,1 / Lee,4,4,2', /a heading or a ballot/, SCORE)
  })

  it('counts a first ballot 1, 2, 3 beside an id or an address', () => {
    for (const text of ['B1,1,2,3 / B2,2,1,3', 'kim@example.org,1,2,3 / lee@example.org,2,1,3'])
      reads(text, 'answer 1|answer 2|answer 3: 123 213', { answers: ['answer 1', 'answer 2', 'answer 3'] })
  })

  it('says how to mend places such as "1 (best)"', () => {
    for (const row of ['2,1 (best),3 (worst)', '3 (worst),1 (best),2'])
      refuses(`Q [Ann],Q [Bob],Q [Cy] / 1 (best),2,3 (worst) / ${row}`, /numbers without words/)
  })

  it('names a second row of headings, whether it counts or refuses the sheet', () => {
    const boxes = 'Respondent ID,Whom?, / ,Ann,Bob / 11801,Ann, / 11805,,Bob'
    for (const text of [boxes, 'Board election,2026 / Ann,Bob,Cy / 1,2,3 / 2,1,3'])
      assert.match(reading(text, { ...APPROVAL, answers: ['Ann', 'Bob'] }), /line 2.*If it is a heading/)
  })

  it('takes one name like a place for an answer, and no comment for the ballot', () => {
    reads('Ann,Bob,First Choice Travel / 1,2,3 / 2,1,3 / 1,3,2', 'Ann|Bob|First Choice Travel: 123 213 132')
    refuses('Chair,Comments / Ann, / Bob,Bob > Ann / Ann,', /--places/, { answers: ['Ann', 'Bob'] })
    refuses('Choice 1,Choice 2 / Ann,Bob / Bob,Cy', /one vote, name the columns with --places/, APPROVAL)
  })

  it('does not take the "no" in a heading with "(yes/no)" for a denial', () => {
    const options = { answers: ['Ann', 'Bob'] }
    refuses('1st,2nd,Valid (yes/no) / Ann,Bob,yes / Bob,Ann,no', /line 3/, options)
    refuses('1st,2nd,Spoiled (yes/no) / Ann,Bob,no / Bob,Ann,yes', /line 3/, options)
  })

  it('names a subtotal in any column that is left out', () => {
    const text = 'Station,Ballot,Ann,Bob / N,1,5,0 / N,2,5,1 / N,Total,10,1 / S,3,0,5'
    assert.match(reading(text, { ...SCORE, answers: ['Ann', 'Bob'] }), /counted as ballots: line 4/)
  })

  it('reads ids with a gap, dates beside a blank ballot, and piles in rising order', () => {
    reads('Member number,Ann,Bob / 17,x, / 5,,x / -', 'Ann|Bob: 10 01 00', APPROVAL)
    reads('ID,Ann,Bob / 1,x, / 2,x, / 4,,x / 5,x, / 6,x,x', 'Ann|Bob: 10 10 01 10 11', APPROVAL)
    reads('Date,Ann,Bob / 2.5.2027,1,2 / - / 3.5.2027,2,1', 'Ann|Bob: 12 00 21')
    assert.match(reading('Count,Ann,Bob / 1,1,2 / 2,2,1 / 4,1, / 5,,1 / 7,1,2'), /^Ann\|Bob:( \d\d){19}\n/)
  })

  it('does not guess whether a column counts marks, counts ballots or is an answer', () => {
    refuses('Ann,Bob,Cy,Votes / x,x,,2 / ,,x,1 / ,,x,1', /--leave-out "Votes"/, APPROVAL)
    assert.match(reading('# voters,1st,2nd / 12,Ann,Bob / 5,Bob,Ann'), /head it "ballots"/)
    refuses('Line 5,Park,Pool / 9,5,2 / 7,6,4 / 10,7,6', /--answers/, SCORE)
    refuses('Ann,Bob,Cy / 1,x,2 / 1,2,x / x,1,2 / 2,1,x', /a cross/)
    refuses('Vote [Ann],Vote [Bob] / ✓,x / ✓,', /a cross/, { ...APPROVAL, answers: ['Ann', 'Bob'] })
    for (const id of ['Member #', 'VoterID', 'Nr.', 'MemberNo', '会員番号'])
      reads(`${id},Ann,Bob / 17,x, / 4,,x`, 'Ann|Bob: 10 01', APPROVAL)
  })

  it('leaves out the codes of precincts, but not a candidate called Ward', () => {
    reads('Group 1,Group 2 / 1st,2nd / 2nd,1st', 'Group 1|Group 2: 12 21')
    reads('Klasse,Ann,Bob / 1A,1,2 / 1B,2,1 / 1E,1,2', 'Ann|Bob: 12 21 12')
    reads('Precinct,Ann,Bob / 1A,1st,2nd / 2B,2nd,1st', 'Ann|Bob: 12 21')
    reads('Precinct,Ann,Bob / 1A,1,2 / 2B,2,1 / C,1,2', 'Ann|Bob: 12 21 12')
    reads('Ward,Ann,Bob / 1st,2nd,3rd / 2nd,1st,3rd', 'Ward|Ann|Bob: 123 213')
  })

  it('needs no option for codes of flats, or for answers that differ by a number', () => {
    reads('Apt,Ann,Bob / 1A,1,2 / 2B,2,1', 'Ann|Bob: 12 21')
    reads('Apt,Ann,Bob / 1A,5,2 / 2A,2,4', 'Ann|Bob: 52 24', SCORE)
    reads('Precinct,Ann,Bob / 1,x, / 2A,,x / 2B,x, / 3,x,', 'Ann|Bob: 10 01 10 10', APPROVAL)
    reads('Token,Ann,Bob / 1de52b6a,5,2 / 3b19a80d,2,4', 'Ann|Bob: 52 24', SCORE)
    reads('Group 1,Group 2 / 5,3 / 4,4', 'Group 1|Group 2: 53 44', SCORE)
    refuses('Name,Ward 1,Ward 2 / Ann,12,30 / Bob,40,7', /can be an answer/, SCORE)
    refuses('Ward,Ann,Bob / Y,x, / Y,,x', /"Y" for Ward/, APPROVAL)
    refuses('Ward,Ann / 1,2 / 1,2', /"Ward" is none of the answers/, { answers: ['Jo Ward', 'Ann'] })
    refuses('Name,Class / Pia,Red / Jo,Blue', /--places/)
  })

  it('does not take ids with a gap for numbers of ballots', () => {
    for (const heading of ['Vote #', 'Stimme']) refuses(`${heading},Ann,Bob / 5,1,2 / 2,2,1`, /--leave-out/)
    refuses('Voters,Ann,Bob / 1,1,2 / 2,1,2 / 3,1,2 / 5,2,1 / 6,2,1', /--leave-out "Voters"/)
  })

  it('is refused if a column of numbers may be no answer, until an option settles it', () => {
    for (const heading of ['Ward', 'Polling station', 'Tisch', '区']) {
      const text = `${heading},Ann,Bob / 1,1,2 / 1,2,1 / 2,1,2 / 1,1,`
      refuses(text, new RegExp(`--leave-out "${heading}"`))
      reads(text, 'Ann|Bob: 12 21 12 10', { leaveOut: [heading] })
      reads(text, `${heading}|Ann|Bob: 112 121 212 110`, { answers: [heading, 'Ann', 'Bob'] })
    }
    refuses('Age,Ann,Bob / 40,5,2 / 31,0,4', /--leave-out "Age"/, SCORE)
    refuses('Ann,Bob / 1,2,3 / 2,1,', /column 3 has no heading/)
    refuses('Ann,Bob / 1,2', /no column "Wrad"/, { leaveOut: ['Wrad'] })
  })

  it('keeps a candidate whose name is also a heading, or refuses', () => {
    for (const name of ['Mel', 'Ward', 'Line', 'Nimi', 'No'])
      reads(`Ann,${name},Cy / 2,1,3 / 3,1,2 / 2,1,3`, `Ann|${name}|Cy: 213 312 213`)
    reads('Yes,No / 1,2 / 2,1', 'Yes|No: 12 21')
    reads('Yes,No,Later / x,, / ,x,', 'Yes|No|Later: 100 010', APPROVAL)
    for (const name of ['Mea', 'Line']) refuses(`Ann,${name},Cy / 2,1,3 / 3,2,1`, /--answers/)
  })

  it('never drops a candidate for cells that it cannot read', () => {
    for (const name of ['Bob', 'Mel'])
      for (const cell of ['8.5', '8,50', '8½', '-1', '1.000', '8/10', 'II'])
        refuses(`Ann;${name};Cy / 7;${cell};3 / 6;${cell};4`, /line 2: .* is neither a whole number/, SCORE)
    refuses('Ann,Bob,Cy / 7,eight,3 / 6,nine,4', /"eight" for Bob/, SCORE)
    refuses('Ann,Bob / o, / o,', /write marks as x/, APPROVAL)
  })

  it('reads whole numbers in other forms', () => {
    reads(';Ann;Bob / 0;1.0;2,00 / 1;٢;１ / 2;۱;n/a', 'Ann|Bob: 12 21 10')
    reads('Rank [Ann],Rank [Bob] / First choice,2nd choice / 2nd choice,1st choice', 'Ann|Bob: 12 21')
  })

  it('is refused if it is turned, has sums, has two questions, or has no heading', () => {
    for (const heading of ['Candidate,Ballot 1,Ballot 2', ',Voter 1,Voter 2', 'Name,Pia,Quin'])
      refuses(`${heading} / Ann,1,1 / Bob,2,3 / Cy,3,2`, /a column for each ballot/)
    refuses('Name,Ann,Bob / Pia,5,3 / Total,5,3', /add up other rows/, SCORE)
    refuses('Ann,Bob / 5,3 / 4,4 / 9,7', /adds up the other rows/, SCORE)
    refuses('Chair [Ann],Chair [Bob],Clerk [Cy] / 1,2,1', /For "Chair", give --leave-out "Clerk \[Cy\]"/)
    refuses('Motion / yes / no / yes', /--answers "Motion".*--places "Motion"/, APPROVAL)
    refuses('3,1,2 / 1,2,3', /it has no heading/)
    reads('3,1,2 / 1,2,3', '1|2|3: 231 123', { places: ['1', '2', '3'] })
  })

  it('names empty columns and rows, notes, repeated headings and repeated voters', () => {
    const text =
      'E-mail,precinct,Ann,Bob,Cy / a@x.org,,1,2 / ,, / ,, / A@x.org,,2,1 / E-mail,precinct,Ann,Bob,Cy / The end'
    reads(text, 'Ann|Bob|Cy: 120 210 000')
    for (const remark of [
      /left out: line 6: .*column "E-mail", column "precinct"/,
      /no ballot marks Cy/,
      /2 empty rows between the ballots \(line 3 to 4\)/,
      /counted as blank ballots: line 7: "The end"/,
      /several rows for "a@x.org" \(lines 2, 5\)/,
    ])
      assert.match(reading(text), remark)
  })
})

describe('a list whose answers are given', () => {
  const answers = ['Ann', 'Bob', 'Cy']

  it('does not lose its first ballot as a heading', () => {
    reads('Joe,Ann / Sue,Bob / Tim,Cy', 'Ann|Bob|Cy: 100 010 001', { answers, places: ['2'] })
    reads('Ann,- / Bob,Cy / Cy,Bob', 'Ann|Bob|Cy: 100 012 021', { answers })
    reads('Ann,Bob,Cy / 1,2, / Ann,Bob,Cy / 2,1,', 'Ann|Bob|Cy: 120 210', { answers })
    assert.match(reading('Ann,Bob / Bob,Cy', { answers }), /no heading, so line 1: "Ann, Bob" counts/)
  })

  it('is refused if it has a row for each answer', () => {
    refuses('Ann,1,2,3 / Bob,2,3,1 / Cy,3,1,2', /transpose.*--leave-out "column 1"/, { answers })
  })

  it('keeps answers that look like an empty place or a comment', () => {
    refuses('3: 0 > 1 > 2 / 2: 1 > 2 > 0', /"0" can be a name or an empty place/)
    reads('1: 0 = 1 > 2', '0|1|2: 112', { answers: ['0', '1', '2'] })
    reads('1: C# > C', 'C|C#: 21', { answers: ['C', 'C#'] })
  })

  it('names rows of only separators at its end', () => {
    assert.match(reading('Ann,Bob,Cy / 1,2, / ,, / "","", /  / ', { answers }), /2 empty rows after the last/)
    assert.doesNotMatch(reading('Ann,Bob,Cy / 1,, /  / ', { answers }), /empty row/)
  })
})

describe('a list whose cells name answers', () => {
  it('takes the places and their order from the headings', () => {
    for (const places of [
      'Second choice,First choice',
      'rank_2,rank_1',
      '2ND CHOICE MAYOR,1ST CHOICE MAYOR',
      'Chair [2nd],Chair [1st]',
      'Zweitwunsch,Erstwunsch',
      '2e choix,1er choix',
      '第2希望,第1希望',
    ])
      reads(`Precinct,${places} / Hill,Bob,Ann / Hill,Ann,Cy`, 'Ann|Bob|Cy: 120 201')
    reads('Precinct,Valinta 1,Valinta 2 / Hill,Ann,Bob / Hill,Cy,Ann', 'Ann|Bob|Cy: 120 201')
    for (const places of ['Valinta 2,Valinta 1', '2,1', 'Votes [2],Votes [1]'])
      refuses(`Precinct,${places} / Hill,Bob,Ann / Hill,Ann,Cy`, /places or points/)
    reads('1st,2nd / 3,1.0 / 1,0', '1|3: 21 10')
  })

  it('is refused if it does not say which columns are the places', () => {
    for (const text of [
      'Hill,Ann,Bob / Hill,Bob,Ann',
      'Chair,Clerk / Ann,Bob / Bob,Ann',
      'Q1,Q2 / Ann,Cy / Bob,Di',
      'Mayor choice 1,Mayor choice 2,Council choice 1 / Ann,Bob,Cy',
      '1st,2nd,Last / Ann,Bob,Cy / Cy,Bob,Ann',
      '7,Ann,Bob / 2,Bob,Ann',
    ])
      refuses(text, /--places/)
    refuses('n,1st,2nd / 7,Ann,Bob / 2,Bob,Ann', /head it "ballots"/)
    reads('Next,Best / Ann,Bob / ,Ann', 'Ann|Bob: 21 10', { places: ['Best', 'Next'] })
  })

  it('never loses a short first ballot', () => {
    reads('Bob / Bob,Ann,Cy / Ann,Cy,Bob', 'Ann|Bob|Cy: 010 213 132')
    refuses('Di / Bob,Ann / Ann,Bob', /"Di" can be a title or a ballot/)
    reads('Di / Bob,Ann / Ann,Bob', 'Ann|Bob|Di: 001 210 120', { answers: ['Ann', 'Bob', 'Di'] })
  })

  it('is refused if two names may be one answer', () => {
    refuses('1st,2nd / José,Bob / Jose,Bob', /can be the same answer/)
    refuses('7 Ann > Bob / 2 Bob > Ann', /can be the same answer/)
    refuses('Ann,Bob * 7 / Bob,Ann', /does not look like the name/)
    refuses('Id,Vote / 1,"Lund, Ann" / 2,"Berg, Bob"', /one name or several/)
    refuses('Id,Vote / 1,"Al King, Jr." / 2,Bob', /one name or several/, APPROVAL)
    reads('Id,Vote / 1,20 euros / 2,No change', '20 euros|No change: 10 01', APPROVAL)
  })

  it('keeps a known name with a comma whole, and a first ballot above numbers', () => {
    reads('Id,Whom? / 1,"Ann, Bob, Jr." / 2,Ann', 'Ann|Bob, Jr.: 11 10', {
      ...APPROVAL,
      answers: ['Ann', 'Bob, Jr.'],
    })
    assert.match(
      reading('1984,Dune,Emma / Dune,1984,Emma / Emma,1984,Dune', { places: ['1', '2', '3'] }),
      /^.*:( \d{3}){3}\n/,
    )
    assert.match(reading('1,Dee,Eve / 2,Ann,Bob', { places: ['2', '3'] }), /line 1.* is the heading/)
    reads(',Ann,Bob / Ann,1,2 / Bob,2,1 / Cy,1,2', 'Ann|Bob: 12 21 12')
    refuses('Choice 1,Choice 2 / x, / x,x', /--answers "Choice 1, Choice 2"/, APPROVAL)
  })

  it('does not shift the names over an empty column, and offers --places for a lone heading', () => {
    const options = { ...SCORE, answers: ['Ann', 'Bob', 'Cy'] }
    refuses('1,5,3, / 2,4,2, / 3,5,1, / 4,4,2, / 5,5,2,', /column 1 can number the ballots/, options)
    refuses('5,,3 / 4,,2', /votes in 2 columns, for 3 answers/, options)
    refuses('Chair / Ann / Bob / Ann', /--places "?Chair/)
  })

  it('takes no first abstention for a heading, and no heading of numbered answers for a ballot', () => {
    reads('Abstain / Yes / No / No', 'Yes|No|Abstain: 001 100 010 010', {
      ...APPROVAL,
      answers: ['Yes', 'No', 'Abstain'],
    })
    reads('Voter,1,2,3 / Joe,1,2,3 / Sue,2,1,3', '1|2|3: 123 213', { answers: ['1', '2', '3'] })
    refuses('Ann,Bob,Write-in / x,, / ,,Cy / ,x,', /write-ins/, {
      ...APPROVAL,
      answers: ['Ann', 'Bob', 'Cy'],
    })
  })

  it('is not displaced by empty columns, and loses no place by the advice', () => {
    reads('Rank them,Any questions?,Ideas / Ann > Bob,, / Bob > Ann,,', 'Ann|Bob: 12 21')
    reads('Chair / Ann;Bob / Bob;Ann', 'Ann|Bob: 12 21', { places: ['Chair'] })
    refuses('Top choice,Second choice / Ann,Bob / Bob,Ann', /--places "Top choice, Second choice"/)
  })

  it('neither divides nor drops an answer in silence for a sign or number in it', () => {
    const places = { ...APPROVAL, places: ['When'] }
    refuses('When / "Sun | 2pm" / "Sat | 2pm"', /one name or several/, places)
    refuses('When / 50 EUR / >50 EUR', /--answers/, places)
    assert.match(reading('When / 0 / 5 / 5', places), /"0" counts as an empty place/)
    refuses('Ballot,Vote / 1,2 / 2,1 / 3,2', /--places "Vote"/, APPROVAL)
  })

  it('does not take a question that mentions a place for that place', () => {
    reads('Id,1. Rank the candidates / 1,Ann;Bob / 2,Bob;Ann', 'Ann|Bob: 12 21')
    reads('Rank [Ann],Rank [Bob],Why is that your first choice? / 1,2,Kind / 2,1,Wise', 'Ann|Bob: 12 21')
    reads('Rank [Ann],Rank [Bob],First choice / 1st,2nd,Ann / 2nd,1st,Bob', 'Ann|Bob: 12 21')
    reads('Name,Mon,Tue / Al,OK, / Bo,OK,OK', 'Mon|Tue: 10 11', { ...APPROVAL, grades: ['OK'] })
    refuses('Choice 1 (Pool),Choice 2 (Park) / 2,1 / 1,2', /can be places or answers/)
    refuses('First choice,Backup / Ann,Cy / Bob,Cy', /--places "First choice, Backup"/)
    refuses('2pts,1pts / Ann,Bob / Bob,Ann', /places or points/)
    refuses('Count,1st,2nd / 1E+01,Ann,Bob / 2E+00,Bob,Ann', /is no number of ballots/)
    reads('Ann (rank 1-2),Bob (rank 1-2) / 1,2 / 2,1', 'Ann (rank 1-2)|Bob (rank 1-2): 12 21')
    refuses('Judge,1,2,3 / Tom,5,3,4 / Sue,4,4,4', /a heading or a ballot/, {
      ...SCORE,
      answers: ['1', '2', '3'],
    })
    reads('Q1_Rank_1,Q1_Rank_2 / Ann,Bob / Bob,Ann', 'Ann|Bob: 12 21')
  })

  it('has marks, not places, if it comes from check boxes', () => {
    for (const cell of ['Ann;Bob', '"Ann, Bob"']) {
      const text = `Time,Whom? / 9:10,${cell} / 9:11,Bob / 9:12,Cy`
      const named = cell.includes(',') ? { answers: ['Ann', 'Bob', 'Cy'] } : {}
      reads(text, 'Ann|Bob|Cy: 110 010 001', { ...APPROVAL, ...named })
      refuses(text, /it has marks, but stv counts places/, named)
      reads(text, 'Ann|Bob|Cy: 120 010 001', { ...named, places: ['2'] })
    }
  })

  it("applies the rule for mistakes to scanners' words and repeated answers", () => {
    const text =
      '1st,2nd,3rd / Ann,OVERVOTE,Bob / over-vote,Bob, / Ann,Ann,Bob / skipped,Under Vote,Bob / undervote,,'
    reads(text, 'Ann|Bob: 13 03 00 spoiled spoiled')
    reads(text, 'Ann|Bob: 10 13 03 00 spoiled', { mistakes: 'skip-empty' })
    reads(text, 'Ann|Bob: 13 02 13 03 00', { mistakes: 'skip-all', skipAtMost: 2 })
    reads(text, 'Ann|Bob: 13 02 13 00 spoiled', { mistakes: 'skip-all', skipAtMost: 1 })
    reads('1st,2nd / Ann,Ann|Bob', 'Ann|Bob: 10', { mistakes: 'count-until' })
  })
})

describe("a clerk's own list", () => {
  it('needs no heading for marks or points', () => {
    reads('x, / x,x', 'answer 1|answer 2: 10 11', APPROVAL)
    reads('5,0 / 4,4', 'answer 1|answer 2: 50 44', SCORE)
    refuses('2030,2031 / 5,0 / 4,4', /no heading/, SCORE)
    refuses('Yes,No / x, / ,x', /--answers/, APPROVAL)
    reads('Yes,No / x, / ,x', 'Yes|No: 10 01', { ...APPROVAL, answers: ['Yes', 'No'] })
  })

  it('can have a high number for the last place', () => {
    reads('Ann,Bob,Cy / 1,2,9 / 2,1,9 / 1,9,2', 'Ann|Bob|Cy: 129 219 192', { method: 'schulze' })
  })

  it('has no answer that numbers the rows, adds them up, or names voters', () => {
    const rows = 'Ann,Bob / 1,5,0 / 2,5,0 / 3,0,4 / 4,3,3 / 5,0,4'
    reads(`Folio,${rows}`, 'Ann|Bob: 50 50 04 33 04', SCORE)
    refuses(`Vote,${rows}`, /head it "ballots"/, SCORE)
    refuses('Ann,Bob,Summe / 5,3,8 / 4,1,5', /--leave-out "Summe"/, SCORE)
    reads('Who,Name,Last modified time,Ann,Bob / Pia,,,1,2 / Quin,,,2,1 / Ray,,,1,', 'Ann|Bob: 12 21 10')
    assert.match(
      reading('A,B / 5,3 / 4,4 / 9,7', { ...SCORE, answers: ['A', 'B'] }),
      /but counts as a ballot/,
    )
  })

  it('is refused if another column can say how often a row counts', () => {
    for (const [heading, one, other] of [
      ['Number', 40, 7],
      ['Status', 'ok', 'spoiled'],
      ['Invalid', '', 'x'],
      ['Valid', 'yes', 'no'],
    ] as const) {
      const text = `${heading},1st,2nd / ${one},Ann,Bob / ${other},Bob,Ann`
      refuses(text, new RegExp(`--leave-out "${heading}"`))
      reads(text, 'Ann|Bob: 12 21', { leaveOut: [heading] })
    }
  })

  it('can number its places in other words', () => {
    for (const places of ['Priority 2,Priority 1', 'Второй выбор,Первый выбор', '第二希望,第一希望']) {
      reads(`${places} / Bob,Ann / Ann,Cy`, 'Ann|Bob|Cy: 120 201')
      refuses(`${places} / 1,2 / 2,1`, /a place or an answer/)
    }
    refuses('2 pts,1 pts / Bob,Ann / Ann,Cy', /seems to give points/)
  })

  it('is refused if a name may be none, until the answers are given', () => {
    for (const name of ['ungültig', 'Blanc', 'Blank', 'Lee Ann', 'Cy/Bob', 'Cy＞Di']) {
      const text = `1st,2nd / ${name},Bob / Bob,Ann Lee`
      refuses(text, /--answers/)
      reads(text, `${name}|Bob|Ann Lee: 120 012`, { answers: [name, 'Bob', 'Ann Lee'] })
    }
    assert.match(reading('1st / none / none / Bob'), /"none" counts as an answer/)
  })

  it('never has a bad mark taken for a good one', () => {
    const graded = { method: 'majority-judgment', grades: ['4', '3', '2'] } as const
    refuses('Ann,Bob / ✓,x', /yes or no/, APPROVAL)
    refuses('Ann,Bob / 1st,2nd', /it has places/, { ...SCORE, points: 2 })
    refuses('Time,Tick in any order / 9:10,Ann;Bob / 9:11,Bob', /it has marks/)
    for (const cell of ['1', 'x'])
      refuses(`Ann,Bob / 4,3 / 3,3 / 4,${cell}`, /line 4: .*none of the grades/, graded)
    reads('Ann,Bob / 4.0,2.0', 'Ann|Bob: 13', graded)
    reads('"psephos ballot",Ann,Bob / 1,1,3', 'Ann|Bob: 13', graded)
  })
})

const PREFLIB = '# ALTERNATIVE NAME 2: Bob / # ALTERNATIVE NAME 1: Ann / # ALTERNATIVE NAME 3: Cy'
const CAT = `# CATEGORY NAME 1: No / # CATEGORY NAME 2: Yes / ${PREFLIB} / 1: {1,3},2`

describe('a file of another counting program', () => {
  it('can be BLT with any division into lines, ids, comments or separators', () => {
    for (const text of [
      '2 1 / 2 1 2 0 / 1 2 0 / 0 / "Ann" "Bob" / "Chair"',
      '2 1 / 2 1 / 2 0 1 2 0 / 0 / "Ann" # first / "Bob"# "second" / "Chair"',
      '2 1, / (a 1) 2 1 2 0, / (b) 1 2 0, / 0, / Ann, / """Bob""", / Chair,',
      '2;1;; / 2;1;2;0 / 1;2;0; / 0;;; / Ann;;; / Bob;;; / Chair;;;',
      '2 1 / 2 1 2 / 1 2 / 0 / “Ann” “Bob” “Chair”',
      '2 1 / 2 1 2 / 0 / 1 2 0 / 0 / "Ann" "" / "Bob" "" / "Chair"',
    ])
      reads(text, 'Ann|Bob: 12 12 01')
  })

  it('is refused if it is damaged', () => {
    refuses('2 1 / 2 1 2 0', /is the file complete/)
    refuses('2 1 / 2 1 2 / 1 2 0 / 0', /line 2: the 0 at the end/)
    refuses('2 1 / 1,2 1 0 / 0', /"1,2" is not a number of ballots/)
    refuses('2 1 / -3 / 1 1 0 / 0', /"3" is not the number of an answer/)
    refuses('3 1 / 1 1 0 / 0 / Ann Bob Cy / Chair', /only 2 names/)
    refuses(`# NUMBER VOTERS: 3 / ${PREFLIB} / 2: 1`, /states 3 voters, but has 2/)
    refuses(`${PREFLIB} / 2: 1=2`, /is no ranking/)
    refuses('V: 12 a / V: 1x b', /line 2/)
  })

  it('can have 256 answers, but no more', () => {
    assert.match(reading('256 1 / 1 1 0 / 0'), /^answer 1/)
    refuses('257 1 / 1 1 0 / 0', /from 1 to 256/)
  })

  it('has unranked answers in the last place only if it is a .toc file', () => {
    reads(`# DATA TYPE: toc / ${PREFLIB} / 1: 1,{2,3}`, 'Ann|Bob|Cy: 100')
    reads(`# DATA TYPE: toi / ${PREFLIB} / 1: 1,{2,3}`, 'Ann|Bob|Cy: 122')
    reads('3 / 1,Ann / 2,Bob / 3,Cy / 1,1,1 / 1,1,{2,3}', 'Ann|Bob|Cy: 100')
  })

  it('can be in the Condorcet Election Format, or a tally sheet with names', () => {
    reads('#/Candidates: Bob ; Ann / tag || Ann > Bob * 2 # two / /EMPTY_RANKING/', 'Bob|Ann: 21 21 00')
    refuses('#/Candidates: Bob ; Ann / Ann > Bob ^3', /has a weight/)
    reads('Option 1-->: Ann / Option 2->: Bob / V: 12\tpia\tPia Lund / V: -1', 'Ann|Bob: 12 01')
  })
})

describe('a counting method', () => {
  it('must fit the file', () => {
    for (const text of ['2 1 / 1 1 2 0 / 0', '1st,2nd / Ann,Bob', 'Ann,Bob / 1,2 / 2,1', '[[1,2]]'])
      for (const options of [SCORE, APPROVAL]) refuses(text, /it has places/, options)
    reads('Ann,Bob / 1,2', 'Ann|Bob: 12', { ...SCORE, points: 2 })
    refuses(CAT, /it has grades/, SCORE)
    refuses('Ann,Bob / Good,Poor', /it has grades/, { ...SCORE, grades: ['Good', 'Poor'] })
  })

  it('finds marks and grades by their names', () => {
    reads(CAT, 'Ann|Bob|Cy: 010', APPROVAL)
    reads(CAT, 'Ann|Bob|Cy: 212', { method: 'majority-judgment', grades: ['Yes', 'No'] })
    refuses(CAT.replace('Yes', 'Maybe'), /--marks/, APPROVAL)
    reads(CAT.replace('Yes', 'Maybe'), 'Ann|Bob|Cy: 010', { ...APPROVAL, marks: ['maybe'] })
  })
})

describe('ballots for known answers', () => {
  const read = (text: string) =>
    readKnownBallots(utf8(text), { answers: ['Ann', 'Bob', 'Cy'], method: 'stv' })

  it('come in the order of these answers', () => {
    for (const text of ['cy,ANN\n1,2', 'Cy,Ann', '1st,2nd\nCy,Ann', '2 1\n1 1 2 0\n0\nCy\nAnn\nChair'])
      assert.deepEqual(unwrap(read(text)).ballots, [[2, 0, 1]], text)
  })

  it('are refused with other names, without names, or with a withdrawal', () => {
    for (const text of [
      'Ann,Bop\n1,2',
      'Ann,Bob,Cy,Di\n2,3,4,1',
      '1st\nBop',
      '[[1,2,3]]',
      '1,2,3\n2,1,3',
      '2 1\n-1\n1 2 0\n0\nAnn\nBob',
    ])
      assert.equal(read(text).ok, false, text)
  })
})

describe('a list that was typed by hand', () => {
  const answers = ['Ann', 'Bob', 'Cy']

  it('is refused if a column calls a ballot invalid, and otherwise says that every row counts', () => {
    for (const [heading, good, bad] of [
      ['Valid', 'Y', 'N'],
      ['IsValid', 'TRUE', 'FALSE'],
      ['Spoiled ballot', '', 'x'],
      ['Spoiled', 'N', 'Y'],
      ['Status', 'valid', 'not valid'],
    ]) {
      const start = `1st,2nd,${heading} / Ann,Bob,${good} / Bob,Ann,`
      refuses(start + bad, /line 3: .* calls the ballot invalid/, { answers })
      assert.match(reading(start + good, { answers }), /every row counts, whatever/)
    }
  })

  it('names rows whose votes can be in the wrong column', () => {
    const start = 'id,Name,Ward,Ann,Bob,Cy / 1,Pia,N,x,, / '
    const options = { answers, ...APPROVAL }
    assert.match(reading(`${start}2,Smith, Jo,,x,,`, options), /than the heading: line 3/)
    assert.doesNotMatch(reading(`${start}2,"Smith, Jo",,x,,`, options), /than the heading/)
    refuses(`${start}2,",",,x,`, /line 3: two ditto marks/, options)
    assert.match(reading('Ann,Bob,Cy / 0,5,3 / 253', SCORE), /than the heading: line 3/)
    assert.match(reading('Ann,Bob,Cy / 1,2,3 / 213,,', { answers }), /number of answers in line 3/)
  })

  it('may have ticks in the form of emoji', () => {
    reads('Ann,Bob / ✔\ufe0f, / ,✔\ufe0f', 'Ann|Bob: 10 01', APPROVAL)
  })

  it('points out numbers that may or may not count ballots', () => {
    const text = 'Qty,Ann,Bob,Cy / 12,1,2,3 / 7,2,1,3'
    refuses(text, /--copies "Qty"/)
    assert.match(reading(text, { answers }), /each row counts once.*--copies "Qty"/)
    assert.match(reading('1: Ann > Bob / 2: Ann > Bob / 3: Bob > Ann'), /only number the lines/)
    assert.doesNotMatch(reading('1: Ann > Bob / 2: Ann > Bob / 4: Bob > Ann'), /only number the lines/)
  })
})

describe('names of columns and answers', () => {
  it('refuses --places that names one column twice', () => {
    const text = 'Chair,Chair / Ann,Bob / Bob,Ann'
    for (const second of ['Chair', '1']) refuses(text, /"Chair" twice/, { places: ['Chair', second] })
    reads(text, 'Ann|Bob: 12 21', { places: ['1', '2'] })
  })

  it('does not count 07 and 7 as two answers', () => {
    refuses('1st,2nd / 07,12 / 12,7', /"07" can be the same answer as "7"/)
    reads('1st,2nd / 07,107 / 17,07', '07|107|17: 120 201')
  })

  it('does not divide a list at a sign within a known answer', () => {
    reads('ID,Ranking / 1,Dues > 50;Keep / 2,Keep;Dues > 50', 'Dues > 50|Keep: 12 21', {
      answers: ['Dues > 50', 'Keep'],
    })
  })
})

describe('a list that a teller has typed', () => {
  it('is refused if it has ditto marks, which would count as an answer', () => {
    refuses('1st,2nd / Ann,Bob / """","""" / """","""" / Bob,Ann / Bob,Ann', /line 3: .*does not look like/)
    refuses('1st / Ann / ditto / ditto / Bob', /line 3: "ditto" does not look like/)
  })
})
