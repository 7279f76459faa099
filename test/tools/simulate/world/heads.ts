/** Where a node stands at the end: its head, and what its state says of the election. */
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { proveCounting } from '../../../../core/ledger/proofs/proofs.ts'
import { electionRecord, governance } from '../../../../core/ledger/state/state.ts'
import type { Happening } from '../types.ts'
import type { SimulatedMachine } from './machine.ts'

export type EndedHead = (Happening & { readonly type: 'ended' })['heads'][number]

const NONE = new Uint8Array(32)

/** Undefined where the node does not run. */
export async function headOf(
  { seat, node }: SimulatedMachine,
  uuid: string,
  credentials: readonly Uint8Array[],
): Promise<EndedHead | undefined> {
  if (node === undefined) return undefined
  const state = (await node.chain.loadStateWithElection(uuid)).state()
  const record = electionRecord(state, uuid)
  const counting = credentials.flatMap((credential) => {
    const id = proveCounting(state, uuid, credential)?.ballotId
    return id === undefined || equalBytes(id, NONE) ? [] : [[toHex(credential), toHex(id)] as const]
  })
  return {
    seat: seat.name,
    height: state.head.height,
    phase: record?.phase ?? 'unknown',
    ...(record?.result === undefined ? {} : { result: record.result[0]!.map(Number) }),
    counting: new Map(counting),
  }
}

/** How many changes of the validators were decided, and how many of them are in force. */
export interface DecidedChanges {
  readonly decided: number
  readonly inForce: number
}

/** As the highest of these nodes has it; `before`: so many decisions are older than the run. */
export function decidedBy(machines: readonly SimulatedMachine[], before: number): DecidedChanges {
  const states = machines.flatMap(({ node }) => node?.chain.state() ?? [])
  const highest = states.sort((a, b) => b.head.height - a.head.height)[0]
  if (highest === undefined) return { decided: 0, inForce: 0 }
  const { height } = highest.head
  const list = highest.inside.amendments
  return {
    decided: governance(highest).decisions - before,
    inForce: list.filter(({ measure, isAccepted }) => isAccepted && measure.from <= height + 1).length,
  }
}

/** Whether every one of them has the result of the election. */
export function areTallied(machines: readonly SimulatedMachine[], uuid: string): boolean {
  return machines.every(
    ({ node }) => node !== undefined && electionRecord(node.chain.state(), uuid)?.phase === 'tallied',
  )
}
