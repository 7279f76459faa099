import { strict as assert } from 'node:assert'
import { oneLine } from '../../../../apps/office/base/format/text.ts'
import { shortenNames } from '../../../../apps/office/base/terminal/short-names.ts'

const POOL = 'Rebuild the swimming pool at the harbour'

describe('names in a terminal', () => {
  it('lose their end if they have more than 32 characters', () => {
    assert.deepEqual(shortenNames(['a'.repeat(32), 'b'.repeat(33)]), ['a'.repeat(32), `${'b'.repeat(31)}…`])
  })

  it('keep their end if it tells them apart, also in numbered rows', () => {
    assert.deepEqual(shortenNames([`1 ${POOL} with a roof`, `2 ${POOL} without a roof`]), [
      '1 Rebuild th…harbour with a roof',
      '2 Rebuild th…bour without a roof',
    ])
  })

  it('stay whole if they differ only in the middle', () => {
    const names = [`${POOL} now. ${POOL}`, `${POOL} later. ${POOL}`]
    assert.deepEqual(shortenNames(names), names)
  })

  it('keep joiners, drop direction marks, and show other control characters', () => {
    for (const name of ['نیک\u200cنام', 'ශ්\u200dරී', '👩\u200d🌾']) assert.equal(oneLine(name), name)
    assert.equal(oneLine('\u2068ليلى\u2069 Ines\u200e Falk\u202e\x07'), 'ليلى Ines Falk\ufffd')
  })
})
