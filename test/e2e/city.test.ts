/** `npm run scenario -- city` with a few voters. */
import { city } from '../rehearsals/city/city.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { requireBuild } from './processes.ts'

describe('the election of a city', () => {
  it('has the rounds of a plain count, in an archive that the official tool accepts', function () {
    requireBeleniosTool(this)
    skipWithout(this, LINUX)
    requireBuild()
    return city({ ballots: 30, roll: 40, validators: 1 })
  })
})
