import { strict as assert } from 'node:assert'
import { partsOf } from '../../../apps/pages/parts/prose.ts'

function linksIn(whole: string): readonly string[] {
  const parts = partsOf(whole)
  assert.equal(parts.map(({ text }) => text).join(''), whole)
  return parts.flatMap(({ text, isLink }) => (isLink ? [text] : []))
}

describe('an address in a description', () => {
  it('is a link without the punctuation around it', () => {
    const address = 'https://club.example/büro?b=1#c'
    for (const text of [
      address,
      `See ${address}.`,
      `(${address}), or`,
      `詳細は${address}をご覧ください`,
      `“${address}”`,
    ])
      assert.deepEqual(linksIn(text), [address], text)
    assert.deepEqual(linksIn('https://club.example/Pool_(new).'), ['https://club.example/Pool_(new)'])
  })

  it('is no link if it could run a script, or would lead elsewhere than it seems', () => {
    for (const text of [
      'javascript:alert(1)',
      'data:text/html,a',
      'https://town.example@other.example/',
      'https://t\u043ewn.example/',
    ])
      assert.deepEqual(linksIn(text), [], text)
  })
})
