import { requireChromium } from '../../support/browser/chromium.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { requireBeleniosTool } from '../../support/programs/belenios-tool.ts'
import { meeting } from '../../tools/rehearse/meeting.ts'

describe('a meeting by clicks', () => {
  it('takes a reworded motion and a choice of persons to their verdicts in the hall', async function () {
    requireChromium(this)
    requireBeleniosTool(this)
    requireBuild()
    await meeting({ scale: 0.02, validators: 1 })
  })
})
