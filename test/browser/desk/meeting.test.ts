import { requireBuild } from '../../e2e/processes.ts'
import { meeting } from '../../rehearsals/meeting.ts'
import { requireBeleniosTool } from '../../support/programs/belenios-tool.ts'
import { requireChromium } from '../chromium.ts'

describe('a meeting by clicks', () => {
  it('takes a reworded motion and a choice of persons to their verdicts in the hall', async function () {
    requireChromium(this)
    requireBeleniosTool(this)
    requireBuild()
    await meeting({ scale: 0.02, validators: 1 })
  })
})
