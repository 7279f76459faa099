/** Follows a budget's limit proofs from the voter's device through a node to the audit. */
import { strict as assert } from 'node:assert'
import { companionFileOf } from '../../../client/archive/companion.ts'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import { fromUtf8, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { splitProofsFile } from '../../../core/election/audit/proofs-file.ts'
import { encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { decodeWholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { createVerifierPool } from '../../../node/chain/verifier/verifier-pool.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aChain, cast, type TestChain } from '../../support/ledger/ledger-builders.ts'
import {
  AT_LIMIT,
  aBudgetDraft,
  aLimitedBallot,
  LIMITED_BUDGET,
  ONE_CENT_OVER,
} from '../../support/ledger/limited-election.ts'
import { forgedBlock } from '../../support/ledger/rejections.ts'
import { aClientOf } from '../../support/node/chain-client.ts'
import { offer, proposeOn } from '../../support/node/mempools.ts'
import { aNodeChain, chainViewOf, type NodeChain, openDraftOn } from '../../support/node/node-chain.ts'

const DRAFTS = {
  'a plain election': { draft: aBudgetDraft(), before: [] },
  'an election that also has a packed ballot': {
    draft: aBudgetDraft([aBudget({}, { kind: 'approvals', min: 1, max: 5 }), LIMITED_BUDGET]),
    before: [[3]],
  },
}

for (const [name, { draft, before: earlier }] of Object.entries(DRAFTS))
  describe(`the limit of a budget in ${name}`, () => {
    const { uuid } = draft
    let on: NodeChain
    const ballotOf = (voter: number, ticks: readonly number[]) =>
      aLimitedBallot(chainViewOf(on) as TestChain, uuid, voter, [...earlier, ticks])

    before(async () => {
      on = await aNodeChain({
        verifier: createVerifierPool({ threads: 1, logger: SILENT, onFailure: assert.ifError }),
      })
      await openDraftOn(on, draft, 5)
    })
    after(() => on.verifier.stop())

    it('keeps a ballot that is one cent over out of the mempool, and out of a proposed block', async () => {
      const over = ballotOf(0, ONE_CENT_OVER)
      for (const transaction of [cast(over.ballot), ...over.forged()]) {
        assert.equal(await offer(on, transaction), 'ballot-invalid')
        const block = forgedBlock({ ...aChain(), state: on.chain.state() }, [transaction])
        const executed = await on.chain.executeBlock(unwrap(decodeWholeBlock(encodeBlock(block))))
        assert.match(executed.ok ? '' : executed.error.detail, /limit-proof/)
      }
    })

    it('lets an honest ballot in after its stripped and garbled copies, and once with two proofs', async () => {
      const voter = ballotOf(1, AT_LIMIT)
      const honest = voter.honest()
      const sent: Transaction[] = [
        cast(voter.ballot),
        { ...honest, limitProof: honest.limitProof.toReversed() },
      ]
      for (const copy of sent) assert.equal(await offer(on, copy), 'ballot-invalid')

      for (const valid of [honest, voter.honest()]) assert.equal(await offer(on, valid), 'accepted')
      assert.equal((await proposeOn(on, 10)).taken.length, 1)
      assert.equal(await offer(on, honest), 'known')
      assert.deepEqual((await proposeOn(on, 10)).candidates, [])
    })

    describe('in the export', () => {
      let files: { archive: Uint8Array; proofs: Uint8Array; companion: Uint8Array }
      const auditLimits = (changes: {
        proofs?: Uint8Array | undefined
        companion?: Uint8Array | undefined
      }) => {
        const { archive, proofs, companion } = { ...files, ...changes }
        const { ok, checks } = auditArchive(archive, undefined, undefined, proofs, companion)
        const found = checks.filter(({ id }) => id === 'A21')
        assert.equal(
          ok,
          found.every((check) => check.ok),
        )
        return found.map((check) => (check.ok ? 'passed' : check.detail)).join()
      }

      before(async () => {
        await on.extend([2, 3].map((voter) => ballotOf(voter, AT_LIMIT).honest()))
        await on.extend([ballotOf(2, [1, 0, 0, 0, 0, 0]).honest()])
        const { archive, record, limitProofs } = await (await aClientOf(on)).export(uuid)
        files = { archive, proofs: proofsFileOf(record, limitProofs)!, companion: companionFileOf(record)! }
      })

      it('passes the audit only with the proofs and the companion', () => {
        assert.equal(auditLimits({}), 'passed')
        assert.match(auditLimits({ proofs: undefined }), /^not checked/)
        assert.match(auditLimits({ proofs: splitProofsFile(files.proofs).json }), /^not checked/)
        assert.match(auditLimits({ companion: undefined }), /^not checked/)
        assert.equal(auditLimits({ proofs: undefined, companion: undefined }), '')
      })

      it('fails the audit if a proof is missing, false or that of another ballot', () => {
        const lines = fromUtf8(files.proofs)!.split(/(?<=\n)/)
        const [last, other] = [lines.at(-1)!, lines.at(-2)!]
        const withLast = (line: string) => ({ proofs: utf8(lines.with(-1, line).join('')) })
        assert.match(auditLimits(withLast('')), /has no limit proof/)
        assert.match(auditLimits(withLast(other)), /has no limit proof/)
        assert.match(auditLimits(withLast(last.slice(0, 44) + other.slice(44))), /does not verify/)
      })

      it('comes from another peer if the first one sends a false proof', async () => {
        let lies = 0
        const createTextReader: NodeChain['ballots']['createTextReader'] = (onProof) => {
          const isLying = lies++ === 0
          return on.ballots.createTextReader((proof) => onProof?.(isLying ? proof.toReversed() : proof))
        }
        const client = await aClientOf({ ...on, ballots: { ...on.ballots, createTextReader } })
        const { limitProofs } = await client.export(uuid)
        assert.deepEqual([lies, limitProofs], [2, splitProofsFile(files.proofs).lines])
      })
    })
  })
