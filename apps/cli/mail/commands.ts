/** Defines the `mail` commands. */
import { Argument } from 'commander'
import type { Command } from '../command.ts'

export function defineMail(program: Command): void {
  program
    .subcommand('mail', 'e-mail the voters a notice, their voting codes or a reminder')
    .network()
    .addArgument(
      new Argument(
        '<mailing>',
        'absent is a reminder only to voters who have not voted; cast tells voters that a ballot counts in their name',
      ).choices(['notice', 'codes', 'reminder', 'absent', 'cast']),
    )
    .argument('<uuid>', 'the election, or the id of several ballot papers')
    .argument('<dir>', 'the directory that `credentials generate` wrote')
    .requiredOption('--server <file>', 'the settings of your mail server, in YAML')
    .option('--addresses <file>', 'for cast: your own list of voters, with their e-mail addresses')
    .option('--page <address>', "the address of your voters' page")
    .option('--contact <text>', 'the office that helps voters')
    .option('--language <tag>', 'the language of the text and the dates (default: en)')
    .option('--subject <text>', 'your own subject')
    .option(
      '--text <file>',
      'your own text, with the fields {voter} and {papers}; for codes also {code} and {link}',
    )
    .number('--round <n>', 'which reminder this is (default: 1)', { max: 100 })
    .option(
      '--voter <name>',
      "write only to this voter; if the code was replaced, send the voter's spare code",
    )
    .option('--address <e-mail>', "with --voter: the voter's new address")
    .option('--again', 'repeat the e-mail to --voter, or else those that failed or were possibly sent')
    .option('--accept-missed', 'succeed although codes were refused or only possibly sent')
    .option('--other-registers <file...>', 'the registers of corrected ballot papers')
    .yes('send without asking')
    .explain(`
The command shows an example, and asks. It notes each e-mail in DIR/mail.jsonl, so after an interruption you can \
repeat it, and no e-mail is sent twice. It names the voters whose e-mail was refused or only possibly sent; for codes, it then fails.

The file of --server has host, from and name, and may have port, encryption, user, passwordFile, oauth, replyTo and \
pace (e-mails a minute, default: 30). Without passwordFile, the command asks for the password.`)
    .examples(
      'psephos mail codes UUID ./letters --server mail.yaml --page https://vote.athens.example/ --home DIR',
    )
    .runs(async () => (await import('./mail.ts')).runMail)
}
