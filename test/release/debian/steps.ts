/** The steps that several tests take as root: typing the guides' commands, and pasting the printed ones. */
import { strict as assert } from 'node:assert'
import { AGREE, choosing, type TerminalUser } from '../../support/journeys/person.ts'
import { JourneyTown } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { DOMAIN, type SystemdMachine } from './lan.ts'

export const HOME = '/var/lib/psephos/node'
const PAGE = `https://${DOMAIN}/`
export const ALONE: string = `psephos setup alone --name City --network Votes --notice 2 --domain ${DOMAIN}`
export const OWN_TLS = '--tls own --certificate /srv/local.pem --certificate-key /srv/local.key'

export async function logIn(machine: SystemdMachine, election = 'UUID'): Promise<TerminalUser> {
  const root = await machine.boot()
  root.uses({ DIR: HOME, './town/node-1': HOME, UUID: election })
  root.uses({ './town/administrator.key': 'administrator.key', './town/registrar-1.key': 'registrar.key' })
  return root
}

export function holds(machine: SystemdMachine, command: string): Promise<void> {
  return until(command, async () => (await machine.ask(command)) !== undefined)
}

export async function heightAt(machine: SystemdMachine): Promise<number> {
  return JSON.parse((await machine.ask(`psephos status --home ${HOME} --json`)) ?? '{}').height
}

export function townAt(machine: SystemdMachine, root: TerminalUser): JourneyTown {
  return new JourneyTown(root, HOME, { page: PAGE, get: (url) => machine.ask(`curl -sf ${url}`) })
}

export async function install(root: TerminalUser, release: 'old' | 'new'): Promise<void> {
  await root.runs(`(cd /srv/${release} && ${root.looksUp('operators', 'apt install')} --yes)`)
  assert.equal(await root.runs('command -v node; dpkg --verify psephos'), '')
}

/** The question with which setup checks that the operator has a copy of the passphrase. */
export const FROM_COPY = 'from your copy'

/** Fails unless the service runs, and no file of the machine has the passphrase in plain text. */
export async function hidesPassphrase(machine: SystemdMachine, passphrase: string): Promise<void> {
  assert.equal(await machine.ask('ls /etc/psephos'), 'node.passphrase.tpm\n')
  assert.equal(await machine.ask(`grep -rlF -e '${passphrase}' /etc /var /root /mnt; true`), '')
  assert.equal(await machine.ask('systemctl is-active psephos@node'), 'active\n')
}

export async function usesPackagedUnits(root: TerminalUser): Promise<void> {
  for (const unit of ['psephos@node', 'psephos-backup@node.timer']) {
    await root.runs(`systemctl is-active ${unit} && systemctl show -P FragmentPath,DropInPaths ${unit}`)
    await root.sees(/^active (?:\/usr)?\/lib\/systemd\/\S+ (?:\S+\/05-tpm\.conf )?$/)
  }
}

/** Follows the advice of the validator's setup at a second machine, and that machine's advice here. */
export async function addCopy(root: TerminalUser, machine: SystemdMachine, options: string): Promise<void> {
  const command = root.terminal.advice('psephos setup copy') + options
  const id = await root.sees(/(?:[0-9a-f]{4} ){16}/)
  const other = await logIn(machine)
  await install(other, 'new')
  other.computer.write('invitation.json', root.computer.read(`${HOME}/invitation.json`))
  await other.runs(command, ['Which network id', id], AGREE)
  await root.runs(other.terminal.advice('psephos setup --live-copy'), AGREE)
}

/** Admits a clerk whose keys only root can read, and returns the id of an open election. */
export async function openElection(machine: SystemdMachine, root: TerminalUser): Promise<string> {
  let fingerprints = ''
  for (const office of ['administrator', 'registrar']) {
    await root.runs(`psephos keys create --office ${office} --name Clerk --out ${office}.key --unencrypted`)
    fingerprints += await root.sees(/(?:[0-9a-f]{4} ){8}/)
  }
  await root.runs('psephos admit *.card.json --home DIR', ['Which fingerprint', fingerprints], AGREE)
  await holds(machine, 'psephos setup | grep "Setup is complete"')
  const town = townAt(machine, root)
  await town.drafts()
  root.computer.write('voters.csv', 'name\nAda\nBen\n')
  await root.follows('elections', 'credentials generate', AGREE)
  await root.follows('elections', 'roll publish', AGREE)
  await town.opens()
  return root.fill('UUID')
}

export async function vote(root: TerminalUser, voter: string): Promise<void> {
  const network = `--genesis DIR/genesis.json --peer ${PAGE}`
  await root.runs(`psephos vote UUID --credential letters/voters/${voter}.txt ${network}`, ...choosing('No'))
  await root.sees('Your ballot is final')
}
