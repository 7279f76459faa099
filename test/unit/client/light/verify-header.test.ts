import { strict as assert } from 'node:assert'
import {
  decodeSentLightBlock,
  genesisToTrustedHead,
  toSentLightBlock,
  toTrustedHead,
} from '../../../../client/light/light-block.ts'
import { MAX_DRIFT_MS } from '../../../../client/light/limits.ts'
import {
  type LightRejection,
  type TrustTiming,
  verifyHeader,
} from '../../../../client/light/verify-header.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { validatorsRoot } from '../../../../core/ledger/state/state.ts'
import { keyOf } from '../../../support/basics/parties.ts'
import { aLightChain, aSignedHeader, type LightChain, validatorNames } from '../../../support/light/chain.ts'

const FOUR = validatorNames(4)

function refusal(result: ReturnType<typeof verifyHeader>): LightRejection['code'] | 'ok' {
  return result.ok ? 'ok' : result.error.code
}

/** The verdict on a step from one height to another, signed by a quorum or by those named. */
function verdict(
  chain: LightChain,
  from: number,
  to: number,
  signers?: readonly string[],
  timing?: TrustTiming,
): string {
  const trusted = from === 0 ? genesisToTrustedHead(chain.trust) : toTrustedHead(chain.light(from))
  return refusal(verifyHeader(trusted, chain.light(to, signers), timing))
}

describe('a step from one header to another', () => {
  const chain = aLightChain({ length: 20, sets: [{ from: 1, names: FOUR }] })

  it('goes from the genesis to the first block, to the next block, and far ahead', () => {
    assert.equal(verdict(chain, 0, 1), 'ok')
    assert.equal(verdict(chain, 1, 2), 'ok')
    assert.equal(verdict(chain, 0, 20), 'ok')
    assert.equal(verdict(chain, 7, 20), 'ok')
  })

  it('goes forward only', () => {
    assert.equal(verdict(chain, 7, 7), 'not-newer')
    assert.equal(verdict(chain, 7, 6), 'not-newer')
    const late = toTrustedHead({
      ...chain.light(5),
      header: { ...chain.header(5), time: chain.header(9).time },
    })
    assert.equal(refusal(verifyHeader(late, chain.light(9))), 'not-newer')
  })

  it('T29 wants a quorum of the own validators, all of whose signatures are good', () => {
    assert.equal(verdict(chain, 1, 2, FOUR.slice(1)), 'ok')
    assert.equal(verdict(chain, 1, 2, FOUR.slice(2)), 'no-quorum')
    assert.equal(verdict(chain, 1, 9, FOUR.slice(2)), 'no-quorum')
    const block = chain.light(2, FOUR)
    const [one, ...others] = block.certificate.signatures
    const forged = { ...one!, signature: others[0]!.signature }
    const certificate = { ...block.certificate, signatures: [forged, ...others] }
    assert.equal(
      refusal(verifyHeader(genesisToTrustedHead(chain.trust), { ...block, certificate })),
      'no-quorum',
    )
  })

  it('wants the certificate of that very block', () => {
    const block = chain.light(3)
    const { certificate } = chain.light(4)
    const trusted = genesisToTrustedHead(chain.trust)
    assert.equal(refusal(verifyHeader(trusted, { ...block, certificate })), 'no-quorum')
    const moved = { ...block.certificate, height: 4 }
    assert.equal(refusal(verifyHeader(trusted, { ...block, certificate: moved })), 'no-quorum')
    const fork = aLightChain({ length: 3, sets: [{ from: 1, names: FOUR }], forkOf: { chain, height: 3 } })
    assert.equal(
      refusal(verifyHeader(trusted, { ...fork.light(3), certificate: block.certificate })),
      'no-quorum',
    )
  })

  it('does not go to a protocol version that this release does not know, and believes only the validators that there is one', () => {
    const upgraded = aLightChain({ length: 9, sets: [{ from: 1, names: FOUR }], upgradedFrom: 5 })
    assert.equal(verdict(upgraded, 0, 4), 'ok')
    assert.equal(verdict(upgraded, 4, 5), 'upgrade-needed')
    assert.equal(verdict(upgraded, 0, 9), 'upgrade-needed')
    const strangers = validatorNames(4, 5)
    const pretended = aSignedHeader(
      { ...upgraded.header(9), validatorsRoot: validatorsRoot(strangers.map(keyOf)) },
      strangers,
      strangers,
    )
    assert.equal(refusal(verifyHeader(genesisToTrustedHead(upgraded.trust), pretended)), 'not-enough-trust')
  })

  it('T15 takes nothing of another network', () => {
    const other = aLightChain({ length: 3, sets: [{ from: 1, names: FOUR }], network: 'another' })
    assert.equal(refusal(verifyHeader(genesisToTrustedHead(chain.trust), other.light(2))), 'wrong-network')
  })

  it('to the next height needs the trusted block as parent', () => {
    const fork = aLightChain({ length: 9, sets: [{ from: 1, names: FOUR }], forkOf: { chain, height: 5 } })
    assert.equal(refusal(verifyHeader(toTrustedHead(chain.light(4)), fork.light(5))), 'ok')
    assert.equal(refusal(verifyHeader(toTrustedHead(chain.light(5)), fork.light(6))), 'not-adjacent')
  })

  it('to the next height needs the validators that were announced', () => {
    const others = [...FOUR.slice(0, 3), 'validator 9']
    const block = aSignedHeader(
      {
        ...chain.header(6),
        validatorsRoot: aLightChain({ length: 1, sets: [{ from: 1, names: others }] }).header(1)
          .validatorsRoot,
      },
      others,
      FOUR,
    )
    assert.equal(refusal(verifyHeader(toTrustedHead(chain.light(5)), block)), 'wrong-validators')
    assert.equal(refusal(verifyHeader(toTrustedHead(chain.light(4)), block)), 'ok', 'three of four signed')
  })

  it('refuses keys that are not those of the header, and a set with a key twice', () => {
    const block = chain.light(6)
    const swapped = [...block.validators].reverse()
    assert.equal(
      refusal(verifyHeader(genesisToTrustedHead(chain.trust), { ...block, validators: swapped })),
      'wrong-validators',
    )
    const twice = ['validator 1', 'validator 1', 'validator 1', 'validator 9']
    const root = aLightChain({ length: 1, sets: [{ from: 1, names: twice }] }).header(1).validatorsRoot
    const repeated = aSignedHeader({ ...chain.header(6), validatorsRoot: root }, twice, FOUR, twice)
    assert.equal(refusal(verifyHeader(genesisToTrustedHead(chain.trust), repeated)), 'wrong-validators')
  })
})

describe('a step over a change of validators', () => {
  /** Six validators, of which `kept` remain at height 11 among seven. */
  const changed = (kept: number): LightChain =>
    aLightChain({
      length: 20,
      sets: [
        { from: 1, names: validatorNames(6) },
        { from: 11, names: [...validatorNames(kept), ...validatorNames(7 - kept, 20)] },
      ],
    })

  it('needs the signatures of more than a third of those who were announced', () => {
    const signers = (kept: number): readonly string[] => changed(kept).validators(11)
    assert.equal(verdict(changed(3), 5, 15, signers(3)), 'ok')
    assert.equal(
      verdict(changed(2), 5, 15, signers(2)),
      'not-enough-trust',
      'a third is not more than a third',
    )
    assert.equal(verdict(changed(0), 5, 15, signers(0)), 'not-enough-trust')
    assert.equal(
      verdict(changed(3), 5, 15, signers(3).slice(1)),
      'not-enough-trust',
      'who did not sign does not count',
    )
  })

  it('counts keys, whatever their index', () => {
    const names = validatorNames(4)
    const chain = aLightChain({
      length: 9,
      sets: [
        { from: 1, names },
        { from: 5, names: [...names].reverse() },
      ],
    })
    assert.equal(verdict(chain, 1, 7), 'ok')
    assert.equal(verdict(chain, 3, 5), 'ok')
  })

  it('is certain from the block at which the set ends', () => {
    assert.equal(verdict(changed(0), 0, 10), 'ok')
    assert.equal(verdict(changed(0), 10, 11), 'ok')
    assert.equal(verdict(changed(0), 10, 20), 'ok')
  })
})

describe('a step at a time', () => {
  const chain = aLightChain({ length: 20, sets: [{ from: 1, names: FOUR }] })
  const at = (height: number, plus = 0): number => chain.header(height).time + plus

  it('is refused from a header older than the trusting period, and never without one', () => {
    const trustingPeriodMs = 60_000
    assert.equal(verdict(chain, 3, 9, FOUR, { now: at(3, trustingPeriodMs - 1), trustingPeriodMs }), 'ok')
    assert.equal(verdict(chain, 3, 9, FOUR, { now: at(3, trustingPeriodMs), trustingPeriodMs }), 'expired')
    assert.equal(verdict(chain, 3, 9, FOUR, { now: at(3, 1e12) }), 'ok')
  })

  it('is refused to a header that is further ahead of the clock than clocks differ', () => {
    assert.equal(verdict(chain, 3, 9, FOUR, { now: at(9, -MAX_DRIFT_MS) }), 'ok')
    assert.equal(verdict(chain, 3, 9, FOUR, { now: at(9, -MAX_DRIFT_MS - 1) }), 'from-the-future')
  })

  it('names times that no calendar has', () => {
    const block = aSignedHeader({ ...chain.header(9), time: Number.MAX_SAFE_INTEGER }, FOUR, FOUR)
    const refused = verifyHeader(genesisToTrustedHead(chain.trust), block, { now: at(9) })
    assert.ok(!refused.ok)
    assert.match(refused.error.detail, /9007199254740991 ms/)
  })
})

describe('a light block', () => {
  const chain = aLightChain({
    length: 9,
    sets: [
      { from: 1, names: FOUR },
      { from: 5, names: validatorNames(5, 3) },
    ],
  })

  it('travels with the keys of the next validators only where they are others', () => {
    for (const height of [3, 4, 5]) {
      const sent = toSentLightBlock(chain.light(height))
      assert.equal(sent.nextValidators.length, height === 4 ? 5 : 0)
      assert.deepEqual(unwrap(decodeSentLightBlock(sent)), chain.light(height))
    }
  })

  it('is refused with keys that are not those of its header, and with the same ones twice', () => {
    const sent = toSentLightBlock(chain.light(4))
    const codeOf = (changes: Partial<typeof sent>): string => {
      const read = decodeSentLightBlock({ ...sent, ...changes })
      return read.ok ? 'ok' : read.error.code
    }
    assert.equal(codeOf({ validators: sent.nextValidators }), 'wrong-validators')
    assert.equal(codeOf({ nextValidators: [] }), 'wrong-validators')
    assert.equal(codeOf({ header: sent.header.subarray(1) }), 'malformed')
    assert.equal(codeOf({ certificate: sent.certificate.subarray(1) }), 'malformed')
    const same = toSentLightBlock(chain.light(3))
    assert.equal(codeOf({ ...same, nextValidators: same.validators }), 'malformed')
  })
})
