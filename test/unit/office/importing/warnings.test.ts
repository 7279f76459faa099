import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { NAMED_IN_WARNING_MAX } from '../../../../apps/office/base/limits.ts'
import { extractAddresses } from '../../../../apps/office/importing/voters/addresses/mail-addresses.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { checkPostalAddresses, listWarnings } from '../../../../apps/office/importing/voters/warnings.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'

function warningsOf(text: string): string {
  const list = unwrap(readVoterList(utf8(text)))
  return [...listWarnings(list), ...checkPostalAddresses(list)].map((doubt) => textOf(doubt)).join('\n')
}

describe('the warnings about a list of voters', () => {
  it('name a line with more cells than the heading', () => {
    const start = 'Name,Floor,Weight,Note\nPia,1,10,\n'
    assert.match(warningsOf(`${start}Smith, Jo,2,20,`), /more cells than the heading: .*Smith.*3/)
    assert.equal(warningsOf(`${start}"Smith, Jo",2,20,`), '')
  })

  it('name a number on two lines, in any spelling and any column of numbers', () => {
    for (const heading of ['Member number', 'Membership no.', 'member_id', 'Member #'])
      for (const again of ['1041', '01041', '1041.0', '١٠٤١'])
        assert.match(
          warningsOf(`No,Name,${heading}\n1,Robert,1041\n2,Pia,7\n3,Bob,${again}`),
          /same number: "1041" \(lines 2, 4\)\./,
        )
  })

  it('name shared and broken e-mail addresses', () => {
    const warnings = warningsOf(
      'Name,Email\nRobert,l@club.example\nBob,Bob <L@club.example>\nPia,pia@club\nCy,',
    )
    assert.match(warnings, /same e-mail address: "l@club.example" \(lines 2, 3\)\./)
    assert.match(warnings, /sent to "pia@club" \(line 4\)\./)
    assert.match(warningsOf('a@club.example\nb @club.example'), /sent to "b @club.example"/)
    assert.equal(warningsOf('Name,Email\nInes Falk (@ines),ines@club.example\nJon,jon@club.example'), '')
  })

  it('count the lines that they do not name', () => {
    const of = (length: number): string =>
      warningsOf(`Name,Email\n${Array.from({ length }, (_, i) => `V${i},none`).join('\n')}`)
    assert.doesNotMatch(of(NAMED_IN_WARNING_MAX), /more/)
    assert.match(of(NAMED_IN_WARNING_MAX + 1), /\(line 51\) and 1 more\./)
  })

  it('name voters without an address or a part of it', () => {
    const warnings = warningsOf('Name,Street,City\nAda,,\nBo,Hill 3,\nCy,Hill,Athens\nDi,Hill 4,Athens')
    assert.match(
      warnings,
      /no postal address: Ada\..*city is missing for: Bo\..*number is missing for: Cy\./s,
    )
  })

  it('leave neighbours alone, and namesakes in different houses', () => {
    assert.equal(warningsOf('Name;Straße;Nr.;Ort\nAda;Ring;3;Ulm\nBo;Ring;3;Ulm'), '')
    assert.equal(warningsOf('Name;Straße;Nr.;Ort\nAda;Ring;3;Ulm\nBo;Ring;3;Ulm\nAda;Ring;5;Ulm'), '')
  })
})

describe('several e-mail addresses in one text', () => {
  it('are not one voter', () => {
    for (const between of [' ', ', ', '; ', '\t', ' / '])
      assert.equal(readVoterList(utf8(`a@club.example${between}b@club.example`)).ok, false, between)
  })

  it('keep their apostrophes, but not the quotation marks around them', () => {
    assert.deepEqual(
      [...extractAddresses("<pia.o'neil@club.example>, to='d'arc@club.example' and 'bo@club.example'.")],
      ["pia.o'neil@club.example", "d'arc@club.example", 'bo@club.example'],
    )
  })
})
