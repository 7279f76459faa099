/** The texts of an election on their way from the certified draft, through a file, into the check numbers. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toJson } from '../../../../apps/office/base/format/text.ts'
import { loadElection } from '../../../../apps/office/documents/letters/election-file.ts'
import { loadBack, sheetsField } from '../../../../apps/office/documents/letters/sheets.ts'
import {
  loadReturnSecrets,
  secretOf,
  writeReturnSecret,
} from '../../../../apps/office/register/codes/return-secret.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { computeDigits } from '../../../../core/election/return-codes/digits.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { ADA, publicIn } from '../../../support/client/voters-with-codes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aPreparation,
  extend,
  recordOf,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'

const TEXTS = {
  'outer spaces': ' Yes ',
  'outer no-break spaces': '\u00a0Yes\u00a0',
  'a replacement character': 'Y\ufffdes',
  'letters that look garbled': 'MÃ¼ller',
  'line separators before a dash and a field': 'a\u2028\u00a0- b\u2029\u00a0c:\u00a0d',
  'control characters that the ledger allows': 'Y\u0085\u009bes',
  'byte-order marks': '\ufeffY\ufeffes',
  'line ends': 'a \n\t b\n',
  'quotation marks': '“a”, "b": «c» \\u0041',
  'the signs of YAML': '&a !b #4, *c: [1,500]',
  'letters that normalisation changes': 'Jose\u0301 ﬁ １２',
  'a surrogate pair': 'Yes 🗳',
  'the name of a field for numbers': 'blank',
  'escapes that are longer than a key of YAML may be': 'Ναι'.repeat(100),
}

/** Certifies a draft that has `text` in every place, and compares the letter with it. */
function compareLetter(text: string, save: (json: string) => string | Buffer): Promise<void> {
  const chain = aChain()
  const { networkId } = chain
  const questions = [{ question: text, answers: [text, 'No'], blank: false, min: 1, max: 1 }]
  const translations = { de: { [text]: 'No' } }
  const drafted = aDraftWith(
    { provisions: { oneBallot: true, returnCodes: true }, translations },
    { ...thresholdTrustees(3, 2), name: text, questions },
  )
  const { uuid } = drafted
  const credential = publicIn(uuid, ADA)
  extend(chain, [aPreparation(networkId, drafted, [{ credential, weight: 1n }]).draft])
  const record = recordOf(chain, uuid)
  const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-09T08:00:00Z' }
  const shown = {
    election: uuid,
    name: text,
    questions,
    ...times,
    ...sheetsField(networkId, [memberFor(record)]),
  }
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'show.json')
    await writeFile(file, save(toJson(shown)))
    await writeFile(join(directory, 'roll.json'), JSON.stringify([toHex(credential)]))
    await writeReturnSecret(directory, uuid)
    const secret = secretOf((await loadReturnSecrets(directory))[0]!)
    const { back, digitsFor } = (await loadBack(directory, (await loadElection(file)).sheets, true))!
    const certified = { networkId, uuid, name: record.draft.name, questions, credential }
    assert.deepEqual(digitsFor(ADA), [computeDigits(secret, certified)])
    assert.deepEqual(back.papers, [{ name: text, questions: record.draft.questions, translations }])
  })
}

describe('the check numbers of a letter are those of the certified draft', () => {
  for (const [what, text] of Object.entries(TEXTS))
    it(`if its texts have ${what}`, () => compareLetter(text, (json) => json))

  it('if a shell has read the output in another code page and saved it as UTF-16', () =>
    compareLetter('Ναι', (json) =>
      Buffer.from(`\ufeff${Buffer.from(json).toString('latin1')}\r\n`, 'utf16le'),
    ))

  it('if another program has indented the file and removed the escapes', () =>
    compareLetter(TEXTS['line separators before a dash and a field'], (json) =>
      JSON.stringify(JSON.parse(json), undefined, 2),
    ))
})
