/** One enrolment desk of three gives the two honest clerks different files. */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { appendFile, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { decodeJwt } from 'jose'
import type { ElectionVisit } from '../../../apps/desk/elections/situation.ts'
import { ElectionFolder } from '../../../apps/desk/folder/election.ts'
import { paperPeopleOf } from '../../../apps/desk/polling/people.ts'
import { type Merged, mergeEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { readVoterList } from '../../../apps/office/index.ts'
import { toHex, unwrap, utf8 } from '../../../core/base/index.ts'
import { sign } from '../../../core/crypto/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import {
  electionCeremony,
  elections,
  preparedElection,
  splitRoll,
  withStep,
} from '../../../core/ledger/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { someEvidence } from '../../support/enrolment/desk-evidence.ts'
import { aDeskKey } from '../../support/enrolment/enrolment-desk.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'

const LIST = 'Name;Email\nAda;ada@x.example\nBen;ben@x.example\nCy;cy@x.example\n'
const [ADA, BEN, CY] = ['ada@x.example', 'ben@x.example', 'cy@x.example'] as const
const CLOSES_AT = 1_700_000_000_000
const FINAL = CLOSES_AT + 3_600_000

/** Makes the file of a registrar's desk with some of the entries of `all`. */
function fileOf(all: Uint8Array, number: number, people: readonly string[], exportedAt = FINAL): Buffer {
  const [first, ...lines] = Buffer.from(all).toString().trim().split('\n').slice(0, -1)
  const entries = lines.filter((line) =>
    people.includes(String(decodeJwt(JSON.parse(line).entry.token).email)),
  )
  const head = JSON.parse(first!)
  const registrar = `registrar ${number}`
  const terms = { ...head.terms, audiences: ['desk', 'second', 'third'] }
  const { privateKey, ...key } = aDeskKey(terms.network, terms.election, ledger.privateKeyOf(registrar), 9e12)
  const text = `${[JSON.stringify({ ...head, key, registrar, terms, exportedAt }), ...entries].join('\n')}\n`
  const hash = createHash('sha256').update(text).digest('hex')
  const signature = toHex(sign(utf8(`psephos/enrolment-evidence/1|${hash}`), privateKey))
  return Buffer.from(`${text}${JSON.stringify({ entries: entries.length, signature })}\n`)
}

function merge(files: readonly Uint8Array[]): Promise<Merged> {
  return inTemporaryDirectory(async (directory) => {
    const paths = files.map((_, i) => join(directory, `${i}`))
    await Promise.all(paths.map((path, i) => writeFile(path, files[i]!)))
    return mergeEvidence(paths, unwrap(readVoterList(utf8(LIST))))
  })
}

interface Clerk {
  readonly honest: readonly Buffer[]
  readonly path: string
  third(people: readonly string[], exportedAt?: number): Buffer
  open(page?: string): Promise<{ readonly text: string; readonly bytes: Uint8Array }>
  bring(...files: readonly Uint8Array[]): Promise<string>
  sign(): Promise<string>
  remove(registrar: string): Promise<string>
  takeList(list: string): Promise<void>
  /** Other registrars sign the roll that follows from these files. The first one publishes it. */
  othersSign(files: readonly Uint8Array[], ...registrars: readonly string[]): Promise<void>
  accepted(): number | undefined
  paperPeople(): Promise<readonly string[] | undefined>
}

function withClerk(access: 'log-in' | 'hidden', use: (clerk: Clerk) => Promise<void>): Promise<void> {
  return atADesk(
    async ({ browser, chain, folder }) => {
      const election = await aDraftAtTheDesk(browser, { access })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      const takeList = async (list: string): Promise<void> => {
        const page = await browser.send('voters', { election, does: 'bring', list: Buffer.from(list) })
        const seen = /name="seen" value="(\w+)"/.exec(page.text)![1]!
        await browser.send('voters', { election, does: 'take', seen })
      }
      await takeList(LIST)
      const record = (id: string) => ledger.recordOf(chain, id)
      const drafts = elections(chain.state).flatMap(({ draft }) => (exchangeIn(draft.questions) ? draft : []))
      for (const draft of drafts)
        ledger.extend(chain, ledger.aPreparation(chain.networkId, draft, ledger.aRoll(1)).keys)
      const json = drafts.map(
        ({ uuid }) => preparedElection(record(uuid), electionCeremony(chain.state, uuid)!)!.json,
      )
      const place = { network: toHex(chain.networkId), election }
      const all = await someEvidence(place, ['ada', 'ben', 'cy'], CLOSES_AT, 'registrar 1', json)
      const uuid = drafts.find(({ questions }) => !exchangeIn(questions)!.isReserve)?.uuid ?? election
      const path = join(folder, 'elections', election)
      const send = (name: string, body: Parameters<typeof withStep>[1]) =>
        ledger.extend(chain, [ledger.signed(chain.networkId, withStep(record(uuid), body), name)])
      await use({
        path,
        takeList,
        honest: [1, 2].map((number) => fileOf(all, number, [ADA])),
        third: (people, exportedAt) => fileOf(all, 3, people, exportedAt),
        open: (address = `enrolment?election=${election}`) => browser.open(address),
        bring: async (...files) => {
          let text = ''
          for (const evidence of files)
            text = (await browser.send('enrolment', { election, does: 'bring', evidence })).text
          return text
        },
        remove: async (name) => {
          const registrar = toHex(ledger.keyOf(name))
          return (await browser.send('enrolment', { election, does: 'remove', registrar })).text
        },
        sign: async () =>
          (await browser.send('enrolment', { election, does: 'sign', passphrase: PASSPHRASE })).text,
        othersSign: async (files, ...names) => {
          const entries = (await merge(files)).rolls
            .get(uuid)!
            .map(({ credential }) => ({ credential, weight: 1n }))
          const chunk = splitRoll(uuid, ledger.keyOf(names[0]!), entries, false)[0]!
          send(names[0]!, chunk)
          for (const name of names)
            send(name, {
              kind: 'rollSignature',
              uuid,
              registrar: ledger.keyOf(name),
              rollHash: chunk.rollHash,
            })
        },
        accepted: () => record(uuid).roll?.voters,
        paperPeople: async () => {
          const exchanges = drafts.map(({ uuid }) => ({
            record: record(uuid),
            ceremony: electionCeremony(chain.state, uuid),
          }))
          const situation = { election: { record: record(election) }, exchanges, files: {} }
          const own: unknown = Object.create(ElectionFolder.prototype, { path: { value: path } })
          const visit = { uuid: election, folder: own, situation, journal: {} } as unknown as ElectionVisit
          return (await paperPeopleOf(visit))?.map(({ name }) => name)
        },
      })
    },
    { protocolVersion: 4, registrars: 3 },
  )
}

describe('a new count at the moment of signing', () => {
  it('is shown first if its notes differ, also with the same number of voters @long', () =>
    withClerk('log-in', async ({ honest, third, bring, takeList, sign }) => {
      await bring(...honest, third([ADA, BEN]))
      await takeList(LIST.replace('Ben;', 'Benno;'))
      assert.match(await sign(), /Benno.*Sign and publish/s)
      assert.doesNotMatch(await sign(), /Sign and publish/)
    }))
})

describe('a final file that stops the count', () => {
  it('is named, and can be removed and replaced @long', () =>
    withClerk('log-in', async ({ honest, third, bring, remove, sign, accepted, othersSign, path }) => {
      await bring(third([BEN]))
      const [name] = (await readdir(join(path, 'enrolment'))).filter((one) => one.endsWith('.evidence'))
      await bring(honest[0]!)
      // An earlier release can have stored a file that this one cannot count.
      await appendFile(join(path, 'enrolment', name!), 'x\n')
      assert.match(
        await bring(honest[1]!),
        /could not combine the files.*\w{40} of registrar 3.*Remove a registrar/s,
      )
      await remove('registrar 3')
      assert.match(
        await bring(honest[1]!),
        /1 of 3 voters.*before enrolment ended: registrar 3.*imported all the files/s,
      )
      await bring(third([CY]))
      await othersSign([...honest, third([CY])], 'registrar 2')
      await sign()
      assert.equal(accepted(), 2)
    }))

  it('leaves no count behind if it was the only one @long', () =>
    withClerk('log-in', async ({ third, bring, remove, path }) => {
      await bring(third([BEN]))
      assert.match(await remove('registrar 1'), /1 of 3 voters/)
      assert.doesNotMatch(await remove('registrar 3'), /of 3 voters/)
      assert.deepEqual(await readdir(join(path, 'enrolment')), [])
    }))
})

describe('a desk that did not draft the election', () => {
  it('leads its registrar to the page for evidence', () =>
    atADesk(async ({ browser, chain }) => {
      const draft = ledger.aDraft({ registrars: [ledger.keyOf('registrar 1')], registrarThreshold: 1 })
      ledger.extend(chain, [ledger.aPreparation(chain.networkId, draft, ledger.aRoll(1)).draft])
      const { text } = await browser.open(`election?election=${draft.uuid}`)
      assert.match(text, /If voters log in.*href="enrolment\?/)
    }))
})

describe('two different files of one enrolment desk', () => {
  let all: Uint8Array
  before(async () => {
    all = await someEvidence(
      { network: '0'.repeat(64), election: '7FqVBv4GmPyxYr' },
      ['ada', 'ben', 'cy'],
      CLOSES_AT,
    )
  })

  it('leave that desk out of the roll, in any order', async () => {
    const files = [fileOf(all, 1, [ADA]), fileOf(all, 2, [ADA]), fileOf(all, 3, [BEN]), fileOf(all, 3, [CY])]
    const merged = await merge(files)
    assert.deepEqual([merged.enrolled, merged.desks.length], [1, 2])
    assert.equal(merged.faults.find(({ code }) => code === 'files-differ')?.desk, 'registrar 3')
    assert.deepEqual(await merge(files.toReversed()), merged)
  })

  it('do not put out an honest desk that exported early or twice, or whose file is forged', async () => {
    const own = fileOf(all, 1, [ADA, BEN])
    const files = [own, fileOf(all, 1, [ADA], CLOSES_AT), fileOf(all, 1, [ADA, BEN], FINAL + 1)]
    assert.equal((await merge([...files, fileOf(all, 2, [ADA])])).enrolled, 2)
    const forged = Buffer.from(own.toString().replace(/\n.*\n/, '\n'))
    await assert.rejects(merge([own, forged, fileOf(all, 2, [ADA])]), { code: 'evidence-invalid' })
  })

  it('do not stop a clerk who has signed from reaching the roll of the other one @long', () =>
    withClerk('log-in', async ({ honest, third, bring, sign, othersSign, open, accepted, path }) => {
      const [own, other] = [third([BEN, CY], FINAL + 1), third([BEN])]
      await bring(...honest, own)
      assert.doesNotMatch(await sign(), /different list|Sign and publish/)
      await othersSign([...honest, own, other], 'registrar 2')
      const page = await bring(honest[0]!)
      assert.match(page, /signed a different list: registrar 2/)
      const links = [...page.matchAll(/href="(evidence\?[^"]+)"/g)].map(([, to]) => to!.replace('&amp;', '&'))
      const saved = await Promise.all(links.map(async (link) => toHex((await open(link)).bytes)))
      assert.deepEqual(saved.sort(), [...honest, own].map(toHex).sort())
      assert.match(
        await bring(other),
        /1 of 3 voters.*after enrolment ended: registrar 3.*Their files do not count/s,
      )
      await sign()
      assert.equal(accepted(), 1)
      const kept = Object.create(ElectionFolder.prototype, { path: { value: path } }) as ElectionFolder
      assert.doesNotMatch(await readFile(join(kept.credentials, 'register.csv'), 'utf8'), /Ben/)
    }))

  it('do not let the file of one desk alone give the names of an accepted roll @long', () =>
    withClerk('hidden', async ({ honest, third, bring, othersSign, paperPeople }) => {
      await othersSign(honest, 'registrar 2', 'registrar 3')
      await bring(third([ADA]))
      assert.equal(await paperPeople(), undefined)
    }))

  it('do not make a clerk use a register of an exchange that accepted another roll @long', () =>
    withClerk('hidden', async ({ honest, third, bring, othersSign, paperPeople }) => {
      const other = third([CY])
      await othersSign([...honest, other], 'registrar 2', 'registrar 3')
      assert.match(await bring(...honest, third([BEN], FINAL + 1)), /accepted a list that does not match/)
      assert.equal(await paperPeople(), undefined)
      assert.doesNotMatch(await bring(other), /accepted a list that does not match/)
      assert.deepEqual(await paperPeople(), ['Ada', 'Cy'])
      await bring(third([BEN, CY], FINAL + 2))
      assert.deepEqual(await paperPeople(), ['Ada', 'Cy'])
    }))
})
