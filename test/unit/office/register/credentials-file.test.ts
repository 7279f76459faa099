import { strict as assert } from 'node:assert'
import { readCredentials } from '../../../../apps/office/register/codes/credentials-file.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { seededRandom } from '../../../support/ledger/ledger-builders.ts'

const read = (text: string, encoding: 'utf8' | 'utf16le' = 'utf8') =>
  readCredentials(new Uint8Array(Buffer.from(text, encoding)))
const pairsIn = (...given: Parameters<typeof read>): readonly (readonly string[])[] =>
  unwrap(read(...given)).map(({ name, credential }) => [name, credential])

describe('the list of credentials', () => {
  const [ada = '', bo = ''] = ['a', 'b'].map((seed) => createCredential(seededRandom(seed)))

  it('is what credentials generate writes, with or without its heading, also after Excel has saved it', () => {
    const expected = [
      ['Ada', ada],
      ['Bo, sen.', bo],
    ]
    const both = `Ada,${ada}\n"Bo, sen.",${bo}\n`
    assert.deepEqual(pairsIn(both), expected)
    assert.deepEqual(pairsIn(`name,credential\n${both}`), expected)
    assert.deepEqual(pairsIn(`name,credential,weight\nAda,${ada},3\n`), [['Ada', ada]])
    assert.deepEqual(pairsIn(`\ufeffname;credential\r\nAda;${ada}\r\nBo, sen.;${bo}\r\n`), expected)
    assert.deepEqual(
      pairsIn(`\ufeffname\tcredential\r\nAda\t${ada}\r\nBo, sen.\t${bo}\r\n`, 'utf16le'),
      expected,
    )
  })

  it('has the cells of other columns by their headings', () => {
    const [one] = unwrap(read(`name,credential,number,Street\nAda,${ada},1001,1 Mill Lane`))
    assert.equal(one?.id, '1001')
    assert.equal(one?.columns.Street, '1 Mill Lane')
  })

  it('is refused with the line of what is no credential, and without what stands there', () => {
    for (const [text, message] of [
      [`Ada,${ada}\nBo,${bo}x`, 'line 2: there is no valid credential'],
      [`Ada,${ada}\n${bo}`, 'line 2: there is no valid credential'],
      [`Ada,${ada}\nBo,${ada}`, 'line 2: its credential is already on line 1'],
      [`Ada,${ada}\n,${bo}`, 'line 2: no name or id'],
      ['name,credential\n', 'there is no credential in it'],
    ] as const) {
      const refused = read(text)
      assert.equal(refused.ok ? '' : refused.error.detail, message)
    }
  })

  it('may have a title, and its columns in another order', () => {
    assert.deepEqual(pairsIn(`Board election\n\nnumber;Credential;Name\n7;${ada};Ada\n`), [['Ada', ada]])
  })
})
