/** The comparison of registers across the groups and reserves of an exchange. */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync } from 'node:fs'
import { say } from '../../../../apps/office/base/diagnostics/message.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { type ChainCommands, withChainCommands } from '../../../support/client/chain-commands.ts'
import {
  ANY,
  assertFails,
  assertLacks,
  assertShows,
  exits,
  failure,
} from '../../../support/doors/outcomes.ts'
import {
  castInExchange,
  decryptExchange,
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../../support/ledger/exchanges.ts'
import { aPreparation, extend, recordOf, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { aTicketChain } from '../../../support/ledger/ticket-builders.ts'
import type { CommandRun } from '../../../support/processes/command-line.ts'

interface Groups extends ChainCommands {
  /** Signs as the second registrar. Exchanges 0 and 1 are the groups, 2 and 3 their reserves. */
  sign(exchange: number, ...registers: readonly string[]): Promise<CommandRun>
  /** Writes a register that gives the two tickets of an exchange to these people. */
  register(exchange: number, ...names: readonly string[]): string
  readonly uuids: readonly string[]
  isAccepted(exchange: number): boolean
  /** Lets an outage end both first exchanges, and publishes the rolls of their reserves. */
  needReserves(): Promise<void>
  /** Holds the exchanges of both groups. Returns a function that publishes and signs the election's roll. */
  hold(): Promise<(does: 'publish' | 'sign', key: string) => Promise<CommandRun>>
}

function withGroups(
  use: (groups: Groups) => Promise<void>,
  sizes = [{ weight: 1n, groups: 2 }],
): Promise<void> {
  const chain = aTicketChain()
  const { election, exchanges } = draftExchanges(chain, sizes)
  return withChainCommands(chain, async (commands) => {
    const { run, write, key } = commands
    const [maker, second] = [await key('registrar 1'), await key('registrar 2')]
    const heavy = sizes.at(-1)!.weight
    const list = write('voters.csv', `name,votes\nAda,1\nBen,1\nCy,${heavy}\nDora,${heavy}\n`)
    const tickets = exchanges.map((one) =>
      exchangingVoters(one, 2)
        .map(({ ticket }) => publicCredential(ticket))
        .sort(compareCredentials),
    )
    const rolls = tickets.map((keys, i) =>
      write(
        `roll-${i}.json`,
        publicCredentialsJson(
          keys.map((credential) => ({ credential, weight: 1n })),
          false,
        ),
      ),
    )
    const publish = async (...indexes: readonly number[]): Promise<void> => {
      for (const i of indexes) await run('roll', 'publish', exchanges[i]!.uuid, rolls[i]!, '--key', maker)
    }
    await publish(0, 1)
    await use({
      ...commands,
      needReserves: () => {
        extend(chain, [], exchanges[0]!.opensAt)
        extend(chain, [], exchanges[2]!.opensAt - 60_000)
        return publish(2, 3)
      },
      sign: (i, ...registers) =>
        run(
          'roll',
          'sign',
          exchanges[i]!.uuid,
          rolls[i]!,
          '--key',
          second,
          '--voters',
          list,
          '--register',
          ...registers,
        ),
      register: (i, ...names) =>
        write(
          `${i}.csv`,
          `name,credential\n${names.map((name, n) => `${name},${toHex(tickets[i]![n]!)}\n`).join('')}`,
        ),
      hold: async () => {
        extend(chain, [], exchanges[0]!.opensAt)
        const [one, other] = [exchanges[0]!, exchanges[1]!]
        castInExchange(chain, other, exchangingVoters(other, 2))
        holdExchange(chain, one, exchangingVoters(one, 2))
        decryptExchange(chain, other)
        await run('roll', 'exchange', election.uuid, '--out', commands.path('out'))
        return (does, by) => run('roll', does, election.uuid, commands.path('out/roll.json'), '--key', by)
      },
      uuids: exchanges.map(({ uuid }) => uuid),
      isAccepted: (i) => recordOf(chain, exchanges[i]!.uuid).roll !== undefined,
    })
  })
}

describe('one group for each person: a registrar who signs the rolls of exchanges', () => {
  it('refuses a person whom it has signed for in another group, but not in the reserve of the same group', () =>
    withGroups(async ({ sign, register, isAccepted, needReserves }) => {
      assertShows(
        (await sign(0, register(0, 'Ada', 'Ben'))).stderr,
        say.otherExchanges({ count: 1, exchanges: ANY }),
      )
      const twice = failure('people-differ', '"Ben"')
      assertShows((await sign(1, register(1, 'Cy', 'Ben'))).stderr, twice)
      await needReserves()
      await sign(2, register(2, 'Ada', 'Ben'))
      assertShows((await sign(3, register(3, 'Cy', 'Ben'))).stderr, twice)
      assert.ok(!isAccepted(1) && !isAccepted(3))

      assertLacks(
        (await sign(3, register(3, 'Cy', 'Dora'))).stderr,
        say.otherExchanges({ count: 1, exchanges: ANY }),
      )
      assert.ok(isAccepted(2) && isAccepted(3))
    }))

  it('refuses such a person also after a correction of their number', () =>
    withGroups(async ({ sign, register, write }) => {
      const listWith = (ben: number) => write('voters.csv', `name,number\nAda,1\nBen,${ben}\nCy,3\nDora,4\n`)
      listWith(2)
      await sign(0, register(0, 'Ada', 'Ben'))
      listWith(9)
      assertFails(await sign(1, register(1, 'Cy', 'Ben')), 'people-differ', 'Ben')
      assert.equal((await sign(1, register(1, 'Cy', 'Dora'))).exitCode, 0)
    }))

  it("signs a reserve only when it is needed, and only with the reserve's register", () =>
    withGroups(async ({ run, path, uuids, isAccepted, needReserves }) => {
      const roll = [uuids[2]!, path('roll-2.json'), '--yes', '--key']
      const early = await run('roll', 'publish', ...roll, path('registrar 1.key'))
      assertFails(early, 'not-confirmed', say.exchanges.reserveUnneeded({ exchange: ANY }))

      await needReserves()
      const unregistered = await run('roll', 'sign', ...roll, path('registrar 2.key'))
      assertFails(unregistered, 'usage', 'register')
      assert.ok(!isAccepted(2))
    }))

  it('refuses a ticket that it has signed for another weight', () =>
    withGroups(
      async ({ sign, register, isAccepted }) => {
        await sign(0, register(0, 'Ada', 'Ben'))
        assertFails(await sign(1, register(1, 'Cy', 'Dora')), 'people-differ')
        assert.deepEqual([isAccepted(0), isAccepted(1)], [true, false])
      },
      [1n, 5n].map((weight) => ({ weight, groups: 1 })),
    ))

  it('compares the registers of all exchanges at once', () =>
    withGroups(async ({ sign, register, isAccepted }) => {
      const own = register(0, 'Ada', 'Ben')
      assertFails(await sign(0, own, register(1, 'Ada', 'Cy')), 'people-differ', '"Ada"')
      assert.ok(!isAccepted(0))
      const other = register(1, 'Cy', 'Dora')
      await sign(1, other)
      assertLacks((await sign(0, own, other)).stderr, say.otherExchanges({ count: 1, exchanges: ANY }))
      assert.ok(isAccepted(0))
    }))

  it('is warned of rolls that are not accepted, because their maker can still replace them', () =>
    withGroups(async ({ sign, register }) => {
      const { stderr } = await sign(0, register(0, 'Ada', 'Ben'), register(1, 'Cy', 'Dora'))
      assertShows(stderr, say.otherExchanges({ count: 1, exchanges: ANY }))
    }))

  it('refuses a register that has the name of another voter as an address', () =>
    withGroups(async ({ sign, register, write, isAccepted }) => {
      const [, ada, ben] = readFileSync(register(0, 'Ada', 'Ben'), 'utf8').split('\n')
      const withAddress = (cell: string): string =>
        write('marked.csv', `name,credential,number,email\n${ada},1,\n${ben},Ben,${cell}\n`)
      assertFails(
        await sign(0, withAddress('ADA')),
        'register-unfit',
        say.register.borrowed({ names: '"Ben"' }),
      )
      assert.ok(!isAccepted(0))
      await sign(0, withAddress('ben@example.org'))
      assert.ok(isAccepted(0))
    }))

  it("is warned at the election's roll until it has compared the accepted rolls of all groups", () =>
    withGroups(async ({ sign, register, hold, path }) => {
      const registers = [register(0, 'Ada', 'Ben'), register(1, 'Cy', 'Dora')]
      await sign(0, registers[0]!)
      await sign(1, registers[1]!)
      const second = path('registrar 2.key')
      rmSync(`${second}.people`, { recursive: true })
      const roll = await hold()
      assertShows(
        (await roll('publish', second)).stderr,
        'psephos roll sign',
        say.uncomparedGroups({ exchanges: ANY }),
      )
      assert.equal((await sign(0, ...registers)).exitCode, 0)
      const again = await roll('sign', second)
      assert.equal(again.exitCode, 0)
      assert.doesNotMatch(again.stderr, /Not compared/)
    }))

  it('keeps the first register of a roll, and is warned of needlessly small groups', () =>
    withGroups(async ({ sign, register }) => {
      assertShows(
        (await sign(0, register(0, 'Ada', 'Ben'))).stderr,
        say.smallGroup({ exchange: ANY, tickets: 2, groups: 2 }),
      )
      assertFails(await sign(0, register(0, 'Ben', 'Ada')), 'register-differs')
      await exits(sign(0, register(0, 'Ada', 'Ben')), 0)
    }))
})

function rollOf(keys: readonly Uint8Array[]): string {
  const entries = [...keys].sort(compareCredentials).map((credential) => ({ credential, weight: 1n }))
  return publicCredentialsJson(entries, false)
}

/** Publishes a roll as the first registrar, with a program that checks nothing. */
function publishUnchecked(chain: TestChain, exchange: ElectionDraft, keys: readonly Uint8Array[]): void {
  const roll = keys.map((credential) => ({ credential, weight: 1n }))
  const { chunks, signatures } = aPreparation(chain.networkId, exchange, roll)
  extend(chain, [...chunks, signatures[0]!])
}

function registerOf(names: readonly string[], keys: readonly Uint8Array[]): string {
  return `name,credential\n${names.map((name, i) => `${name},${toHex(keys[i]!)}\n`).join('')}`
}

describe('the register of an exchanged roll: a registrar of an election with exchanges', () => {
  it('neither signs nor strikes with an invented register, and skips that of an unused reserve', async () => {
    const chain = aTicketChain()
    const { election, exchanges } = draftExchanges(chain)
    const { uuid } = election
    const voters = exchangingVoters(exchanges[0]!, 3)
    const names = ['Ada', 'Ben', 'Cy']
    const credentials = voters.map(({ credential }) => publicCredential(credential))
    const tickets = voters.map(({ ticket }) => publicCredential(ticket))
    const spare = [901n, 902n, 903n].map((secret) => publicCredential(secret))
    await withChainCommands(chain, async ({ run, write, key }) => {
      const [cheat, honest] = [await key('registrar 1'), await key('registrar 2')]
      publishUnchecked(chain, exchanges[1]!, spare)
      openExchange(chain, exchanges[0]!, voters)
      holdExchange(chain, exchanges[0]!, voters)
      const roll = write('roll.json', rollOf(credentials))
      const invented = write('invented.csv', registerOf(names, credentials))
      const lists = ['--voters', write('voters.csv', 'name\nAda\nBen\nCy\n'), '--register', invented]
      await run('roll', 'publish', uuid, roll, '--key', cheat)
      for (const does of ['publish', 'sign'])
        assertFails(await run('roll', does, uuid, roll, ...lists, '--key', honest), 'register-unfit')
      assertFails(await run('roll', 'check', roll, '--election', uuid, ...lists), 'register-unfit')
      await run('roll', 'sign', uuid, roll, '--key', honest)
      const strike = ['roll', 'strike', uuid, write('paper.csv', 'name\nAda\n'), '--key', honest, '--yes']
      assertFails(await run(...strike, '--register', invented), 'unknown-ticket')
      assert.equal(recordOf(chain, uuid).paper?.named ?? 0, 0)
      const registers = [spare, tickets].map((keys, i) => write(`${i}.csv`, registerOf(names, keys)))
      assertShows((await run(...strike, '--register', ...registers)).stderr, '0.csv')
      assert.equal(recordOf(chain, uuid).tickets?.named, 1)
    })
  })

  it('signs a roll of which another registrar has published a copy in the reserve of another weight', async () => {
    const chain = aTicketChain()
    const sizes = [1n, 5n].map((weight) => ({ weight, groups: 1 }))
    const { exchanges } = draftExchanges(chain, sizes)
    const tickets = [901n, 903n].map((first) => [publicCredential(first), publicCredential(first + 1n)])
    await withChainCommands(chain, async ({ run, write, key }) => {
      const [cheat, honest] = [await key('registrar 1'), await key('registrar 2')]
      const rolls = tickets.map((keys, i) => write(`${i}.json`, rollOf(keys)))
      const registers = tickets.map((keys, i) => write(`${i}.csv`, registerOf([`Ada${i}`, `Ben${i}`], keys)))
      const list = write('voters.csv', 'name,votes\nAda0,1\nBen0,1\nAda1,5\nBen1,5\n')
      for (const i of [0, 1]) await run('roll', 'publish', exchanges[i]!.uuid, rolls[i]!, '--key', cheat)
      publishUnchecked(chain, exchanges[3]!, tickets[0]!)
      for (const i of [1, 0]) {
        const sign = ['roll', 'sign', exchanges[i]!.uuid, rolls[i]!, '--key', honest, '--voters', list]
        const { exitCode, stderr } = await run(...sign, '--register', ...registers)
        assert.equal(exitCode, 0, stderr)
        assertShows(stderr, say.otherExchanges({ count: 1, exchanges: ANY }))
      }
    })
  })
})
