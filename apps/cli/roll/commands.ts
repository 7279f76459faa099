/** Defines the commands of `psephos roll`. */
import type { Command } from '../command.ts'
import { OTHER_REGISTERS } from '../credentials/commands.ts'

const WITHOUT_ABANDONED = [
  '--without-abandoned',
  'go on without the voters of exchanges that have no ballots, or were abandoned together with their reserve',
] as const

/** Adds the options with which a registrar compares a roll with lists of people. */
function addComparingOptions(command: Command): Command {
  return command
    .option('--voters <file>', 'your own list of voters, to compare the roll with')
    .option(
      '--register <file...>',
      'who has which credential of the roll, to compare the people: register.csv, or the entries of voters',
    )
    .option(
      '--old-register <file>',
      'for a corrected copy: your register of the cancelled election, whose changes then apply to your list',
    )
    .option(...OTHER_REGISTERS)
    .choice(
      '--missing <what>',
      'with --register or registers.zip: accept a roll that leaves out voters who did not enrol, and name them',
      ['omit'],
    )
}

const COMPARING = `
A roll has no names. With --voters alone, only the number of voters of each weight is compared. With
--register, too, the register must have exactly the credentials of the roll, and exactly the people of your
list, with their weights. For an exchange, give the registers of all exchanges whose rolls are published: no
person may be in two groups.

For several ballot papers, give their common id, and registers.zip in place of roll.json and --register.

No comparison stops a registrar who made the credentials from voting with them, from sending wrong ones, or
from naming the wrong owners in the register. Voters who make their own credentials prevent the first two.`
const SIGNING = `${COMPARING}

Keep the register, and keep it secret. Its fingerprint is noted beside your key, in KEY.registers, and \`roll
strike\` then takes no other register. Nor does this command, for the same roll. For an exchange, KEY.people
notes who has a ticket, so that you sign for no person in two groups.

If the draft names a maker, only the maker publishes, and signs first. Each signature then covers the sealed
register, so --voters and --register are required, unless the maker gives the roll in the directory of
its codes.`

export function defineRoll(program: Command): void {
  const roll = program.subcommand(
    'roll',
    'check, publish and co-sign the roll of an election',
    'publish and sign the list of who may vote',
  )
  roll
    .subcommand(
      'exchange',
      'write the roll that follows from the exchanges of an election, so that nobody learns who votes',
    )
    .network()
    .argument('<uuid>', 'the election, not the exchange')
    .requiredOption('--out <dir>', 'a directory for roll.json')
    .option('--voters <file>', 'the list of all who may vote, to compare their number and weights')
    .listOfPeople()
    .option(...WITHOUT_ABANDONED)
    .explain(`
Before such an election opens, voters hand in credentials for it, encrypted and signed with their tickets.
The trustees shuffle and decrypt them. This command fetches the archives of the exchanges, verifies every
proof in them, and computes the roll. Anybody can do it and gets the same file. It says how many people there
are at each step:

  eligible >= tickets >= ballots >= credentials

Registrars know the owner of each ticket, but nobody knows whose credential is whose.`)
    .examples('psephos roll exchange UUID --out ./roll --voters voters.csv --home ./town/node-1')
    .runs(async () => (await import('./exchange.ts')).runExchange)
  addComparingOptions(
    roll
      .subcommand('check', 'check that a roll is valid and fits a list of voters, and show who has signed it')
      .network(),
  )
    .argument('<file>', 'the roll.json to check')

    .listOfPeople()
    .option('--election <uuid>', 'the election on the chain to compare the roll with, and its exchanges')
    .option(...WITHOUT_ABANDONED)
    .explain(COMPARING)
    .examples(
      'psephos roll check letters/roll.json --voters voters.csv ' +
        '--register letters/register.csv --election UUID --home ./town/node-1',
    )
    .runs(async () => (await import('./roll.ts')).runCheck)
  addSigningOptions(roll.subcommand('publish', 'publish the public credentials on the chain, and sign them'))
    .argument('<uuid>')
    .argument('<file>', 'the roll.json of `credentials generate` or `collect`, or of `roll exchange`')
    .explain(`${SIGNING}

Until a roll is accepted, you can publish another one, which replaces yours. \
The other registrars must then sign again.`)
    .examples('psephos roll publish UUID letters/roll.json --key ./town/registrar-1.key --home ./town/node-1')
    .runs(async () => (await import('./roll.ts')).runPublish)
  addSigningOptions(roll.subcommand('sign', 'co-sign a roll that another registrar published'))
    .argument('<uuid>')
    .argument('<file>', 'the same roll, as this registrar received and checked it')
    .explain(SIGNING)
    .examples(
      'psephos roll sign UUID roll.json --voters voters.csv ' +
        '--register register.csv --key ./town/registrar-2.key --home ./town/node-2',
    )
    .runs(async () => (await import('./roll.ts')).runSign)
  defineReturnKey(roll)
  addRegisterOptions(
    roll.subcommand(
      'strike',
      'strike off voters who voted on paper, so that their electronic ballots do not count',
    ),
  )
    .argument('<uuid>')
    .argument(
      '<file>',
      'who voted on paper: ' +
        "a name or id of the list of voters, a credential, or the code of a voter's telephone, per line",
    )
    .option('--retract', 'take your signature back for those of these voters who are not struck off yet')
    .listOfPeople()
    .signs()
    .explain(`
Voters can be struck off from the time when the election is ready until its count begins. A
voter is struck off when as many registrars as must sign the roll have given this command, each with a list
that they have checked. If your list grows, give the longer file again: the command only adds the new voters.
A strike that lacks signatures lapses after four days, and can be retracted.
The registrars can take back a strike that is made (\`psephos roll unstrike\`).

Give the register with which you signed the roll, never a newer file from another registrar: the register
decides whose ballot is taken out. If you signed with --register, the command refuses any other.

For several ballot papers, give their common id and --register registers.zip. Voters are struck off all
their papers.

A voter who has not enrolled can have the name of one who has. The command knows such voters from --voters,
or from the missing.csv beside the register. It refuses a line that fits several voters, or whose number or
address is not the voter's. The parts of a name can have any order. If a column only numbers the rows, give
--id-column none. A number decides despite a misspelt name only if --id-column names its column.

With return codes, strike off only voters whose paper ballots are in the box, never after a telephone call.
The command then refuses the codes of voters' telephones, because a cheating page could have made them.

Voters who made their own credentials show a code on their telephone, with which they give up the credential.
Scan one code per line, and hand out the paper ballot when this command has taken it. If it says that all of
them were struck off already, a code was used before: hand out no ballot for it.

Ballots that these voters have already cast stay public, and are never decrypted one by one. Struck-off
voters who have not cast a ballot can no longer do so.

If voters enrolled with a log-in and an exchange, registers have tickets, which do not show the owner of a
credential. Give the registers of the exchanges that were held. The trustees then open tickets in batches
of at least 20 of the same exchange, and the rest after the closing. A ticket that is opened alone shows its
voter's credential, and whether a ballot was cast with it.`)
    .examples(
      'psephos roll strike UUID station-3.csv --register ./letters/register.csv ' +
        '--key ./town/registrar-1.key --home ./town/node-1',
    )
    .runs(async () => (await import('./strike.ts')).runStrike)
  defineUnstrike(roll)
  defineCarry(roll)
  roll
    .subcommand('voted', 'write who has voted, and whether on paper, where the law asks for such a list')
    .network()
    .argument('<uuid>')
    .requiredOption('--register <file>', 'who has which credential: register.csv, or the entries of voters')
    .option('--other-registers <file...>', 'the register.csv of each corrected ballot paper')
    .requiredOption('--out <file>', 'the new list, which must end in .csv or .xlsx')
    .option('--key <file>', "a registrar's private key, to check that the roll was signed with this register")
    .option(
      '--addresses <file>',
      'your own list of voters; the output then lists the voters whose electronic ballot counts',
    )
    .option('--addresses-mapping <file>', 'the saved mapping of that list, if it is not beside the register')
    .explain(`
The list has no times. Most elections must not have one, because it can be used to press people who have not
voted. Delete it on the day that the law names.

The registrar who made the codes can vote for people who abstain. So once the count has begun, another
registrar can tell people that a ballot counts in their name. With --addresses, the command writes the table
for such a mail merge, with the e-mail and postal addresses of your list. It takes no address from the
register, which comes from the maker of the codes.`)
    .examples(
      'psephos roll voted UUID --register ./letters/register.csv --out voted.xlsx --home ./town/node-1',
    )
    .runs(async () => (await import('./voted.ts')).runVoted)
}

const PAPER_LIST = 'all who voted on paper before the correction, or none'

/** Adds the options of the commands that sign a roll. */
function addSigningOptions(command: Command): Command {
  return addComparingOptions(command.networkWithKey("a registrar's private key"))
    .choice(
      '--earlier-paper <what>',
      "for a corrected copy: whether its original's paper ballots still count",
      ['count', 'void'],
    )
    .option('--paper-list <file>', PAPER_LIST)
    .yes('sign without asking')
    .option('--accept-disclosure', 'count every ballot, even if the result then shows how somebody voted')
    .listOfPeople()
    .option(
      '--despite-exchange',
      'sign this roll even if it does not follow from the exchanges of the election',
    )
    .option(...WITHOUT_ABANDONED)
    .timeout()
}

/** Adds the options of the commands that find the voters of a list in a register. */
function addRegisterOptions(command: Command): Command {
  return command
    .networkWithKey("a registrar's private key")
    .option('--register <file...>', 'who has which credential: register.csv, or the entries of voters')
    .option('--voters <file>', 'the list of all voters, if the register has only those who enrolled')
    .option('--voters-mapping <file>', 'the saved mapping of that list; the other options describe <file>')
    .option('--despite-register', 'use a register that is not the one with which you signed the roll')
    .option('--station <name>', 'the polling station that took the codes, as the voters typed it')
}

function defineUnstrike(roll: Command): void {
  addRegisterOptions(
    roll.subcommand(
      'unstrike',
      "take back a wrong strike, so that the voter's electronic ballot counts again",
    ),
  )
    .argument('<uuid>')
    .argument('<file>', 'who was struck off by mistake, in the form that `roll strike` reads')
    .option('--reason <text>', 'the public reason, without names; leave it out to join a request that waits')
    .listOfPeople()
    .signs()
    .explain(`
As many registrars as must sign the roll give this command with the same voters, before the count begins. Then
correct the station's list, because \`roll strike\` with the old one would strike these voters off again.

A ticket that the trustees have begun to open stays struck off.`)
    .examples(
      'psephos roll unstrike UUID wrong.csv --reason "Wrong line ticked" --register ./letters/register.csv ' +
        '--key ./town/registrar-1.key --home ./town/node-1',
    )
    .runs(async () => (await import('./strike.ts')).runUnstrike)
}

function defineCarry(roll: Command): void {
  roll
    .subcommand('carry', 'strike off in a corrected copy the voters who were struck off in its original')
    .networkWithKey("a registrar's private key")
    .argument('<uuid>', 'the corrected copy')
    .requiredOption('--register <file>', "your register of the copy, or of its exchange's tickets")
    .requiredOption('--old-register <file>', "your register of the original, or of its exchange's tickets")
    .option(
      '--other-registers <file...>',
      'further entries of voters, or the registers of further exchanges unless their folders are beside these',
    )
    .option('--paper-list <file>', PAPER_LIST)
    .option('--voters <file>', 'your list of voters')
    .signs()
    .explain(`
Signing a copy's roll also signs these strikes, if the copy then has its key and its roll. Otherwise give this
command as soon as it has both, but only if the paper ballots of the original stay valid. As many registrars
as must sign the roll must sign the strikes. \`psephos election release\` warns of voters who are left over.`)
    .examples(
      'psephos roll carry UUID --register ./copy/register.csv --old-register ./letters/register.csv ' +
        '--key ./town/registrar-1.key --home ./town/node-1',
    )
    .runs(async () => (await import('./carry.ts')).runCarry)
}

function defineReturnKey(roll: Command): void {
  roll
    .subcommand(
      'return-key',
      'share the secret of the check numbers among the trustees, for an election with return codes',
    )
    .networkWithKey("the private key of the draft's first registrar")
    .argument('<dir>', 'the directory that `credentials generate` wrote')
    .votersPage("the address of your voters' page, to test the nodes that it asks; can be repeated")
    .timeout()
    .explain(`
An election with return codes is abandoned at its opening unless it has this key. You can send it as soon as
the roll is accepted and the trustees have made their key. If both hold when you sign the roll, \`roll publish\`
sends it. Letters need not wait for it. For several ballot papers, the command sends the keys of all.

The command then tests whether each trustee can answer voters, and warns if one cannot. Repeat it to test
again. With --page, it asks the same nodes as that page. Without it, the test can pass although voters get no
numbers.`)
    .examples('psephos roll return-key ./letters --key ./town/registrar-1.key --home ./town/node-1')
    .runs(async () => (await import('./return-key.ts')).runReturnKey)
}
