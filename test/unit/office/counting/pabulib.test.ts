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
import {
  type ElectionBudget,
  formatCountedBudget,
  formatElectionBudget,
} from '../../../../apps/office/counting/budgets/write.ts'
import { fundProjects } from '../../../../core/election/verdict/index.ts'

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
    ['a project twice on a ballot', '4;c', '4;c,c', /line 20: .* twice/],
    ['a ballot without a semicolon', '4;c', '4,c', /line 20: a ballot needs ";"/],
    ['a ballot that is commented out', '4;c', '#4;c', /line 20: .* comment/],
    ['ditto marks that join ballots', '3;a\n4;c', '3;a;"\n4;c;"', /line 19: a quotation mark/],
    ['a project that is commented out', '\nc;', '\n#c;', /line 12: .* comment/],
    ['a missing ballot', '4;c', '', /line 8: num_votes is 4, but .* 3/],
    ['a wrong total', '30;2', '30;5', /line 14: votes is 5, but .* 2/],
    ['an unclear amount', '100.50', '100.500', /line 4: budget is "100.500"/],
    ['too many choices', '3;a', '3;a,b,c', /line 19: the ballot breaks max_length 2/],
    ['a ballot that costs too much', 'max_length;2', 'max_sum_cost;109', /line 17: .* max_sum_cost/],
    ['two choices instead of one', 'approval', 'choose-1', /line 17: .* more than one/],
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
    assert.match(text, /^Funded: 2 of 3 projects. Budget: 100.50 EUR. Allocated: 100.50 EUR. Left: 0 EUR./)
    assert.match(text, /Park; large +funded +3 +80\n.*Library +not funded.*\n.*Bench +funded/)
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
    assert.match(budgetText(count(tied)), /Tie between the projects a, b: .*--tie-order/)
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
    assert.deepEqual([fundedIn(lost), lost.comparison], ['ac', { forShares: 0, forVotes: 1 }])
    assert.equal(fundedIn(count(aFile('cost a;100 b;30', 'vote 1;a,b 2;a 3;a,b 4;b'), { funding })), 'b')
  })

  it('gives an equal share also to voters whose projects miss the minimum', () => {
    const file = aFile('cost a;90 b;50 c;10 d;10', 'vote 1;a,b 2;a,b 3;c 4;d')
    const counted = count(file, { funding: 'equalshares', minimumVotes: 2 })
    assert.match(budgetText(counted), /Each voter's share: 25\./)
    assert.equal(fundedIn(counted), 'b')
  })

  it('funds nothing without ballots', () => {
    assert.match(budgetText(count(aFile('cost a;0', 'vote'))), /^No project is funded/)
  })
})

describe('writing a Pabulib file', () => {
  it('keeps the ballots and columns of a counted file, with the new rule and result', () => {
    const written = formatCountedBudget(count(TOWN, { minimumVotes: 2 }))
    assert.match(written, /\nrule;greedy-threshold\n.*\nc;20.5;1;Bench;0;-7.1\n/s)
    assert.deepEqual(read(written).ballots, read(TOWN).ballots)
    assert.match(budgetText(count(written)), /^Funded: 1 of 3.*names the same projects/s)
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
