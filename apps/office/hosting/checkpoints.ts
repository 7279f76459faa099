/**
 * Compares the checkpoints of several sites. Only block ids count, because signatures differ between nodes.
 */
import { classifyCheckpointRelation } from '../../../client/light/checkpoint.ts'
import { parseAndVerifyCheckpoint } from '../../../client/light/checkpoint-file.ts'
import { presentIds } from '../../../client/light/present-id.ts'
import { CHECKPOINT_FILE, type SiteSettings } from '../../../client/site.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import type { ReleaseDifference } from './differences.ts'

/** A block after which the validators changed. */
export interface ShownChange {
  readonly height: number
  /** The present id from this block on. */
  readonly id: string
}

interface Server {
  readonly address: string
  readonly site?: SiteSettings
  readonly changes?: readonly ShownChange[]
  readonly differences: readonly ReleaseDifference[]
}

/** Verifies a site's checkpoint as its pages do. Returns no changes if the pages would refuse it. */
export function verifyChanges(
  genesisFile: Uint8Array,
  file: Uint8Array | undefined,
): Pick<Server, 'changes' | 'differences'> {
  if (file === undefined) return { changes: [], differences: [] }

  const genesis = parseGenesis(genesisFile)
  const networkId = networkIdOf(genesisFile)
  const checkpoint = genesis.ok
    ? parseAndVerifyCheckpoint(file, { genesis: genesis.value, networkId })
    : genesis
  if (!checkpoint.ok)
    return { differences: [fault(`the pages refuse their checkpoint: ${checkpoint.error.detail}`)] }

  const ids = presentIds(networkId, checkpoint.value)
  const changes = checkpoint.value.changes.map(({ header }, at) => ({ height: header.height, id: ids[at]! }))
  return { changes, differences: [] }
}

/** Adds a difference to each server whose checkpoint contradicts another server's, or is older. */
export function compareCheckpoints<T extends Server>(servers: readonly T[]): readonly T[] {
  return servers.map((server) => {
    const { site, changes } = server
    const findServer = (relation: string): string | undefined =>
      servers.find(
        (other) =>
          changes &&
          other.changes &&
          other.site?.network === site?.network &&
          classifyCheckpointRelation({ changes }, { changes: other.changes }) === relation,
      )?.address

    const rival = findServer('conflicting')
    const newer = findServer('older')
    const text = rival
      ? `its checkpoint contradicts that of ${rival}, so one is false; ask the institutions for the present id`
      : newer &&
        `its checkpoint is outdated, as ${newer} shows; export the pages again, or let the node catch up`
    return text ? { ...server, differences: [...server.differences, fault(text)] } : server
  })
}

function fault(text: string): ReleaseDifference {
  return { what: 'settings', files: [CHECKPOINT_FILE], text }
}
