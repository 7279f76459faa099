/** This build's Debian package replaces that of the newest release, under a running systemd. */
import { strict as assert } from 'node:assert'
import { AGREE, type TerminalUser } from '../../support/journeys/person.ts'
import { until } from '../../support/journeys/until.ts'
import { type SystemdMachine, withMachines } from './lan.ts'
import { mediaOfSuite } from './media.ts'
import {
  ALONE,
  addCopy,
  HOME,
  heightAt,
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

  it('keeps an election behind a sentry through an upgrade, a restore, a reboot and a rollback of the disk', () =>
    withMachines(media(), ['sentry', 'city'], async (copy, city) => {
      let root = await logIn(city)
      await install(root, 'old')
      await root.runs(`${ALONE} --tls sentry --backup /mnt/backups`, AGREE)
      await install(root, 'new')
      await usesPackagedUnits(root)
      await root.runs('psephos setup')
      await addCopy(root, copy, ` ${OWN_TLS}`)
      assert.equal(await copy.ask('echo > /dev/tcp/city.test/7000'), undefined)
      await restore(city, root)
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
})

/** Makes the timer catch up on a backup at the next boot, without its random delay. */
async function missNight(root: TerminalUser): Promise<void> {
  await root.runs('mkdir /etc/systemd/system/timer.d')
  root.computer.write('/etc/systemd/system/timer.d/now.conf', '[Timer]\nRandomizedDelaySec=0\n')
  await root.runs('touch -d "2 days ago" /var/lib/systemd/timers/stamp-psephos-backup@node.timer')
}

/** Replaces the home by a backup that only root can read. */
async function restore(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await root.runs('psephos backup --home DIR --out saved && systemctl stop psephos@node && rm -r DIR')
  await root.runs('journalctl --rotate --vacuum-size=1')
  await root.runs('psephos restore saved --home DIR')
  await root.pastes('systemctl start')
  await holds(machine, 'journalctl -u psephos@node | grep "votes again"')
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
