/** Shuffles and decryptions that do not fit one transaction. */
import { strict as assert } from 'node:assert'
import { MAX_MIXING_PART_BYTES } from '../../../../core/ledger/limits.ts'
import type { Mixer } from '../../../../node/chain/verifier/verifier.ts'
import { MixnetPublications } from '../../../../node/keys/trustee/publications.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { keyOf } from '../../../support/ledger/ledger-builders.ts'

const JOB = { kind: 'shuffle', election: '{}', rows: [] } as const
const WHOLE = new Uint8Array(2 * MAX_MIXING_PART_BYTES + 7).map((_, i) => i % 251)
const DIGEST = new Uint8Array(32)

async function begun(
  mixer: Mixer,
): Promise<{ readonly made: MixnetPublications; readonly changes: () => number }> {
  const clock = createManualClock(0)
  let changes = 0
  const made = new MixnetPublications(keyOf('trustee'), { mixer, clock, onChange: () => changes++ })
  made.startJob('a', { uuid: 'uuid', administrator: '' }, JOB, SILENT)
  await clock.settle()
  return { made, changes: () => changes }
}

describe("a trustee's publications", () => {
  it('come part by part, each after the one before is final', async () => {
    const { made, changes } = await begun(async () => WHOLE)
    assert.equal(changes(), 1)
    const first = made.findNextPart('a', undefined)!
    const { hash } = first
    const parts = [
      first,
      ...[1, 2].map((count) => made.findNextPart('a', { owner: 1, hash, parts: count, digest: DIGEST })!),
    ]
    assert.deepEqual(
      parts.map(({ index }) => index),
      [0, 1, 2],
    )
    assert.deepEqual(Buffer.concat(parts.map(({ content }) => content)), Buffer.from(WHOLE))
  })

  it('begin with their first part if the ledger has parts of another one, from before a restart', async () => {
    const { made } = await begun(async () => WHOLE)
    const other = { owner: 1, hash: keyOf('another shuffle'), parts: 2, digest: DIGEST }
    assert.equal(made.findNextPart('a', other)?.index, 0)
  })

  it('are stopped when nobody needs them any more', async () => {
    let isAborted = false
    const { made, changes } = await begun(
      (_job, signal) =>
        new Promise((_resolve, reject) => {
          signal.addEventListener('abort', () => {
            isAborted = true
            reject(signal.reason)
          })
        }),
    )
    assert.ok(made.hasJob('a'))
    made.retainOnly(new Set(['b']))
    assert.ok(isAborted && !made.hasJob('a'))
    await made.stop()
    assert.equal(changes(), 0)
  })

  it('are tried again after a while when they fail', async () => {
    const { made } = await begun(async () => Promise.reject(new Error('the thread ended')))
    assert.equal(made.findNextPart('a', undefined), undefined)
    assert.ok(made.hasJob('a'), 'not at once')
  })
})
