/** What clients and trustees verify about sealed ballots, reversed strikes and voided results. */

import { strict as assert } from 'node:assert'
import { proofsFileOf } from '../../../../client/archive/proofs.ts'
import { createRecount } from '../../../../client/archive/recount.ts'
import { asResult } from '../../../../client/error.ts'
import { differenceOf } from '../../../../client/records/compare-audit.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { aHub, aPeer, viewOf } from '../../../support/client/certified-peers.ts'
import { aClientOn } from '../../../support/client/ending-scenes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aChain, aDraft, aGenesis, restart } from '../../../support/ledger/ledger-builders.ts'
import { RECONCILED, type ReconciledElection, SEALED, UNSTRUCK } from '../../../support/ledger/reconciled.ts'
import { DISCLOSED } from '../../../support/ledger/secrecy.ts'
import { createInlineVerifier } from '../../../support/node/inline-verifier.ts'

const { uuid } = aDraft()

async function played({ play }: ReconciledElection) {
  const chain = aChain(aGenesis({ validators: 4 }))
  play(chain)
  restart(chain)
  const client = await aClientOn({ chain, uuid })
  const { archive, record } = await client.export(uuid)
  const faultWith = async (forgery: Partial<ElectionRecord>): Promise<string> => {
    const urn = await asResult(client.urn({ archive, record: { ...record, ...forgery } }))
    return urn.ok ? 'accepted' : urn.error.detail
  }
  const story = (await client.records(uuid)).acts.map(({ text }) => text).join('\n')
  return { chain, client, archive, record, faultWith, story }
}

describe('a reconciled election', () => {
  for (const one of [...RECONCILED, ...DISCLOSED])
    it(`is verified and told after a restart, if ${one.name}`, async () => {
      const { client, archive, record, story } = await played(one)
      const report = auditArchive(archive, undefined, undefined, proofsFileOf(record))
      assert.deepEqual(
        [report.ok, report.unproven, differenceOf(record, report)],
        [true, undefined, undefined],
      )
      const { sealedCredentials, ...figures } = { ...(await client.urn({ archive, record })) }
      assert.deepEqual([figures, sealedCredentials?.length], [one.urn ?? {}, one.urn?.sealed])
      assert.equal((await client.struckOff(uuid)).size, one.urn?.struck ?? 0)
      assert.equal(/stayed sealed.*: 1\b/.test(story), one.urn?.sealed === 1)
      assert.equal(/released the count.*voided the result/s.test(story), one.isVoided === true)
    })

  it('has a tally that a trustee without a validator confirms, with sealed or restored ballots', async () => {
    for (const one of [SEALED, UNSTRUCK]) {
      const { chain, client } = await played(one)
      const { hub, transport } = await aHub()
      const view = viewOf(chain)
      const recount = createRecount({
        networkId: chain.networkId,
        transport,
        peers: [(await aPeer(hub, 'peer', () => view)).address],
        client,
        clock: createManualClock(0),
        startVerifier: () => createInlineVerifier({ clock: createManualClock(0) }),
        checkShuffle: () => assert.fail('there is no shuffle'),
      })
      const options = { signal: new AbortController().signal, onProgress: () => {} }
      assert.deepEqual(await recount(await client.election(uuid), options), { ok: true, value: [] })
    }
  })

  it('is refused with a reversal that no registrar signed, or without its reversal or release', async () => {
    const { record, faultWith, story } = await played(UNSTRUCK)
    assert.match(story, /signed by registrar 1 and registrar 2 took effect: .*\(voters: 2\).*has decided so/)
    const unstrikes = [{ ...record.unstrikes![0]!, id: new Uint8Array(32) }]
    const { release: _, ...ending } = record.ending!
    assert.match(await faultWith({ unstrikes }), /too few registrars have signed reversal 1/)
    assert.match(await faultWith({ unstrikes: [] }), /have struck off 2 voters/)
    assert.match(await faultWith({ ending }), /without the paper totals and the release/)
  })

  it('is refused with other sealed ballots, weights or acceptance', async () => {
    const { record, faultWith, story } = await played(SEALED)
    assert.match(story, /made the result final.*accepting its uncertain ballots/)
    const honest = record.reconciliation!
    const { isAccepted: _, ...unaccepted } = honest
    for (const [reconciliation, fault] of [
      [{ ...honest, sealed: { ballots: 0, weight: 8n } }, /1 ballots stayed sealed, but/],
      [{ ...honest, sealed: { ballots: 1, weight: 1n } }, /sealed ballots have another weight/],
      [{ ...honest, struckWeight: 3n }, /struck-off voters have another weight/],
      [unaccepted, /too few registrars have signed the declaration/],
    ] as const)
      assert.match(await faultWith({ reconciliation }), fault)
    const draft = aDraftWith({ provisions: { spares: 1 } })
    assert.match(await faultWith({ draft, companion: draft.companion! }), /enough for a count/)
  })
})
