/** A trustee whose key the validators remove during a key ceremony. */
import { strict as assert } from 'node:assert'
import { TRUSTEE_RETRY_MS } from '../../../../node/safety/limits.ts'
import { aMotionFor, anApproval } from '../../../support/ledger/governance-builders.ts'
import { aGenesis } from '../../../support/ledger/ledger-builders.ts'
import { aNodeChain, chainViewOf, type NodeChain } from '../../../support/node/node-chain.ts'
import { heldBy, trusteeNamed } from '../../../support/trustees/material.ts'
import { aDraftOn, startTrusteeOn } from '../../../support/trustees/on-chain.ts'

const NAMES = ['A', 'B', 'C']

/** Drafts an election of three trustees. If `isRemoved`, the validators then remove the first. */
async function aCeremony(isRemoved: boolean): Promise<NodeChain> {
  const on = await aNodeChain({ genesis: aGenesis({ trustees: NAMES.map(trusteeNamed), noticeBlocks: 2 }) })
  await aDraftOn(on, heldBy(2, NAMES))
  if (!isRemoved) return on
  const changes = [{ office: 'trustee', leaving: trusteeNamed('A').publicKey }] as const
  const from = on.chain.height() + 6
  const motion = aMotionFor(chainViewOf(on), 'validator 1', { kind: 'offices', changes, from })
  await on.extend([motion, anApproval(on, 'validator 2', motion)])
  while (on.chain.height() < from) await on.extend([])
  return on
}

/** Counts the submissions of trustee A in three retries, if each of them is refused as a removed key's. */
async function submissions(on: NodeChain): Promise<number> {
  let count = 0
  const submit = async () => {
    count++
    return { code: 'unknown-trustee', detail: '' } as const
  }
  const trustee = startTrusteeOn(on, 'A', { adversary: ({ board }) => ({ ...board, submit }) })
  await on.clock.advance(3 * TRUSTEE_RETRY_MS)
  await trustee.stop()
  return count
}

describe('a trustee that is told that its key is removed', () => {
  it('stops sending its part of a ceremony', async () => {
    assert.equal(await submissions(await aCeremony(true)), 1)
  })

  it('goes on if the chain does not say so', async () => {
    assert.ok((await submissions(await aCeremony(false))) > 2)
  })
})
