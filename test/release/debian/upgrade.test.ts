/** This build's Debian package replaces that of the newest release, under a running systemd. */
import { strict as assert } from 'node:assert'
import { AGREE, type TerminalUser } from '../../support/journeys/person.ts'
import { until } from '../../support/journeys/until.ts'
import { type SystemdMachine, withMachines } from './lan.ts'
import { mediaOfSuite } from './media.ts'
import {
  ALONE,
  addCopy,
  FROM_COPY,
  HOME,
  heightAt,
  hidesPassphrase,
  holds,
  install,
  logIn,
  OWN_TLS,
  openElection,
  townAt,
  usesPackagedUnits,
  vote,
} from './steps.ts'

describe('the Debian package after that of the newest release', () => {
  const media = mediaOfSuite('old', 'new')

  it('keeps an election behind a sentry through an upgrade, a reboot, a rollback, and a restore of all nodes', () =>
    withMachines(media(), ['sentry', 'city'], async (copy, city) => {
      let root = await logIn(city)
      await city.addTpm()
      await install(root, 'old')
      await root.runs(`${ALONE} --tls sentry --backup /mnt/backups --passphrase-store plain`, AGREE)
      await install(root, 'new')
      await usesPackagedUnits(root)
      await root.runs('psephos setup')
      await addCopy(root, copy, ` ${OWN_TLS}`)
      assert.equal(await copy.ask('echo > /dev/tcp/city.test/7000'), undefined)
      await holds(copy, `psephos backup --home ${HOME} --out /root/saved`)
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
      await holds(city, `psephos status --home ${HOME} | grep -e --confirm-block`)
      assert.ok((await heightAt(city)) < height)
      const keeper = await logIn(copy)
      await holds(city, 'journalctl -b -u psephos@node | grep "votes again"')

      await encryptPassphrase(city, root)
      await restoreAll(city, root, keeper)
      await vote(root, '2-Ben')
      await townAt(city, root).closes()
      await townAt(city, root).reaches('tallied')
      await root.follows('elections', 'election result')
      await root.sees(/No 2 /)
      await root.follows('validators', 'propose parameter')
      await root.runs('psephos setup --live-copy none', AGREE)
    }))
})

/** Makes the timer catch up on a backup at the next boot, without its random delay. */
async function missNight(root: TerminalUser): Promise<void> {
  await root.runs('mkdir /etc/systemd/system/timer.d')
  root.computer.write('/etc/systemd/system/timer.d/now.conf', '[Timer]\nRandomizedDelaySec=0\n')
  await root.runs('touch -d "2 days ago" /var/lib/systemd/timers/stamp-psephos-backup@node.timer')
}

/** Converts the plain file that the old release has written. That file is not the operator's copy. */
async function encryptPassphrase(city: SystemdMachine, root: TerminalUser): Promise<void> {
  const plain = '/etc/psephos/node.passphrase'
  const passphrase = root.computer.read(plain).trim()
  const command = root.looksUp('operators', '--passphrase-store tpm')
  await root.runs(`! ${command} --passphrase-file ${plain} --json && ls ${plain}`)
  await root.sees('give your own copy')

  await root.runs(command, [FROM_COPY, passphrase])
  await hidesPassphrase(city, passphrase)
  await root.runs('systemctl start psephos-backup@node')
}

/** Replaces both homes by backups that only root can read. The copy's is older than the election. */
async function restoreAll(city: SystemdMachine, root: TerminalUser, keeper: TerminalUser): Promise<void> {
  await root.runs('systemctl stop psephos@node && psephos backup --home DIR --out /root/saved')
  for (const user of [keeper, root]) {
    await user.runs('systemctl stop psephos@node && rm -r DIR && psephos restore /root/saved --home DIR')
    await user.runs('systemctl start psephos@node')
  }

  await holds(city, `psephos status --home ${HOME} | grep -e --confirm-block`)
  await root.runs('psephos status --home DIR')
  await root.pastes(`psephos repair --home ${HOME} --confirm-block`, AGREE)
  await root.sees('The validator is back')
}
