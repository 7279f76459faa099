import { listLabNeeds, runLabStory } from '../../support/network/lab/lab.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { skipWithout } from '../../support/programs/needs.ts'

describe('daemons on slow and lossy lines, one of which only dials out', () => {
  before(function () {
    skipWithout(this, ...listLabNeeds())
    requireBuild()
  })

  it('give a receipt after two firewalls have forgotten their connections, and name a failed address', () =>
    runLabStory(new URL('./bad-lines-story.ts', import.meta.url)))
})
