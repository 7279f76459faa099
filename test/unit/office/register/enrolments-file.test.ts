import { strict as assert } from 'node:assert'
import { readEnrolments } from '../../../../apps/office/register/codes/enrolments-file.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'

const ENTRIES = ['Zoë Müller', 'Sato, Hanako'].map((name, i) => ({
  name,
  credential: `${i}a`.repeat(32),
  proof: `${i}b`.repeat(64),
}))
const LINES = ENTRIES.map(({ name, credential, proof }) => `"${name}",${credential},${proof}`)

const read = (text: string) => readEnrolments(new Uint8Array(Buffer.from(text)))
const entriesIn = (text: string) =>
  unwrap(read(text)).map(
    ({ enrolment }) =>
      enrolment && {
        name: enrolment.name,
        credential: toHex(enrolment.credential),
        proof: toHex(enrolment.proof),
      },
  )

describe('the entries that voters hand in', () => {
  it('may be collected in a file, a table or JSON', () => {
    const [first, second] = ENTRIES
    for (const text of [
      LINES.join('\n'),
      `name,credential,proof\n${LINES.join('\r\n')}`,
      `Entries\n\nReceived,Credential,Proof,Name\n${ENTRIES.map(({ name, credential, proof }) => `2 May,${credential},${proof},"${name}"`).join('\n')}`,
      `Received;Entry\n2 May;${LINES.map((line) => `"${line.replaceAll('"', '""')}"`).join('\n3 May;')}`.replace(
        'Received;Entry',
        'Received;Credential',
      ),
      ENTRIES.map(({ name, credential, proof }) => `${credential},${proof},"${name}"`).join('\n'),
      JSON.stringify(ENTRIES),
      `[${JSON.stringify(first)}, ${JSON.stringify(second)},]`,
      `${JSON.stringify(first)}\n${JSON.stringify(second)}`,
      `${JSON.stringify(first, null, 2)}\n${JSON.stringify(second, null, 2)}`,
    ])
      assert.deepEqual(entriesIn(text), ENTRIES, text)
  })

  it('are named by their line if they are not complete', () => {
    const [line = ''] = LINES
    for (const text of [`${line}\nAda,00`, `${JSON.stringify(ENTRIES[0])}\n{"name": "Ada"`])
      assert.deepEqual(
        unwrap(read(text)).map(({ place, enrolment }) => [place, enrolment !== undefined]),
        [
          ['line 1', true],
          ['line 2', false],
        ],
      )
    assert.match(JSON.stringify(read('')), /there is no entry in it/)
  })
})
