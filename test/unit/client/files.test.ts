/** An election's files, as the library gets them from peers and administrators that may cheat. */
import { strict as assert } from 'node:assert'
import type { Election } from '../../../client/api.ts'
import { Voter } from '../../../client/pages.ts'
import { concat, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeBooklet, encodeBooklet } from '../../../core/election/files/booklet.ts'
import { decodePicture } from '../../../core/election/files/picture.ts'
import type { Booklet } from '../../../core/election/files/types.ts'
import { MAX_PICTURE_SIDE, MAX_STATEMENT_LENGTH } from '../../../core/election/rules/limits.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aCouncil, aCouncilDraft, aDocument, aLogo, aPortrait } from '../../support/ledger/appearance.ts'
import { aChain, aPreparation, aRoll, extend } from '../../support/ledger/ledger-builders.ts'

const FORGER: PeerLies = { transaction: (honest) => honest?.with(-1, honest.at(-1)! ^ 1) }
const SCRIPT = utf8('<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>')

async function asVoter(
  draft: AccompaniedDraft,
  lies: readonly PeerLies[],
  use: (voter: Voter, election: Election) => Promise<void>,
): Promise<void> {
  const chain = aChain()
  const prepared = aPreparation(chain.networkId, draft, aRoll(3))
  extend(chain, [prepared.draft, ...prepared.chunks])
  const peers = await Promise.all(lies.map((one) => aWebPeer(chain.networkId, () => viewOf(chain), one)))
  const voter = await Voter.open({
    genesis: genesisFile(chain.genesis),
    peers: peers.map(({ address }) => address),
  })
  try {
    await use(voter, await voter.election(draft.uuid))
  } finally {
    await Promise.all([voter.close(), ...peers.map((peer) => peer.stop())])
  }
}

describe("an election's files", () => {
  it('arrive although one peer forges them and another one withholds them', () =>
    asVoter(
      aCouncilDraft(aCouncil(2)),
      [FORGER, { transaction: () => undefined }, {}],
      async (voter, election) => {
        assert.deepEqual(await voter.document(election, 0), aDocument())
        assert.deepEqual((await voter.logo(election))?.bytes, aLogo())
        const { statement, picture } = (await voter.booklet(election))!.profiles[0]![1]!
        assert.match(statement!, /3 years/)
        assert.deepEqual(picture?.bytes, aPortrait(1))
      },
    ))

  it('are refused if all peers forge them', () =>
    asVoter(aCouncilDraft(aCouncil(1)), [FORGER], (voter, election) =>
      assert.rejects(voter.document(election, 0), { code: 'untrusted-answer' }),
    ))

  it('are refused if the administrator has published a script as logo and document', () => {
    const { fields, files } = aCouncil(1)
    const hostile = new Map(files).set('logo logo.png', SCRIPT).set('document Notice.pdf', SCRIPT)
    return asVoter(aCouncilDraft({ fields, files: hostile }), [{}], async (voter, election) => {
      await assert.rejects(voter.logo(election), { code: 'file-invalid' })
      await assert.rejects(voter.document(election, 0), { code: 'file-invalid' })
    })
  })
})

describe('a booklet', () => {
  const isValid = (
    bytes: Uint8Array,
    statement = 'Hello',
    translations: Booklet['translations'] = {},
  ): boolean => {
    const picture = { type: 'image/png', width: 1, height: 1, bytes } as const
    const encoded = encodeBooklet({ profiles: [[{ statement, picture }]], translations })
    return decodeBooklet(encoded, { questions: [{ statements: [0], pictures: [0] }] }, [{ answers: ['Ada'] }])
      .ok
  }

  it('has only still pictures with few pixels', () => {
    const [png, jpeg] = [Buffer.from(aLogo()), Buffer.from(aPortrait(1))]
    const frame = jpeg.indexOf('ffc0', 'hex')
    for (const width of [0, MAX_PICTURE_SIDE + 1, MAX_PICTURE_SIDE]) {
      png.writeUint32BE(width, 16)
      jpeg.writeUint16BE(width, frame + 7)
      for (const bytes of [png, jpeg]) assert.equal(isValid(bytes), width === MAX_PICTURE_SIDE)
    }
    assert.equal(unwrap(decodePicture(jpeg)).height, 240)
    const animated = concat(png.subarray(0, 33), utf8('\0\0\0\0acTL\0\0\0\0'), png.subarray(33))
    const twoFrames = concat(jpeg.subarray(0, frame + 19), jpeg.subarray(frame))
    for (const bytes of [SCRIPT, animated, twoFrames, concat(jpeg, jpeg), concat(png, SCRIPT)])
      assert.ok(!isValid(bytes))
  })

  it('has statements of a limited length, and translates nothing else', () => {
    assert.ok(isValid(aLogo(), 'a'.repeat(MAX_STATEMENT_LENGTH)))
    assert.ok(!isValid(aLogo(), 'a'.repeat(MAX_STATEMENT_LENGTH + 1)))
    assert.ok(!isValid(aLogo(), 'Hello', { de: { Ada: 'Bo' } }))
  })
})
