import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { tabulate } from '../../core/base/lists.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { budget } from '../tools/rehearse/budget.ts'

/** The last ballot is one cent over the limit. If it counted, the pool would tie with the park. */
const VOTES = [...tabulate(6, () => '1,3'), ...tabulate(5, () => '2,4'), '2,3']

const FILE = `META
key;value
description;The budget of Millbrook
num_projects;4
num_votes;${VOTES.length}
budget;1000
currency;EUR
vote_type;approval
rule;greedy
max_sum_cost;1000
PROJECTS
project_id;cost;name;selected
1;600;Park;1
2;700.01;Pool;0
3;300;Benches;1
4;100;Trees;1
VOTES
voter_id;vote
${VOTES.map((vote, i) => `${i + 1};${vote}`).join('\n')}
`

describe('a budget with a spending limit', () => {
  it('refuses a ballot over the limit, funds the right projects, and passes both audits', async function () {
    requireBeleniosTool(this)
    requireBuild()
    await inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'millbrook.pb')
      await writeFile(file, FILE)
      await budget({ file, validators: 1 })
    })
  })
})
