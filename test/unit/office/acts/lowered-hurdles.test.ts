import { strict as assert } from 'node:assert'
import { fetchLoweredHurdles } from '../../../../apps/office/acts/requests/lowered-hurdles.ts'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { aClientOn, MOTION } from '../../../support/client/ending-scenes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aChain, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../../support/ledger/polls.ts'

describe('a removal from one electorate of a poll', () => {
  it('lowers a quorum of the voters of all electorates', async () => {
    const chain = aChain()
    const needs = { comparison: 'at-least', numerator: 1, denominator: 1 } as const
    const draft = aDraftWith({ rules: { questions: [MOTION], quorum: { counts: 'people', needs } } })
    const { uuids } = aTalliedPoll(chain, { draft })
    const records = uuids.map((uuid) => recordOf(chain, uuid))
    const all = records.reduce((sum, { roll }) => sum + roll!.voters, 0)

    const lines = await fetchLoweredHurdles(await aClientOn({ chain, uuid: uuids[0]! }), records[0]!, 1n)

    assert.match(lines.map((line) => textOf(line)).join(), new RegExp(`: ${all}\\. After it: ${all - 1}\\.$`))
  })
})
