import { strict as assert } from 'node:assert'
import { atADesk } from '../../support/desk/desk.ts'
import { aDraft, aTrustee, extend, keyOf, signed } from '../../support/ledger/ledger-builders.ts'

describe("an administrator that copies another one's draft under a new id", () => {
  it('is named in the list of a desk, and in the terms before a registrar signs', () =>
    atADesk(
      async ({ chain, restart }) => {
        const real = aDraft({
          mandatoryTrustees: [],
          trustees: [aTrustee('trustee 1')],
          trusteeThreshold: 1,
          closesAt: Date.now() + 3_000_000,
        })
        const copy = { ...real, uuid: 'CopyCopyCopyCo' }
        for (const [i, draft] of [real, copy].entries()) {
          const name = `administrator ${i + 1}`
          extend(chain, [signed(chain.networkId, { kind: 'draft', draft, administrator: keyOf(name) }, name)])
        }
        const browser = await restart()
        const { text } = await browser.open('elections')
        assert.match(text, new RegExp(`${copy.uuid}(?:(?!</li>)[^])*Administrator: <bdi>administrator 2<`))
        const election = copy.uuid
        const offered = await browser.send('voters', {
          election,
          does: 'bring',
          list: Buffer.from('Ada\nBen\n'),
        })
        const seen = /name="seen" value="(\w+)"/.exec(offered.text)?.[1] ?? ''
        await browser.send('voters', { election, does: 'take', seen })
        const codes = await browser.open(`codes?election=${election}`)
        assert.match(codes.text, /Administrator<.*administrator 2<.*Election id.*CopyCopyCopyCo/s)
      },
      { protocolVersion: 4, administrators: 2, registrars: 3 },
    ))
})
