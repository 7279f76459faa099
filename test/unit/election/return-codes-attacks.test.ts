/**
 * Attacks on the arithmetic of return codes. Each must fail against the product, and succeed against a copy
 * of the source with a planted bug.
 */
import { strict as assert } from 'node:assert'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { concat } from '../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, modOrder } from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { extractChoiceRandomness } from '../../../core/election/ballots/opening.ts'
import * as dealKeyFile from '../../../core/election/return-codes/deal-key.ts'
import * as digitsFile from '../../../core/election/return-codes/digits.ts'
import type { EnvelopeSubject } from '../../../core/election/return-codes/envelopes.ts'
import * as envelopesFile from '../../../core/election/return-codes/envelopes.ts'
import * as keyFile from '../../../core/election/return-codes/key.ts'
import * as linesFile from '../../../core/election/return-codes/lines.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anElection, aQuestion, seeded, TORSION_POINTS } from '../../support/election/builders.ts'
import {
  aDealtKey,
  anEnvelopeSubject,
  aPlainAnswer,
  lineText,
  PRINTERS_SECRET,
  partsOf,
  plainDigits,
  plainPoint,
  pointOf,
  sheetOf,
  times,
} from '../../support/election/envelopes.ts'

const product = { ...dealKeyFile, ...digitsFile, ...envelopesFile, ...keyFile, ...linesFile }
type Code = typeof product
type Plant = readonly [file: string, right: string, wrong: string]

interface Attack {
  readonly title: string
  readonly succeeds: (code: Code) => boolean
  /** The bugs with which the attack succeeds, by their description. */
  readonly bugs: Readonly<Record<string, Plant>>
}

const YES_NO = aQuestion({ answers: ['Yes', 'No'], min: 1, max: 1 })

/** A ballot for Yes, in an election that needs both of its two members. */
function aYes(): { readonly asked: EnvelopeSubject; readonly share: bigint } {
  const election = anElection({ questions: [YES_NO] })
  const { key, shares } = aDealtKey(election.uuid, 2, 2)
  return { asked: anEnvelopeSubject(election, key, [[1, 0]]).asked, share: shares[0]! }
}

/**
 * A device has all shares but one, so it only lacks P^s of an honest member. It casts each allowed ballot,
 * and tries on each line the r of each choice, and the sums with and without blank. The election's private
 * key would add nothing: it gives Z^r as alpha^a (alpha^x)^b, but neither a nor b.
 */
function opensFalseLine(code: Code): boolean {
  const election = anElection({ questions: [aQuestion({ blank: true, min: 0, max: 2 })] })
  const { key, shares } = aDealtKey(election.uuid, 2, 2)
  const lines = ['choice|0', 'choice|1', 'choice|2', 'count|0', 'count|1', 'count|2']
  const trueLines = { '000': [3], '010': [1, 4], '001': [2, 4], '011': [1, 2, 5], '100': [0, 4] }
  return Object.entries(trueLines).some(([crosses, expected]) => {
    const { asked, opening } = anEnvelopeSubject(election, key, [[...crosses].map(Number)])
    const [blank = 0n, red = 0n, blue = 0n] = extractChoiceRandomness(
      election.questions,
      opening.randomness,
    )[0]!
    const answer = partsOf(code.makeEnvelopes(asked, 1, shares[0]!, seeded('answer')))
    const opened = [...answer.lines.entries()].filter(([at, { Z, E }]) => {
      const lacking = times(plainPoint(lineText(sheetOf(asked), `0|${lines[at]}`)), shares[0]!)
      const tried = at < 3 ? [[blank, red, blue][at]!] : [red + blue, blank + red + blue]
      return tried.some((r) => E.subtract(times(Z, r)).equals(lacking))
    })
    assert.ok(opened.length > 0, 'the device opens true lines')
    return opened.some(([at]) => !expected.includes(at))
  })
}

/** A member adds the point of order 2, and tries until an even challenge hides it from the proof. */
function passesTorsion(code: Code, of: 'Z' | 'E'): boolean {
  const { asked, share } = aYes()
  const by = TORSION_POINTS.find((point) => !point.is0() && point.double().is0())!
  for (let attempt = 0; ; attempt++) {
    const answer = aPlainAnswer(asked, 1, share, seeded(`${attempt}`), { line: 1, of, by })
    if (partsOf(answer).challenge % 2n === 0n) return code.verifyEnvelopes(asked, answer).ok
  }
}

const ATTACKS: readonly Attack[] = [
  {
    title: 'a device cannot open the envelope of an answer or a count that it did not encrypt',
    succeeds: opensFalseLine,
    bugs: {
      'b = 0': ['envelopes.ts', '{ s: share, a, b }', '{ s: share, a, b: 0n }'],
      'a count leaves out blank': [
        'envelopes.ts',
        'factors.reduce((sum, point)',
        'factors.slice(1).reduce((sum, point)',
      ],
    },
  },
  {
    title: 'a stranger cannot compute digits from the public key',
    succeeds: (code) => {
      const { asked } = aYes()
      const publicKey = pointOf(asked.key.coefficients[0]!)
      const guesses = [0, 1].map((choice) =>
        plainDigits(times(publicKey, hashToScalar(lineText(sheetOf(asked), `0|choice|${choice}`)))),
      )
      return guesses.join() === code.computeDigits(PRINTERS_SECRET, sheetOf(asked)).join()
    },
    bugs: {
      'P = g^hash': [
        'digits.ts',
        'function hashToPoint(text: string): Point {',
        `import { GENERATOR } from '../../crypto/group.ts'
       import { hashToScalar } from '../../crypto/hash.ts'
       function hashToPoint(text) { return GENERATOR.multiply(hashToScalar(text))`,
      ],
    },
  },
  {
    title: 'an administrator cannot have the digits of No printed beside Yes',
    succeeds: (code) => {
      const sheet = sheetOf(aYes().asked)
      const swapped = { ...sheet, questions: [{ ...YES_NO, answers: ['No', 'Yes'] }] }
      return code.computeDigits(PRINTERS_SECRET, swapped)[1] === code.computeDigits(PRINTERS_SECRET, sheet)[1]
    },
    bugs: { 'P leaves out the texts': ['digits.ts', '{texts}', "{''}"] },
  },
  {
    title: 'a member cannot spoil the envelope of No unseen by a voter for Yes',
    succeeds: (code) => {
      const { asked, share } = aYes()
      const answer = code.makeEnvelopes(asked, 1, share, seeded('answer'))
      const spoiled = encodePoint(partsOf(answer).lines[1]!.E.add(GENERATOR))
      return [
        concat(answer.subarray(0, -96), spoiled, answer.subarray(-64)),
        aPlainAnswer(asked, 1, share, seeded('answer'), { line: 1, of: 'E', by: GENERATOR }),
      ].some((sent) => code.verifyEnvelopes(asked, sent).ok)
    },
    bugs: {
      'only the true line is verified': ['envelopes.ts', "points.join(',')", "points.slice(0, 6).join(',')"],
    },
  },
  ...(['Z', 'E'] as const).map(
    (of): Attack => ({
      title: `a member cannot add a point of small order to one ${of}`,
      succeeds: (code) => passesTorsion(code, of),
      bugs: {
        'the subgroup is not checked': [
          'envelopes.ts',
          '= decodePoints(',
          '= ((points) => decodeValidPoints([points]))(',
        ],
      },
    }),
  ),
  {
    title: "a voter cannot compute a member's share from two answers",
    succeeds: (code) => {
      const { asked, share } = aYes()
      const answerBy = (seed: string) => partsOf(code.makeEnvelopes(asked, 1, share, seeded(seed)))
      const [one, other] = [answerBy('one'), answerBy('other')]
      return modOrder(one.response - other.response - share * (other.challenge - one.challenge)) === 0n
    },
    bugs: {
      'one w serves two answers': [
        'envelopes.ts',
        'w = randomScalar(random)',
        'w = hashToScalar(toHex(ballotId(subject.ballot)))',
      ],
    },
  },
]

/** Loads a copy of the folder with one text replaced. The copy imports everything else from the product. */
function planted([file, right, wrong]: Plant): Promise<Code> {
  const folder = new URL('../../../core/election/return-codes/', import.meta.url)
  return inTemporaryDirectory(async (copy) => {
    await writeFile(join(copy, 'package.json'), '{"type":"module"}')
    for (const name of await readdir(folder)) {
      const text = await readFile(new URL(name, folder), 'utf8')
      if (name === file) assert.equal(text.split(right).length, 2, `${file} has "${right}" once`)
      const changed = name === file ? text.replace(right, wrong) : text
      await writeFile(join(copy, name), changed.replaceAll("from '../", `from '${folder}../`))
    }
    const files = (await readdir(folder)).map((name) => import(pathToFileURL(join(copy, name)).href))
    return Object.assign({}, ...(await Promise.all(files)))
  })
}

describe('with return codes', () => {
  for (const { title, succeeds, bugs } of ATTACKS) {
    it(title, () => assert.ok(!succeeds(product)))
    for (const [bug, plant] of Object.entries(bugs))
      it(`"${title}" fails if ${bug}`, async () => assert.ok(succeeds(await planted(plant))))
  }
})
