/**
 * Paper beside electronic ballots by commands, against peers on real connections whose chain is the test's.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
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
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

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
        assert.match(stderr, /^error: file-not-found: .*mistyped/m)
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
      assert.match(
        checked.stdout,
        /does not count, although it is on the board\.\nIt does not count, because its voter was struck off/,
      )
      assert.match(checked.stderr, /^error: struck-off: the registrars recorded that you voted on paper/m)
      const again = await run([
        'vote',
        VOTERS_UUID,
        '--credential',
        receipt.replace('receipt.json', 'ada.txt'),
        '--answers',
        answersFile('[[0,1]]'),
      ])
      assert.match(again.stderr, /^error: struck-off: .*tell the registrars/m)
    }))

  it('stops if a column is open and an electronic ballot is at stake, until the rows are stated', () =>
    inTown(async (town) => {
      const { run, file, chain } = town
      const list = file('paper.csv', 'Name,Note\nAda,\nBen,came back\n')
      const strike = ['roll', 'strike', VOTERS_UUID, list, '--register', file('register.csv', REGISTER)]
      assert.match((await run(strike, 1)).stdout, /2 voters/)
      await vote(town)
      const stopped = await run([...strike, '--yes'], 1)
      assert.match(stopped.stderr, /^error: voters-invalid: .*would discard .* of "Ada"\. .*--all-rows/m)
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      assert.match((await run([...strike, '--only', 'Note'], 1)).stdout, /1 voter:.*\n {2}Ben\n/s)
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
        assert.match((await strike('--only', only)).stderr, /^error: .*would discard .*"Ada"\. .*"Ballot"/m)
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
      assert.match((await run(['roll', 'strike', ELECTION, list, '--yes'], 1)).stderr, /could discard/)
    }, chain)
  })

  it('takes a longer list again, and what it knows does no harm', () =>
    inTown(async ({ run, file, chain }) => {
      const list = (names: string): string[] => {
        const register = file('register.csv', REGISTER)
        return ['roll', 'strike', VOTERS_UUID, file('paper.csv', names), '--register', register, '--yes']
      }
      await run(list('Ada\n'), 1)
      assert.match((await run(list('Ada\n'), 1)).stdout, /You had already struck off all of them/)
      assert.equal((await run(list(`Ada\n${BEN}\n`), 1)).exitCode, 0)
      assert.equal(undecidedStrikes(recordOf(chain, VOTERS_UUID)), 2)
    }))

  it('asks first, since nobody can take it back', () =>
    inTown(async ({ run, file, chain }) => {
      const asked = await run(['roll', 'strike', VOTERS_UUID, file('paper.csv', `${ADA}\n`)], 1)
      assert.match(asked.stdout, /1 voter:.*before the count.*Nobody was struck off/s)
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      assert.equal(aPerson('yes').questions.length, 0)
    }))

  it('names who is in no register, and strikes off nobody', () =>
    inTown(async ({ run, file, chain }) => {
      const strike = ['roll', 'strike', VOTERS_UUID, file('paper.csv', 'name\nAda\nCy\n'), '--yes']
      assert.match((await run(strike, 1)).stderr, /^error: voters-unknown: .*--register FILE/m)
      const named = await run([...strike, '--register', file('register.csv', REGISTER)], 1)
      assert.match(named.stderr, /^error: voters-unknown: .*line 3: "Cy"; nobody was struck off/m)
      assert.equal(recordOf(chain, VOTERS_UUID).paper, undefined)
      const stranger = toHex(publicOf(CREDENTIALS[0]!)).replace(/^../, '00')
      const unknown = await run(['roll', 'strike', VOTERS_UUID, file('p.csv', `${stranger}\n`), '--yes'], 1)
      assert.match(unknown.stderr, new RegExp(`^error: unknown-credential: .*${stranger}`, 'm'))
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
      assert.match(refused.stderr, /^error: register-invalid: .*line 1/m)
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
      assert.match(asked.stdout, /3 voters.*the codes of 2 of them.*is then final/s)
      assert.equal(recordOf(chain, ELECTION).tickets, undefined)
      const first = await run([...strike, '--yes'], 1)
      assert.match(first.stdout, /3 more will be once 2 registrars/)
      const second = await run([...strike, '--yes'], 3)
      assert.match(second.stdout, /in all: 1;/)
      assert.match(second.stdout, /1 more will be once the trustees/)
      assert.match(second.stdout, /1 never handed in a credential/)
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
      assert.match((await run(strike, 1)).stderr, /may only count the rows.*--id-column B/)
      assert.equal((await run([...strike, '--id-column', 'B'], 1)).exitCode, 0)
      assert.equal(recordOf(chain, ELECTION).tickets?.named, 1)
      const same = file('paper.csv', `${tickets[1]}\n`)
      const again = await run(['roll', 'strike', ELECTION, same, '--yes'], 1)
      assert.match(again.stdout, /You had already struck off all of them/)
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
      assert.match((await run(voted)).stdout, /2 of 2 voters have voted, 1 of them on paper/)
      assert.equal(readFileSync(out, 'utf8'), '\ufeffname,voted\nAda,electronically\n\'=Ben(),"on paper"\n')
      assert.match((await run(voted)).stderr, /file-exists/)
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
      assert.match((await run(['election', 'paper', VOTERS_UUID, count], 1)).stderr, /the voting is running/)
      closeElection(chain, VOTERS_UUID)
      const alone = await run(['election', 'paper', VOTERS_UUID, count], 1)
      assert.match(alone.stdout, /1 registrar has stated totals.*once 2 registrars state the same/)
      extend(
        chain,
        ['validator 1', 'validator 2'].map((name) => aDecryption(chain, VOTERS_UUID, name)),
      )
      const both = await run(['election', 'paper', VOTERS_UUID, count, '--json'], 2)
      assert.equal((JSON.parse(both.stdout) as { agreed: boolean }).agreed, true)
      const result = await run(['election', 'result', VOTERS_UUID])
      assert.match(
        result.stdout,
        /Answer +Electronic +On paper +Sum.*\n.*\n +Yes +1 +0 +1 .*\n +No +0 +1 +1 /,
      )
      assert.match(result.stdout, /1 paper ballots were counted: as many as voters struck off/)
      const table = file('result.csv', '')
      assert.match((await run(['election', 'result', VOTERS_UUID, '--save', table])).stderr, /file-exists/)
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
      assert.match((await run(['election', 'show', VOTERS_UUID])).stdout, /1 paper ballots were counted/)
      const records = await run(['records', VOTERS_UUID])
      assert.match(records.stdout, /registrar 2 \(registrar\) struck off 1 voter who voted on paper/)
      assert.match(records.stdout, /registrar 2 \(registrar\) stated the count of 1 paper ballot\n/)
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
        assert.match(refused.stderr, /^error: totals-invalid: .*write it like/m)
      }
    }))
})
