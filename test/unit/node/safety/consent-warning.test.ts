/** What an operator reads before confirming a block. */
import { strict as assert } from 'node:assert'
import { formatConsentWarning } from '../../../../node/offline/advice.ts'

describe('the warning before a block is confirmed', () => {
  const wait = {
    run: 'run',
    height: 7,
    time: 0,
    block: '7-00',
    copies: [],
    lagged: [],
    validators: ['Court'],
    elections: [],
    keepsTrustee: false,
  }

  it('asks that every node runs after a restore, but not during the wait for a missing one', () => {
    const afterPowerCut = formatConsentWarning({ ...wait, keepsTrustee: true })

    assert.match(formatConsentWarning(wait), /Call Court\. Each node must be connected/)
    assert.match(afterPowerCut, /missing nodes know of no later block/)
    assert.doesNotMatch(afterPowerCut, /must be connected|old machine/)
  })
})
