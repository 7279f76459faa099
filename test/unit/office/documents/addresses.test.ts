/** Addresses and times on their way from the list of voters and the draft to the letters. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatAddressLines } from '../../../../apps/office/importing/voters/addresses/address.ts'
import { ADDRESS_PARTS } from '../../../../apps/office/importing/voters/addresses/address-roles.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

const DRAFT = {
  uuid: 'TheBridgeVote27',
  name: 'Bridge',
  opensAt: '2037-03-20T08:00Z',
  closesAt: '2037-03-29T22:00Z',
}

interface Printed {
  readonly page: string
  readonly addresses: readonly string[]
  readonly warnings: string
}

function lettersFor(
  list: string,
  { language = 'en', draft = {}, template = '', options = [] as string[] } = {},
): Promise<Printed> {
  return inTemporaryDirectory(async (directory) => {
    const file = (name: string, content: string): string => {
      writeFileSync(join(directory, name), content)
      return join(directory, name)
    }
    const [codes, out] = [join(directory, 'codes'), join(directory, 'letters.html')]
    const voters = ['--voters', file('voters.csv', list), '--name-column', 'Name', ...options]
    await runCommand(['credentials', 'generate', ...voters, '--election', DRAFT.uuid, '--out', codes])
    const { stderr, exitCode } = await runCommand([
      ...['credentials', 'letters', codes, '--out', out, '--language', language, '--json'],
      ...['--draft', file('draft.json', JSON.stringify({ ...DRAFT, ...draft }))],
      ...(template === '' ? ['--where', 'Hall'] : ['--template', file('letter.txt', template)]),
    ])
    assert.equal(exitCode, 0, stderr)
    const page = readFileSync(out, 'utf8')
      .replace(/<\/?bdi>/g, '')
      .replaceAll('<br>', ' / ')
    return { page, addresses: page.match(/(?<=<address>).*(?=<\/address>)/g) ?? [], warnings: stderr }
  })
}

describe('the address on a letter', () => {
  it('has the number after the street, and never the voter number', async () => {
    for (const [list, address] of [
      ['Name;Straße;Nr.;Ort\nPia;Ring;12a;Ulm', 'Pia / Ring 12a / Ulm'],
      ['Nr.;Name;Straße;Nr.;Ort\n77;Pia;Ring;12a;Ulm', 'Pia / Ring 12a / Ulm'],
      ['Name;Straße;Nr.;Ort\nPia;Ring 12a;77;Ulm', 'Pia / Ring 12a / Ulm'],
    ] as const)
      assert.deepEqual((await lettersFor(list, { language: 'de' })).addresses, [address], list)
    const { addresses, warnings } = await lettersFor('Name;Nr.;Straße;Ort\nPia;77;Ring;Ulm')
    assert.deepEqual(addresses, ['Pia / Ring / Ulm'])
    assert.match(warnings, /columns: "Nr\.".*house number is missing for: Pia/s)
  })

  it('is the flat alone, if the list has no street', async () => {
    const { addresses, warnings } = await lettersFor('Name,Flat\nPia,1A')
    assert.deepEqual(addresses, ['Pia / Flat 1A'])
    assert.doesNotMatch(warnings, /address|leave out/)
  })

  it('has apartment and state, and other columns are named', async () => {
    const { addresses, warnings } = await lettersFor(
      'Name,Address,Apt,City,State,ZIP,Wing,Address\nPia,12 Elm St,4B,Salem,OR,97477,East,Rear',
    )
    assert.deepEqual(addresses, ['Pia / 12 Elm St, Apt 4B / Salem OR 97477'])
    assert.match(warnings, /columns: "Wing", "Address \(column 8\)"\./)
  })

  it('is the mailing address of a voter who has one, without parts of the home address', async () => {
    for (const mailing of ['Mailing address,Mailing city', 'Address (mailing),mail_city']) {
      const { addresses } = await lettersFor(
        `Name,Address,Apt,City,${mailing}\nPia,12 Elm St,4B,Salem,PO Box 9,Eugene\nBo,3 Oak St,,Salem,,`,
      )
      assert.deepEqual(addresses, ['Pia / PO Box 9 / Eugene', 'Bo / 3 Oak St / Salem'])
    }
    const { addresses } = await lettersFor('Name,Mailing address,City\nPia,PO Box 9,Eugene')
    assert.deepEqual(addresses, ['Pia / PO Box 9 / Eugene'])
  })

  it('is the home address if the mailing address is only a remark', async () => {
    for (const remark of ['same', '-', 'pia1@club.example']) {
      const { addresses } = await lettersFor(`Name,Address,City,Mailing address\nPia,3 Oak St,Ely,${remark}`)
      assert.deepEqual(addresses, ['Pia / 3 Oak St / Ely'], remark)
    }
  })

  it('has the house number of a street with a number in its name', async () => {
    for (const street of ['Calle 5', 'Av. 9 de Julio', '5 de Mayo', 'Rue du 8 Mai 1945']) {
      const list = `Name,Calle,Número,Ciudad\nPia,${street},12,León`
      assert.deepEqual((await lettersFor(list, { language: 'es' })).addresses, [`Pia / ${street} 12 / León`])
    }
  })

  it('comes from the columns with the plainest headings', async () => {
    const { addresses, warnings } = await lettersFor(
      'Name,Street (old),No. (old),Home city,Street,No.,City\nPia,Elm St,1,Troy,Oak St,3,Ely',
    )
    assert.deepEqual(addresses, ['Pia / 3 Oak St / Ely'])
    assert.match(warnings, /"Street \(old\)", "Home city"/)
  })

  it('keeps the city that follows a mailing address without one', async () => {
    const { addresses } = await lettersFor(
      'Name,Address,Mailing address,City,ZIP\nPia,1 Elm St,Box 4,Troy,12180\nBo,2 Elm St,"Box 9, Ely",Troy,12180',
    )
    assert.deepEqual(addresses, ['Pia / Box 4 / Troy 12180', 'Bo / Box 9, Ely'])
  })

  it('keeps the order of its lines', async () => {
    for (const [list, address] of [
      ['Address line 1,Address line 2,Town\nPia,Flat 2,14 Quay Rd,Ely', 'Flat 2 / 14 Quay Rd / Ely'],
      ['address_3,address_1,address_2\nPia,Ely,16 Quay Rd,Marsh', '16 Quay Rd / Marsh / Ely'],
      [
        'House number,Street,Address 2,c/o,City\nPia,16,Quay Rd,Marsh,Bo,Ely',
        'Bo / 16 Quay Rd / Marsh / Ely',
      ],
      ['Address,Mailing address 1,Mailing address 2\nPia,1 Elm St,Box 4,Ely', 'Box 4 / Ely'],
    ])
      assert.deepEqual((await lettersFor(`Name,${list}`)).addresses, [`Pia / ${address}`])
  })

  it('follows its country, whatever the language of the letter', async () => {
    const rows = [
      ['Weg,12,12345,Ulm,,Germany', 'Weg 12 / 12345 Ulm / Germany'],
      ['Dam,1,1012 JS,Edam,,Nederland', 'Dam 1 / 1012 JS Edam / Nederland'],
      ['Weg,2,CH-6300,Zug,,Suisse', 'Weg 2 / CH-6300 Zug / Suisse'],
      ['rue Haute,3,75001,Paris,,FR', '3 rue Haute / 75001 Paris / FR'],
      ['Elm St,4,97477,Salem,OR,U.S.A.', '4 Elm St / Salem, OR 97477 / U.S.A.'],
      ['Quay Rd,5,ZZ1 2AB,Deal,Kent,UK', '5 Quay Rd / Deal / Kent / ZZ1 2AB / UK'],
    ]
    const list = [
      'Name,Street,House number,Postcode,City,State,Country',
      ...rows.map(([row], i) => `P${i},${row}`),
    ]
    for (const language of ['en', 'de', 'ja'])
      assert.deepEqual(
        (await lettersFor(list.join('\n'), { language })).addresses,
        rows.map(([, lines], i) => `P${i} / ${lines}`),
      )
  })

  it('has each cell once in every country, whatever the headings are', () => {
    const address = Object.fromEntries(ADDRESS_PARTS.map((part, i) => [part, [`c${i}`]]))
    const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
    for (const country of letters.flatMap((first) => letters.map((second) => first + second)))
      for (const [script, empty] of [['x'], ['区'], ['x', 'city'], ['x', 'region'], ['x', 'street']]) {
        const texts = ADDRESS_PARTS.map((part, i) =>
          part === 'country' ? country : part === empty ? '' : `${script}$&${i}`,
        )
        const cells = Object.fromEntries(texts.map((text, i) => [`c${i}`, text]))
        const printed = formatAddressLines('Pia', address, cells, 'en').join('\n')
        for (const text of ['Pia', ...texts.filter(Boolean)])
          assert.equal(printed.split(text).length, 2, printed)
      }
  })

  it('comes from the columns that the clerk has named', async () => {
    const list = 'Name,Address,B,A,Z,C,L\nPia,9 Old Rd,Weg 1,Hof,12345,Ulm,DE'
    const options = '--address-column A+B --postcode-column Z --city-column C --country-column L'.split(' ')
    assert.deepEqual((await lettersFor(list, { options })).addresses, ['Pia / Hof / Weg 1 / 12345 Ulm / DE'])
    assert.deepEqual((await lettersFor(list, { options: ['--address-column', 'none'] })).addresses, [])
  })

  it('has the post town', async () => {
    const { addresses } = await lettersFor('Name,Street,Post town\nPia,3 Oak St,Ely')
    assert.deepEqual(addresses, ['Pia / 3 Oak St / Ely'])
  })

  it('is named if the list has none, or if a template prints only a part', async () => {
    assert.match((await lettersFor('Name\nPia')).warnings, /letters have no postal address/)
    const { page, warnings } = await lettersFor('Name;Straße;Nr.;Ort\nPia;Ring;12a;Ulm', {
      template: '{Straße} {Nr.} {credential}',
    })
    assert.match(page, /Ring 12a/)
    assert.match(warnings, /columns: "Ort"\./)
  })
})

describe('the end of voting on a letter', () => {
  it("is the last minute of the day if it is midnight in the draft's zone", async () => {
    const { page, warnings } = await lettersFor('Name\nPia', { draft: { timeZone: 'Europe/Berlin' } })
    assert.match(page, /It ends: Sunday, 29 March 2037 at 23:59/)
    assert.doesNotMatch(warnings, /time zone/)
  })

  it('needs --time-zone if this machine does not know the zone of the draft', async () => {
    await assert.rejects(lettersFor('Name\nPia', { draft: { timeZone: 'Mars/Olympus' } }), /--time-zone/)
  })

  it('comes with a warning if no zone is known', async () => {
    assert.match((await lettersFor('Name\nPia')).warnings, /names no time zone.*--time-zone/)
  })
})
