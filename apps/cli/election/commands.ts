/** Defines the commands of `psephos election`. */
import type { Command } from '../command.ts'

export function defineElection(program: Command): void {
  const election = program
    .subcommand(
      'election',
      'draft, list and show elections, and their results',
      'draft, list and show elections, and their results',
    )
    .explain(LIFE_OF_AN_ELECTION)
    .examples(
      'psephos election draft election.json --key ./town/administrator.key --home ./town/node-1',
      'psephos election show UUID --home ./town/node-1',
      'psephos election result UUID --genesis genesis.json --peer /dns4/vote.example.org/tcp/4001/p2p/12D3Koo...',
    )

  election
    .subcommand(
      'draft',
      'fix everything about an election, or a poll over several electorates, as an administrator',
    )
    .networkWithKey("an administrator's private key")
    .argument('<file>', 'the draft, in YAML or JSON')
    .option('--voters <file>', 'the list of voters; warns if their weights could reveal how people voted')
    .listOfPeople()
    .option('--dry-run', 'only show the election in words')
    .signs()
    .explain(DRAFT_HELP)
    .runs(async () => (await import('./acts.ts')).runDraft)
  election
    .subcommand('withdraw', 'withdraw a draft until its roll is accepted, as its administrator')
    .networkWithKey("the private key of the draft's administrator")
    .argument('<uuid>', 'the election, or the id of a poll or series for all its elections')
    .requiredOption('--reason <text>', 'the public reason')
    .signs()
    .examples('psephos election withdraw UUID --reason "Wrong date" --key administrator.key --home DIR')
    .runs(async () => (await import('./correct.ts')).runWithdraw)
  election
    .subcommand(
      'copy',
      'write the draft file of a cancelled or failed election, to correct it and draft it again',
    )
    .network()
    .argument('<uuid>', 'the election, ballot paper or electorate, or the id of a poll')
    .requiredOption('--out <file>', 'the new draft file: YAML, or JSON if its name ends in .json')
    .examples('psephos election copy UUID --out corrected.yaml --home ./town/node-1')
    .runs(async () => (await import('./correct.ts')).runCopy)
  election
    .subcommand('list', 'list the elections of the network, certified by a quorum')
    .network()
    .option('--all', 'also list the elections that ended long ago, as --json always does')
    .examples('psephos election list --home ./town/node-1')
    .runs(async () => (await import('./read.ts')).runList)
  election
    .subcommand(
      'show',
      'show an election, certified by a quorum: phase, times, questions, and who has to act next',
    )
    .network()
    .argument('<uuid>', 'the election, or the id of a poll, of several ballot papers or of a meeting')
    .option('--officer <name>', 'also show what this registrar or administrator can do now, or why not')
    .examples('psephos election show UUID --home ./town/node-1')
    .runs(async () => (await import('./read.ts')).runShow)
  election
    .subcommand('files', "save an election's logo, pictures and documents, and show its statements")
    .network()
    .argument('<uuid>', 'the election')
    .requiredOption('--out <directory>', 'a new directory for the files')
    .examples('psephos election files UUID --out ./files --home ./town/node-1')
    .runs(async () => (await import('./files.ts')).runFiles)
  election
    .subcommand('result', 'show what was decided, and the votes that a quorum has certified')
    .network()
    .argument('<uuid>', 'the election, or the id of a poll, of several ballot papers or of a meeting')
    .option(
      '--save <file>',
      'also write a new file: a table (.csv, .xlsx), rankings (.blt) or a budget (.pb)',
    )
    .option('--wait', 'wait until the election has a result, or has ended without one')
    .option('--ballots', 'with --save NAME.csv: write the rankings or grades instead of the table')
    .question('the question whose ballots or budget are saved, if several fit')
    .explain(RESULT_HELP)
    .examples(
      'psephos election result UUID --home ./town/node-1',
      'psephos election result UUID --save result.xlsx --home ./town/node-1',
    )
    .runs(async () => (await import('./read.ts')).runResult)
  election
    .subcommand('paper', 'state the count of the paper ballots after the closing, as a registrar')
    .networkWithKey("a registrar's private key")
    .argument('<uuid>')
    .argument('<file>', 'JSON: {"ballots": 312, "result": [[200, 112]]}')
    .disclosure()
    .signs()
    .explain(PAPER_HELP)
    .examples('psephos election paper UUID count.json --key ./town/registrar-1.key --home ./town/node-1')
    .runs(async () => (await import('./paper.ts')).runPaper)
  defineEnding(election)
  defineDisposal(election)
}

function defineDisposal(election: Command): void {
  election
    .subcommand(
      'dispose',
      "have every node delete an ended election's ballots, roll and files, as a registrar",
    )
    .networkWithKey("a registrar's private key")
    .argument('<uuid>', 'the election, poll or series; all its parts go together')
    .option(
      '--dossier <path...>',
      'the saved dossier (.zip), archives (.bel) or their directory, to verify now',
    )
    .option('--keep-no-dossier', 'state publicly that you keep no dossier')
    .option('--reason <text>', 'the public reason; only the first registrar needs it')
    .signs()
    .explain(DISPOSE_HELP)
    .examples(
      'psephos election dispose UUID --dossier dossier.zip --reason "No appeal" --key registrar.key --home DIR',
    )
    .runs(async () => (await import('./disposal.ts')).runDispose)
  addHolding(
    election
      .subcommand(
        'hold',
        'stop and forbid the disposal of an election, as one registrar or its administrator',
      )
      .networkWithKey("a registrar's private key"),
  )
    .option('--as-administrator', "sign with the key of the election's administrator")
    .examples('psephos election hold UUID --reason "Court case 12/27" --key registrar.key --home DIR')
    .runs(async () => (await import('./disposal.ts')).runHold)
}

/** Adds the argument, the options and the help of a command that places or lifts a hold. */
export function addHolding(command: Command): Command {
  return command
    .argument('<uuid>', 'the election, poll or series; the hold covers all its parts')
    .requiredOption('--reason <text>', 'the public reason')
    .option('--lift', 'lift your own hold')
    .signs()
    .explain(HOLD_HELP)
}

function defineEnding(election: Command): void {
  const addSigningCommand = (name: string): Command =>
    election
      .command(name)
      .networkWithKey("a registrar's private key")
      .argument('<uuid>', 'the election, or the id of a poll or series for all its elections')
      .signs()

  addSigningCommand('release')
    .description('check the numbers of ballots and voters of a closed election, and let its count begin')
    .option('--reason <text>', 'a public remark')
    .disclosure()
    .option(
      '--register <file...>',
      'after a ballot paper was corrected: registers.zip and the register of the copy, if they have moved since you signed the rolls',
    )
    .choice(
      '--earlier-paper <what>',
      'for a corrected copy: you have checked by name that its earlier paper voters are struck off, or their ballots are void',
      ['struck', 'void'],
    )
    .explain(RELEASE_HELP)
    .examples('psephos election release UUID --key ./town/registrar-1.key --home ./town/node-1')
    .runs(async () => (await import('./ending.ts')).runRelease)
  addDeclaring(addSigningCommand('declare'))
    .description('make a provisional result final, as a registrar')
    .examples(
      'psephos election declare UUID --key ./town/registrar-1.key --home ./town/node-1',
      'psephos election declare UUID --lot Ben Ada --key ./town/registrar-1.key --home ./town/node-1',
    )
}

/** Adds the options, the help and the work of a command that declares results. */
export function addDeclaring(command: Command): Command {
  return command
    .option(
      '--lot <name...>',
      'the lot that was drawn for a tie: all tied names, in the order in which they win',
    )
    .option('--leave-tie', 'declare the result although a tie is open; no lot can be recorded later')
    .option('--accept-difference', 'declare although uncertain ballots could change it; needs --reason')
    .option('--reason <text>', 'a public remark, such as who drew the lot')
    .explain(DECLARE_HELP)
    .runs(async () => (await import('./ending.ts')).runDeclare)
}

const DISPOSE_HELP = `
As many registrars as must sign the roll give this command. Each verifies its own saved dossier against the chain,
or states that it keeps none; --yes does neither. \`psephos export\` saves archives, also of an election without a
result.

The disposal is then public for 30 days on which the network runs, and \`psephos election hold\` stops it.
Afterwards it cannot be undone. The result, the declaration and all acts stay, so receipts and dossiers still verify.
Strangers may have kept copies.`

const HOLD_HELP = `
One registrar, the administrator or one validator (\`psephos governance hold\`) is enough, at any time before a
disposal takes effect. Only the holder lifts a hold, or the validators with \`psephos governance propose lift-hold\`.
A stopped disposal then needs new signatures, and 30 new days.`

const RELEASE_HELP = `
A closed election takes no ballots, but registrars can still strike off voters, revoke codes, reopen it or cancel
it. Its count waits if the draft says "paper" or "release", if a request or strike lacks signatures, or if the
network stood still. Otherwise it begins at the closing, and this command is not needed.

The command shows the ballots that count, the voters who are struck off, and the paper ballots. Compare them
with your own lists. The count begins when as many registrars as must sign the roll have given the command, or
else at the deadline. With "reconcile" there is no deadline, and the paper totals come first. If a voter is
struck off or anything changes in between, all must sign again. A corrected copy is not released until its earlier
paper voters are struck off; see \`psephos roll carry\`.

Ballots stay sealed if their count would show how under ten voters voted. --accept-disclosure counts them. It also
opens them after the count, until the result is declared.`

const DECLARE_HELP = `
A result is provisional until as many registrars as must sign the roll have declared it. Afterwards nothing can
change it. If people voted on paper, the registrars must first agree on the totals (\`psephos election paper\`).
A poll is declared as a whole. For a series or meeting, all results that are ready are declared.

Ballots are uncertain if paper ballots and struck-off voters differ, or if they stay sealed. Sealed ballots that
could decide must be opened with \`psephos election release\`. If others could change a verdict, give
--accept-difference with a public --reason, or void the result with \`psephos change cancel\`.

If the rules leave a tie open, draw a lot and give it with --lot, or give --leave-tie. For several ties, write
the names of one tie after those of the other. All registrars must give the same lot.`

const PAPER_HELP = `
"ballots" is the number of paper ballots in the box, invalid ones included. "result" has a list for each
question, with the votes for each answer. If blank votes are allowed, their number comes first. \`election
result --json\` prints results in the same form. For rankings and grades, the list is empty. A budget has
the votes or points of each project. With ranks or Equal Shares, its list is empty, and "rankings" names its ballots.

The figures must add up. Further fields:
  "rankings": {"2": "mayor.csv"}   a ballot file for each ranked or graded question, by its number. The path
                                   starts at the count file. These ballots become public
  "mappings": {"2": "mayor.json"}  the mapping of such a file, as psephos count --save-mapping writes it
  "invalid": [3, 0]                the invalid ballots of each question, 0 if omitted
  "weight": 4200                   the total weight of the paper ballots, if voters have weights. Votes and
                                   invalid ballots are then weights, too

As many registrars as must sign the roll give this command, each with the count that they have seen. The
totals are valid once these registrars agree. They cannot exceed the roll. A registrar who made a mistake
gives the command again. Agreed totals stand until as many registrars state others after that agreement.`

const LIFE_OF_AN_ELECTION = `
The life of an election:
  draft       questions, trustees, registrars and times are fixed; the trustees make the key, and registrars \
publish the roll
  frozen      the key and the roll are ready; \`psephos change\` says what registrars can still change
  open        voters can cast ballots until the closing
  closed      no more ballots; the count may wait for the registrars (\`release\`). Before protocol version 5: on hold
  sorting     the ballots of voters who voted on paper are taken off the board (only if there are \
many)
  decrypting  the trustees decrypt the sum, or shuffled rankings and grades; \
it takes the threshold and every mandatory trustee.
              Rankings and grades have no sum: the trustees shuffle the ballots in turns, then decrypt each \
of them
  tallied     the result is ready, but provisional
  declared    the registrars have made the result final (\`declare\`)
  cancelled, abandoned, failed   there is no result; \`show\` says why, and \`copy\` holds the election again
Trustees act by themselves as long as their processes run. If an election waits for trustees, \`show\` and
\`psephos status\` name them.`

const RESULT_HELP = `
With --json, "decision" has the verdict, and "counts" the rounds or tables of rankings and grades.
docs/reference/http.md describes both. --save writes one of these:
  result.csv             a row for each answer, then "ballots" (with replaced ones), "voters" and the verdicts
  result.xlsx            the sheet Result for people, and Sheet1 with those rows; without rules, Sheet1 is first
  ballots.blt            the rankings, paper included, as far as they count
  ballots.csv --ballots  a row for each ranking or grading, except paper ballots that were stated as invalid
  budget.pb              a Pabulib file with each project's cost and votes, and no single ballots

In a table, a ranked or graded question has a row for each number of its count, which the column "figure"
names. The number is under "sum" if it includes paper ballots, and otherwise under "electronic". The last three
files are refused while the verdict is withheld, because another program would name winners from them.`

const DRAFT_HELP = `
FILE is YAML or JSON. docs/reference/drafts.md has a schema for editors. Any field but these is an error:
  name, questions          the name, and the questions (see below)
  opensAt, closesAt        2027-05-02T08:00:00+02:00, or +10m for ten minutes from now (s, m, h, d)
  timeZone                 the voters' zone, such as Europe/Athens, also for times without an offset (optional)
  description, administrator, credentialAuthority      texts (optional); \
readers mark names that are not the certified ones
  telephone                a number that voters can call; it ends the description (optional)
  translations             for other languages: {de: {"Yes": "Ja"}}, each text by its original (optional)
  quorum                   "at least 1/4 of eligible voters", "more than 50% of total weight", "at least 30 \
voters" or "at least 500 weight" (optional)
  weightScale              the parts of one vote, such as 100 for two decimals (default: that of --voters)
  eligible                 how many may vote: 240, or {people: 240, weight: 900} (default: the roll, or with \
logIn or exchange the list of --voters)
  registrars               names, as psephos governance show lists them (default: all)
  registrarThreshold       how many of them must sign the roll (default: more than half)
  maker                    the only registrar who may make the codes; all signers then sign its newest roll \
and its sealed register. With false, any registrar may (default: the first of several registrars)
  trustees                 who makes the key together: names, or cards of others (default: all trustees of \
the network)
  trusteeThreshold         how many of them must decrypt together (default: a quorum, such as 3 of 4 or 5 of \
7)
  mandatoryTrustees        trustees who must always decrypt, each with a key of their own; do not list them \
again (default: none)
  uuid                     14 or more base58 characters (default: a new one)
  electorates              names, for one poll over several rolls: each gets an election with its own roll, \
key and result, and there is a sum (optional; an electorate with its own registrars, trustees or thresholds \
is an object with "name" and these fields)
  papers                   instead of questions, several ballot papers with one code: [{name, questions, \
for: {Ward: [3, 4]}}, ...]. To draft the same papers again, add nonce: 2
  logIn                    true if voters log in or hand in credentials of their own; there are then no spares \
and no maker
  exchange                 true, so that not even registrars learn who votes (optional, see below)

These optional fields provide for changes of plans (\`psephos change\`):
  latestClosing            registrars can extend the voting until this time, or false (default: a day after closesAt)
  reopenWithin             such as 2h: how long after a standstill the count waits, so that they can reopen
  earliestClosing          they can end the voting early, from this time on
  leastVoters              how many ballots an early closing needs (default: 10, at least 3)
  spares                   the most spare codes, to replace codes and add voters (default: 2000, with which the roll \
gets one for 20 voters, and at least 5)
  withdrawals              true, so that candidates can withdraw
  oneBallot                true, so that voters cannot vote again
  returnCodes              true: letters get check numbers, with which voters see whether their device cheats. \
Each voter has one ballot only. It needs plain questions, two or more trustees of the network as the threshold, \
and printed letters from the printer. No cryptographer outside the project has reviewed it
  printer                  the registrar who makes the codes and letters with returnCodes. It becomes the first of \
the registrars (default: the first)
  corrects                 the cancelled or failed election that this one corrects (\`psephos election copy\`)

These optional fields say how the election ends:
  paper                    true: voters can also vote on paper, so the result needs paper totals, and the count \
waits for a release. false: registrars can neither strike off voters nor add paper totals
  paperPlace               where and until when people vote on paper, for the letters. It includes paper: true, as \
the deprecated votingOnPaper does
  release                  true: the count waits for \`psephos election release\` (default: as paper)
  reconcile                the release needs agreed paper totals, and no deadline begins the count \
(default: true with paper, unless there is a releaseWithin)
  releaseWithin            such as 3d: how long the count waits at most, while the network runs (default: 1d)
  countWithin              how long the count may take before it fails (default: 30d)
  keepDays                 days after the end before which registrars cannot dispose of the records (optional)
  leastBallots             fewer online ballots are not counted, unless the registrars accept that (default: 3)
  countEveryBallot         true: nothing stays sealed, even if the result then shows how somebody voted. Voters are told so

The trustees make the key in a ceremony of four steps before the opening. A step lasts a third of the time
that is left, and at most a day; it is shorter after a trustee was left out. A trustee who misses a step is
left out. The ceremony waits for mandatory trustees as long as the remaining steps still fit. The election
is abandoned if fewer trustees than the threshold remain, or if a mandatory trustee is still missing then. A step of an
exchange ends sooner once enough trustees have answered. A card is what \`psephos trustee init\` prints.

A question is one of these, or has Belenios' own form:
  {question, answers, min, max, blank}                 voters choose some of the answers
  {question, answers, method: "instant-runoff"}        voters rank them. Also "schulze", "borda", and with \
seats: 3 "stv" and "scottish-stv"
  {question, answers, method: "majority-judgment", grades: ["Good", "Fair", "Poor"]}   voters grade them; \
also "score" with points: 10, and "approval"
  {question, lists: [{name: "Engineers", candidates: ["Ada", "Bo"]}, ...]}             voters choose a list, \
and candidates of it
\`psephos count --help\` explains the methods. Rankings and grades become public one by one, without names,
and all voters must have the same weight. In rankings and grades, registrars draw a lot for a tie that changes who wins.
Ties can instead go by tieOrder: [all answers in the order in which they win], or with lot: false to the
first answer. With ties: "earlier-rounds", those rounds decide first.

These fields are optional, too. Paths count from FILE. The files become public:
  organiser                {name: "Town of Marathon", colour: "#1d4f91", logo: "logo.png"}
  in a question            randomOrder: true, and document: "Notice.pdf" (at most 4 MB)
  as an answer or list     {name: "Ada", statement: "I will ...", picture: "ada.jpg"} (JPEG, PNG or WebP)

Rules say what the votes decide. Add one of these to a question:
  seats: 2                 the most votes win; optionally with a majority that each winner needs
  motion: {for: "Yes", against: "No"}, majority: "at least 2/3 of valid votes"
                           "more than" or "at least"; a fraction or an exact percentage; then "of valid \
votes", "of all ballots" or "of eligible voters". A motion can have a list of majorities
  seats: 9, method: "dhondt"
                           lists share the seats; also "sainte-lague" and "largest-remainder". Optionally \
threshold: "at least 5%". With "lists", add candidates: "personal-votes" or "list-order", and optionally \
unfilled: "pass-on"
  budget: 90000, currency: "EUR", costs: {Park: 40000, Pool: 75000}, tooCostly: "skip"
                           projects are funded by their votes; "stop" ends at the first that does not fit. \
Optionally minimumVotes
  mistakes: "count-until"  for instant-runoff and STV; also "invalid", "skip-empty" and "skip-all"
Seats, lists and budgets leave ties open, unless they have a tieOrder, ties: "answer-order", or for a budget
ties: "cheaper-first".

A budget can also have:
  projects: "list.xlsx"    imports answers and costs from a table or a .pb file; also {file, sheet, encoding, \
thousands, columns: {name, cost, category, statement, picture}}
  spending: {min: 45000, max: 90000}
                           what the projects on one ballot may cost
  categories: [{name: "Green", projects: ["Park"], budget: 50000}]
                           optionally with spending, and with choices: {max: 2} for one ballot
  ballot: "points"         min and max then count points; optionally maxPerProject
  ballot: "ranks", placeValues: [3, 2, 1], publicBallots: true
  equalShares: {completion: "add1"}, publicBallots: true
                           optionally with comparison: true. Public ballots are published without names
  exclusive: [["Park", "Pool"]]
                           at most one is funded. Further rules: minimumPercent, minimumAfterSkip, poolLeftover \
and partFunding

Further forms of rules:
  cannotWin: ["Abstain"]   answers that get no seat and no money; their votes are abstentions
  majority: "more than 1/2 of valid votes per seat"
                           the votes for all candidates, divided by the number of seats
  threshold: "at least 3% of valid votes plus blank ballots"
                           a threshold can have the bases of a majority. Both can also add "plus invalid \
ballots" and "plus abstentions"
  costs: {Bench: 99.50}    amounts with cents

With an exchange, voters log in before the election, and hand in a credential that only they know, encrypted.
The trustees shuffle and decrypt all credentials, and these are the roll (\`psephos roll exchange\`). The
command drafts the election and its exchanges together: one for each weight of the voters, and the same in
reserve, in case that one is abandoned. It shows first what happens when. Instead of true:
  {opensAt, closesAt, voters: 240, weights: {1: 200, 5: 40}, reserve: {opensAt, closesAt}}     all optional
weights says how many voters have which weight, and voters is for equal ones; --voters LIST has both. The
first exchange opens three days before the election, or less if that is soon. reserve: false drafts none.
With electorates, each has exchanges of its own at the same times, and can say its size: {name: "Athens",
exchange: {voters: 240}}. If the command is interrupted, repeat it: it drafts what is missing, as long as the
file has no times like +10m.

Example:
  {
    "name": "Council of the town",
    "questions": [{"question": "Who shall sit on it?", "answers": ["Ada", "Bo", "Cy"], "blank": true, "min": \
1, "max": 2}],
    "trustees": ["node-1", "node-2", {"name": "Notary", "publicKey": "5f1c..."}],
    "trusteeThreshold": 2,
    "opensAt": "+10m",
    "closesAt": "+2h"
  }

  $ psephos election draft election.json --key ./town/administrator.key --home ./town/node-1`
