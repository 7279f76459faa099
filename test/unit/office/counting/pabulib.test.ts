import { strict as assert } from 'node:assert'
import { orFail } from '../../../../apps/office/base/error.ts'
import { budgetText, budgetView } from '../../../../apps/office/counting/budgets/budget-text.ts'
import {
  type BudgetCount,
  type BudgetOptions,
  countBudget,
} from '../../../../apps/office/counting/budgets/count-budget.ts'
import { NUMBER_MAX, PROJECTS_MAX } from '../../../../apps/office/counting/budgets/limits.ts'
import { type PabulibBudget, readPabulib } from '../../../../apps/office/counting/budgets/read.ts'
import { deriveVote, marksOf } from '../../../../apps/office/counting/budgets/vote.ts'
import {
  type ElectionBudget,
  formatCountedBudget,
  formatElectionBudget,
} from '../../../../apps/office/counting/budgets/write.ts'
import { decideBudget } from '../../../../core/election/verdict/budget.ts'
import { fundProjects } from '../../../../core/election/verdict/funding.ts'
import { aBudget } from '../../../support/election/budgets.ts'

const TOWN = `META
key;value
unit;Harbour
budget;100.50
currency;EUR
vote_type;approval
rule;greedy
num_votes;4
max_length;2
PROJECTS
project_id;cost;votes;name;selected;longitude
c;20.5;1;Bench;1;-7.1
a;80;3;"Park; large";1
b;30;2;Library;0
VOTES
voter_id;vote;age
1;a,b;30
2;a,b
3;a
4;c
`

/** Builds a file with a budget of 100. Blanks separate the rows of `projects` and `votes`. */
function aFile(projects: string, votes: string, type = 'approval'): string {
  const meta = `META key;value budget;100 rule;greedy vote_type;${type}`
  return `${meta} PROJECTS project_id;${projects} VOTES voter_id;${votes}`.replaceAll(' ', '\n')
}

const read = (text: string): PabulibBudget => orFail(readPabulib(text))
const count = (text: string, options: BudgetOptions = {}): BudgetCount => countBudget(read(text), options)
const fundedIn = ({ budget, verdict }: BudgetCount): string =>
  verdict.funded.map((one) => budget.ids[one]).join('')

describe('reading a Pabulib file', () => {
  it('names every key and column that the count does not use', () => {
    assert.deepEqual(read(TOWN).leftOut, ['META: unit', 'PROJECTS: longitude', 'VOTES: age'])
  })

  it('gives the same after a spreadsheet has saved it', () => {
    const saved = TOWN.replace('100.50', '100,50').replaceAll('\n', ';;\r\n')
    assert.deepEqual(budgetView(count(saved)), budgetView(count(TOWN)))
  })

  const faults: readonly (readonly [string, string, string, RegExp])[] = [
    ['a line outside the sections', 'META', 'Title\nMETA', /line 1: .* in this order/],
    ['a second section of votes', '4;c', 'VOTES\n4;c', /line 20: .* in this order/],
    ['a missing column', ';cost', ';price', /line 11: .* project_id;cost/],
    ['a heading twice', ';age', ';vote', /line 16: give each column/],
    ['a cell without a heading', '4;c', '4;c;1;a', /line 20: there are more cells/],
    ['a voter twice', '4;c', '3;c', /line 20: voter_id "3" is also on line 19/],
    ['a key twice', 'unit;Harbour', 'budget;5', /line 4: key "budget" is also on line 3/],
    ['an unknown project', '4;c', '4;d', /line 20: there is no project "d"/],
    ['a ballot without a semicolon', '4;c', '4,c', /line 20: a ballot needs ";"/],
    ['a ballot that is commented out', '4;c', '#4;c', /line 20: .* comment/],
    ['ditto marks that join ballots', '3;a\n4;c', '3;a;"\n4;c;"', /line 19: a quotation mark/],
    ['a project that is commented out', '\nc;', '\n#c;', /line 12: .* comment/],
    ['a missing ballot', '4;c', '', /line 8: num_votes is 4, but .* 3/],
    ['a wrong total', '30;2', '30;5', /line 14: votes is 5, but .* 2/],
    ['an unclear amount', '100.50', '100.500', /line 4: budget is "100.500"/],
    ['points on approval ballots', ';age', ';points', /vote_type is approval/],
    ['places whose points are unknown', 'approval', 'ordinal', /add a column points/],
  ]
  for (const [fault, right, wrong, message] of faults)
    it(`refuses ${fault}`, () => assert.throws(() => read(TOWN.replace(right, wrong)), message))

  it('names the lines that count as blank ballots, and writes them again', () => {
    const counted = count(aFile('cost a;1', 'vote #1;a #2;'))
    assert.match(budgetText(counted), /Blank ballots among them: 1 \(line 12\)/)
    assert.equal(read(formatCountedBudget(counted)).voters, 2)
  })

  it('adds up points, and places whose scores the file confirms', () => {
    assert.deepEqual(read(aFile('cost a;1 b;1', 'vote;points 1;b,a;7,1 2;a;2', 'cumulative')).totals, [3, 7])
    assert.deepEqual(read(aFile('cost;score a;1;1 b;1;2', 'vote 1;b,a', 'ordinal')).totals, [1, 2])
    assert.throws(() => read(aFile('cost;score a;1;1 b;1;5', 'vote 1;b,a', 'ordinal')), /score is 5/)
  })

  it('takes projects and amounts up to their limits', () => {
    const withProjects = (length: number): string =>
      aFile(`cost ${Array.from({ length }, (_, i) => `${i};1`).join(' ')}`, 'vote')
    assert.equal(read(withProjects(PROJECTS_MAX)).ids.length, PROJECTS_MAX)
    assert.throws(() => read(withProjects(PROJECTS_MAX + 1)), /1001 projects/)
    assert.deepEqual(read(aFile(`cost a;${NUMBER_MAX}`, 'vote')).costs, [NUMBER_MAX * 100])
    assert.throws(() => read(aFile(`cost a;${NUMBER_MAX}.01`, 'vote')), /write an amount/)
  })
})

describe('counting a Pabulib file', () => {
  it('begins with the verdict, and lists the projects by their votes', () => {
    const text = budgetText(count(TOWN))
    assert.match(text, /^ +2 of 3 projects are funded, for 100.50 EUR/)
    assert.match(
      text,
      /a Park; large +3 +80.00 EUR .*funded\n.*b Library .*lacked 9.50 EUR.*\n.*c Bench .*funded/,
    )
  })

  it('lets options replace the rule, and says where the result differs from the file', () => {
    assert.equal(fundedIn(count(TOWN, { funding: 'greedy-no-skip' })), 'a')
    assert.equal(fundedIn(count(TOWN, { withdraw: ['a'] })), 'bc')
    assert.equal(fundedIn(count(TOWN, { funding: 'equalshares' })), 'bc')
    assert.match(budgetText(count(TOWN, { minimumVotes: 2 })), /differs for these projects: c\./)
  })

  it('refuses a rule that it cannot apply, and names the option that settles it', () => {
    assert.throws(() => count(TOWN.replace('greedy', 'greedy-custom')), /"greedy-custom".*--funding/)
    assert.throws(() => count(TOWN.replace('greedy', 'greedy-threshold')), /--minimum-votes/)
    assert.throws(() => count(TOWN.replace('unit', 'budget_per_category')), /--funding/)
    assert.equal(fundedIn(count(TOWN, { withdraw: ['a'], tieOrder: ['c', 'b'] })), 'bc')
    assert.throws(() => count(TOWN, { withdraw: ['x'] }), /no project_id "x"/)
    assert.throws(() => count(TOWN, { tieOrder: ['a'] }), /also "c, b"/)
  })

  it('leaves a tie open until an order decides it', () => {
    const tied = aFile('cost;selected a;60;1 b;70;0', 'vote 1;a,b')
    assert.match(budgetText(count(tied)), /a and b are tied.*--tie-order/s)
    assert.equal(read(formatCountedBudget(count(tied))).selected, undefined)
    assert.equal(fundedIn(count(tied, { tieOrder: ['b', 'a'] })), 'b')
  })

  it('leaves a tie of Equal Shares open only if it changes what is funded', () => {
    const funding = 'equalshares'
    const tied = aFile('cost a;10 b;60 c;60', 'vote 1;a,b,c 2;a,b,c')
    const { status, ties } = count(tied, { funding }).verdict
    assert.deepEqual([status, ties, fundedIn(count(tied, { funding }))], ['tied', [{ answers: [1, 2] }], 'a'])
    assert.equal(fundedIn(count(tied, { funding, tieOrder: ['c', 'b', 'a'] })), 'ac')
    assert.equal(fundedIn(count(aFile('cost a;40 b;40 c;90', 'vote 1;a,b,c'), { funding })), 'ab')
  })

  it('funds by votes after a comparison only if more ballots gain by it', () => {
    const funding = 'equalshares-comparison'
    const lost = count(TOWN, { funding })
    assert.deepEqual([fundedIn(lost), lost.verdict.comparison], ['ac', { forShares: 0, forVotes: 1 }])
    assert.equal(fundedIn(count(aFile('cost a;100 b;30', 'vote 1;a,b 2;a 3;a,b 4;b'), { funding })), 'b')
  })

  it('gives an equal share also to voters whose projects miss the minimum', () => {
    const file = aFile('cost a;90 b;50 c;10 d;10', 'vote 1;a,b 2;a,b 3;c 4;d')
    const counted = count(file, { funding: 'equalshares', minimumVotes: 2 })
    assert.match(budgetText(counted), /share was 25\./)
    assert.equal(fundedIn(counted), 'b')
  })

  it('funds nothing without ballots', () => {
    assert.match(budgetText(count(aFile('cost a;0', 'vote'))), /^ +No project is funded/)
  })
})

describe('the faulty ballots of a Pabulib file', () => {
  const votes = 'vote 1;a 2;b 3;b 4;a,c 5;a,a'
  const file = (meta: string): string =>
    aFile('cost;category a;60;x b;60;x c;50;x', votes).replace('budget;100', `budget;100\n${meta}`)

  for (const [meta, fault] of [
    ['max_length;1', 'breaks max_length 1'],
    ['max_sum_cost;109.99', 'breaks max_sum_cost 109.99'],
    ['categories;x\nmax_sum_cost_per_category;100', 'breaks the limit on spending in "x"'],
    ['categories;x\nmax_length_per_category;1', 'breaks the limit on choices in "x"'],
  ] as const)
    it(`include one that ${fault}`, () =>
      assert.deepEqual(
        read(file(meta)).faulty.map((one) => [one.index, one.fault]),
        [
          [3, fault],
          [4, 'names a project twice'],
        ],
      ))

  it('are counted, and the count says whether they change the winners', () => {
    const counted = count(file('max_length;1'))
    assert.equal(fundedIn(counted), 'a')
    assert.match(budgetText(counted), /2 faulty ballots.* differs for these projects: a, b\.\n.*Line 17: /)
    assert.match(
      budgetText(count(TOWN.replace('max_length;2', 'min_length;2'), { withdraw: ['b', 'c'] })),
      /the winners are the same/,
    )
  })
})

describe("a city's own rule in a Pabulib file", () => {
  const votes = 'vote 1;a,b,c,d 2;a,b,c 3;a,b 4;a'
  const file = (meta: string, rule = 'greedy-custom'): string =>
    aFile('cost;category a;50;x b;60;x c;30;y d;15;x', votes).replace('rule;greedy', `rule;${rule}\n${meta}`)
  const divided = 'categories;x,y\nbudget_per_category;70,30'
  const leftover = 'leftover_budget;Fund additional projects that fit within leftover budget ordered by score'
  const support =
    'comment;#1: When a project does not fit the remaining budget, the city considers the next affordable project only if it ' +
    'received at least 15% of the valid votes.'

  const cases: readonly (readonly [string, string, BudgetOptions, string])[] = [
    ['budgets for categories', file(divided, 'greedy-no-skip'), {}, 'ac'],
    ['their leftover', file(`${divided}\n${leftover}`), {}, 'acd'],
    [
      'an option that replaces them',
      file('categories;x,y\nbudget_per_category;9,9'),
      { funding: 'greedy' },
      'acd',
    ],
    [
      'part funding',
      file('leftover_budget;Partially fund one additional project with highest score'),
      {},
      'ab',
    ],
    ['part funding by an option', file(''), { funding: 'greedy-no-skip', partFunding: 83 }, 'ab'],
    ['a rest that is too small', file(''), { funding: 'greedy-no-skip', partFunding: 84 }, 'a'],
    ['a minimum after a skip', file(support), {}, 'ac'],
    ['a percentage', file('', 'greedy-threshold'), { minimumPercent: 20.01 }, 'a'],
    ['exclusive projects', file('', 'greedy-exclusive'), { exclusive: [['c', 'a']] }, 'ad'],
  ]
  for (const [name, text, options, funded] of cases)
    it(`applies ${name}, and writes a file that counts the same`, () => {
      const counted = count(text, options)
      assert.equal(fundedIn(counted), funded)
      const written = formatCountedBudget(count(formatCountedBudget(counted)))
      assert.deepEqual(count(written).verdict, counted.verdict)
      assert.match(budgetText(count(written)), /names the same projects/)
    })

  it('is refused if a sentence differs, or if the options do not fit together', () => {
    assert.throws(() => count(file(support.replace('only if', 'unless'))), /"greedy-custom".*--funding/)
    assert.throws(() => count(file('', 'greedy-exclusive')), /--exclusive/)
    assert.throws(
      () => count(file('', 'greedy'), { partFunding: 80 }),
      /--part-funding needs --funding greedy-no-skip/,
    )
    assert.throws(
      () => count(file('', 'equalshares'), { exclusive: [['a', 'b']] }),
      /Equal Shares .* --exclusive/,
    )
    assert.throws(() => count(file(divided, 'equalshares')), /amounts for categories/)
  })
})

describe('a Pabulib file as an election', () => {
  it('gives points and ranks their kind of ballot, and each voter marks', () => {
    const points = read(
      aFile('cost a;1 b;1', 'vote;points 1;b,a;2,1', 'cumulative').replace(
        'rule',
        'max_sum_points;3\nmin_points;2\nrule',
      ),
    )
    const { rule, unsupported } = deriveVote(points)
    assert.deepEqual(rule.ballot, { kind: 'points', projects: ['a', 'b'], min: 1, max: 3, most: 3 })
    assert.deepEqual([marksOf(points, points.ballots![0]!), unsupported], [[1, 2], ['min_points 2']])

    const ranks = read(aFile('cost;name a;1;Park b;1;Park', 'vote;points 1;b,a;5,2', 'ordinal'))
    const ballot = { kind: 'ranks', projects: ['Park (a)', 'Park (b)'], min: 1, max: 2, values: [5, 2] }
    assert.deepEqual([deriveVote(ranks).rule.ballot, marksOf(ranks, ranks.ballots![0]!)], [ballot, [2, 1]])
  })

  it('says that a rule is unclear, and still gives the limits', () => {
    const { unclear, rule, choices } = deriveVote(read(TOWN.replace('rule;greedy', 'max_sum_cost;110.5')))
    assert.match(unclear ?? '', /names no rule/)
    assert.deepEqual([rule.spending, choices], [{ max: 110.5 }, { min: 1, max: 2, blank: false }])
  })
})

describe('writing a Pabulib file', () => {
  it("writes an election's whole rule and its public ballots, so that a count gives the same", () => {
    const categories = [{ name: 'Parks, green', projects: [0, 1], amount: 700 }]
    for (const [{ rule }, marks] of [
      [
        aBudget({ categories, exclusive: [[2, 3]] }, { kind: 'ranks', min: 1, max: 3, values: [5, 2, 1] }),
        [
          [2, 1, 3, 0, 0],
          [0, 0, 0, 1, 2],
        ],
      ],
      [
        aBudget({ equalShares: { completion: 'add1' } }, { kind: 'approvals', min: 1, max: 5 }),
        [
          [1, 1, 0, 0, 1],
          [0, 0, 1, 1, 0],
        ],
      ],
    ] as const) {
      const verdict = decideBudget(rule, { ballots: marks })
      const votes = rule.costs.map((_, i) => verdict.projects.find(({ project }) => project === i)!.votes)
      const election = { title: 'Parks', election: 'x', answers: rule.ballot!.projects, ballots: 2 }
      const counted = count(formatElectionBudget({ ...election, rule, votes, marks, verdict }))
      assert.equal(fundedIn(counted), verdict.funded.map((project) => project + 1).join(''))
    }
  })

  it('keeps the ballots and columns of a counted file, with the new rule and result', () => {
    const written = formatCountedBudget(count(TOWN, { minimumVotes: 2 }))
    assert.match(written, /\nrule;greedy-threshold\n.*\nc;20.5;1;Bench;0;-7.1\n/s)
    assert.deepEqual(read(written).ballots, read(TOWN).ballots)
    assert.match(budgetText(count(written)), /^ +1 of 3.*names the same projects/s)
  })

  it('calls only those comments unapplied that a further count does not apply', () => {
    const commented = TOWN.replace('unit;Harbour', 'comment;#1: Wards vote apart.')
    const written = formatCountedBudget(count(commented, { withdraw: ['a'], tieOrder: ['c', 'b'] }))
    const unapplied = (file: string, options?: BudgetOptions): string =>
      /does not apply: (.*)/.exec(budgetText(count(file, options)))?.[1] ?? ''

    assert.equal(fundedIn(count(written)), 'bc')
    assert.match(unapplied(written), /^#1: Wards vote apart\. #2: The rule [^#]*$/)
    assert.doesNotMatch(unapplied(formatCountedBudget(count(written))), /withdrawn|ties/)
    assert.match(
      unapplied(written, { tieOrder: ['b', 'c'] }),
      /#4: Projects win ties in this order: c, b, a\.$/,
    )
    const withdrawal = TOWN.replace('unit;Harbour', 'comment;#1: These projects were withdrawn: a.')
    assert.doesNotMatch(budgetText(count(withdrawal)), /Comment/)
  })

  it("writes an election's totals, invents no ballots, and keeps names as text", () => {
    const election: ElectionBudget = {
      title: 'Parks',
      election: '6YzjZASFWFYx8h',
      answers: ['=1+1', 'A "park";\nVOTES'],
      rule: { kind: 'budget', amount: 100, currency: 'EUR', costs: [60, 70], tooCostly: 'stop' },
      votes: [2n, 5n],
      ballots: 6,
    }
    const written = formatElectionBudget({
      ...election,
      verdict: fundProjects(election.rule, election.votes),
    })
    assert.match(written, /#1: The section VOTES is empty.*;'=1\+1;0\nVOTES\nvoter_id;vote\n$/s)
    assert.deepEqual(read(written).names, ['A "park"; VOTES', '=1+1'])
    assert.match(budgetText(count(written)), /Allocated: 70 EUR.*no single ballots.*names the same projects/s)
    assert.throws(() => count(written, { funding: 'equalshares' }), /only totals/)
    assert.equal(read(formatElectionBudget(election)).selected, undefined)
  })
})
