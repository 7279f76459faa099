/** The maker of the tickets names the same people in several groups, or sends a second register for a signed roll. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../base/index.ts'
import { compareCredentials, publicCredential, publicCredentialsJson } from '../../../election/index.ts'
import { type ChainCommands, withChainCommands } from '../../support/chain-commands.ts'
import { draftExchanges, exchangingVoters } from '../../support/exchanges.ts'
import { recordOf } from '../../support/ledger-builders.ts'
import { aTicketChain } from '../../support/ticket-builders.ts'
import type { CommandRun } from '../cli/command-line.ts'

interface Groups extends ChainCommands {
  /** Signs as the second registrar. Exchanges 0 and 1 are the groups, 2 and 3 their reserves. */
  sign(exchange: number, ...registers: readonly string[]): Promise<CommandRun>
  /** Writes a register that gives the two tickets of an exchange to these people. */
  register(exchange: number, ...names: readonly string[]): string
  isAccepted(exchange: number): boolean
}

function withGroups(use: (groups: Groups) => Promise<void>): Promise<void> {
  const chain = aTicketChain(4)
  const { exchanges } = draftExchanges(chain, [{ weight: 1n, groups: 2 }])
  return withChainCommands(chain, async (commands) => {
    const { run, write, key } = commands
    const [maker, second] = [await key('registrar 1'), await key('registrar 2')]
    const list = write('voters.csv', 'name\nAda\nBen\nCy\nDora\n')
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
    for (const [i, { uuid }] of exchanges.entries())
      await run('roll', 'publish', uuid, rolls[i]!, '--key', maker)
    await use({
      ...commands,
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
      isAccepted: (i) => recordOf(chain, exchanges[i]!.uuid).roll !== undefined,
    })
  })
}

describe('a registrar who signs the rolls of exchanges', () => {
  it('refuses a person whom it has signed for in another group, but not in the reserve of the same group', () =>
    withGroups(async ({ sign, register, isAccepted }) => {
      assert.match((await sign(0, register(0, 'Ada', 'Ben'))).stderr, /NOT COMPARED: .* 2 other exchanges/)
      for (const i of [1, 3]) {
        assert.match((await sign(i, register(i, 'Cy', 'Ben'))).stderr, /people-differ.*vote twice: "Ben"/s)
        assert.ok(!isAccepted(i))
      }
      await sign(2, register(2, 'Ada', 'Ben'))
      assert.doesNotMatch((await sign(1, register(1, 'Cy', 'Dora'))).stderr, /NOT COMPARED/)
      assert.ok(isAccepted(1) && isAccepted(2))
    }))

  it('compares the registers of all exchanges at once', () =>
    withGroups(async ({ sign, register, isAccepted }) => {
      // A group and its reserve have the same tickets here.
      const own = register(0, 'Ada', 'Ben')
      assert.match((await sign(0, own, register(1, 'Ada', 'Cy'))).stderr, /vote twice: "Ada"/)
      assert.ok(!isAccepted(0))
      assert.doesNotMatch((await sign(0, own, register(1, 'Cy', 'Dora'))).stderr, /NOT COMPARED/)
      assert.ok(isAccepted(0))
    }))

  it('keeps the first register of a roll, and is warned of needlessly small groups', () =>
    withGroups(async ({ sign, register }) => {
      assert.match(
        (await sign(0, register(0, 'Ada', 'Ben'))).stderr,
        /only 2 tickets.*Fewer groups would do/s,
      )
      assert.match((await sign(0, register(0, 'Ben', 'Ada'))).stderr, /^error: register-differs/m)
      assert.match((await sign(0, register(0, 'Ada', 'Ben'))).stdout, /is accepted/)
    }))
})
