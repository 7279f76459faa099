/**
 * What a start and a repair read off a disk whose checksums are right: a WAL's records, a whole chain.
 */
import { crc32 } from 'node:zlib'
import { concat } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeCertifiedBlock } from '../../../../network/messages/blocks.ts'
import { openMigratedStore } from '../../../../node/chain/migration.ts'
import { encodeWalRecord } from '../../../../node/chain/validators/wal-record.ts'
import { checkStoredChain } from '../../../../node/offline/check-chain.ts'
import { deriveLastSigned } from '../../../../node/offline/last-signed.ts'
import { NodeError } from '../../../../node/system/error.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { StorageError } from '../../../../storage/errors.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import {
  decodeWal,
  encodeWalFrame,
  encodeWalHeader,
  FRAME_HEADER_BYTES,
} from '../../../../storage/wal-format.ts'
import { aGenesis, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { aLongChain } from '../../../support/ledger/made-chain.ts'
import { openDoubleSignGuards } from '../../../support/storage/guards.ts'
import { packedEntries, unpackedEntries } from '../recordings.ts'
import { declaredLater, ofBytes } from '../target.ts'
import type { FuzzTarget } from '../types.ts'
import { databaseOf, entriesOf, RECORD, walInputs, withChecksum } from './storage.ts'

/** A WAL and a database, as they are opened and repaired. */
export async function repaired(): Promise<readonly FuzzTarget[]> {
  return [frameOfJournal(), openedJournal(), impliedByJournal(), await chainUnderRepair()]
}

const HEIGHT = 7
const records = (): readonly Uint8Array[] => walInputs().map((input) => encodeWalRecord({ input }))

/** Records as one input: each is the value of an entry without a key. */
const packed = (all: readonly Uint8Array[]): Uint8Array =>
  packedEntries(all.map((record) => [new Uint8Array(0), record] as const))

/** The WAL of these records, all its checksums right; of none where there is none. */
function journalOf(input: Uint8Array): Uint8Array {
  const frames = [...unpackedEntries(input)].map(([, record]) => encodeWalFrame([record]))
  return concat(encodeWalHeader(HEIGHT), ...frames)
}

/** What is in a frame, under checksums that are always right: mutations get past them. */
function frameOfJournal(): FuzzTarget {
  const bodyOf = (all: readonly Uint8Array[]): Uint8Array => encodeWalFrame(all).subarray(FRAME_HEADER_BYTES)
  return ofBytes(
    {
      name: 'frame of a journal under its checksums',
      covers: 'storage/wal-format.ts decodeWal',
      samples: [bodyOf(records()), bodyOf(records().slice(0, 1))],
    },
    (body) => {
      const frame = new Uint8Array(FRAME_HEADER_BYTES + body.length)
      const view = new DataView(frame.buffer)
      view.setUint32(0, body.length, true)
      view.setUint32(4, crc32(frame.subarray(0, 4)), true)
      view.setUint32(8, crc32(body), true)
      frame.set(body, FRAME_HEADER_BYTES)
      const content = decodeWal(concat(encodeWalHeader(HEIGHT), frame))
      return content.ok && content.records.length > 0 ? content.records : undefined
    },
    bodyOf,
  )
}

/** Both guards, of which the WAL is the input. */
function openedJournal(): FuzzTarget {
  const last = withChecksum(JSON.stringify(RECORD))
  return {
    name: 'journal beside a last-signed record',
    covers: [
      'storage/wal.ts openWal',
      'storage/wal.ts readWal',
      'storage/double-sign-guards.ts prepareDoubleSignGuards',
    ],
    form: 'ssz',
    samples: [encodeWalHeader(HEIGHT), journalOf(packed(records()))],
    take: (input) =>
      declaredLater(StorageError, async () => {
        const files = createMemoryFiles()
        await files.replace('journal', input)
        await files.replace('last-signed', last)
        const paths = { journal: 'journal', lastSigned: 'last-signed' }
        const { wal, lastSigned } = await openDoubleSignGuards(paths, HEIGHT - 1, files)
        await wal.append(new Uint8Array(8))
        await wal.sync()
        await lastSigned.close()
        await wal.close()
        return undefined
      }),
  }
}

/** What a repair reads off a WAL whose checksums are right: the core steps through whatever is in it. */
function impliedByJournal(): FuzzTarget {
  const genesis = aGenesis({ validators: 4 })
  const signatory = {
    networkId: new Uint8Array(32).fill(4),
    publicKeys: [keyOf('validator 2')],
    genesisAt: () => genesis,
    isCertain: true,
  }
  return {
    name: 'journal that a repair steps through',
    covers: [
      'node/offline/last-signed.ts deriveLastSigned',
      'node/chain/validators/wal-record.ts decodeWalRecord',
    ],
    form: 'ssz',
    samples: [packed([]), packed(records()), packed(records().slice(1))],
    take: (input) => {
      const all = [...unpackedEntries(input)].map(([, record]) => record)
      return deriveLastSigned({ height: HEIGHT, records: all }, signatory) === undefined
        ? { isTaken: false, why: 'a record that no runner writes' }
        : { isTaken: true }
    },
  }
}

/** A database whose entries are the input, checked as a repair checks it. */
async function chainUnderRepair(): Promise<FuzzTarget> {
  const made = aLongChain(aGenesis({ validators: 4 }), 2)
  const { genesis, networkId, blocks, image } = made.chain
  const sample = await databaseOf([])
  const store = await openChainStore(sample, networkId)
  for (const [index, payload] of made.payloads.entries()) {
    const isLast = index === blocks.length - 1
    const changes = isLast ? [...image.values()].map(([key, value]) => ({ key, value })) : []
    const { block, certificate } = unwrap(decodeCertifiedBlock(payload))
    await store.append({ height: index + 1, block, certificate, transactionIds: [], subjects: [], changes })
  }
  const samples = [packedEntries(await entriesOf(sample))]
  return {
    name: 'chain under repair',
    covers: ['node/offline/check-chain.ts checkStoredChain'],
    form: 'bytes',
    samples,
    take: (input) =>
      declaredLater(NodeError, async () => {
        try {
          const stored = await openMigratedStore(await databaseOf(unpackedEntries(input)), networkId)
          const [fault] = (await checkStoredChain(stored, { genesis, networkId })).faults
          if (fault !== undefined) throw new NodeError('storage-damaged', fault)
        } catch (error) {
          if (error instanceof StorageError) throw new NodeError('storage-damaged', error.message, error)
          throw error
        }
        return undefined
      }),
  }
}
