/**
 * The life of the Debian package under a running systemd. Root types the guides' commands, and pastes the
 * printed ones. PSEPHOS_MEDIA names a folder that keeps Debian and the old package between runs.
 */
import { strict as assert } from 'node:assert'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { AGREE, CONFIRM, choosing, NEW_PASSPHRASE, type TerminalUser } from '../../support/journeys/person.ts'
import { JourneyTown } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { DOMAIN, type InstallMedia, type SystemdMachine, withMachines } from './lan.ts'
import { makeMedia } from './media.ts'

const HOME = '/var/lib/psephos/node'
const PAGE = `https://${DOMAIN}/`
const ALONE = `psephos setup alone --name City --network Votes --notice 2 --domain ${DOMAIN}`
const OWN_TLS = '--tls own --certificate /srv/local.pem --certificate-key /srv/local.key'
const NPM_LINK = '/usr/local/bin/psephos'
const NPM_FOLDER = '/usr/local/lib/node_modules/psephos'

describe('the Debian package under systemd', () => {
  let media: InstallMedia
  let temporary: string | undefined

  before(function () {
    const programs = ['debootstrap', 'systemd-nspawn', 'ip', 'pgrep'].map(program)
    skipWithout(this, { name: 'the user root', isMet: process.getuid?.() === 0 }, ...programs)
    temporary = mkdtempSync(join(tmpdir(), 'psephos-media-'))
    media = makeMedia(process.env.PSEPHOS_MEDIA ?? temporary)
  })
  after(() => temporary && rmSync(temporary, { recursive: true }))

  it('keeps an election through an upgrade, a reboot and a rollback of the disk', () =>
    withMachines(media, ['city', 'copy'], async (city, copy) => {
      let root = await logIn(city)
      await install(root, 'old')
      await root.runs(`${ALONE} ${OWN_TLS} --backup /mnt/backups`, AGREE)
      await install(root, 'new')
      await usesPackagedUnits(root)
      await townAt(city, root).hasBlock()
      await root.runs('psephos setup')
      await addCopy(root, copy, ' --domain copy.test')
      const election = await openElection(city, root)

      await missNight(root)
      await city.halt()
      const rollBack = await city.snapshot()
      root = await logIn(city, election)
      await holds(city, '[ $(ls -d /mnt/backups/*Z | wc -l) = 2 ]')
      await vote(root, '1-Ada')
      const height = await heightAt(city)
      await until('the copy has the ballot', async () => (await heightAt(copy)) >= height)

      await Promise.all([city.halt(), copy.halt()])
      await rollBack()
      root = await logIn(city, election)
      await holds(city, `psephos status --home ${HOME} | grep -e --without-copy`)
      assert.ok((await heightAt(city)) < height)
      await copy.boot()
      await holds(city, 'journalctl -b -u psephos@node | grep "votes again"')
      await vote(root, '2-Ben')
      await townAt(city, root).closes()
      await townAt(city, root).reaches('tallied')
      await root.follows('elections', 'election result')
      await root.sees(/No 2 /)

      await copy.halt()
      await goOnWithoutCopy(city, root)
    }))

  it('takes a ballot through the sentry of a restored validator', () =>
    withMachines(media, ['sentry', 'city'], async (sentry, city) => {
      const root = await logIn(city)
      await install(root, 'new')
      await root.runs(`${ALONE} --tls sentry --backup none`, AGREE)
      await addCopy(root, sentry, ` ${OWN_TLS}`)
      assert.equal(await sentry.ask('echo > /dev/tcp/city.test/7000'), undefined)
      await restore(city, root)
      await openElection(city, root)
      await vote(root, '1-Ada')
    }))

  it("takes root's commands, reports what is missing, and leaves only the keys after a purge", () =>
    withMachines(media, ['city', 'unused'], async (city) => {
      let root = await logIn(city)
      await linkLikeNpm(root)
      await install(root, 'new')
      await root.runs(`test ${NPM_LINK} -ef /usr/bin/psephos`)
      await root.runs(`${ALONE} ${OWN_TLS} --backup /mnt/backups`, AGREE)
      await usesPackagedUnits(root)
      await loseBackupFolder(city, root)
      await losePort(city, root)
      await maintain(root)

      await root.runs(
        'apt-get -y remove psephos && ! systemctl is-active psephos@node psephos-backup@node.timer',
      )
      await root.runs(`test ${NPM_LINK} -ef ${NPM_FOLDER}/main.js && rm -r ${NPM_LINK} ${NPM_FOLDER}`)
      await install(root, 'new')
      await usesPackagedUnits(root)
      await root.runs('apt-get -y purge psephos')
      await city.halt()
      root = await logIn(city)
      await root.runs('ls DIR/keys/validator.key /etc/psephos/node.passphrase')
      assert.equal(
        await root.runs('find /etc/systemd /usr -name "psephos*"; systemctl list-units -qa "psephos*"'),
        '',
      )
    }))
})

async function logIn(machine: SystemdMachine, election = 'UUID'): Promise<TerminalUser> {
  const root = await machine.boot()
  root.uses({ DIR: HOME, './town/node-1': HOME, UUID: election })
  root.uses({ './town/administrator.key': 'administrator.key', './town/registrar-1.key': 'registrar.key' })
  return root
}

function holds(machine: SystemdMachine, command: string): Promise<void> {
  return until(command, async () => (await machine.ask(command)) !== undefined)
}

async function heightAt(machine: SystemdMachine): Promise<number> {
  return JSON.parse((await machine.ask(`psephos status --home ${HOME} --json`)) ?? '{}').height
}

function townAt(machine: SystemdMachine, root: TerminalUser): JourneyTown {
  return new JourneyTown(root, HOME, { page: PAGE, get: (url) => machine.ask(`curl -sf ${url}`) })
}

async function install(root: TerminalUser, release: 'old' | 'new'): Promise<void> {
  await root.runs(`(cd /srv/${release} && ${root.looksUp('operators', 'apt install')} --yes)`)
  assert.equal(await root.runs('command -v node; dpkg --verify psephos'), '')
}

async function linkLikeNpm(root: TerminalUser): Promise<void> {
  await root.runs(`install -D /dev/null ${NPM_FOLDER}/main.js && ln -sr ${NPM_FOLDER}/main.js ${NPM_LINK}`)
}

async function usesPackagedUnits(root: TerminalUser): Promise<void> {
  for (const unit of ['psephos@node', 'psephos-backup@node.timer']) {
    await root.runs(`systemctl is-active ${unit} && systemctl show -P FragmentPath,DropInPaths ${unit}`)
    await root.sees(/^active (?:\/usr)?\/lib\/systemd\/\S+ $/)
  }
}

/** Follows the advice of the validator's setup at a second machine, and that machine's advice here. */
async function addCopy(root: TerminalUser, machine: SystemdMachine, options: string): Promise<void> {
  const command = root.terminal.advice('psephos setup copy') + options
  const id = await root.sees(/(?:[0-9a-f]{4} ){16}/)
  const other = await logIn(machine)
  await install(other, 'new')
  other.computer.write('invitation.json', root.computer.read(`${HOME}/invitation.json`))
  await other.runs(command, ['Which network id', id], AGREE)
  await root.runs(other.terminal.advice('psephos setup --live-copy'), AGREE)
}

/** Admits a clerk whose keys only root can read, and returns the id of an open election. */
async function openElection(machine: SystemdMachine, root: TerminalUser): Promise<string> {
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
  await root.follows('elections', 'credentials generate', CONFIRM)
  await root.follows('elections', 'roll publish', CONFIRM)
  await town.opens()
  return root.fill('UUID')
}

async function vote(root: TerminalUser, voter: string): Promise<void> {
  const network = `--genesis DIR/genesis.json --peer ${PAGE}`
  await root.runs(`psephos vote UUID --credential letters/voters/${voter}.txt ${network}`, ...choosing('No'))
  await root.sees('Your ballot is final')
}

/** Makes the timer catch up on a backup at the next boot, without its random delay. */
async function missNight(root: TerminalUser): Promise<void> {
  await root.runs('mkdir /etc/systemd/system/timer.d')
  root.computer.write('/etc/systemd/system/timer.d/now.conf', '[Timer]\nRandomizedDelaySec=0\n')
  await root.runs('touch -d "2 days ago" /var/lib/systemd/timers/stamp-psephos-backup@node.timer')
}

async function goOnWithoutCopy(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await root.runs('systemctl restart psephos@node')
  const height = await heightAt(machine)
  await holds(machine, `psephos status --home ${HOME} | grep -e --without-copy`)
  await root.runs('psephos status --home DIR')
  await root.pastes(`psephos repair --home ${HOME} --without-copy`, AGREE)
  await root.follows('validators', 'propose parameter')
  assert.ok((await heightAt(machine)) > height)
  await root.runs('psephos setup --live-copy none', AGREE)
}

async function loseBackupFolder(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await root.runs('ls /mnt/backups/*Z && rm -r /mnt/backups && ! systemctl start psephos-backup@node')
  await root.runs('psephos status --home DIR')
  await root.sees('The last backup failed')
  await root.pastes('psephos backup')
  assert.equal(await machine.ask(`find /mnt/backups ${HOME} ! -user psephos`), '')
}

async function losePort(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await root.runs('systemctl stop psephos@node')
  await root.runs('systemd-run -u other --socket-property=ListenStream=443 sleep infinity')
  await root.isRefused('psephos setup', '443')
  await root.runs('systemctl is-active psephos@node && systemctl stop other.socket')
  await townAt(machine, root).hasBlock()
}

/** Replaces the home by a backup that only root can read. */
async function restore(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await root.runs('psephos backup --home DIR --out saved && systemctl stop psephos@node && rm -r DIR')
  await root.runs('journalctl --rotate --vacuum-size=1')
  await root.runs('psephos restore saved --home DIR')
  await root.pastes('systemctl start')
  await holds(machine, 'journalctl -u psephos@node | grep "votes again"')
}

/** Changes the stopped home as root, without typing the stored passphrase. */
async function maintain(root: TerminalUser): Promise<void> {
  await root.runs('psephos backup --home DIR --out saved')
  await root.isRefused('psephos db check --home DIR', 'home-in-use')
  await root.pastes('systemctl stop')
  await root.runs('echo damaged > DIR/keys/validator.key')
  await root.isRefused('psephos setup', 'the node has stopped')
  await root.pastes('journalctl')
  await root.sees('validator.key')
  await root.runs('psephos repair --home DIR --backup saved', AGREE)
  await root.follows('forgetting', 'trustee month-keys', ...NEW_PASSPHRASE)
  await root.runs('psephos keys protect --home DIR', ...NEW_PASSPHRASE)
  await root.runs('psephos db compact --home DIR && psephos trustee allow --home DIR')
  const observer = await root.starts('psephos start --observe --home DIR', 'is ready')
  await observer.interrupt()
  assert.equal(await root.runs('find DIR ! -user psephos; find city.backup /etc/psephos ! -user root'), '')
  await root.isRefused('psephos status --home DIR', 'systemctl start psephos@node')
  await root.runs('psephos start --home DIR && systemctl is-active psephos@node')
}
