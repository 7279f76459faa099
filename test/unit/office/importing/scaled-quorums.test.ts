/** Fixed quorums in drafts whose voters have decimal weights. */
import { strict as assert } from 'node:assert'
import { requireQuorum, writtenVotes } from '../../../../apps/office/importing/drafts/shares.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { inTown } from '../../../support/office/town.ts'

describe('a fixed quorum with decimal weights', () => {
  it('is refused if it can mean thousands, or is in another unit than the list', () =>
    inTown(
      async ({ administer, write }) => {
        const voters = write('voters.csv', 'name;weight\nAda;125/1000\nBen;875/1000')
        for (const [amount, outcome] of [
          ['1,000', /two meanings/],
          ['1.001', /two meanings/],
          ['500', /together reach only 1\.0000\./],
          ['500/1000', /at least 0\.500 votes/],
        ] as const) {
          const draft = {
            name: 'Owners',
            questions: b.QUESTIONS,
            opensAt: '+1h',
            closesAt: '+2h',
            quorum: `at least ${amount} weight`,
          }
          const { stdout, stderr } = await administer(
            'draft',
            write('draft.json', JSON.stringify(draft)),
            '--voters',
            voters,
            '--dry-run',
          )
          assert.match(stdout + stderr, outcome)
        }
      },
      b.aChain(b.aGenesis({ trustees: [1, 2, 3].map((n) => b.aTrustee(`trustee ${n}`)) })),
    ))

  it('is read again as a copy writes it', () => {
    for (const scale of [3, 100, 1000])
      for (const weight of [1, 1000, 1001, 1_000_000])
        assert.equal(
          requireQuorum(`at least ${writtenVotes(weight, scale)} weight`, 'quorum', scale).needs,
          weight,
        )
  })
})
