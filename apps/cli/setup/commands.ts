/** Defines the commands `setup`, `invite` and `admit`. */
import { Argument } from 'commander'
import type { Command } from '../command.ts'
import { ADMISSION_S, ADMISSION_S_MAX, HEIGHT_MAX } from '../limits.ts'

export function defineSetup(program: Command): void {
  program
    .subcommand(
      'setup',
      'set up a node with keys, service, web pages and certificate, by questions or options',
      'from an empty server to a running node',
    )
    .addArgument(
      new Argument('[way]', 'how the node gets its network').choices(['found', 'join', 'alone', 'copy']),
    )
    .option('--home <dir>', "the node's home (default: /var/lib/psephos/node with systemd, else ./node)")
    .option('--name <name>', "your institution's name, as everybody will see it")
    .option('--domain <name>', "this server's public name, such as vote.athens.example; may end in :PORT")
    .number('--port <port>', 'the TCP port for other nodes (default: 7000)', { max: 65_535 })
    .option('--http-listen <host:port>', 'where to serve health and metrics, such as 127.0.0.1:9700')
    .option('--http-token-file <file>', 'a file with the token that the metrics demand; - is standard input')
    .choice('--service <kind>', 'what runs the node', ['systemd', 'background', 'kubernetes', 'none'])
    .option(
      '--backup <folder|none>',
      'where the daily backup goes, on another disk or a network drive; a new validator needs this choice',
    )
    .option(
      '--live-copy <multiaddr>',
      'add the address that psephos setup copy prints, in place of any at its host and port; none removes all',
    )
    .passphrase('for the keys (default: a new random one)')
    .choice(
      '--passphrase-store <kind>',
      'store the passphrase encrypted by the TPM (systemd), or in plain text',
      ['tpm', 'plain'],
    )
    .option(
      '--passphrase-command <command>',
      'store no passphrase, but take it from this shell command at each start and backup',
    )
    .option('--dry-run', 'only say what would change')
    .yes('do not ask after the preview')
    .optionsGroup('The network:')
    .option('--network <name>', 'found, alone: the name of the new network')
    .number('--notice <blocks>', 'found, alone: blocks until a decision applies (default: 3600; alone 60)', {
      min: 2,
      max: HEIGHT_MAX,
    })
    .option('--card <file...>', "found: the other founders' cards")
    .option('--invitation <file>', 'join, copy: the invitation from an institution of the network')
    .option('--id <id>', 'found, join, copy: the network id or present id, as an institution reads it to you')
    .optionsGroup('The web pages:')
    .choice('--tls <source>', 'where the certificate comes from', ['acme', 'own', 'proxy', 'sentry', 'none'])
    .option('--agree-terms', "acme: agree to the certificate authority's terms of service")
    .option('--email <address>', 'acme: the contact address of your account at the authority')
    .option('--acme-directory <url>', "acme: the authority's directory (default: Let's Encrypt)")
    .option('--acme-trust <file>', 'acme: the root certificate of a private authority, in PEM')
    .option('--certificate <file>', 'own: the certificate with its chain, in PEM')
    .option('--certificate-key <file>', 'own: its private key, in PEM')
    .option('--pages-listen <host:port>', 'where to listen (default: port 443; for a proxy 127.0.0.1:8080)')
    .option('--telephone <number>', 'the number that voters can call for help')
    .explain(SETUP_HELP)
    .examples(
      'psephos setup',
      'psephos setup alone --name Athens --network Votes --domain vote.athens.example --backup /mnt/backups',
      'psephos setup join --invitation invitation.json',
      'psephos setup --home ./node --backup /mnt/backups/psephos',
    )
    .runs(async () => (await import('./setup.ts')).runSetup)

  program
    .subcommand(
      'invite',
      'write an invitation for a clerk or an institution; it holds no secret and gives no office',
      'invite a clerk or an institution',
    )
    .home('the home of your running node')
    .option('--out <file>', 'the new file', 'invitation.json')
    .examples('psephos invite --home ./node --out invitation.json')
    .runs(async () => (await import('./invite.ts')).runInvite)

  program
    .subcommand(
      'admit',
      'propose that a clerk or an institution joins, or approve it if it is proposed already',
      'admit an invited clerk or institution',
    )
    .argument('<file...>', "a clerk's reply or cards, or an institution's card")
    .home('the home of your validator')
    .option('--check <number>', 'the fingerprint, as the sender reads it to you by telephone')
    .option('--in-place-of <name>', 'the name of the party that the sender replaces')
    .number('--within <seconds>', 'how long the other validators have to admit the sender, too', {
      max: ADMISSION_S_MAX,
      preset: ADMISSION_S,
    })
    .passphrase('of the keys, if setup has not stored it')
    .signs('do not ask after the preview')
    .explain(ADMIT_HELP)
    .examples('psephos admit reply.json --home ./node')
    .runs(async () => (await import('./admit.ts')).runAdmit)
}

const SETUP_HELP = `
The ways:
  found   several institutions begin a network together, and send each other their cards
  join    the network exists, and one of its institutions has sent you an invitation
  alone   voters must trust your institution, and the pages tell them so; others can join later
  copy    a live copy of the chain, without a vote. With --tls it also serves the pages, as the
          sentry of a validator that was set up with --tls sentry

Setup shows what it will do, goes as far as it can, and says what comes next. Run it again with only --home to
go on after a wait or a failure, or with --tls to change the certificate. It never replaces keys.`

const ADMIT_HELP = `
Each validator runs this command with the same file, also at the same time, until a quorum has. The first
one sets how long the others have (--within). The network's notice begins with the last approval, or when a
new validator's node has accepted. Then the sender takes office. With --in-place-of, the notice
begins only after --within. Both times are counted in blocks, so they are shorter while
many people vote. psephos governance list shows who has approved.`
