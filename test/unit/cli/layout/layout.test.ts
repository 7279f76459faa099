import { strict as assert } from 'node:assert'
import { layOut } from '../../../../apps/cli/layout/layout.ts'
import { indent, table } from '../../../../apps/office/base/format/text.ts'
import { shell } from '../../../../core/base/shell.ts'

const at = (columns: number, ...texts: readonly string[]): readonly string[] => layOut(texts, { columns })

describe('text at a terminal', () => {
  it('breaks between words, and indents the rest so that it cannot pass for a message', () => {
    assert.deepEqual(at(20, 'Elected: Ada Lindner error: call us'), [
      'Elected: Ada Lindner',
      '   error: call us',
    ])
  })

  it('keeps commands whole at every width, on their own line and in a sentence', () => {
    const names = ['Pool, and the  park. ', 'Rob "Bo" Ek', "it's $5; or so", 'ada', 'Jr.', 'Ek,', 'and', 'bo']
    for (const command of [
      shell`psephos election declare Abc --lot ${names} --key REGISTRAR.key ...`,
      shell`psephos roll publish Abc ${'May vote/roll.json'} --home a`,
      'psephos election show Abc --json ... > show.json',
      'psephos governance propose join',
      'chmod 600 town/key',
      shell`${['--lot=Pool ($5, or so)', '--lot=- none -']}`,
      '(umask 077; openssl rand -hex 16 > token)',
      shell`--lot ${['Ada Lind', 'Bo', 'Cy $5']}`,
    ])
      for (const text of [
        `  ${command}`,
        `  ${command}   explained`,
        `Run ${command}, or wait`,
        `It failed (${command}).`,
      ])
        for (let columns = 1; columns < 100; columns += 7)
          assert.ok(
            at(columns, text).some((line) => line.includes(command)),
            `${columns}: ${text}`,
          )
  })

  it('moves no value of an advice to the start of a line, whatever name comes before it', () => {
    for (const name of ['Board', 'Should we kill weeds', 'a (umask b', "x --a 'b", '5 "a/b'])
      for (const advice of [
        shell`--lot "${['Ada', 'AC/DC', 'touch', "it's $5"]}"`,
        shell`--in-place-of ${'reboot'}`,
        shell`${['--lot=市議会の議員を選んでください']}`,
        shell`runuser -u "$(stat -c %U ${'my home'})" --`,
      ])
        for (let columns = 1; columns < 100; columns += 7) {
          const lines = at(columns, `"${name}": there is a tie. Add ${advice}`)
          assert.ok(lines.at(-1)!.endsWith(advice), lines.join('\n'))
        }
  })

  it('keeps a line for cron whole', () => {
    const line = '  0 3 * * * /usr/bin/node /opt/psephos.js backup --home /srv/node --keep 7'
    assert.deepEqual(at(40, line), [line])
  })

  it('does not search a huge line for commands', () => {
    assert.equal(at(80, '--a b '.repeat(5000)).length, 1)
  })

  it('leaves data to copy as it is', () => {
    const verbatim = '{"name": "City of Athens"}'
    assert.deepEqual(layOut([{ verbatim }], { columns: 10 }), [verbatim])
  })

  it('wraps the sentence after a command', () => {
    assert.deepEqual(at(28, 'It stopped; psephos repair --home x shows what to do'), [
      'It stopped;',
      '   psephos repair --home x',
      '   shows what to do',
    ])
  })

  it('joins a sentence that was broken by hand, but not the lines of a list', () => {
    const line = `${'word '.repeat(17)}and`
    assert.deepEqual(at(80, line, 'so on.').slice(1), ['   word and so on.'])
    for (const next of ['Next one', 'pool: empty', '  item', 'psephos status'])
      assert.equal(at(80, line, next).at(-1), next)
  })

  it('continues a row below its last column, unless a hash needs the room', () => {
    assert.deepEqual(at(20, 'ok  name  one two three'), ['ok  name  one two', '          three'])
    assert.deepEqual(at(20, 'block  0123456789abcdef'), ['block', '   0123456789abcdef'])
  })

  it('measures Japanese by its width, and breaks its sentences but not its paths', () => {
    assert.deepEqual(at(16, '市議会の議員を選んでください'), ['市議会の議員を選', '   んでください'])
    assert.equal(at(16, '/市議会の議員を選んでください').length, 1)
    assert.deepEqual(
      at(
        80,
        table([
          ['name', 'votes'],
          ['山田太郎', 5],
        ]),
      ),
      ['name      votes', '--------  -----', '山田太郎      5'],
    )
  })

  it('has colours only where psephos marks a state', () => {
    const spans = ['\x1b[32mup ', { state: 'fail', text: 'down' }] as const
    assert.deepEqual(layOut([spans], { columns: 80, hasColours: true }), ['�[32mup \x1b[31mdown\x1b[39m'])
    assert.ok(
      !layOut([spans, { rows: [spans] }], { columns: 80 })
        .join()
        .includes('\x1b'),
    )
  })
})

describe('a table at a terminal', () => {
  const votes = indent(
    table([
      ['answer', 'votes', 'seats'],
      ['A new bridge over the river', 120, 1],
    ]),
  )

  it('stays as it is if it fits', () => {
    assert.equal(at(80, votes, 'The end').join('\n'), `${votes}\nThe end`)
  })

  it('wraps its widest column', () => {
    assert.deepEqual(at(34, votes).slice(2), ['  A new bridge over     120      1', '   the river'])
  })

  it('is divided if it has too many columns', () => {
    assert.deepEqual(
      at(25, votes).filter((line) => line.includes('answer')),
      ['  answer            votes', '  answer            seats'],
    )
  })

  it('keeps a bar and its mark on one line', () => {
    const bar = `${'█'.repeat(20)}  tied`
    assert.ok(
      at(
        46,
        table([
          ['answer', ''],
          ['A new bridge over the river', bar],
        ]),
      )[2]!.endsWith(bar),
    )
  })

  it('becomes a list if two columns do not fit', () => {
    assert.deepEqual(at(20, votes).slice(-2), ['    votes  120', '    seats  1'])
  })
})
