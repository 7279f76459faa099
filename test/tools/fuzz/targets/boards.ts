/** Boards as archives: the container, the board in it, what an auditor and a client make of it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { OfficeError, orFail } from '../../../../apps/office/base/error.ts'
import { createBoardCheck } from '../../../../client/archive/board-check.ts'
import { readDossier } from '../../../../client/archive/files.ts'
import { ok, refuse } from '../../../../core/base/result.ts'
import { writeArchive } from '../../../../core/election/archive/archive.ts'
import { compareArchives } from '../../../../core/election/archive/compare.ts'
import { payloadHash } from '../../../../core/election/archive/events.ts'
import {
  archiveDirectory,
  archiveParts,
  readArchive,
} from '../../../../core/election/archive/read-archive.ts'
import { sourceOf } from '../../../../core/election/archive/read-tar.ts'
import { encodeTar } from '../../../../core/election/archive/tar.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { pack, rehashed, unpack } from '../../../support/election/archive-files.ts'
import { decodeTar } from '../../../support/election/whole-tar.ts'
import { ROOT } from '../../../support/source/source-files.ts'
import { recordings } from '../recordings.ts'
import { declaredLater, ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

/** An archive of the official tool. */
export const archiveOf = (name: string): Uint8Array =>
  new Uint8Array(readFileSync(join(ROOT, 'test/vectors/belenios', name)))

/** Archives, as files and as boards. */
export function archives(): readonly FuzzTarget[] {
  const { whole, weighted } = recordings()
  const made = [whole.archive, weighted.archive]
  const small = writeArchive(1_800_000_000, whole.entries.slice(0, 2))
  const samples = [...made, small, archiveOf('small-weights-blank.bel')]
  return [
    ofBytes(
      { name: 'tar', covers: 'core/election/archive/read-tar.ts tarFiles', samples },
      decodeTar,
      ({ files, time }) => encodeTar(files, time),
    ),
    tarUnderChecksums(made),
    ofBytes(
      { name: 'archive', covers: 'core/election/archive/read-archive.ts readArchive', samples },
      readArchive,
      ({ timestamp, entries }) => writeArchive(timestamp, entries),
    ),
    ofBytes(
      { name: 'archive, unread', covers: 'core/election/archive/read-archive.ts archiveDirectory', samples },
      archiveDirectory,
    ),
    {
      name: 'dossier',
      covers: ['client/archive/files.ts readDossier'],
      form: 'ssz',
      samples: [zipSync({ 'README.txt': small.subarray(0, 9), '1/election.bel': small }, { mtime: 1e12 })],
      take: (input) =>
        declaredLater(OfficeError, async () => {
          orFail(await readDossier(sourceOf(input)))
          return undefined
        }),
    },
    audit(),
    exported(),
    ofBytes(
      {
        name: 'comparison of archives',
        covers: 'core/election/archive/compare.ts compareArchives',
        samples: [whole.archive],
      },
      (bytes) => {
        const compared = compareArchives(bytes, whole.archive)
        return compared.ok ? ok(compared.value) : compared
      },
    ),
  ]
}

/** Headers of a tar whose checksums are always right: mutations get past them. */
function tarUnderChecksums(samples: readonly Uint8Array[]): FuzzTarget {
  return ofBytes(
    {
      name: 'tar under its checksums',
      covers: 'core/election/archive/read-tar.ts tarFiles',
      form: 'bytes',
      samples,
    },
    (bytes) => decodeTar(withChecksums(bytes)),
  )
}

/** A copy in which each header that its sizes lead to sums up its other bytes. */
function withChecksums(tar: Uint8Array): Uint8Array {
  const bytes = Buffer.from(tar)
  for (let at = 0; at + 512 <= bytes.length;) {
    const header = bytes.subarray(at, at + 512).fill(' ', 148, 156)
    const sum = header.reduce((total, byte) => total + byte, 0)
    header.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148, 'latin1')
    const size = Number.parseInt(header.toString('latin1', 124, 135), 8)
    at += 512 * (1 + Math.ceil((size || 0) / 512))
  }
  return new Uint8Array(bytes)
}

/**
 * A board of which one file is another text, all hashes made right: nothing else gets past the names of the
 * files.
 */
function boardWith(text: string): Uint8Array | undefined {
  const files = unpack(recordings().whole.archive)
  const [, index = '', file = ''] = /^\[(\d{1,4}),(.*)\]$/s.exec(text) ?? []
  return files[Number(index)] === undefined || file === ''
    ? undefined
    : pack(rehashed(files, Number(index), file))
}

const boardSamples = (): readonly string[] =>
  unpack(recordings().whole.archive).map(({ text }, index) => `[${index},${text}]`)

function audit(): FuzzTarget {
  const named = {
    name: 'audit of a board',
    covers: 'core/election/audit/audit.ts auditArchive',
    samples: boardSamples(),
  }
  const why =
    'an audit checks all proofs of an election; archive and every file of it are targets of their own'
  const target = ofText(named, (text) => {
    const archive = boardWith(text)
    if (archive === undefined) return refuse('malformed', 'no file of the board')
    const report = auditArchive(archive)
    const failing = report.checks.find((check) => !check.ok)
    return failing === undefined ? ok(report) : refuse('fails', failing.name)
  })
  return { ...target, share: { of: 0.01, why } }
}

/** What a client makes of a board that a peer sends, given the head that a quorum certified. */
function exported(): FuzzTarget {
  const events = recordings().whole.entries.filter(({ kind }) => kind === 'event')
  const head = { height: events.length - 1, hash: payloadHash(events.at(-1)!.json) }
  return ofText(
    {
      name: 'board of a peer',
      covers: 'client/archive/board-check.ts createBoardCheck',
      samples: boardSamples(),
    },
    (text) => {
      const archive = boardWith(text)
      if (archive === undefined) return refuse('malformed', 'no file of the board')
      const check = createBoardCheck(head)
      for (const part of archiveParts(sourceOf(archive))) {
        const taken = part.ok ? check.take(part.value) : part
        if (!taken.ok) return taken
      }
      return check.end()
    },
  )
}
