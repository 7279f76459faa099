/**
 * Defines the `credentials` commands: `generate`, `tickets`, `letters`, `template`, `forget` and `collect`
 * for registrars, and `enrol`, `exchange` and `check` for voters.
 */

import { TABLE_FORMATS } from '../../office/base/files/table-format.ts'
import { pairs } from '../../office/base/format/text.ts'
import { FIELDS } from '../../office/documents/letters/fields.ts'
import type { Command } from '../command.ts'

const LINKS =
  "the address of your voters' page: adds a column with each voter's link to it, for your own letters"

const VOTERS = ['--voters <file>', 'the list of voters: .xlsx, .ods, CSV or other text with columns'] as const

const FORMAT = [
  '--format <format>',
  'the format of the lists that it writes (default: csv)',
  TABLE_FORMATS,
] as const

const ENCRYPTING_KEY = [
  '--key <file>',
  "with return codes: the printer's private key; if it is encrypted, the secret of the check numbers will be, too",
] as const

export const OTHER_REGISTERS = [
  '--other-registers <file...>',
  'for the copy of a ballot paper: the registers of the other papers, unless their folders are beside the old one',
] as const

export function defineCredentials(program: Command): void {
  const credentials = program.subcommand(
    'credentials',
    "make, print and delete voters' private credentials; or collect the public parts of their own",
    'give the voters credentials, or collect their own',
  )
  credentials
    .subcommand('generate', 'make a private credential for each voter, and the public roll (offline)')
    .requiredOption(...VOTERS)
    .listOfPeople()
    .requiredOption('--election <uuid>', 'the election they are for')
    .option(
      '--draft <file>',
      'what your own `election show ID --json` prints; ballot papers and return codes need it',
    )
    .requiredOption('--out <dir>', 'the directory for the credentials and the roll')
    .choice(...FORMAT)
    .votersPage(LINKS)
    .number(
      '--spares <n>',
      'the number of spare codes (default: that of --draft, or one for 20 voters and at least 5)',
      {
        min: 0,
        max: 100_000,
      },
    )
    .option('--reserve <uuid>', 'the exchange in reserve, for which the same letters shall be valid')
    .option(...ENCRYPTING_KEY)
    .passphrase('of the key')
    .yes('do it without asking whether the list was understood')
    .explain(`
The list needs names, or numbers or e-mail addresses instead. The command proposes what each column means,
shows this in a table, and asks. Columns without a role are copied, for letters. mapping.json in the new
directory keeps your choices: give it to --mapping for the next such list.

--yes accepts the proposal, so a script should state at least --weight-column. Each doubt, such as a guessed
weight or a line that may be a sum, is named with the option that settles it.

If the election has exchanges, use \`psephos credentials tickets\`. With the UUID of a single exchange and
--spares 0, this command makes tickets, too.

With return codes, the draft's first registrar runs this command, with --draft. It then also makes
return-secret.json, from which all check numbers follow. Keep that file as secret as the codes. It
is encrypted only if --key names your encrypted key, which \`credentials letters\` then needs, too. The command
writes no links and no single files, because these codes must go out in printed letters.

The command sends nothing, so it can run on a machine without a network.`)
    .examples('psephos credentials generate --voters voters.csv --election UUID --out ./letters')
    .runs(async () => (await import('./registrar.ts')).runGenerate)

  credentials
    .subcommand('copy', 'make the roll of a corrected copy from the old codes, so that letters stay valid')
    .network()
    .argument('<dir>', 'the directory with the codes of the cancelled election')
    .requiredOption(
      '--voters <file>',
      'the list of voters; the command adds and removes as the registrars did',
    )
    .listOfPeople()
    .requiredOption('--election <uuid>', 'the corrected copy')
    .requiredOption('--out <dir>', 'the directory for the credentials and the roll')
    .option(
      '--same <new=former...>',
      'these new names on the list are former voters, such as "Ann Lee=Ann Li"',
    )
    .option('--new <name...>', 'these new names are no former voters, even with the number or address of one')
    .option('--others-new', 'all names that are still unclear are no former voters')
    .option(...OTHER_REGISTERS)
    .option(...ENCRYPTING_KEY)
    .yes('do it without asking whether the list was understood')
    .explain(`
Replaced and removed codes stay invalid, also those that were revoked on the other ballot papers of a series.

A respelt voter is found by number or e-mail address. If the list has a new name and lacks a former voter, the
command stops until you say whether they are one person.

If the cancelled election or its copy has return codes, all voters get new codes and need new letters. A page
that has seen a voter's check numbers could otherwise show them again for another choice.`)
    .examples(
      'psephos credentials copy ./letters --voters voters.csv --election UUID --out ./copy --home DIR',
    )
    .runs(async () => (await import('./copy.ts')).runCopy)

  defineTickets(credentials)

  defineEnrolment(credentials)
  defineLetters(credentials)
}

function defineTickets(credentials: Command): void {
  credentials
    .subcommand('tickets', 'make a letter for each voter of an election with exchanges (offline)')
    .argument('<file>', 'what your own `election show UUID --json` prints of the election')
    .requiredOption(...VOTERS)
    .listOfPeople()
    .requiredOption('--out <dir>', 'the directory, which gets another one for each exchange')
    .option('--skip <uuid...>', 'exchanges that are full, and get no letters')
    .choice(...FORMAT)
    .votersPage(LINKS)
    .yes('do it without asking whether the list was understood')
    .explain(`
Each voter gets a letter for one exchange: that for the voter's number of votes or, if there are several, one
of them by chance. The same letter is valid for the exchange in reserve. Voters exchange their letters while
the exchange is open, on the voters' page or with \`psephos credentials exchange\`. Only their own devices
have the credentials with which they vote.

The directory of an exchange has its roll, the private letters, and exchange.json, from which \`credentials
letters\` prints them.`)
    .examples(
      'psephos election show UUID --json --home ./town/node-1 > show.json',
      'psephos credentials tickets show.json --voters voters.csv --out ./tickets',
    )
    .runs(async () => (await import('./registrar.ts')).runTickets)
}

function defineLetters(credentials: Command): void {
  const language = [
    '--language <tag>',
    'de, fr-CA, ar ...: the language of the text and the dates, and its direction of writing',
    'en',
  ] as const
  credentials
    .subcommand('letters', 'write the private credentials as letters to print, one page each (offline)')
    .network()
    .argument('<dir>', 'the directory that `credentials generate` wrote')
    .requiredOption('--draft <file>', 'what your own `election show UUID --json` prints, or a draft')
    .requiredOption('--out <file>', 'the file for the letters: HTML, for any browser')
    .votersPage(
      "the address of your voters' page, which the QR codes open; give a second one of another institution",
    )
    .option('--spares', 'write the numbered letters of the spare codes instead')
    .option('--key <file>', "the printer's private key, if the secret of the check numbers is encrypted")
    .option('--contact <text>', 'the office that helps voters, such as its telephone number')
    .option('--sender <address>', 'your postal address for the letterhead, on one line')
    .option('--date <day>', 'the date of the letters, such as 2027-04-19, instead of today')
    .option('--no-letterhead', "leave out the organiser's name and logo, for paper that already has them")
    .option('--where <text>', 'where to vote, if you have no such page: a web address, or a place')
    .option('--template <file>', "your city's own text instead of the one that comes with psephos")
    .option(...language)
    .option(
      '--time-zone <name>',
      "for example Europe/Athens, instead of the draft's or this machine's time zone",
    )
    .explain(`
The file is as secret as the credentials: anybody who has it can vote in the place of all voters. Only its
owner can read it, and the command never overwrites another file. Print it on a machine and a printer that
you trust, then delete it with \`psephos credentials forget\`.

The name and the times come from --draft, which is not checked against the network. Make that file yourself
with \`psephos election show UUID --json\`: a file from the administrator could give voters false times.

More than 500 letters go into several files beside it: letters-001.html, letters-002.html and so on.

Each letter has the voter's name, and the credential as text and as a QR code. It says where, how and until
when to vote, and how to check the vote. With --page, a telephone that scans the code opens your voters'
page, and the credential is already there. The address must begin with https, and stands in the letter for
people who type it. The command first compares each credential with roll.json, so that no voter gets a
credential that cannot vote. If the list of voters has addresses (a column "address", or street, postcode and
city), each letter begins with one, where a window envelope shows it. Warnings name the columns that are left
out, and the voters whose address is missing or incomplete. An end at midnight is written as 23:59.

The letterhead has the name, logo and colour of the election's organiser, which --draft contains. To see a
preview, open the file in a browser. The command warns if your own text may not fit on one page.

With return codes, each letter has check numbers from its second page on, and an even number of pages. PRINT
on both sides. --contact must have a telephone number. If you name the network with --home or --genesis, the
command compares the questions and answers with the certified ones. If the return key is sent, it also tests
whether the nodes that --page asks reach all trustees, and warns if not. If you made the codes with an encrypted
--key, give that key again, and its passphrase at the terminal or with --passphrase-file.

The text comes in Arabic, Dutch, English, French, German, Japanese, Polish, Russian and Spanish. For another text
or language, change the output of \`psephos credentials template\`, and give the file with --template.`)
    .examples(
      'psephos election show UUID --json --home ./town/node-1 > show.json',
      'psephos credentials letters ./letters --draft show.json --page https://vote.athens.example/ ' +
        '--contact "Town hall, 21 0555 0100" --out ./letters/letters.html',
      'psephos credentials letters ./letters --draft show.json ' +
        '--template letter.txt --language el --out ./letters/letters.html',
    )
    .runs(async () => (await import('./registrar.ts')).runLetters)
  credentials
    .subcommand('template', 'print the text of the letters, so that you can change it')
    .option(...language)
    .option('--page', "the text for `letters --page`, which leads to your voters' page")
    .option('--exchange', 'the text for letters of an exchange')
    .option('--one-ballot', 'the text for an election in which voters cannot vote again')
    .option('--return-codes', 'the text for an election with check numbers')
    .explain(`
A template is plain text. A line that begins with "# " is a heading, and an empty line ends a paragraph. The \
letters
replace these fields in braces, and any column of the list of voters, such as {Street}:
${pairs(Object.entries(FIELDS).map(([name, what]) => [`  {${name}}`, what]))}`)
    .examples('psephos credentials template --page --language de > letter.txt')
    .runs(async () => (await import('./registrar.ts')).runTemplate)
  credentials
    .subcommand(
      'forget',
      'delete the private credentials and letters in a directory, after the letters are posted',
    )
    .network()
    .argument('<dir>', 'the directory that `credentials generate` wrote')
    .option(
      '--election <uuid>',
      'also delete the register and the spare codes, if this election, poll or series is declared',
    )
    .option(
      '--without-correction',
      'with --election: it is cancelled or has failed, and gets no corrected copy',
    )
    .option(
      '--undelivered',
      'also delete the codes that no e-mail has delivered, because you have sent letters',
    )
    .yes()
    .explain(`
The command first says what will be lost, and asks. It keeps the public roll and all files that psephos did
not write. It also keeps the register, the spare codes and their letters, which you need to replace codes and to
strike voters off. Once the result is declared, run the command again with --election, and name the network.

After \`psephos mail codes\`, it keeps each code that the mail server has not taken.

For a meeting, run \`psephos meeting prepare\` first.

With return codes, name the network with --home or --genesis. The command deletes nothing until the return key
is on the chain (\`psephos roll return-key\`), or the election has ended. Write the spare letters into the
directory first, because their check numbers cannot be computed afterwards.`)
    .examples(
      'psephos credentials forget ./letters',
      'psephos credentials forget ./letters --election UUID --home ./town/node-1',
    )
    .runs(async () => (await import('./registrar.ts')).runForget)
}

function defineEnrolment(credentials: Command): void {
  credentials
    .subcommand(
      'enrol',
      'make your own credential as a voter, and get it onto the roll: by a log-in, or by hand',
    )
    .network()
    .requiredOption(
      '--election <uuid>',
      'the election it is for, or with --log-in the id of several ballot papers',
    )
    .requiredOption('--out <file>', 'the file for your private credential: keep it, because you vote with it')
    .option(
      '--log-in <server...>',
      'the addresses of all enrolment servers; you log in at the first one that answers',
    )
    .option('--paper <name>', 'the ballot paper that you choose, if voters choose one')
    .option('--open', 'show the page for logging in in your browser')
    .number('--port <port>', 'the port of this machine to which the log-in returns (default: any)', {
      max: 65_535,
    })
    .option('--name <name>', "by hand: your name or number, exactly as the registrar's list has it")
    .option('--entry <file>', 'by hand: a file for the public part, which is also printed')
    .explain(`
Only you have the private credential, so only you can vote with it. If you lose it after enrolment has ended,
it cannot be replaced.

With --log-in, the command prints an address to open in a browser. After you have logged in there, it hands
your entry in and keeps the receipts beside your credential. If you stop it, repeat the same command. On a
machine without a browser, log in on another device: the command says how.

By hand, it needs no network. The public part contains a proof that you know the private one. It is valid for
this election and this name only. Hand it in in such a way that the registrar knows that it comes from you.`)
    .examples(
      'psephos credentials enrol --election UUID --log-in https://enrol.example/ ' +
        '--out credential.txt --genesis genesis.json',
      'psephos credentials enrol --election UUID ' +
        '--name "Ada Lovelace" --out credential.txt --entry entry.csv',
    )
    .runs(async () => (await import('./voter.ts')).runEnrol)
  credentials
    .subcommand('collect', 'make the public roll from what voters handed in (offline)')
    .argument('<file...>', 'the output of `credentials enrol`: CSV or JSON, of one voter or many')
    .requiredOption(...VOTERS)
    .listOfPeople()
    .requiredOption('--election <uuid>', 'the election it is for')
    .requiredOption('--out <dir>', 'the directory for the roll')
    .choice('--missing <what>', 'voters who handed in nothing: omit them, or issue credentials to them', [
      'omit',
      'issue',
    ])
    .choice(...FORMAT)
    .votersPage(`with --missing issue: ${LINKS}`)
    .explain(`
If an entry was altered, copied or handed in twice, or if its name is not on the list, the command names the
file and the line and says what to do. Then it writes no roll. Without --missing issue, the same files give
the same roll on every machine. So each registrar can collect alone, and sign the result.

An entry does not prove who made it, and a file can show another name than it enrols. So the command writes
entries-matched.csv, which has the voter from your own list for each file and line. Compare this table, not
the files, with the senders before you publish or sign the roll.`)
    .examples(
      'psephos credentials collect ./entries/*.csv --voters voters.csv --election UUID --out ./roll',
      'psephos credentials collect entries.json --voters voters.csv ' +
        '--election UUID --out ./roll --missing issue',
    )
    .runs(async () => (await import('./registrar.ts')).runCollect)
  credentials
    .command('exchange')
    .network()
    .timeout()
    .description("exchange your letter's code for a credential that does not show who you are")
    .argument('<uuid>', 'the exchange that the letter names')
    .requiredOption('--letter <file>', "the letter's code, or - for standard input")
    .requiredOption('--out <file>', 'the file for your private credential: keep it, because you vote with it')
    .option('--keep <dir>', 'where to keep what was sent until it is final')
    .option('--replaces <tracker>', 'replace only this exchange of the letter, which an error has named')
    .explain(`
Letters of an election with an exchange cannot vote. They are worth a credential as long as the exchange is
open, and your device makes it: so those who printed the letter do not learn whether you vote. You can
exchange again, for example after you have lost the file. The last exchange counts.`)
    .examples(
      'psephos credentials exchange UUID --letter letter.txt --out credential.txt --genesis genesis.json',
    )
    .runs(async () => (await import('./exchange.ts')).runExchange)
  credentials
    .subcommand('check', 'check as a voter that your own credential is on the accepted roll')
    .network()
    .argument('<uuid>')
    .requiredOption(
      '--credential <file>',
      'the private credential, or - for standard input; it stays on this machine',
    )
    .examples(
      'psephos credentials check UUID --credential credential.txt --genesis genesis.json --peer PEER PEER',
    )
    .runs(async () => (await import('./check.ts')).runCheck)
}
