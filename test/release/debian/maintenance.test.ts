/** The life of the Debian package under a running systemd. */
import { strict as assert } from 'node:assert'
import {
  AGREE,
  NEW_PASSPHRASE,
  PASSPHRASE,
  SECRET,
  type TerminalUser,
} from '../../support/journeys/person.ts'
import {
  assertAllOpen,
  listUnrefused,
  type ProbeResults,
  probeSource,
} from '../../support/processes/web-probe.ts'
import { type SystemdMachine, withMachines } from './lan.ts'
import { mediaOfSuite } from './media.ts'
import {
  ALONE,
  FROM_COPY,
  HOME,
  hidesPassphrase,
  holds,
  install,
  logIn,
  OWN_TLS,
  townAt,
  usesPackagedUnits,
} from './steps.ts'

const NPM_LINK = '/usr/local/bin/psephos'
const NPM_FOLDER = '/usr/local/lib/node_modules/psephos'
/** The drop-ins of the services that `systemd-run` starts. */
const TRANSIENT_DROP_INS = '/run/systemd/system/run-.service.d'

describe('the Debian package under systemd', () => {
  const media = mediaOfSuite('new')

  it("takes root's commands, reports what is missing, and leaves only the keys after a purge", () =>
    withMachines(media(), ['city', 'unused'], async (city) => {
      let root = await logIn(city)
      await linkLikeNpm(root)
      await install(root, 'new')
      await root.runs(`test ${NPM_LINK} -ef /usr/bin/psephos`)
      await setUpWithTpm(city, root)
      await usesPackagedUnits(root)
      await probeWebServer(city, root)
      await loseBackupFolder(city, root)
      await losePort(city, root)
      await maintain(root)
      await useCommand(city, root)
      await loseTpm(city, root)

      await root.runs(
        'apt-get -y remove psephos && ! systemctl is-active psephos@node psephos-backup@node.timer',
      )
      await root.runs(`test ${NPM_LINK} -ef ${NPM_FOLDER}/main.js && rm -r ${NPM_LINK} ${NPM_FOLDER}`)
      await install(root, 'new')
      await usesPackagedUnits(root)
      await root.runs('apt-get -y purge psephos')
      await city.halt()
      root = await logIn(city)
      await root.runs('ls DIR/keys/validator.key /etc/psephos/node.passphrase.tpm')
      assert.equal(
        await root.runs('find /etc/systemd /usr -name "psephos*"; systemctl list-units -qa "psephos*"'),
        '',
      )
    }))
})

async function linkLikeNpm(root: TerminalUser): Promise<void> {
  await root.runs(`install -D /dev/null ${NPM_FOLDER}/main.js && ln -sr ${NPM_FOLDER}/main.js ${NPM_LINK}`)
}

/** Sets the node up, and then changes all measurements of the boot, as an update of the firmware could. The next step restarts it. */
async function setUpWithTpm(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await machine.addTpm()
  root.terminal.type(`${ALONE} ${OWN_TLS} --backup /mnt/backups`)
  await root.terminal.answer(...AGREE)
  const passphrase = await root.sees(/The passphrase: (\S{24}) /)
  await root.terminal.answer(FROM_COPY, passphrase.slice(1))
  await root.sees('that is not the passphrase')
  await root.terminal.answer(FROM_COPY, passphrase)
  await root.terminal.ends()
  await root.sees("This machine's TPM encrypts the passphrase")
  await hidesPassphrase(machine, passphrase)

  await root.runs('for pcr in $(seq 0 16) 23; do tpm2_pcrevent -Q $pcr /etc/hostname || exit; done')
}

/** Runs an intruder in the web server, first with the filter of release 0.10's unit, and then with the package's. */
async function probeWebServer(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  const [bundle, dropIn] = ['/usr/lib/psephos/dist/web/main.js', '/run/systemd/system/psephos@.service.d']
  const passphraseFile = '/run/credentials/psephos@node.service/passphrase'
  const fetchProbe = async (): Promise<ProbeResults> => {
    await holds(machine, 'curl -sf 127.0.0.1:8000')
    return JSON.parse((await machine.ask('curl -sf 127.0.0.1:8000'))!)
  }
  const fetchStatus = async () => JSON.parse((await machine.ask(`psephos status --home ${HOME} --json`))!)
  root.computer.write('probe.js', probeSource({ port: 8000, home: HOME, passphraseFile, nodePort: 7000 }))
  await root.runs(`cp ${bundle} web.js && cat probe.js >> ${bundle} && mkdir ${dropIn}`)
  root.computer.write(`${dropIn}/old.conf`, '[Service]\nSystemCallFilter=~landlock_create_ruleset\n')

  await root.runs('systemctl daemon-reload && systemctl restart psephos@node')
  assertAllOpen(await fetchProbe())
  await townAt(machine, root).hasBlock()
  assert.equal((await fetchStatus()).webServer.reason, 'filtered')

  await root.runs(`rm -r ${dropIn} && psephos status --home DIR`)
  await root.pastes(`psephos setup --home ${HOME} && systemctl restart`)
  assert.deepEqual(listUnrefused(await fetchProbe()), [])
  assert.deepEqual((await fetchStatus()).webServer, { isConfined: true })
  await townAt(machine, root).hasBlock()
  await root.runs('grep -q dist/node/main.js /proc/$(systemctl show -P MainPID psephos@node)/cmdline')
  await root.runs(`cat web.js > ${bundle}`)
}

/** Follows the node's advice after its TPM has failed, and again after the machine has got a new one. */
async function loseTpm(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  await hidesPassphrase(machine, SECRET)
  await machine.removeTpm()
  await root.runs('! systemctl restart psephos@node')
  await holds(machine, 'journalctl -u psephos@node | grep "lockout.*enter the passphrase again"')
  await root.runs('journalctl -o cat -u psephos@node | grep -m 1 "enter the passphrase again"')
  const advice = await root.sees(/psephos setup --home \S+/)
  await root.runs(`echo a wrong passphrase | (! ${advice} --passphrase-file -) && ls /etc/psephos/*.tpm`)
  await root.runs(`! ${advice}`, PASSPHRASE)
  await root.sees('this machine has no usable TPM')
  assert.equal(await machine.ask('ls /etc/psephos'), 'node.passphrase.tpm\n')
  await root.runs(`${advice} --passphrase-store plain`, PASSPHRASE)
  await root.sees('in plain text')
  const convert = root.terminal.advice('psephos setup --home')
  assert.equal(await machine.ask('ls /etc/psephos'), 'node.passphrase\n')

  // Root's commands can use the new TPM, but at first a service fails to get its credentials.
  await machine.addTpm()
  await root.runs(`mkdir ${TRANSIENT_DROP_INS}`)
  root.computer.write(`${TRANSIENT_DROP_INS}/failing.conf`, '[Service]\nLoadCredential=other:/missing\n')
  await root.runs('systemctl daemon-reload')
  await root.runs(`! ${convert}`, [FROM_COPY, SECRET])
  await root.sees('a service cannot read the encrypted passphrase')
  assert.equal(await machine.ask('ls /etc/psephos'), 'node.passphrase\n')
  await root.runs(`rm -r ${TRANSIENT_DROP_INS} && systemctl daemon-reload`)
  await root.runs(convert, [FROM_COPY, SECRET])
  await hidesPassphrase(machine, SECRET)
}

/** Takes the passphrase from a command, which must run as the service's user, and goes back to the TPM. */
async function useCommand(machine: SystemdMachine, root: TerminalUser): Promise<void> {
  root.computer.write('/tmp/secret', SECRET)
  await root.runs('install -o psephos -m 400 /tmp/secret /opt/secret && chown psephos /tmp/secret')
  await root.isRefused('psephos setup --yes --passphrase-command "cat /tmp/secret"', 'fails in a service')
  await root.runs(
    `rm /tmp/secret && psephos setup --yes --passphrase-command 'test $(id -run) = psephos && cat /opt/secret'`,
  )
  assert.equal(await machine.ask('ls /etc/psephos'), 'node.passphrase.command\n')
  await root.runs(
    'systemctl start psephos-backup@node && psephos keys protect --home DIR --new-passphrase-file /opt/secret',
  )
  assert.deepEqual(JSON.parse((await machine.ask('psephos setup --dry-run --json'))!).changes, [])
  await root.runs('psephos setup --yes --passphrase-store tpm && rm /opt/secret', [FROM_COPY, SECRET])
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
  const observer = await root.starts('psephos start --observe --home DIR', 'has started')
  await observer.interrupt()
  assert.equal(await root.runs('find DIR ! -user psephos; find city.backup /etc/psephos ! -user root'), '')
  await root.isRefused('psephos status --home DIR', 'systemctl start psephos@node')
  await root.runs('psephos start --home DIR && systemctl is-active psephos@node')
}
