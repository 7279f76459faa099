/**
 * Runs a key ceremony on four daemons, each with its own trustee, and with more trustees in this process,
 * which read the certified state from the daemons and submit their transactions to them. All of them share
 * this machine's cores.
 */

import { sendAndWait } from '../../apps/office/network/transactions.ts'
import { createClientBoard } from '../../apps/office/plans/trustee/client-board.ts'
import { quorum } from '../../consensus/index.ts'
import { toHex } from '../../core/base/index.ts'
import type { Transaction } from '../../core/ledger/index.ts'
import { memoryDecryptions } from '../../node/home/trustee-decryptions.ts'
import { SILENT, systemClock, systemRandom, trusteePublicKey } from '../../node/index.ts'
import type { TrusteeBoard } from '../../node/trustee/board.ts'
import { Trustee } from '../../node/trustee/trustee.ts'
import { keyOf } from '../support/basics/parties.ts'
import { aDraft, signed } from '../support/ledger/ledger-builders.ts'
import { withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'

export const VALIDATORS = 4
const LOOK_MS = 300
const HOUR_MS = 3_600_000
const TIMEOUT_MS = 600_000

/** Returns the milliseconds from the finality of the draft to the end of the ceremony of `size` trustees. */
export async function ceremonyOnDaemons(size: number): Promise<number> {
  return withNetwork({ validators: VALIDATORS }, (network) =>
    withDaemons(network, async (connection) => {
      const { genesis, networkId } = network.trust
      const seeds = Array.from({ length: size - VALIDATORS }, () => systemRandom(32))
      const notaries = seeds.map((seed, i) => ({ name: `notary ${i}`, publicKey: trusteePublicKey(seed) }))
      const draft = aDraft({
        registrars: [keyOf('registrar 1')],
        registrarThreshold: 1,
        mandatoryTrustees: [],
        trustees: [...genesis.trustees, ...notaries],
        trusteeThreshold: quorum(size),
        opensAt: Date.now() + HOUR_MS,
        closesAt: Date.now() + 2 * HOUR_MS,
      })
      const body = { kind: 'draft', draft, administrator: keyOf('administrator 1') } as const
      const drafted = signed(networkId, body, 'administrator 1')
      await sendAndWait(connection, draft.uuid, [drafted], () => true, TIMEOUT_MS / 1000)
      const began = performance.now()
      let failure: unknown
      const onFailure = (error: unknown): void => {
        failure ??= error
      }
      const common = { clock: systemClock, random: systemRandom, decryptions: memoryDecryptions() }
      const board = sharedBoard(
        createClientBoard(notaries[0]!.publicKey, {
          client: connection.client,
          clock: systemClock,
          checkTally: () => Promise.reject(new Error('no election is counted here')),
          onPeers: () => {},
        }),
      )
      const trustees = seeds.map(
        (seed) => new Trustee({ networkId, seed }, { ...common, board, logger: SILENT, onFailure }),
      )
      for (const trustee of trustees) trustee.start()
      const looks = setInterval(() => {
        for (const trustee of trustees) trustee.look()
      }, LOOK_MS)
      try {
        const isDone = (_: unknown, { step }: { readonly step: string }): boolean =>
          step === 'done' || failure !== undefined
        const { ceremony } = await connection.client.waitFor(draft.uuid, isDone, TIMEOUT_MS)
        if (failure !== undefined) throw failure
        if (ceremony.members.length !== size)
          throw new Error('a trustee was left out: the machine is too busy')
        return performance.now() - began
      } finally {
        clearInterval(looks)
        for (const trustee of trustees) await trustee.stop()
      }
    }),
  )
}

/**
 * Reads everything once for all trustees of this process. In a real network, each trustee reads it for
 * itself.
 */
function sharedBoard(board: TrusteeBoard): TrusteeBoard {
  let read = { at: Number.NEGATIVE_INFINITY, elections: board.elections() }
  const transactions = new Map<string, Promise<Transaction | undefined>>()
  let last: Promise<unknown> = Promise.resolve()
  return {
    ...board,
    elections: () => {
      if (performance.now() - read.at >= LOOK_MS)
        read = { at: performance.now(), elections: board.elections() }
      return read.elections
    },
    transaction: (id) => {
      const known = transactions.get(toHex(id)) ?? board.transaction(id)
      transactions.set(toHex(id), known)
      return known
    },
    // Submit one transaction after the other, because a peer limits the simultaneous requests of a client.
    submit: (bytes) => {
      const turn = last.then(() => board.submit(bytes))
      last = turn
      return turn
    },
  }
}
