import assert from 'node:assert/strict'
import { sortNotices } from '../../../client/format/notices.ts'

describe('notices', () => {
  it('reach their audience while they are true, the most urgent one first', () => {
    const { first, others, background } = sortNotices(
      [
        { rank: 'background', content: 'trustees' },
        { rank: 'know', deadline: 1, content: 'extended' },
        { rank: 'act', content: 'back up' },
        { rank: 'act', deadline: 9, audience: 'registrar', content: 'sign' },
        { rank: 'act', deadline: 2, audience: 'voter', content: 'vote again' },
        { rank: 'act', deadline: 3, when: false, content: 'reopen' },
      ],
      ['registrar'],
    )
    assert.equal(first?.content, 'sign')
    assert.deepEqual(
      [others, background].map((some) => some.map(({ content }) => content)),
      [['back up', 'extended'], ['trustees']],
    )
  })
})
