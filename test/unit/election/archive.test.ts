import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { archivePieces, writeArchive } from '../../../core/election/archive/archive.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { readArchive } from '../../../core/election/archive/read-archive.ts'
import { encodeTar } from '../../../core/election/archive/tar.ts'
import { MAX_COMPARISON_LINES } from '../../../core/election/limits.ts'
import { pack, packFile, rechained, unpack } from '../../support/election/archive-files.ts'
import { SIX_CIPHERTEXTS, someAnswers } from '../../support/election/builders.ts'
import { aCountedArchive } from '../../support/election/counted-election.ts'
import { aWholeElection } from '../../support/election/whole-election.ts'
import { decodeTar } from '../../support/election/whole-tar.ts'

const FIXTURES = [
  'as-the-server-writes',
  'large-weights',
  'no-question',
  'small-weights-blank',
  'threshold-and-mandatory',
]
const fixture = (name: string): Uint8Array => readFileSync(`test/vectors/belenios/${name}.bel`)
const HEADER = packFile('BELENIOS', '{"version":1,"timestamp":100}', 100)
const EMPTY_OBJECT = '44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a.data.json'

const refusal = (...parts: readonly Uint8Array[]): string | undefined => {
  const result = readArchive(Buffer.concat(parts))
  return result.ok ? undefined : result.error.detail
}

describe('archives', () => {
  for (const name of FIXTURES)
    it(`are written byte for byte as the official tool writes them: ${name}`, () => {
      const archive = unwrap(readArchive(fixture(name)))
      assert.deepEqual(Buffer.from(writeArchive(archive.timestamp, archive.entries)), fixture(name))
    })

  it('hold as many files as a large election has', () => {
    const files = Array.from({ length: 60_000 }, (_, i) => ({ name: `${i}`, content: utf8(`${i}`) }))
    const read = unwrap(decodeTar(encodeTar(files, 5)))
    assert.equal(read.files.length, files.length)
    assert.deepEqual(read.files.at(-1)?.content, files.at(-1)?.content)
  })

  it('come in pieces of a bounded size, also with a file that is much larger', async () => {
    const texts = ['{}', JSON.stringify('a shuffle'.repeat(10_000)), '[]']
    const entries = texts.map((json) => ({ kind: 'data' as const, json }))
    const hashed = async function* () {
      for (const entry of entries) yield { ...entry, hash: createHash('sha256').update(entry.json).digest() }
    }
    const pieces: Uint8Array[] = []
    for await (const piece of archivePieces(100, hashed(), 4096)) pieces.push(piece)
    assert.deepEqual(new Uint8Array(Buffer.concat(pieces)), writeArchive(100, entries))
    assert.ok(
      pieces.every((piece, i) => piece.length < 8192 && (piece.length >= 4096 || i === pieces.length - 1)),
    )
  })

  it('grow by appending', () => {
    const { archive, entries } = aWholeElection()
    for (let count = 0; count <= entries.length; count++) {
      const part = writeArchive(1_800_000_000, entries.slice(0, count))
      assert.deepEqual(part, archive.slice(0, part.length))
    }
  })

  it('are written with a small timestamp as a number and a large one as a string', () => {
    const text = (timestamp: number): string =>
      Buffer.from(writeArchive(timestamp, [])).toString('latin1', 512)
    assert.ok(text(2 ** 30 - 1).startsWith('{"version":1,"timestamp":1073741823}'))
    assert.ok(text(2 ** 30).startsWith('{"version":1,"timestamp":"1073741824"}'))
  })

  it('are refused where a name is not the hash of its content', () => {
    assert.equal(refusal(HEADER, packFile(EMPTY_OBJECT, '{}', 100)), undefined)
    assert.match(refusal(HEADER, packFile(EMPTY_OBJECT, '{ }', 100)) ?? '', /not the hash/)
  })

  it('are refused with a file that is neither data nor event', () => {
    for (const name of [
      'README',
      `${EMPTY_OBJECT}~`,
      `../${EMPTY_OBJECT}`,
      EMPTY_OBJECT.replace('data', 'DATA'),
    ])
      assert.match(refusal(HEADER, packFile(name, '{}', 100)) ?? '', /not the name/, name)
    assert.match(refusal(HEADER, HEADER) ?? '', /not the name/)
  })

  it('are refused with an event twice', () => {
    const file = packFile(EMPTY_OBJECT.replace('data', 'event'), '{}', 100)
    assert.match(refusal(HEADER, file, file) ?? '', /twice/)
  })

  it('are refused without the header, with another version or time', () => {
    assert.match(refusal(packFile(EMPTY_OBJECT, '{}', 100)) ?? '', /begins with/)
    assert.match(refusal(packFile('BELENIOS', '{"version":2,"timestamp":100}', 100)) ?? '', /version/)
    assert.match(refusal(packFile('BELENIOS', '{"version":1,"timestamp":"100"}', 100)) ?? '', /timestamp/)
    assert.match(refusal(packFile('BELENIOS', '{"version":1,"timestamp":100}', 101)) ?? '', /time 101/)
    assert.match(refusal(packFile('BELENIOS', '{"version":1,"timestamp":100} ', 100)) ?? '', /canonical/)
    assert.match(refusal() ?? '', /empty/)
  })

  it('are refused with content that is not UTF-8', () => {
    const half = Uint8Array.of(0xc3)
    const name = `${createHash('sha256').update(half).digest('hex')}.data.json`
    assert.match(refusal(HEADER, packFile(name, half, 100)) ?? '', /UTF-8/)
  })
})

describe('the tar of an archive', () => {
  const good = encodeTar([{ name: 'a', content: utf8('one') }], 7)

  it('is read back as it was written', () => {
    const read = unwrap(decodeTar(good))
    assert.equal(read.time, 7)
    assert.deepEqual(
      read.files.map(({ name, content }) => [name, Buffer.from(content).toString()]),
      [['a', 'one']],
    )
  })

  it('has one form: no byte of header or padding can be another one', () => {
    for (let at = 0; at < good.length; at++) {
      const changed = Uint8Array.from(good)
      changed[at]! ^= 1
      const isContent = at >= 512 && at < 515
      assert.equal(decodeTar(changed).ok, isContent, `byte ${at}`)
    }
  })

  it('is refused where it is cut off, and with zeros at its end', () => {
    for (const length of [1, 100, 511, 512, 514, 515, 1023])
      assert.equal(decodeTar(good.slice(0, length)).ok, false)
    assert.equal(decodeTar(Buffer.concat([good, new Uint8Array(1)])).ok, false)
    assert.equal(decodeTar(Buffer.concat([good, new Uint8Array(1024)])).ok, false)
  })

  it('is refused with the sizes of attackers', () => {
    const sized = (size: string): boolean => {
      const bytes = Buffer.from(packFile('a', 'one', 7))
      bytes.write(size, 124, 'latin1')
      bytes.write('        ', 148)
      const sum = bytes.subarray(0, 512).reduce((total, byte) => total + byte, 0)
      bytes.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148)
      return decodeTar(bytes).ok
    }
    assert.equal(sized('00000000003\0'), true)
    for (const size of [
      '77777777777\0',
      '00000001002\0',
      '0000000003\0\0',
      '00000000003 ',
      '         3\0\0',
      '-0000000003\0',
      '\x80\0\0\0\0\0\0\0\0\0\0\x03',
      '\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff',
      '0000000000x\0',
    ])
      assert.equal(sized(size), false, JSON.stringify(size))
  })

  it('is refused with other types than plain files, long names and the ustar form', () => {
    for (const type of ['1', '2', '5', 'L', 'x', 'g', '7', '\0']) {
      const bytes = Buffer.from(packFile('a', 'one', 7))
      const sum = Number.parseInt(bytes.toString('latin1', 148, 154), 8) - 0x30 + type.charCodeAt(0)
      bytes.write(type, 156, 'latin1')
      bytes.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148)
      assert.equal(decodeTar(bytes).ok, false, JSON.stringify(type))
    }
    assert.equal(decodeTar(packFile('a'.repeat(100), 'one', 7)).ok, false)
    assert.equal(decodeTar(packFile('a b', 'one', 7)).ok, false)
    assert.equal(decodeTar(packFile('', 'one', 7)).ok, false)
  })

  it('has one time for all files', () => {
    assert.equal(decodeTar(Buffer.concat([packFile('a', '', 7), packFile('b', '', 7)])).ok, true)
    assert.equal(decodeTar(Buffer.concat([packFile('a', '', 7), packFile('b', '', 8)])).ok, false)
  })

  it('is limited in files and in the bytes of a file', () => {
    const two = Buffer.concat([packFile('a', '123', 7), packFile('b', '1234', 7)])
    assert.equal(decodeTar(two, { files: 2, fileBytes: 4 }).ok, true)
    assert.equal(decodeTar(two, { files: 1, fileBytes: 4 }).ok, false)
    assert.equal(decodeTar(two, { files: 2, fileBytes: 3 }).ok, false)
  })
})

describe('T25 the comparison of two copies of an archive', () => {
  const whole = aWholeElection()
  const upTo = (count: number): Uint8Array => writeArchive(1_800_000_000, whole.entries.slice(0, count))

  it('finds nothing where the later one extends the earlier one', () => {
    for (const count of [0, 5, 7, 9, whole.entries.length])
      assert.deepEqual(unwrap(compareArchives(upTo(count), whole.archive)), [])
  })

  it('names every ballot that is missing, by its tracker', () => {
    const lines = unwrap(compareArchives(upTo(11), upTo(7)))
    const events = lines.filter((line) => line.includes('Ballot event'))
    assert.equal(events.length, 2)
    assert.match(events[0] ?? '', /height 2 with tracker [A-Za-z0-9+/]{43} is missing/)
    assert.equal(lines.length, 2, 'the event stands for its data file, too')
  })

  it('names each shuffle that is missing, and who published it', () => {
    const ranked = aCountedArchive()
    const { timestamp, entries } = unwrap(readArchive(ranked))
    const closed = entries.findIndex(({ json }) => json.startsWith('{"ciphertexts":'))
    const earlier = writeArchive(timestamp, entries.slice(0, closed))
    assert.deepEqual(unwrap(compareArchives(earlier, ranked)), [])
    assert.deepEqual(
      unwrap(compareArchives(ranked, earlier)).map((line) => line.replace(/ of \S{64}/, '')),
      [
        'the Shuffle event at height 11 by trustee 1 is missing',
        'the Shuffle event at height 12 by trustee 2 is missing',
        'the EndShuffles event at height 13 is missing',
        'the PartialDecryption event at height 14 by trustee 1 is missing',
        'the PartialDecryption event at height 15 by trustee 2 is missing',
        'the Result event at height 16 is missing',
      ],
    )
  })

  /** A board of these ballots, in this order, up to the closing. */
  const boardOf = (...voters: readonly number[]) => {
    const votes = voters.map((voter) => ({ voter, answers: someAnswers(SIX_CIPHERTEXTS) }))
    return aWholeElection({ seed: 'order', votes, until: 'open' })
  }
  const compared = (a: Uint8Array, b: Uint8Array): readonly string[] =>
    unwrap(compareArchives(a, b)).map((line) => line.replace(/ (?:with tracker|of) \S{43,64}/g, ''))

  it('names what was rewritten: the changed ballot, and all that follows from it', () => {
    const changed = aWholeElection({
      votes: [0, 2, 1].map((voter) => ({
        voter,
        answers: [
          [0, 1],
          [0, 1, 0, 0],
        ],
      })),
    })
    const lines = compared(whole.archive, changed.archive)
    assert.equal(lines[0], 'the Ballot event at height 1 was replaced by the Ballot event at height 1')
    assert.ok(lines.some((line) => line.startsWith('the Result event at height 8 was replaced')))
  })

  it('names the one ballot that vanished from the middle, and nothing else', () => {
    const [, , ballot] = unpack(boardOf(0, 1, 2).archive).filter(({ kind }) => kind === 'event')
    const files = unpack(boardOf(0, 1, 2).archive)
    const { payload } = JSON.parse(ballot!.text) as { payload: string }
    const without = pack(
      rechained(files.filter((file) => file !== files.find(({ text }) => text === ballot!.text))),
    )
    assert.deepEqual(compared(boardOf(0, 1, 2).archive, without), ['the Ballot event at height 2 is missing'])
    assert.ok(
      unwrap(compareArchives(boardOf(0, 1, 2).archive, without))[0]?.includes(
        Buffer.from(payload, 'hex').toString('base64').replace('=', ''),
      ),
    )
  })

  it('names what was put before ballots that were there, and not what came behind them', () => {
    assert.deepEqual(compared(boardOf(0, 1).archive, boardOf(0, 1, 2).archive), [])
    const [one, other] = [boardOf(0, 1), boardOf(0, 1, 2)].map(({ archive }) => unpack(archive))
    const late = one!.slice(-2)
    const inserted = pack(rechained([...one!.slice(0, -2), ...other!.slice(-2), ...late]))
    assert.deepEqual(compared(boardOf(0, 1).archive, inserted), [
      'the Ballot event at height 2 was inserted before older files',
    ])
  })

  it('names the least that was moved where the order is another one', () => {
    const files = unpack(boardOf(0, 1, 2).archive)
    const ballots = [files.slice(-6, -4), files.slice(-4, -2), files.slice(-2)]
    const reordered = pack(rechained([...files.slice(0, -6), ...ballots[1]!, ...ballots[2]!, ...ballots[0]!]))
    const lines = compared(boardOf(0, 1, 2).archive, reordered)
    assert.deepEqual(
      lines.filter((line) => line.includes('event')),
      ['the Ballot event at height 1 is no longer in its place, but at height 3'],
    )
  })

  it('finds events that are written otherwise, with the same board', () => {
    const { archive } = boardOf(0, 1)
    const files = unpack(archive)
    const at = files.length - 1
    const otherwise = pack([
      ...files.slice(0, at),
      { kind: 'event', text: files[at]!.text.replace('"height":2', '"height":7') },
    ])
    assert.deepEqual(compared(archive, otherwise), ['the Ballot event at height 2 has other content'])
  })

  it('reads a piece at a time, and no more of the later one than both have until they differ', () => {
    const read: number[] = []
    const piecewise = (bytes: Uint8Array) => ({
      length: bytes.length,
      read: (at: number, length: number) => {
        read.push(length)
        return bytes.slice(at, at + length)
      },
    })
    assert.deepEqual(unwrap(compareArchives(piecewise(upTo(7)), piecewise(whole.archive))), [])
    assert.ok(Math.max(...read) < whole.archive.length / 4, 'never an archive at once')
  })

  it('finds files that were moved, and another timestamp', () => {
    const [first, second, ...rest] = whole.entries
    const moved = writeArchive(1_800_000_000, [second!, first!, ...rest])
    assert.match(
      unwrap(compareArchives(whole.archive, moved)).join(),
      /^the data file \S+ is no longer in its place$/,
    )
    const later = writeArchive(1_800_000_001, whole.entries)
    assert.match(unwrap(compareArchives(whole.archive, later)).join(), /timestamp was 1800000000/)
  })

  it('names so many files and counts the rest', () => {
    const board = (files: number): Uint8Array =>
      writeArchive(
        1,
        Array.from({ length: files }, (_, index) => ({ kind: 'data', json: `${index}` }) as const),
      )
    const lines = (files: number): readonly string[] => unwrap(compareArchives(board(files), board(0)))
    assert.equal(lines(MAX_COMPARISON_LINES).length, MAX_COMPARISON_LINES)
    assert.match(lines(MAX_COMPARISON_LINES).at(-1) ?? '', /is missing/)
    assert.equal(lines(MAX_COMPARISON_LINES + 1).length, MAX_COMPARISON_LINES + 1)
    assert.equal(lines(MAX_COMPARISON_LINES + 1).at(-1), 'and 1 more')
  })

  it('says which of the two is damaged', () => {
    const damaged = whole.archive.slice(0, -1)
    const first = compareArchives(damaged, whole.archive)
    const second = compareArchives(whole.archive, damaged)
    assert.match(first.ok ? '' : first.error.detail, /^the earlier/)
    assert.match(second.ok ? '' : second.error.detail, /^the later/)
  })
})
