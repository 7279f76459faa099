/** A voter enrols with the command, and logs in at a cheating desk. */
import { strict as assert } from 'node:assert'
import { writeEnrolmentFile } from '../../../apps/cli/credentials/enrolment-file.ts'
import { logInResultIn, OTHER_NONCE } from '../../../apps/cli/credentials/redirect-server.ts'
import { parseNotice, parseReceipt } from '../../../client/enrolment/answers.ts'
import { doubtsIn, type HandedIn } from '../../../client/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aNotice, aReceipt } from '../../support/enrolment/answering-desk.ts'
import { aChain, aDraft } from '../../support/ledger/ledger-builders.ts'

describe('the command, after a log-in at a cheating desk', () => {
  it('takes no reference and no token that was made for another nonce', () => {
    const tokenFor = (nonce: string): string =>
      `a.${Buffer.from(JSON.stringify({ nonce })).toString('base64url')}.c`
    assert.deepEqual(logInResultIn('#log-in-reference=aa.r', 'aa'), { reference: 'r' })
    assert.deepEqual(logInResultIn(`#log-in=${tokenFor('aa')}`, 'aa'), { token: tokenFor('aa') })
    for (const hash of [
      '#log-in-reference=bb.r',
      '#log-in-reference=r',
      `#log-in=${tokenFor('bb')}`,
      '#log-in=x',
    ])
      assert.deepEqual(logInResultIn(hash, 'aa'), { refused: OTHER_NONCE }, hash)
  })

  it('repeats its doubt when the voter runs it again', () =>
    withChainCommands(aChain(), async ({ run, path }) => {
      const [election, desk, out] = [aDraft().uuid, 'https://a.example/', path('credential')]
      const receipt = parseReceipt(aReceipt({ network: 'ab'.repeat(32), election }, { tickets: [] }))!
      const entry = { election, hidesWhoVotes: true, nonce: 'aa', entry: { tickets: [] }, registrar: 'a' }
      for (const isInDoubt of [true, false]) {
        await writeEnrolmentFile(out, { ...entry, closesAt: 1, receipts: [{ desk, receipt }], isInDoubt })
        const { stdout, stderr } = await run(
          'credentials',
          'enrol',
          '--election',
          election,
          '--log-in',
          desk,
          '--out',
          out,
        )
        assert.match(stdout, /Nothing was sent now/, stderr)
        assert.match(stdout, /did not show your own name, or gave a warning/)
        assert.equal(/you may not be enrolled/.test(stderr), isInDoubt)
      }
    }))

  it('takes no time from a desk that it cannot write or store', () => {
    const place = { network: 'ab'.repeat(32), election: 'x' }
    // JSON.parse reads 1e999 as infinity, and JSON.stringify writes that as null.
    for (const time of [-1e300, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]) {
      assert.equal(parseNotice(aNotice(place, { opensAt: time })), undefined)
      assert.equal(parseNotice(aNotice(place, { closesAt: time })), undefined)
      assert.equal(parseReceipt(aReceipt(place, { tickets: [] }, { time })), undefined)
    }
  })

  it('does not count a second address that the desk gave for itself as another desk', () => {
    const [a, b, c] = ['https://a.example/', 'https://b.example/', 'https://c.example/']
    const receipt = (desk: string, registrar: string): never =>
      ({ desk, receipt: { key: { registrar } } }) as never
    const handed: HandedIn = {
      receipts: [receipt(c, 'c'), receipt(`${c}alias/`, 'c'), receipt(a, 'a')],
      refusals: [{ desk: b, code: 'newer-entry', message: '' }],
      needed: 2,
      hasMajority: true,
    }
    assert.deepEqual(doubtsIn(handed, c, [c, a, b]), handed.refusals)
    assert.deepEqual(doubtsIn(handed, b, [c, a, b]), handed.refusals)
  })
})
