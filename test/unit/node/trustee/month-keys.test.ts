/** Which key a trustee takes for an election: its seed, or the key of a month. */

import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { verifyShare } from '../../../../core/election/return-codes/key.ts'
import { returnKeyBody } from '../../../../core/ledger/drafts/return-key.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { MAX_MONTHS_AHEAD } from '../../../../node/keys/limits.ts'
import { deriveCeremonySecrets } from '../../../../node/keys/trustee/dkg-secrets.ts'
import { LocalEnvelopeHolder } from '../../../../node/keys/trustee/envelopes.ts'
import {
  deriveMonthKey,
  formatMonth,
  parseMonth,
  type TrusteeKeys,
  timeToMonthNumber,
} from '../../../../node/keys/trustee-months.ts'
import { EnvelopeHandler } from '../../../../node/trustee/envelopes.ts'
import { GENESIS_TIME, privateKeyOf, seededRandom, signed } from '../../../support/ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, RETURN_SECRET } from '../../../support/ledger/return-codes.ts'
import { aCollectedLog } from '../../../support/node/collected-log.ts'
import { aNodeChain, ballotOn, type NodeChain } from '../../../support/node/node-chain.ts'
import { countOn, letTrusteesWork } from '../../../support/trustees/forgetting.ts'
import { createInlineSealer } from '../../../support/trustees/inline-sealer.ts'
import { heldBy, seedOf } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  ceremonyOn,
  electionWithCeremonyOn,
  finaliseWaiting,
  forgetWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  waitingOn,
} from '../../../support/trustees/on-chain.ts'

const JANUARY = timeToMonthNumber(GENESIS_TIME)

/** Returns a trustee's keys after it has forgotten so many months. */
function keysOf(name: string, forgotten = 0, isBackedUp = true): TrusteeKeys {
  const first = { month: JANUARY, key: privateKeyOf(`months of ${name}`), isBackedUp }
  const month = JANUARY + forgotten
  return { seed: seedOf(name), months: { month, key: deriveMonthKey(first, month)!, isBackedUp } }
}

/** Returns the source of a trustee's secrets, or the code of the refusal. */
function sourceOf(on: NodeChain, { uuid }: ElectionDraft, place: number, keys: TrusteeKeys): string {
  const secrets = deriveCeremonySecrets(
    { networkId: on.networkId, ...keys },
    place,
    electionWithCeremonyOn(on, uuid),
  )
  return secrets.ok ? secrets.value.source : secrets.error.code
}

describe('months', () => {
  it('are counted in UTC, and written in one way', () => {
    assert.deepEqual([GENESIS_TIME - 1, GENESIS_TIME].map(timeToMonthNumber).map(formatMonth), [
      '2024-12',
      '2025-01',
    ])
    assert.equal(parseMonth('2025-01'), JANUARY)
    for (const text of ['2025-1', '2025-00', '2025-13', '25-01', '2025-01-01', ' 2025-01', ''])
      assert.equal(parseMonth(text), undefined, text)
  })
})

describe('a trustee that gets month keys during a key ceremony', () => {
  const NAMES = ['M', 'A', 'B']
  // The mandatory trustee publishes nothing in the first step.
  for (const [steps, sources] of [
    [0, ['month', 'month']],
    [1, ['month', 'seed']],
    [2, ['seed', 'seed']],
    [3, ['seed', 'seed']],
    [4, ['seed', 'seed']],
  ] as const)
    it(`stays with one source of secrets, and decrypts: step ${steps}`, async () => {
      const on = await aNodeChain()
      const before = NAMES.map((name) => startTrusteeOn(on, name))
      const { draft, registrars } = await aDraftOn(on, heldBy(2, ['A', 'B'], ['M']))
      for (let step = 0; step < steps; step++) await finaliseWaiting(on)
      for (const trustee of before) await trustee.stop()
      forgetWaiting(on)
      for (const name of NAMES) startTrusteeOn(on, name, { keys: keysOf(name), start: 'second' })
      await letTrusteesWork(on, registrars)
      assert.deepEqual([ceremonyOn(on, draft.uuid).attempt, ceremonyOn(on, draft.uuid).faults], [1, []])
      await passTo(on, draft.opensAt)
      await on.extend([ballotOn(on, draft.uuid, 0).transaction])
      await countOn(on, draft)
      assert.deepEqual(recordOn(on, draft.uuid).result, [[1n, 0n]])
      for (const [place, source] of sources.entries()) {
        const name = NAMES[place]!
        const tried = [keysOf(name), { seed: seedOf(name) }, keysOf(name, 1)]
        assert.deepEqual(
          tried.map((keys) => sourceOf(on, draft, place, keys)),
          source === 'seed' ? ['seed', 'seed', 'seed'] : ['month', 'other-seed', 'forgotten'],
        )
      }
    })

  it('goes on with the seed if a certificate from before becomes final first', async () => {
    const on = await aNodeChain()
    const before = startTrusteeOn(on, 'A')
    const { draft, registrars } = await aDraftOn(on, heldBy(1, ['A']))
    const late = waitingOn(on)
    await before.stop()
    forgetWaiting(on)
    startTrusteeOn(on, 'A', { keys: keysOf('A'), start: 'second' })
    await on.clock.settle()
    forgetWaiting(on)
    await letTrusteesWork(on, [...late, ...registrars])
    assert.equal(recordOn(on, draft.uuid).phase, 'frozen')
    assert.equal(sourceOf(on, draft, 0, keysOf('A')), 'seed')
  })
})

describe('a trustee with month keys', () => {
  it('begins no ceremony with a key that is not backed up, but uses that key where it fits', async () => {
    const on = await aNodeChain()
    const { draft } = await aDraftOn(on, heldBy(1, ['A']))
    assert.equal(sourceOf(on, draft, 0, keysOf('A', 0, false)), 'seed')
    startTrusteeOn(on, 'A', { keys: keysOf('A') })
    await finaliseWaiting(on)
    assert.equal(sourceOf(on, draft, 0, keysOf('A', 0, false)), 'month')
  })

  it('never falls back to the seed for a month that is forgotten or too far ahead', async () => {
    for (const [ahead, forgotten, source] of [
      [MAX_MONTHS_AHEAD, 0, 'month'],
      [MAX_MONTHS_AHEAD + 1, 0, 'too-far'],
      [0, 1, 'forgotten'],
    ] as const) {
      const on = await aNodeChain()
      const { draft } = await aDraftOn(on, { ...heldBy(1, ['A']), closesAt: Date.UTC(2025, ahead, 2) })
      assert.equal(sourceOf(on, draft, 0, keysOf('A', forgotten)), source)
    }
  })

  it('serves return codes until it forgets, and then logs no error for a request', async () => {
    const on = await aNodeChain()
    const { networkId, chain, ballots, clock } = on
    for (const name of ['A', 'B']) startTrusteeOn(on, name, { keys: keysOf(name) })
    const times = { opensAt: clock.now() + 90_000, closesAt: clock.now() + 120_000 }
    const { draft, registrars } = await aDraftOn(
      on,
      aDraftWithReturnCodes({ ...heldBy(2, ['A', 'B']), ...times }),
    )
    await letTrusteesWork(on, registrars)
    const key = returnKeyBody(
      networkId,
      electionWithCeremonyOn(on, draft.uuid),
      RETURN_SECRET,
      seededRandom('key'),
    )
    await on.extend([signed(networkId, key, 'registrar 1')])
    const { logger, lines } = aCollectedLog()
    const ask = (keys: TrusteeKeys): Promise<Uint8Array> =>
      new EnvelopeHandler(
        new LocalEnvelopeHolder(
          { networkId, trustees: () => [keys] },
          { chain, ballots, sealer: createInlineSealer('A'), random: seededRandom('A'), logger },
        ),
      ).answerRequest({ uuid: draft.uuid }, 'a host', new AbortController().signal)
    const { returnKey } = recordOn(on, draft.uuid)
    assert.equal(unwrap(verifyShare(returnKey!, { networkId, uuid: draft.uuid }, await ask(keysOf('A')))), 1)
    await assert.rejects(ask(keysOf('A', 1)), /has no share/)
    assert.deepEqual(lines, [])
    await assert.rejects(ask({ seed: seedOf('A') }), /has no share/)
    assert.match(lines.join(), /restore the newest backup/)
  })
})
