import { strict as assert } from 'node:assert'
import { findNamedElection } from '../../../../apps/pages/vote/named-election.ts'

const ELECTION = 'WnyhTPYF4WmyKH'
const CODE = 'EDeCt-fTXyGG-uRJsd-HAxeqa'

describe('the election that a link names', () => {
  it('is the part before the slash', () => {
    assert.equal(findNamedElection(`#${ELECTION}/${CODE}`), ELECTION)
    assert.equal(findNamedElection(`#${ELECTION}/`), ELECTION)
    assert.equal(findNamedElection(`#${ELECTION}`), ELECTION)
  })

  it('is never a text that has a voting code or a log-in', () => {
    const plain = CODE.replaceAll('-', '')
    const coded = [1, 2].map((times) => `#${ELECTION}%${'25'.repeat(times - 1)}2F${CODE}`)
    const texts = [
      ...coded,
      `#${ELECTION}%2F${plain}`,
      `#${CODE}`,
      `#${plain}`,
      `#%20${plain}`,
      `#${CODE}/`,
      `#${plain.slice(1)}`,
    ]
    for (const link of [...texts, '#log-in=eyJhbGciOiJFUzI1NiJ9.e30.c2ln', '#', ''])
      assert.equal(findNamedElection(link), undefined, link)
  })
})
