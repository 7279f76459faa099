/** `npm run scenario -- municipal` with a few voters. */
import { municipal } from '../rehearsals/municipal.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { requireBuild } from './processes.ts'

describe('a municipal election', () => {
  it('counts 14 ballot papers that voters cast with one letter each', function () {
    requireBeleniosTool(this)
    requireBuild()
    return municipal({ scale: 0.003, validators: 1 })
  })
})
