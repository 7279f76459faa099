import { strict as assert } from 'node:assert'
import { ballotName, isBallotName, parseBallotName } from '../../../client/queries/ballot-name.ts'
import { unwrap } from '../../../core/base/result.ts'

const NAME = {
  networkId: Uint8Array.from({ length: 32 }, (_, i) => 251 + i),
  uuid: 'aaaaaaaaaaaaaa',
  ballotId: new Uint8Array(32).fill(255),
}

describe('the name of a ballot', () => {
  it('is one short text without anything that a URL would escape', () => {
    const text = ballotName(NAME)
    assert.match(text, /^psephos:ballot\/1\/[\w-]{43}\/a{14}\/[\w-]{43}$/)
    assert.ok(text.length < 256, 'far below the 2,953 bytes of the largest QR code')
    assert.deepEqual(unwrap(parseBallotName(text)), NAME)
    assert.ok(isBallotName(text))
  })

  it('is refused in any other form', () => {
    const text = ballotName(NAME)
    const [network = '', uuid = '', tracker = ''] = text.split('/').slice(2)
    for (const other of [
      '',
      'receipt.json',
      text.toUpperCase(),
      text.replace('/1/', '/2/'),
      `${text}/`,
      `${text}=`,
      text.slice(0, -1),
      text.replaceAll('_', '/'),
      `psephos:ballot/1/${network}/${uuid}`,
      `psephos:ballot/1/${network}/0OIl/${tracker}`,
      `psephos:ballot/1/${network.slice(0, -1)}!/${uuid}/${tracker}`,
    ])
      assert.ok(!parseBallotName(other).ok, other)
  })
})
