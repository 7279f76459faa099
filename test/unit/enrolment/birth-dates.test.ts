/** Which birth dates of a list fit a log-in. */
import { strict as assert } from 'node:assert'
import { findUnusualDates, VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { readVoterList, type VoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'

const RULE = { name: 'name', birthdate: 'birthday' }
const MONTH_FIRST = 'name;birthday\nAda;05.02.1990\nBo;05.13.1990\n'

const listOf = (text: string): VoterList => unwrap(readVoterList(utf8(text)))
const fitting = (list: VoterList): readonly string[] =>
  ['1990-02-05', '1990-05-02', '05.02.1990'].filter((birthdate) =>
    new VoterIndex(list, RULE).find({ name: 'Ada', birthdate }),
  )

describe('birth dates with dots', () => {
  it('fit no namesake, and are reported, if the list puts the month first', () => {
    const list = listOf(MONTH_FIRST)
    assert.deepEqual(fitting(list), ['05.02.1990'])
    assert.deepEqual(findUnusualDates(list, RULE), [2, 3])
  })

  it('still fit beside impossible dates, which are reported', () => {
    const list = listOf(`${MONTH_FIRST}Cy;13.05.1990\nDi;1990-05-32\nEd;1990-00-00\n`)
    assert.deepEqual(fitting(list), ['1990-02-05', '05.02.1990'])
    assert.deepEqual(findUnusualDates(list, RULE), [3, 5])
  })
})
