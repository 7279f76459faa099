/** Decoders of the light client: its messages, and the store that it opens. */

import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../../../client/light/checkpoint-file.ts'
import { encodeForkFile, verifyForkFile } from '../../../../client/light/fork-file.ts'
import { toSentLightBlock } from '../../../../client/light/light-block.ts'
import { openLightStore } from '../../../../client/light/trusted-store.ts'
import { decodeLightTrace } from '../../../../client/light/verify-skipping.ts'
import { decodeHeaderOf, encodeHeader } from '../../../../core/ledger/blocks/block.ts'
import {
  decodeLightBlock,
  decodeLightRequest,
  encodeLightBlock,
  encodeLightRequest,
} from '../../../../network/messages/blocks.ts'
import { forkOf } from '../../../support/light/adversaries/two-faced.ts'
import { aLightChain, validatorNames } from '../../../support/light/chain.ts'
import { packedEntries, unpackedEntries } from '../recordings.ts'
import { ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'
import { databaseOf, entriesOf } from './storage.ts'

/** All of them; async, since a store is one of the samples. */
export async function lightDecoders(): Promise<readonly FuzzTarget[]> {
  const sets = [
    { from: 1, names: validatorNames(4) },
    { from: 5, names: validatorNames(4, 3) },
  ]
  const chain = aLightChain({ length: 9, sets })
  const blocks = [4, 9].map((height) => encodeLightBlock(toSentLightBlock(chain.light(height))))
  const sample = await databaseOf([])
  const store = await openLightStore(chain.trust, sample)
  if (!store.ok) throw new Error('an empty database is an empty store')
  await store.value.add([chain.light(4), chain.light(9)])
  return [
    ofBytes(
      {
        name: 'light request',
        covers: 'network/messages/blocks.ts decodeLightRequest',
        samples: [
          { from: 0, to: 0 },
          { from: 7, to: 9 },
        ].map(encodeLightRequest),
      },
      decodeLightRequest,
      encodeLightRequest,
    ),
    ofBytes(
      { name: 'light block', covers: 'network/messages/blocks.ts decodeLightBlock', samples: blocks },
      decodeLightBlock,
      encodeLightBlock,
    ),
    ofBytes({ name: 'answer to a light client', covers: [], samples: blocks }, (bytes) =>
      decodeLightTrace([bytes], { from: 0, to: 0 }),
    ),
    ofBytes(
      {
        name: 'header of a block',
        covers: 'core/ledger/blocks/block.ts decodeHeaderOf',
        form: 'bytes',
        samples: [encodeHeader(chain.header(1))],
      },
      (block) => decodeHeaderOf(block),
    ),
    ofText(
      {
        name: 'file of a fork',
        covers: 'client/light/fork-file.ts verifyForkFile',
        samples: [encodeForkFile({ first: chain.light(9), second: forkOf(chain, 7).light(9) })],
      },
      (text) => verifyForkFile(text, chain.trust, store.value),
    ),
    ofBytes(
      {
        name: 'checkpoint',
        covers: 'client/light/checkpoint-file.ts parseAndVerifyCheckpoint',
        samples: [
          encodeCheckpointFile(chain.networkId, { changes: [chain.light(4)], addresses: [['/memory/a']] }),
        ],
      },
      (bytes) => parseAndVerifyCheckpoint(bytes, chain.trust),
    ),
    {
      name: 'store of a light client',
      covers: ['client/light/trusted-store.ts openLightStore'],
      form: 'bytes',
      samples: [packedEntries(await entriesOf(sample))],
      take: async (input) => {
        const opened = await openLightStore(chain.trust, await databaseOf(unpackedEntries(input)))
        return opened.ok ? { isTaken: true } : { isTaken: false, why: opened.error.detail }
      },
    },
  ]
}
