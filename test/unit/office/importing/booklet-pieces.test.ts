/** A draft gives each picture its own piece. */
import { strict as assert } from 'node:assert'
import { planPublication, withDefaults } from '../../../../apps/office/acts/draft/plan.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { cutBetweenPictures } from '../../../../core/election/files/booklet-pieces.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import { aCouncil, aPortrait } from '../../../support/ledger/appearance.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aGenesis,
  aTrustee,
  extend,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../../support/office/publication.ts'

const trustees = [1, 2, 3].map((i) => aTrustee(`trustee ${i}`))
const aChainOfVersion = (protocolVersion: number): TestChain =>
  aChain(aGenesis({ protocolVersion, trustees }))

const { fields, files } = aCouncil(3)
const now = Date.UTC(2025, 0, 1)
const [opensAt, closesAt] = [1, 2].map((days) => isoTime(now + days * 86_400_000))
const file = { ...fields, uuid: 'TheCounciVote27', name: 'Council', opensAt, closesAt }

async function plan(chain: TestChain) {
  const findRecord = async (uuid: string) => electionRecord(chain.state, uuid)
  const planned = await planPublication(file, {
    ...aPlanContext(chain, now),
    files,
    version: chain.genesis.protocolVersion,
    findRecord,
  })
  const draft = unwrap(planned).content.drafts[0]!
  return { draft, sizes: companionOf({ ...draft, draft }).appearance?.booklet?.sizes }
}

describe('the pieces of a booklet', () => {
  it('are its statements and each picture, which only protocol version 7 takes', async () => {
    const [old, current] = [aChainOfVersion(6), aChainOfVersion(7)]
    const { draft, sizes } = await plan(current)
    assert.deepEqual(
      sizes?.slice(1),
      [0, 1, 2].map((i) => aPortrait(i).length),
    )
    extend(current, [draftBy(current, draft)])

    const checked = checkTransaction(old.state, draftBy(old, draft), old.state.head.time)
    assert.equal(checked.ok || checked.error.code, 'wrong-version')
  })

  it('keep the fixed size of version 6 if the same file is published again', async () => {
    const chain = aChainOfVersion(6)
    const context = { ...aPlanContext(chain, now), files }
    const draft = unwrap(readDraft(withDefaults(file, context), context))
    assert.equal(companionOf({ ...draft, draft }).appearance!.booklet!.sizes, undefined)
    extend(chain, [draftBy(chain, draft)])
    assert.equal((await plan(chain)).draft.companion, draft.companion)
  })

  it('hold as few pictures as the room allows', () => {
    const cut = (room: number) => cutBetweenPictures(new Uint8Array(150_100), Array(5).fill(30_000), room)
    assert.deepEqual(cut(6), [100, 30_000, 30_000, 30_000, 30_000, 30_000])
    assert.deepEqual(cut(5), [100, 60_000, 60_000, 30_000])
    assert.equal(cut(3), undefined)
  })
})
