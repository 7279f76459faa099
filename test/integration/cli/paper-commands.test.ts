/**
 * Paper beside electronic ballots by commands, against peers on real connections whose chain is the test's.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as ACTS_TEXTS } from '../../../apps/locales/compiled/acts.ts'
import { readList } from '../../../apps/office/importing/tables/read.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction, verifyTransaction } from '../../../core/ledger/kinds/check.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { assertFails, assertShows, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import {
  aBallot,
  aDecryption,
  beleniosOf,
  closeElection,
  extend,
  privateKeyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import {
  anExchangedElection,
  credentialNumber,
  credentialOf,
  ELECTION,
  openElection,
  ticketOf,
} from '../../support/ledger/ticket-builders.ts'
import { aVotersElection, CREDENTIALS, publicOf, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Town {
  readonly chain: TestChain
  /** Runs a command in the network; as a registrar, where a number is given. */
  readonly run: (args: readonly string[], registrar?: number) => Promise<CommandRun>
  /** Writes a file and gives its path. */
  readonly file: (name: string, text: string) => string
}

const KNOWN = { code: 'known', detail: '' } as const

/**
 * An open election of Ada and Ben, two of whose three registrars must agree; peers put what they take into
 * the next block.
 */
function inTown(use: (town: Town) => Promise<void>, chain: TestChain = aVotersElection()): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const { networkId } = chain
    const taking: PeerLies = {
      submit: (batch) =>
        batch.map((one) => {
          const checked = checkTransaction(chain.state, one, chain.state.head.time + 1)
          const judged = checked.ok ? verifyTransaction(chain.state, one) : checked
          // The other peer has a ballot from the first one.
          if (!judged.ok) return judged.error.code === 'ballot-exists' ? KNOWN : judged.error
          extend(chain, [one])
          return { code: 'accepted', detail: '' }
        }),
    }
    const peers = await peersOfCommands(networkId, () => viewOf(chain), taking)
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    for (const number of [1, 2, 3])
      await saveKey(path(`registrar-${number}.key`), privateKeyOf(`registrar ${number}`), 'registrar')
    const network = ['--genesis', path('genesis.json'), ...peers.options]
    const run: Town['run'] = (args, registrar) => {
      const key = registrar === undefined ? [] : ['--key', path(`registrar-${registrar}.key`)]
      return runCommand([...args, ...key, ...network])
    }
    const file: Town['file'] = (name, text) => {
      writeFileSync(path(name), text)
      return path(name)
    }
    try {
      await use({ chain, run, file })
    } finally {
      await peers.stop()
    }
  })
}

const [ADA, BEN] = CREDENTIALS.map((credential) => toHex(publicOf(credential)))
const REGISTER = `name,credential\nAda,${ADA}\nBen,${BEN}\n`

/** Ada votes yes. Gives the path of her receipt. */
async function vote({ run, file }: Town): Promise<string> {
  const receipt = join(file('ada.txt', `${CREDENTIALS[0]}\n`), '../receipt.json')
  const credential = file('ada.txt', `${CREDENTIALS[0]}\n`)
  const args = ['--credential', credential, '--answers', answersFile('[[1,0]]'), '--receipt', receipt]
  const voted = await run(['vote', VOTERS_UUID, ...args])
  assert.equal(voted.exitCode, 0, voted.stderr)
  return receipt
}

describe('the commands of psephos roll', () => {
  it('read their file before the key and the network', () =>
    inTemporaryDirectory(async (directory) => {
      const [file, other] = [join(directory, 'mistyped'), join(directory, 'other')]
      const signing = [VOTERS_UUID, file, '--key', other]
      for (const args of [
        ['check', file, '--election', VOTERS_UUID],
        ['publish', ...signing],
        ['sign', ...signing],
        ['strike', ...signing],
        ['strike', ...signing, '--station', '1'],
      ]) {
        const { stderr } = await runCommand(['roll', ...args, '--genesis', other])
        assertFails(stderr, 'file-not-found', 'mistyped')
      }
    }))
})

describe('psephos roll strike', () => {
  it('strikes off by name once enough registrars did, and the voter is told', () =>
    inTown(async (town) => {
      const { run, file, chain } = town
      const receipt = await vote(town)
      const register = ['--register', file('register.csv', REGISTER)]
      const strike = ['roll', 'strike', VOTERS_UUID, file('paper.csv', 'name\nAda\n'), ...register, '--yes']
      const first = await run(strike, 1)
      assert.match(first.stdout, /in all: 0;.*\n1 more will be once 2 registrars/)
      assert.equal((await run(['receipt', 'check', receipt])).exitCode, 0)
      const second = await run([...strike, '--json'], 3)
      assert.equal(second.exitCode, 0, second.stderr)
      const { struck, withdrawn, lists } = JSON.parse(second.stdout) as Record<string, unknown>
      assert.deepEqual([struck, withdrawn, lists], [1, 1, 1])
      assert.equal(recordOf(chain, VOTERS_UUID).voted, 0)
      const checked = await run(['receipt', 'check', receipt])
      assert.equal(checked.exitCode, 1)
      assertFails(checked, 'struck-off')
      const again = await run([
        'vote',
        VOTERS_UUID,
        '--credential',
        receipt.replace('receipt.json', 'ada.txt'),
        '--answers',
        answersFile('[[0,1]]'),
      ])
      assertFails(again, 'struck-off')
    }))

  it('stops if a column is open and an electronic ballot is at stake, until the rows are stated', () =>
    inTown(async (town) => {
      const { run, file, chain } = town
      const list = file('paper.csv', 'Name,Note\nAda,\nBen,came back\n')
      const strike = ['roll', 'strike', VOTERS_UUID, list, '--register', file('register.csv', REGISTER)]
      assertShows((await run(strike, 1)).stdout, '2 voters')
      await vote(town)
      const stopped = await run([...strike, '--yes'], 1)
      assertFails(stopped, 'voters-invalid', '"Ada"', '--all-rows')
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      assertShows((await run([...strike, '--only', 'Note'], 1)).stdout, '1 voter', 'Ben')
      assert.equal((await run([...strike, '--all-rows', '--yes'], 1)).exitCode, 0)
      await run([...strike, '--all-rows', '--yes'], 2)
      const again = await run([...strike, '--yes'], 3)
      assert.deepEqual([again.exitCode, /"Note" is not used/.test(again.stderr)], [0, true])
    }))

  it('stops if a selection leaves a column open and an electronic ballot is at stake', () =>
    inTown(async (town) => {
      const { run, file, chain } = town
      const list = file(
        'paper.csv',
        'Name,Station,Ballot\nAda,North,Not returned\nBen,North,Returned\nCy,South,\n',
      )
      const register = file('register.csv', REGISTER)
      const strike = (...options: string[]) =>
        run(['roll', 'strike', VOTERS_UUID, list, '--register', register, '--yes', ...options], 1)
      await vote(town)
      for (const only of ['Station=North', 'Ballot'])
        assertFails(await strike('--only', only), 'voters-invalid', '"Ada"', '"Ballot"')
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      assert.equal((await strike('--only', 'Ballot=Returned')).exitCode, 0)
      assert.equal((await strike('--only', 'Station=North', '--all-rows')).exitCode, 0)
    }))

  it('stops if a column is open and a ticket could belong to an electronic ballot', () => {
    const chain = anExchangedElection({ voters: 2 })
    openElection(chain)
    extend(chain, [{ kind: 'ballot', ballot: aBallot(beleniosOf(chain, ELECTION), credentialNumber(1)) }])
    return inTown(async ({ run, file }) => {
      const list = file('paper.csv', `Name,Note\n${toHex(ticketOf(0))},came back\n${toHex(ticketOf(1))},\n`)
      assertFails(await run(['roll', 'strike', ELECTION, list, '--yes'], 1), 'voters-invalid')
    }, chain)
  })

  it('takes a longer list again, and what it knows does no harm', () =>
    inTown(async ({ run, file, chain }) => {
      const list = (names: string): string[] => {
        const register = file('register.csv', REGISTER)
        return ['roll', 'strike', VOTERS_UUID, file('paper.csv', names), '--register', register, '--yes']
      }
      await run(list('Ada\n'), 1)
      await exits(run([...list('Ada\n'), '--json'], 1), 0, withFields({ lists: 0 }))
      assert.equal((await run(list(`Ada\n${BEN}\n`), 1)).exitCode, 0)
      assert.equal(undecidedStrikes(recordOf(chain, VOTERS_UUID)), 2)
    }))

  it('asks first, since nobody can take it back', () =>
    inTown(async ({ run, file, chain }) => {
      await exits(run(['roll', 'strike', VOTERS_UUID, file('paper.csv', `${ADA}\n`)], 1), 0)
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
    }))

  it('names who is in no register, and strikes off nobody', () =>
    inTown(async ({ run, file, chain }) => {
      const strike = ['roll', 'strike', VOTERS_UUID, file('paper.csv', 'name\nAda\nCy\n'), '--yes']
      assertFails(await run(strike, 1), 'voters-unknown', '--register')
      const named = await run([...strike, '--register', file('register.csv', REGISTER)], 1)
      assertFails(named, 'voters-unknown', 'line 3', '"Cy"')
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      const stranger = toHex(publicOf(CREDENTIALS[0]!)).replace(/^../, '00')
      const unknown = await run(['roll', 'strike', VOTERS_UUID, file('p.csv', `${stranger}\n`), '--yes'], 1)
      assertShows(unknown.stderr, failure('unknown-credential', stranger))
    }))

  it('takes a list of private credentials as a register, and never prints one', () =>
    inTown(async ({ run, file }) => {
      const lines = CREDENTIALS.map((credential, i) => `${['Ada', 'Ben'][i]},${credential}`)
      const register = file('credentials.csv', ['name,credential', ...lines].join('\n'))
      const strike = [
        'roll',
        'strike',
        VOTERS_UUID,
        file('paper.csv', 'Ben\n'),
        '--register',
        register,
        '--yes',
      ]
      const struck = await run(strike, 1)
      assert.equal(struck.exitCode, 0, struck.stderr)
      const broken = file('credentials.csv', `Ada,${CREDENTIALS[0]}x\n`)
      assert.equal(readFileSync(broken, 'utf8').includes(CREDENTIALS[0]!), true)
      const refused = await run(strike, 1)
      assertFails(refused, 'register-invalid', 'line 1')
      assert.ok(!`${refused.stdout}${refused.stderr}`.includes(CREDENTIALS[0]!))
    }))
})

describe('psephos roll strike, if the roll comes from an exchange', () => {
  const tickets = [0, 1, 2].map((voter) => toHex(ticketOf(voter)))
  const register = `name,credential\n${['Ada', 'Ben', 'Cy'].map((name, i) => `${name},${tickets[i]}`).join('\n')}\n`

  it('names the tickets of voters, says what waits for what, and takes credentials, too', async () => {
    const chain = anExchangedElection({ voters: 3, without: [2] })
    openElection(chain)
    await inTown(async ({ run, file }) => {
      const list = file('paper.csv', `name\nAda\nCy\n${toHex(credentialOf(1))}\n`)
      const strike = ['roll', 'strike', ELECTION, list, '--register', file('register.csv', register)]
      const asked = await run(strike, 1)
      assertShows(asked.stdout, '3 voters')
      assert.equal(recordOf(chain, ELECTION).tickets, undefined)
      const first = await run([...strike, '--yes'], 1)
      assertShows(first.stdout, '3 more', '2 registrars')
      const second = await run([...strike, '--yes'], 3)
      assertShows(second.stdout, 'in all: 1')
      const again = await run([...strike, '--yes', '--json'], 3)
      const { lists, tickets } = JSON.parse(again.stdout)
      assert.deepEqual([lists, tickets], [0, { named: 2, waiting: 1, absent: 1, opened: 0 }])
    }, chain)
  })

  it('takes the registers of all exchanges, also of those in reserve', async () => {
    const chain = anExchangedElection({ voters: 3 })
    await inTown(async ({ run, file }) => {
      const registerOf = (first: number): string =>
        ['name,credential,number', ...[0, 1].map((i) => `Ada,${toHex(ticketOf(first + i))},${i}`)].join('\n')
      const registers = [file('reserve.csv', registerOf(700)), file('first.csv', registerOf(0))]
      const list = file('paper.csv', 'name,number\nAda,1\n')
      const strike = ['roll', 'strike', ELECTION, list, '--register', ...registers, '--yes']
      assertFails(await run(strike, 1), 'voters-unknown', '--id-column B')
      assert.equal((await run([...strike, '--id-column', 'B'], 1)).exitCode, 0)
      assert.equal(recordOf(chain, ELECTION).tickets?.named, 1)
      const same = file('paper.csv', `${tickets[1]}\n`)
      await exits(run(['roll', 'strike', ELECTION, same, '--yes', '--json'], 1), 0, withFields({ lists: 0 }))
    }, chain)
  })
})

describe('psephos roll voted', () => {
  it('writes who voted and how, without times, into a new list', () =>
    inTown(async (town) => {
      const { run, file } = town
      await vote(town)
      const register = file('register.csv', REGISTER.replace('Ben', "'=Ben()"))
      const strike = ['roll', 'strike', VOTERS_UUID, file('paper.csv', `${BEN}\n`), '--yes']
      for (const registrar of [1, 2]) await run(strike, registrar)
      const out = join(register, '../voted.csv')
      const voted = ['roll', 'voted', VOTERS_UUID, '--register', register, '--out', out]
      assertShows((await run(voted)).stdout, '2 of 2')
      assert.equal(readFileSync(out, 'utf8'), '\ufeffname,voted\nAda,electronically\n\'=Ben(),"on paper"\n')
      assertFails(await run(voted), 'file-exists')
    }))
})

describe('psephos election paper', () => {
  it('states the count of the paper ballots, and the result has them beside the electronic ones', () =>
    inTown(async (town) => {
      const { run, file, chain } = town
      await vote(town)
      const strike = ['roll', 'strike', VOTERS_UUID, file('paper.csv', `${BEN}\n`), '--yes']
      for (const registrar of [1, 2]) await run(strike, registrar)
      const count = file('count.json', '{"ballots": 1, "result": [[0, 1]]}')
      assertFails(await run(['election', 'paper', VOTERS_UUID, count], 1), 'totals-invalid')
      closeElection(chain, VOTERS_UUID)
      const alone = await run(['election', 'paper', VOTERS_UUID, count], 1)
      assertShows(alone.stdout, '1 registrar', '2 registrars')
      extend(
        chain,
        ['validator 1', 'validator 2'].map((name) => aDecryption(chain, VOTERS_UUID, name)),
      )
      const both = await run(['election', 'paper', VOTERS_UUID, count, '--json'], 2)
      assert.equal((JSON.parse(both.stdout) as { agreed: boolean }).agreed, true)
      const result = await run(['election', 'result', VOTERS_UUID])
      assertShows(result.stdout, 'Yes 1 0 1', 'No 0 1 1')
      const table = file('result.csv', '')
      assertFails(await run(['election', 'result', VOTERS_UUID, '--save', table]), 'file-exists')
      rmSync(table)
      assert.equal((await run(['election', 'result', VOTERS_UUID, '--save', table])).exitCode, 0)
      assert.match(
        readFileSync(table, 'utf8'),
        /^\ufeffquestion,answer,electronic,paper,sum\n.*,Yes,1,0,1\n.*,No,0,1,1\n,ballots,1,1,2\n,voters,1,1,2\n$/,
      )
      const workbook = table.replace(/csv$/, 'xlsx')
      assert.equal((await run(['election', 'result', VOTERS_UUID, '--save', workbook])).exitCode, 0)
      assert.deepEqual(unwrap(readList(readFileSync(workbook))).sheets[0]?.rows[1]?.cells.slice(1), [
        'Yes',
        '1',
        '0',
        '1',
      ])
      const json = JSON.parse((await run(['election', 'result', VOTERS_UUID, '--json'])).stdout) as {
        result: unknown
        sum: unknown
      }
      assert.deepEqual([json.result, json.sum], [[[1, 0]], [[1, 1]]])
      const corrected = file('count.json', '{"ballots": 2, "result": [[0, 1]], "invalid": [1]}')
      await run(['election', 'paper', VOTERS_UUID, corrected], 2)
      // One registrar cannot undo the agreed totals.
      assertShows((await run(['election', 'show', VOTERS_UUID])).stdout, '1 paper ballots')
      const records = await run(['records', VOTERS_UUID])
      assertShows(records.stdout, ACTS_TEXTS.phrases.rollStrike({ voters: 1 }))
      assertShows(records.stdout, ACTS_TEXTS.phrases.paperTotals({ ballots: 1 }))
    }))

  it('says what is wrong with a file', () =>
    inTown(async ({ run, file }) => {
      for (const text of [
        '{',
        '{"ballots": -1, "result": []}',
        '{"ballots": 1}',
        '{"ballots":1,"result":[[1.5]]}',
      ]) {
        const refused = await run(['election', 'paper', VOTERS_UUID, file('count.json', text)], 1)
        assertFails(refused, 'totals-invalid')
      }
    }))
})
