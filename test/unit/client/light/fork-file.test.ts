import { strict as assert } from 'node:assert'
import { encodeForkFile, verifyForkFile } from '../../../../client/light/fork-file.ts'
import { memoryLightStore } from '../../../../client/light/trusted-store.ts'
import { FORK_CHARACTERS_MAX } from '../../../../client/limits.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { keyOf } from '../../../support/basics/parties.ts'
import { forkOf } from '../../../support/light/adversaries/two-faced.ts'
import { aLightChain, type LightChain, validatorNames } from '../../../support/light/chain.ts'

const NAMES = validatorNames(4)
const chain = aLightChain({ length: 9, sets: [{ from: 1, names: NAMES }] })
const fork = {
  first: chain.light(9, NAMES.slice(0, 3)),
  second: forkOf(chain, 5).light(9, NAMES.slice(1)),
}

function codeOf(json: string, of: LightChain = chain): string {
  const checked = verifyForkFile(json, of.trust, memoryLightStore(of.trust))
  return checked.ok ? 'ok' : checked.error.code
}

describe('the file of a fork', () => {
  it('T29 proves to anybody with the genesis file that a quorum signed two blocks, and who signed both', () => {
    const checked = unwrap(verifyForkFile(encodeForkFile(fork), chain.trust, memoryLightStore(chain.trust)))
    assert.equal(checked.height, 9)
    assert.deepEqual(checked.blocks, [fork.first.id, fork.second.id])
    assert.deepEqual(
      checked.signedBoth.map(toHex),
      [2, 3].map((i) => toHex(keyOf(`validator ${i}`))),
    )
  })

  it('proves nothing after any change', () => {
    const json = encodeForkFile(fork)
    for (let at = 0; at < json.length; at += 37) {
      const digit = json[at]!
      if (!/[0-9a-zA-Z]/.test(digit)) continue
      const changed = `${json.slice(0, at)}${digit === '0' ? '1' : '0'}${json.slice(at + 1)}`
      assert.notEqual(codeOf(changed), 'ok', `character ${at}`)
    }
  })

  it('proves nothing with the same block twice, with two heights, or with too few signatures', () => {
    assert.equal(codeOf(encodeForkFile({ first: fork.first, second: fork.first })), 'no-fork')
    assert.equal(codeOf(encodeForkFile({ first: chain.light(8), second: fork.second })), 'fork-malformed')
    const few = forkOf(chain, 5).light(9, NAMES.slice(2))
    assert.equal(codeOf(encodeForkFile({ first: fork.first, second: few })), 'no-fork')
  })

  it('proves nothing by validators that the genesis file does not lead to, unless a store knows them', async () => {
    const sets = [
      { from: 1, names: NAMES },
      { from: 4, names: validatorNames(4, 11) },
    ]
    const changed = aLightChain({ length: 9, sets })
    const other = forkOf(changed, 6)
    const json = encodeForkFile({ first: changed.light(9), second: other.light(9) })
    assert.equal(codeOf(json, changed), 'no-fork')
    const store = memoryLightStore(changed.trust)
    await store.add([changed.light(3)])
    assert.ok(verifyForkFile(json, changed.trust, store).ok)
  })

  it('T15 is of one network', () => {
    const other = aLightChain({ length: 1, sets: [{ from: 1, names: NAMES }], network: 'other' })
    assert.equal(codeOf(encodeForkFile(fork), other), 'wrong-network')
  })

  it('has one text, and a limit', () => {
    const json = encodeForkFile(fork)
    assert.ok(json.length < FORK_CHARACTERS_MAX)
    for (const text of ['{', '{}', '{}\n', json.trimEnd(), ` ${json}`, ' '.repeat(FORK_CHARACTERS_MAX + 2)])
      assert.equal(codeOf(text), 'fork-malformed', text.slice(0, 8))
  })
})
