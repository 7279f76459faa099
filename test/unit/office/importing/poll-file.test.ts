/** The fields that an electorate of a poll sets for itself. */
import { strict as assert } from 'node:assert'
import { readPollDraft } from '../../../../apps/office/importing/drafts/poll-file.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { aGenesis, aTrustee, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { YES_NO } from '../../../support/office/check-numbers.ts'

describe('an electorate in the file of a poll', () => {
  it('can name its own printer instead of the common one', () => {
    const trustees = [1, 2, 3].map((n) => aTrustee(`trustee ${n}`))
    const genesis = aGenesis({ trustees, registrars: 3 })
    const file = {
      name: 'Bridge',
      opensAt: '+10d',
      closesAt: '+12d',
      questions: [YES_NO],
      returnCodes: true,
      spares: 2,
      trusteeThreshold: 2,
      printer: 'registrar 2',
      electorates: [
        'North',
        { name: 'South', registrars: ['registrar 1', 'registrar 3'], printer: 'registrar 3' },
      ],
    }
    const { drafts } = unwrap(readPollDraft(file, { genesis, now: 0, newUuid: () => 'aaaaaaaaaaaaaa' }))
    assert.deepEqual(
      drafts.map(({ registrars }) => registrars[0]),
      ['registrar 2', 'registrar 3'].map((name) => keyOf(name)),
    )
  })
})
