/**
 * The audit of lists, rankings and grades: what it accepts besides the official tool's archives, and what it
 * refuses although that tool accepts it. All hashes are made right again after each change.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { GENERATOR, multiply, pointToHex } from '../../../core/crypto/group.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { encryptNumbers } from '../../../core/election/numbers/encrypt.ts'
import { decodeNumbers } from '../../../core/election/numbers/points.ts'
import { anArchiveOfAnyType } from '../../support/election/any-election.ts'
import { type LooseFile, pack, rechained, rehashed, unpack } from '../../support/election/archive-files.ts'
import { seeded } from '../../support/election/builders.ts'

const official = unpack(readFileSync('test/vectors/belenios/every-type-of-question.bel'))
const RANKING = { type: 'NonHomomorphic', question: 'In which order?', answers: ['X', 'Y'] } as const
const VOTES = [0, 1, 2].map((voter) => ({ voter, answers: [[voter, 1]] }))
const ranked = unpack(anArchiveOfAnyType({ questions: [RANKING], voters: 3, votes: VOTES }))

const messages = (files: readonly LooseFile[], isOk: boolean): readonly string[] =>
  auditArchive(pack(files)).checks.flatMap(({ id, ok, detail }) =>
    ok === isOk && detail !== undefined ? [`${id} ${detail}`] : [],
  )
const failures = (files: readonly LooseFile[]): string => messages(files, false).join('\n')

const placeOf = (files: readonly LooseFile[], pattern: RegExp, skipped = 0): number =>
  [...files.keys()].filter((index) => pattern.test(files[index]!.text))[skipped] ??
  assert.fail(String(pattern))

/** Changes a file, found by a pattern. `skipped`: how many others with this pattern come before it. */
function edited(
  files: readonly LooseFile[],
  pattern: RegExp,
  change: (text: string) => string,
  skipped = 0,
): readonly LooseFile[] {
  const index = placeOf(files, pattern, skipped)
  const text = change(files[index]!.text)
  assert.notEqual(text, files[index]!.text, 'the change changes something')
  return rehashed(files, index, text)
}

const [BALLOT, TALLY, SHUFFLE, OWNER, SIZED, RESULT] = [
  /^\{"election_uuid"/,
  /^\[\[\{"alpha"/,
  /^\{"ciphertexts"/,
  /^\{"owner"/,
  /^\{"num_tallied"/,
  /^\{"result"/,
]
const CIPHERTEXT = String.raw`\{"alpha":"\w+","beta":"\w+"\}`
/** Swaps the first two ciphertexts that are neighbours. */
const swapped = (text: string): string => text.replace(new RegExp(`(${CIPHERTEXT}),(${CIPHERTEXT})`), '$2,$1')

/** Removes the files of the events of a type, with their data. */
function withoutEvents(files: readonly LooseFile[], type: string, data: number): readonly LooseFile[] {
  const events = [...files.keys()].filter((index) => files[index]!.text.includes(`"type":"${type}"`))
  assert.ok(events.length > 0)
  return rechained(
    files.filter((_, index) => !events.some((event) => index <= event && index >= event - data)),
  )
}

describe('the audit of lists, rankings and grades', () => {
  it('accepts an archive of the official tool, and reports every question in order', () => {
    const report = auditArchive(pack(official))
    assert.deepEqual(failures(official), '')
    const [lists, numbers, plain] = report.outcomes.map(({ type, votes }) => `${type} ${votes?.join(' ')}`)
    assert.equal(lists, 'Lists 0,0 2,1,2')
    assert.equal(numbers, 'NonHomomorphic 3,1,2 2,1,3')
    assert.equal(plain, 'Homomorphic 1')
    assert.deepEqual(
      report.questions.map(({ question }) => question),
      ['Agreed?'],
    )
    assert.deepEqual(report.result, [[1n]])
    assert.equal(report.checks.length, 20)
  })

  it('refuses false proofs of ballots', () => {
    const change = (field: string) => (text: string) =>
      text.replace(new RegExp(`("${field}":.*?"response":\\[?")\\d+`), '$112345')
    for (const [field, problem] of [
      ['proof', /A14 event 1 .*question 2: does not prove that the voter encrypted the numbers/],
      ['nonzero_proof', /A14 event 1 .*question 1: does not prove that a candidate is chosen/],
      ['list_proofs', /A14 event 1 .*question 1: does not prove that no candidate of another list is chosen/],
      ['overall_proof', /A14 event 1 .*question 1: does not prove that one list is chosen/],
      ['individual_proofs', /A14 event 1 .*question 1: a choice is not proved to be 0 or 1/],
    ] as const)
      assert.match(failures(edited(official, BALLOT, change(field))), problem)
  })

  it('refuses a tally of another size or in another order', () => {
    const counted = edited(ranked, SIZED, (text) => text.replace('"num_tallied":3', '"num_tallied":2'))
    assert.equal(failures(counted), 'A15 event 5 (EncryptedTally): num_tallied is 2, 3 ballots count')
    assert.match(
      failures(edited(ranked, TALLY, swapped)),
      /^A15 .*question 1, place 1: not what the ballots have there/,
    )
  })

  it('refuses numbers of a voter with a weight other than 1, which the official tool cannot tally', () => {
    const weighted = edited(ranked, /^\["[0-9a-f]{64}"/, (text) => {
      let weight = 3
      return text.replace(/([0-9a-f]{64})"/g, (_, credential) => `${credential},${--weight || 1}"`)
    })
    const heavier = edited(weighted, SIZED, (text) => text.replace('"total_weight":3', '"total_weight":4'))
    assert.match(failures(heavier), /^A15 .*weight other than 1 cannot be tallied; ballots: 1$/)
  })

  it('refuses shuffles that change a vote, or that nobody could have made', () => {
    assert.match(failures(edited(ranked, SHUFFLE, swapped)), /^A19 event 6 .*proof does not verify/)
    const owner = (number: number) => (text: string) => text.replace(/"owner":\d+/, `"owner":${number}`)
    assert.equal(failures(edited(ranked, OWNER, owner(9))), 'A19 event 6 (Shuffle): there is no trustee 9')
    assert.equal(
      failures(edited(ranked, OWNER, owner(1), 1)),
      'A19 event 7 (Shuffle): trustee 1 shuffled in event 6 (Shuffle) already',
    )
  })

  it('refuses a decryption without shuffles, or before their end', () => {
    assert.match(failures(withoutEvents(ranked, 'EndShuffles', 0)), /^A05 .*comes before EndShuffles$/)
    assert.match(failures(withoutEvents(ranked, 'Shuffle', 2)), /^A20 nobody shuffled the ballots$/m)
  })

  it('refuses a result in another order', () => {
    const reversed = edited(ranked, RESULT, (text) => {
      const { result } = JSON.parse(text) as { result: readonly (readonly unknown[])[] }
      return JSON.stringify({ result: result.map((row) => [...row].reverse()) })
    })
    assert.match(failures(reversed), /^A18 .*question 1, choice 1: \d,\d is not what was decrypted/)
  })

  it('refuses shuffles in an election that needs none', () => {
    const plain = unpack(readFileSync('test/vectors/belenios/small-weights-blank.bel'))
    const end = placeOf(plain, /"type":"EncryptedTally"/)
    const event: LooseFile = { kind: 'event', text: '{"height":0,"type":"EndShuffles"}' }
    const more = rechained([...plain.slice(0, end + 1), event, ...plain.slice(end + 1)])
    assert.match(failures(more), /^A05 .*no question of this election is shuffled$/)
  })

  it('notes that fewer trustees shuffled than must decrypt', () => {
    const files = unpack(
      anArchiveOfAnyType({ questions: [RANKING], voters: 3, votes: VOTES, trustees: 3, shufflers: [3, 1] }),
    )
    assert.equal(failures(files), '')
    assert.deepEqual(
      messages(files, true).filter((note) => !note.startsWith('A16 the archive alone')),
      [
        'A20 only trustees 1 and 3 shuffled, and could find out who voted what; to decrypt, more trustees are needed',
      ],
    )
  })

  it('reads numbers from any point that a voter encrypts', () => {
    const point = multiply(GENERATOR, 123_456_789n)
    const archive = anArchiveOfAnyType({
      questions: [RANKING],
      voters: 1,
      votes: [{ voter: 0, answers: [[1, 2]] }],
      otherAnswers: ({ credential }, _, { fingerprint, publicKey }) => [
        encryptNumbers(publicKey, `${fingerprint}|${toHex(credential)}`, point, seeded('any point')),
      ],
    })
    assert.match(failures(unpack(archive)), /^A16 .*no honest device would have written: 1\./)
    // The text of the point without its last 14 bits, of which the last two bytes count.
    const numbers = BigInt(`0x${pointToHex(point)}`) >> 14n
    const expected = [Number((numbers >> 8n) & 255n), Number(numbers & 255n)]
    assert.deepEqual(auditArchive(archive).outcomes[0]?.votes, [expected])
    assert.deepEqual(decodeNumbers(Buffer.from(pointToHex(point), 'hex'), 2), expected)
  })
})
