/** Decoders of what lies on a disk that may be damaged: WAL, last-signed record, database. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { decodeMessage } from '../../../../consensus/message.ts'
import type { Input } from '../../../../consensus/types.ts'
import { concat, fromUtf8, utf8 } from '../../../../core/base/bytes.ts'
import { decodeWalRecord, encodeWalRecord } from '../../../../node/chain/validators/wal-record.ts'
import { decodeUint32, decodeUint64, encodeUint32, encodeUint64 } from '../../../../storage/buckets.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { StorageError } from '../../../../storage/errors.ts'
import { openLevelDatabase } from '../../../../storage/level-database.ts'
import { isDamagedTable } from '../../../../storage/level-tables.ts'
import { MAX_KEY_BYTES, STORE_SIZES } from '../../../../storage/limits.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { decodeWal, encodeWalFrame, encodeWalHeader } from '../../../../storage/wal-format.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { authentic } from '../../../support/consensus/builders.ts'
import { openDoubleSignGuards } from '../../../support/storage/guards.ts'
import { aChainDatabase } from '../../../support/storage/memory-chain.ts'
import { hexBytes, packedEntries, unpackedEntries, vectors } from '../recordings.ts'
import { declaredLater, ofBytes } from '../target.ts'
import type { DecodeOutcome, FuzzTarget } from '../types.ts'

export function walDecoders(): readonly FuzzTarget[] {
  const records = walInputs().map((input) => encodeWalRecord({ input }))
  const withBlock = encodeWalRecord({ input: walInputs()[1]!, block: new Uint8Array(100).fill(1) })
  const file = concat(
    encodeWalHeader(7),
    encodeWalFrame(records.slice(0, 2)),
    encodeWalFrame([withBlock], 8),
    encodeWalFrame([new Uint8Array(0)]),
  )
  const files = [encodeWalHeader(0), file, file.slice(0, -3)]
  return [
    ofBytes(
      {
        name: 'journal record',
        covers: 'node/chain/validators/wal-record.ts decodeWalRecord',
        samples: [...records, withBlock],
      },
      decodeWalRecord,
      encodeWalRecord,
    ),
    ofBytes({ name: 'journal', covers: 'storage/wal-format.ts decodeWal', samples: files }, (bytes) => {
      const content = decodeWal(bytes)
      return content.ok ? content : undefined
    }),
    lastSigned(),
    lastSignedInside(),
  ]
}

/** A last-signed record of the height of the WALs here. */
export const RECORD: Readonly<Record<string, unknown>> = {
  version: 1,
  height: 7,
  round: 0,
  step: 3,
  hash: 'ab'.repeat(32),
}

const FOUR_COPIES = new URL('../../../fixtures/guards/last-signed', import.meta.url)

/** The file as it lies on the disk, whatever its checksum. */
function lastSigned(): FuzzTarget {
  return {
    name: 'last-signed record',
    covers: ['storage/last-signed.ts readLastSigned'],
    form: 'bytes',
    samples: [withChecksum(JSON.stringify(RECORD)), new Uint8Array(readFileSync(FOUR_COPIES))],
    take: openedBesideAJournal,
  }
}

/** What is inside it, under a checksum that is always right: mutations get past it. */
function lastSignedInside(): FuzzTarget {
  return {
    name: 'last-signed record under its checksum',
    covers: [
      'storage/last-signed.ts openLastSigned',
      'storage/double-sign-guards.ts prepareDoubleSignGuards',
    ],
    form: 'json',
    samples: [utf8(JSON.stringify(RECORD))],
    take: (input) => openedBesideAJournal(withChecksum(fromUtf8(input) ?? '')),
  }
}

/** The file of a record's JSON. */
export function withChecksum(content: string): Uint8Array {
  const checksum = crc32(content).toString(16).padStart(8, '0')
  return utf8(`${content.slice(0, -1)},"checksum":"${checksum}"}\n`)
}

function openedBesideAJournal(record: Uint8Array): Promise<DecodeOutcome> {
  return declaredLater(StorageError, async () => {
    const files = createMemoryFiles()
    await files.replace('journal', encodeWalHeader(14))
    await files.replace('last-signed', record)
    const { wal, lastSigned } = await openDoubleSignGuards(
      { journal: 'journal', lastSigned: 'last-signed' },
      6,
      files,
    )
    await lastSigned.close()
    await wal.close()
    // What is read is what would be written: the decoder compares them itself.
    return undefined
  })
}

/** An input of each kind. */
export function walInputs(): readonly Input[] {
  const { messages } = vectors<{ readonly messages: readonly { readonly encoded: string }[] }>(
    'consensus/messages.json',
  )
  const message = decodeMessage(hexBytes(messages[0]!.encoded))
  if (!message.ok) throw new Error('a pinned message is refused')
  const blockId = 'ab'.repeat(32)
  return [
    { type: 'work' },
    { type: 'message', message: authentic(message.value) },
    { type: 'blockBuilt', round: 2, blockId },
    { type: 'blockChecked', blockId, isValid: true },
    { type: 'timeout', round: 3 },
  ]
}

export async function databaseDecoders(): Promise<readonly FuzzTarget[]> {
  return [
    ofBytes(
      {
        name: 'number of 4 bytes',
        covers: 'storage/buckets.ts decodeUint32',
        form: 'bytes',
        samples: [encodeUint32(0), encodeUint32(77)],
      },
      decodeUint32,
      encodeUint32,
    ),
    ofBytes(
      {
        name: 'number of 8 bytes',
        covers: 'storage/buckets.ts decodeUint64',
        form: 'bytes',
        samples: [encodeUint64(0), encodeUint64(2 ** 40)],
      },
      decodeUint64,
      encodeUint64,
    ),
    await chainStore(),
    ofBytes(
      {
        name: 'table of LevelDB',
        covers: 'storage/level-tables.ts isDamagedTable',
        form: 'bytes',
        samples: [await aTable()],
      },
      (bytes) => (isDamagedTable(Buffer.from(bytes)) ? undefined : true),
    ),
  ]
}

function aTable(): Promise<Uint8Array> {
  return inTemporaryDirectory(async (directory) => {
    const database = await openLevelDatabase(directory)
    await database.write(
      [1, 2, 3].map((i) => ({ type: 'put', key: encodeUint32(i), value: new Uint8Array(99) })),
    )
    await database.compact()
    await database.close()
    return readFileSync(join(directory, readdirSync(directory).find((name) => name.endsWith('.ldb'))!))
  })
}

/** A database whose entries are the input: opened, and read through. */
async function chainStore(): Promise<FuzzTarget> {
  const networkId = new Uint8Array(32).fill(4)
  const id = new Uint8Array(32).fill(9)
  const sample = await databaseOf([])
  const store = await openChainStore(sample, networkId)
  const key = utf8('r0001')
  const [block, certificate] = [new Uint8Array(40).fill(1), new Uint8Array(30).fill(2)]
  await store.append({
    height: 1,
    block,
    certificate,
    transactionIds: [id],
    subjects: [id],
    changes: [{ key, value: block }],
  })
  return {
    name: 'chain store',
    covers: [
      'storage/chain-store.ts openChainStore',
      'storage/segments.ts decodeLocation',
      'storage/buckets.ts decodeUint32s',
    ],
    form: 'bytes',
    samples: [packedEntries(await entriesOf(sample))],
    take: (input) =>
      declaredLater(StorageError, async () => {
        const read = await openChainStore(await databaseOf(unpackedEntries(input)), networkId)
        await read.loadBlock(read.height())
        await read.findTransactionLocations(id)
        for await (const _ of read.stateEntries());
        await read.close()
        return undefined
      }),
  }
}

/** A database of these entries; those whose keys it does not take are left out. Small records stay among them. */
export async function databaseOf(
  entries: Iterable<readonly [Uint8Array, Uint8Array]>,
): Promise<ChainDatabase> {
  const database = aChainDatabase(STORE_SIZES)
  const batch = [...entries].filter(([key]) => key.length > 0 && key.length <= MAX_KEY_BYTES)
  await database.write(batch.map(([key, value]) => ({ type: 'put', key, value })))
  return database
}

/** Everything in a database. */
export async function entriesOf(
  database: ChainDatabase,
): Promise<readonly (readonly [Uint8Array, Uint8Array])[]> {
  const entries: (readonly [Uint8Array, Uint8Array])[] = []
  for await (const entry of database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255) }))
    entries.push(entry)
  return entries
}
