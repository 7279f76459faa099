/** One registrar invents a register of an exchanged roll, or copies a roll into another group's reserve. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/index.ts'
import { compareCredentials, publicCredential, publicCredentialsJson } from '../../../core/election/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../support/ledger/exchanges.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'
import { aTicketChain } from '../../support/ledger/ticket-builders.ts'

function rollOf(keys: readonly Uint8Array[]): string {
  const entries = [...keys].sort(compareCredentials).map((credential) => ({ credential, weight: 1n }))
  return publicCredentialsJson(entries, false)
}

function registerOf(names: readonly string[], keys: readonly Uint8Array[]): string {
  return `name,credential\n${names.map((name, i) => `${name},${toHex(keys[i]!)}\n`).join('')}`
}

describe('a registrar of an election with exchanges', () => {
  it('neither signs nor strikes with an invented register, and skips that of an unused reserve @long', async () => {
    const chain = aTicketChain(4)
    const { election, exchanges } = draftExchanges(chain)
    const { uuid } = election
    const voters = exchangingVoters(exchanges[0]!, 3)
    const names = ['Ada', 'Ben', 'Cy']
    const credentials = voters.map(({ credential }) => publicCredential(credential))
    const tickets = voters.map(({ ticket }) => publicCredential(ticket))
    const spare = [901n, 902n, 903n].map((secret) => publicCredential(secret))
    await withChainCommands(chain, async ({ run, write, key }) => {
      const [cheat, honest] = [await key('registrar 1'), await key('registrar 2')]
      await run('roll', 'publish', exchanges[1]!.uuid, write('spare.json', rollOf(spare)), '--key', cheat)
      openExchange(chain, exchanges[0]!, voters)
      holdExchange(chain, exchanges[0]!, voters)
      const roll = write('roll.json', rollOf(credentials))
      const invented = write('invented.csv', registerOf(names, credentials))
      const lists = ['--voters', write('voters.csv', 'name\nAda\nBen\nCy\n'), '--register', invented]
      await run('roll', 'publish', uuid, roll, '--key', cheat)
      for (const does of ['publish', 'sign'])
        assert.match(
          (await run('roll', does, uuid, roll, ...lists, '--key', honest)).stderr,
          /register-unfit/,
        )
      assert.match((await run('roll', 'check', roll, '--election', uuid, ...lists)).stderr, /register-unfit/)
      await run('roll', 'sign', uuid, roll, '--key', honest)
      const strike = ['roll', 'strike', uuid, write('paper.csv', 'name\nAda\n'), '--key', honest, '--yes']
      assert.match((await run(...strike, '--register', invented)).stderr, /unknown-ticket/)
      assert.equal(recordOf(chain, uuid).paper?.named ?? 0, 0)
      const registers = [spare, tickets].map((keys, i) => write(`${i}.csv`, registerOf(names, keys)))
      assert.match((await run(...strike, '--register', ...registers)).stderr, /0\.csv is skipped/)
      assert.equal(recordOf(chain, uuid).tickets?.named, 1)
    })
  })

  it('signs a roll of which another registrar has published a copy in the reserve of another weight', async () => {
    const chain = aTicketChain(4)
    const sizes = [1n, 5n].map((weight) => ({ weight, groups: 1 }))
    const { exchanges } = draftExchanges(chain, sizes)
    const tickets = [901n, 903n].map((first) => [publicCredential(first), publicCredential(first + 1n)])
    await withChainCommands(chain, async ({ run, write, key }) => {
      const [cheat, honest] = [await key('registrar 1'), await key('registrar 2')]
      const rolls = tickets.map((keys, i) => write(`${i}.json`, rollOf(keys)))
      const registers = tickets.map((keys, i) => write(`${i}.csv`, registerOf([`Ada${i}`, `Ben${i}`], keys)))
      const list = write('voters.csv', 'name,votes\nAda0,1\nBen0,1\nAda1,5\nBen1,5\n')
      for (const i of [0, 1, 3])
        await run('roll', 'publish', exchanges[i]!.uuid, rolls[i % 3]!, '--key', cheat)
      for (const i of [1, 0]) {
        const sign = ['roll', 'sign', exchanges[i]!.uuid, rolls[i]!, '--key', honest, '--voters', list]
        const { exitCode, stderr } = await run(...sign, '--register', ...registers)
        assert.equal(exitCode, 0, stderr)
        assert.match(stderr, /NOT COMPARED/)
      }
    })
  })
})
