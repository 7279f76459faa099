/** Gives a trustee without a validator the connections and checkpoints of the commands. */
import type { Client } from '../../../client/connection/client.ts'
import { classifyCheckpointRelation, NO_CHANGES } from '../../../client/light/checkpoint.ts'
import type { TrustRoot } from '../../../client/types.ts'
import {
  runStandaloneTrustee,
  type StandaloneOptions,
  type TrusteeProcess,
} from '../../../node/trustee/standalone/standalone.ts'
import { fetchWeightFacts } from '../acts/consequences/public-figures.ts'
import { giveCheckpoint, hasOtherValidators, newerCheckpoint } from '../founding/checkpoint.ts'
import { connectToValidators } from '../network/connection.ts'

export function startTrustee(options: StandaloneOptions): Promise<TrusteeProcess> {
  return runStandaloneTrustee(options, {
    connect: connectToValidators,
    loadWeightFacts: fetchWeightFacts,
    createFollower,
  })
}

function createFollower(client: Client, trust: TrustRoot, directory: string): () => Promise<void> {
  let saved = trust
  return async () => {
    const followed = await client.light.sync()
    if (!followed.ok || !hasOtherValidators(saved, followed.value.head.validators)) return
    const checkpoint = await newerCheckpoint({ client })
    if (
      checkpoint === undefined ||
      classifyCheckpointRelation(checkpoint, saved.checkpoint ?? NO_CHANGES) !== 'newer'
    )
      return
    await giveCheckpoint(directory, { ...trust, checkpoint })
    saved = { ...trust, checkpoint }
  }
}
