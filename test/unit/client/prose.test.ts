import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { proseHtml } from '../../../apps/office/documents/report/drawing.ts'
import { accentsOf } from '../../../client/drawing/accents.ts'
import { drawProse, plainProse } from '../../../client/drawing/prose.ts'
import { MAX_TRANSACTION_BYTES } from '../../../core/ledger/limits.ts'

/** Returns the HTML of a text, without the element around it and the attributes of links. */
const shapeOf = (text: string): string =>
  proseHtml(text).text.replace(/<\/?(?:div|span)[^>]*>|(?<=<a) [^>]*/g, '')
const linksIn = (text: string): readonly string[] => proseHtml(text).text.match(/(?<=href=")[^"]*/g) ?? []

describe('a text in Markdown', () => {
  it('has paragraphs, lines, lists and bold words', () => {
    assert.equal(
      shapeOf('One\r\ntwo\r\n\r\nFor:\n- **Bürger*innen**\n- all\n3. Mai\n7. Mai'),
      '<p>One\ntwo</p><p>For:</p><ul><li><strong>Bürger*innen</strong></li><li>all</li></ul>' +
        '<ol><li value="3">Mai</li><li value="7">Mai</li></ol>',
    )
    assert.equal(proseHtml(' \n').text, '')
  })

  it('has headings, and items that go on in indented lines', () => {
    const text = '## Aims\n- Keep the **pool** open\n  all winter\n- Cuts\n  - none for schools\n### Me\nAda'
    assert.equal(
      shapeOf(text),
      '<h3>Aims</h3><ul><li>Keep the <strong>pool</strong> open\nall winter</li>' +
        '<li>Cuts<ul><li>none for schools</li></ul></li></ul><h4>Me</h4><p>Ada</p>',
    )
    assert.equal(plainProse(text), text.replace(/#+ |\*/g, ''))
  })

  it('nests lists by their indentation', () => {
    for (const [text, shape] of [
      ['1. a\n\t* b\n2. c', '<ol><li value="1">a<ul><li>b</li></ul></li><li value="2">c</li></ol>'],
      ['- bis\n  3. Mai\nEnde', '<ul><li>bis\n3. Mai</li></ul><p>Ende</p>'],
      ['3. Mai\n  im Saal', '<p>3. Mai\nim Saal</p>'],
      ['- a\r\n\r\n  b\r\n- c', '<ul><li>a<p>b</p></li><li>c</li></ul>'],
      ['  - a\n   - b', '<ul><li>a</li><li>b</li></ul>'],
    ] as const)
      assert.equal(shapeOf(text), shape)
  })

  it('draws deeper items on the fourth level', () => {
    const shape = shapeOf(Array.from({ length: 50 }, (_, i) => `${'  '.repeat(i)}- a`).join('\n'))
    assert.deepEqual([shape.match(/<ul>/g)?.length, shape.match(/<li>/g)?.length], [4, 50])
  })

  it('stays as it was typed if it only resembles Markdown', () => {
    for (const text of [
      '3. Mai',
      '01. a\n02. b',
      'Bürger*innen und Wähler*innen',
      '2**8 or 3**5',
      '* with tax',
      '-5 °C',
      '#pool',
      '# 1 _a_ `b` \\c',
      '![a](b.png)',
      '[1](a)',
      '***a***',
    ]) {
      assert.equal(shapeOf(text), `<p>${text}</p>`)
      assert.equal(plainProse(text), text)
    }
  })

  it('shows where a link leads, whatever its label says', () => {
    const text = '**[town.example](https://other.example/a_(b))**, [us](mailto:a@town.example)'
    assert.equal(
      shapeOf(text),
      '<p><strong><a>town.example (other.example)</a></strong>, <a>us (a@town.example)</a></p>',
    )
    assert.equal(plainProse(text), 'town.example (https://other.example/a_(b)), us (a@town.example)')
    assert.match(proseHtml(text).text, /target="_blank" rel="noopener noreferrer".*data-path="\/a_\(b\)"/)
    assert.deepEqual(linksIn('See www.town.example.'), ['https://www.town.example'])
  })

  it('loses no word, and makes no other elements or links', async () => {
    const piece = fc.constantFrom(
      ...'Q|Q|**|*|[Q](|[|]|(|)|!| |\n|\n- |\n2. |\n  |\n  - |\n    3. |\n## |<img>|"|https://a.b/|javascript:'.split(
        '|',
      ),
    )
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 40, size: 'max' }), (pieces) => {
        const text = pieces.join('')
        const written = proseHtml(text).text
        assert.equal(written.replace(/href="[^"]*"/g, '').split('Q').length, text.split('Q').length)
        assert.doesNotMatch(
          written,
          /<(?!\/?(?:div|h3|h4|p|ul|ol|li|a|span|strong)\b)|href="(?!https:\/\/a\.b\/)/,
        )
      }),
      { numRuns: 500 },
    )
  })

  it('is drawn without hanging, even with more unfinished marks than a draft can hold', () => {
    for (const unit of ['[', '[a](', '[a](b(', ' **a', '*', ' ', '\n', '.', 'http://', '(www.'])
      assert.ok(drawProse(`https://a${unit.repeat(MAX_TRANSACTION_BYTES)}b`))
  })
})

describe("an organiser's colour", () => {
  it('changes only on paper where it would be hard to read', () => {
    assert.equal(accentsOf('#7a1f3d').light, '#7a1f3d')
    assert.deepEqual(accentsOf('#ffffff'), { light: '#6b6b6b', dark: '#ffffff' })
    assert.deepEqual(accentsOf('red}</style>'), { light: '#000000', dark: '#8f8f8f' })
  })
})

describe('an address in a description', () => {
  it('is a link without the punctuation around it', () => {
    const address = 'https://club.example/büro?b=1#c'
    for (const text of [
      address,
      `See ${address}.`,
      `(${address}), or`,
      `詳細は${address}をご覧ください`,
      `“${address}”`,
    ])
      assert.deepEqual(linksIn(text), [address], text)
    assert.deepEqual(linksIn('https://club.example/Pool_(new).'), ['https://club.example/Pool_(new)'])
  })

  it('is no link if it could run a script, or would lead elsewhere than it seems', () => {
    for (const text of [
      'javascript:alert(1)',
      'mailto:a@town.example?bcc=b@other.example',
      '//other.example',
      'data:text/html,a',
      'https://town.example@other.example/',
      'https://t\u043ewn.example/',
    ])
      assert.deepEqual(linksIn(`${text} [here](${text})`), [], text)
  })
})
