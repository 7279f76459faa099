/** Carries the desk's network in a hand-over file, so that the file can restore an empty desk. */

import * as z from 'zod'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../../../client/light/checkpoint-file.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { present } from '../../../../core/base/present.ts'
import { unicodeJson } from '../../../../core/base/unicode.ts'
import { networkIdOf, parseGenesis } from '../../../../core/ledger/genesis.ts'
import type { HandoverFiles } from '../../../office/acts/handover.ts'
import { orFail } from '../../../office/base/error.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../../../office/base/limits.ts'
import { STRINGS } from '../../store/json-file.ts'
import { type Desk, presentSettings } from '../desk.ts'

const ADDRESSES = z.object({
  peers: STRINGS,
  page: STRINGS,
  followed: STRINGS.optional(),
  contact: z.string(),
})

export interface CarriedNetwork {
  readonly genesis: Uint8Array
  readonly trust: TrustRoot
  readonly settings: z.infer<typeof ADDRESSES>
}

export async function networkParts(desk: Desk): Promise<HandoverFiles> {
  const { networkId, checkpoint } = desk.network!.trust
  return {
    'genesis.json': await readInput(desk.folder.genesisPath, GENESIS_BYTES_MAX),
    'desk.json': utf8(JSON.stringify(ADDRESSES.parse(await presentSettings(desk)))),
    ...(checkpoint && { 'checkpoint.json': encodeCheckpointFile(networkId, checkpoint) }),
  }
}

/** Returns the parts whose names begin with `prefix`, under the rest of their names. */
export function partsBelow(parts: HandoverFiles, prefix: string): readonly (readonly [string, Uint8Array])[] {
  return Object.entries(parts).flatMap(([name, bytes]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), bytes] as const] : [],
  )
}

/** Returns the network that the file's sender names; undefined if an older desk has made the file. */
export function networkIn(parts: HandoverFiles): CarriedNetwork | undefined {
  const { 'genesis.json': genesis, 'checkpoint.json': changes, 'desk.json': addresses } = parts
  const settings = addresses && ADDRESSES.safeParse(unicodeJson(addresses)).data
  if (!genesis || !settings) return undefined
  const founding = { genesis: orFail(parseGenesis(genesis)), networkId: networkIdOf(genesis) }
  const checkpoint = changes && orFail(parseAndVerifyCheckpoint(changes, founding))
  return { genesis, settings, trust: { ...founding, ...present({ checkpoint }) } }
}
