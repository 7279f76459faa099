/** Defines the commands `vote`, `receipt verify`, `receipt check` and `challenge check`. */

import type { Command } from '../command.ts'
import { TIMEOUT_S_MAX } from '../limits.ts'

export function defineVoting(program: Command): void {
  program
    .subcommand(
      'vote',
      'encrypt a ballot on this machine, send it to the network, and wait until it is final',
      'cast a ballot, and keep a receipt',
    )
    .network()
    .argument('<uuid>')
    .requiredOption('--credential <file>', 'a file with the private credential, or - for standard input')
    .option(
      '--answers <file>',
      'a file with your answers as JSON, or - for standard input; ' +
        'without it, the command shows the questions and asks',
    )
    .option('--receipt <file>', 'the file for the receipt (default at a terminal: receipt.json)')
    .option('--qr', 'show a QR code of the ballot, so that you can look it up on another device')
    .option(
      '--challenge <file>',
      'after this device has committed to what it encrypted, ' +
        'ask whether to cast the ballot or to open it into this file; without a terminal, open it',
    )
    .option('--keep <dir>', 'where the ballot is until it is final (default: ~/.local/state/psephos/ballots)')
    .option(
      '--replaces <tracker>',
      'cast it only in place of this ballot, or with "none" only as a first one',
    )
    .option(
      '--ignore-earlier',
      'before protocol version 5: cast it although an earlier ballot may override it',
    )
    .number(
      '--timeout <seconds>',
      'how long to wait for busy peers to show the election (default: three minutes), ' +
        'and then until the ballot is final (default: a minute, and up to ten while the peers are busy)',
      { max: TIMEOUT_S_MAX },
    )
    .explain(`
At a terminal, the command shows the questions, takes the numbers or names of your answers, and repeats your
vote in words before it casts it. To rank answers, type them in your order, the best one first: 3, 1, 2.
If the count allows equal places, 3, 1 = 2 puts two answers on the second place.

At a terminal, the receipt is saved in the current directory, as receipt.json or under the next free name, such
as receipt-2.json. Only your account can read it. It does not show your choices, but with it anybody can find
out whether you vote again. A script gets a receipt only with --receipt.

Programs use --answers. Its file holds a JSON list, such as [[0,1,0],[2,1,0]], with a list for each question
and a number for each answer in it:

  [0,1,0]      a choice: 1 for each chosen answer. If a blank vote is allowed,
               the first number stands for it
  [1,0,1,0,0]  lists: 1 for the chosen list and for its chosen candidates
  [2,1,0]      a ranking: the place of each answer, here the second one first;
               0 for answers without a place
  [1,1,3]      grades, 1 for the best one; or points

A budget with points, ranks or public ballots has one number for each project: its points, its place, or 1 if
it is chosen. All others get 0, and only zeros are a blank vote.

Challenges expose a device that lies about what it encrypts, because it cannot know beforehand which ballot
you will open. An opened ballot does not count, and the file shows what you chose in it. Check the file on
another device, and vote when you are satisfied.

If the ballot is not final in time, run the same command again, with other peers if you can. A new ballot
names the one that it replaces, so a peer that held back the earlier ballot cannot put it in place of the new
one. If another ballot arrives first, the command fails with other-ballot; repeat it to replace that ballot.
In an election drafted before protocol version 5, the command first makes the earlier ballot final.
After 20 ballots, a credential can cast one every ten minutes.
If the election allows one ballot only, the first ballot that becomes final counts.

If your letter has check numbers, the command shows yours once the ballot is final. Compare them with the
letter. If the command stops before that, repeat it on the same machine: it then only shows the numbers.

If your letter is for several ballot papers or a meeting, give the id in its link. The command then lists
your papers or motions with their ids. At a terminal, it leads you through the open ones, and writes
one receipt file. --answers and --challenge need the id of one.`)
    .examples(
      'psephos vote UUID --credential voter.txt --home ./town/node-1',
      'psephos vote UUID --credential voter.txt --answers answers.json --receipt receipt.json --home ./town/node-1',
      'psephos receipt verify receipt.json --genesis ./town/genesis.json',
    )
    .runs(async () => (await import('./vote.ts')).runVote)

  const receipt = program.subcommand(
    'receipt',
    'check a receipt offline, or ask whether the ballot still counts',
    'check a receipt, or whether the ballot still counts',
  )
  receipt
    .subcommand('verify', 'check a receipt offline, with the genesis file and any checkpoint')
    .argument('<file>')
    .requiredOption('--genesis <file>', 'the genesis file of the network')
    .checkpoint()
    .examples('psephos receipt verify receipt.json --genesis genesis.json')
    .runs(async () => (await import('./receipts.ts')).runReceiptVerify)
  receipt
    .subcommand('check', 'ask the network whether a ballot still counts')
    .network()
    .argument('<file-or-text>', 'a receipt, a tracker, or the text in the QR code of a vote')
    .option(
      '--election <uuid>',
      "a tracker's election; with it, the answer that a ballot is missing is certified",
    )
    .explain(`
The exit code is 1 if the ballot does not count: a later ballot was cast with the same credential, the voter
was struck off after voting on paper, the code was revoked, the election was cancelled, or the ballot is not
on the board. For a file with several ballot papers, it is 1 if any of its ballots does not count, and --json
has one entry for each in "receipts". After a disposal, a valid receipt passes, but the network can no longer tell
whether its ballot was counted: --json then has "disposedAt" in place of "counts".

A tracker shows whether its ballot counts, but not whose ballot it is, or what it says. Only a receipt is
evidence if a ballot goes missing.`)
    .examples(
      'psephos receipt check receipt.json --genesis genesis.json --peer https://vote.example.org/',
      'psephos receipt check TRACKER --election UUID --home ./town/node-1',
    )
    .runs(async () => (await import('./receipts.ts')).runReceiptCheck)

  const challenge = program.subcommand(
    'challenge',
    'check ballots that were opened instead of cast',
    'check that a device encrypts what it shows',
  )
  challenge
    .subcommand(
      'check',
      'repeat the encryption of a ballot that another device opened: was the device honest?',
    )
    .network()
    .argument('<file...>', 'the files that `vote --challenge` wrote')
    .option('--commitment <text>', 'what the device showed before you challenged the ballot')
    .explain(`
With --genesis, the command checks the proof in the file that the election and its key are certified. With a
network as well (--home or --peer), it compares them with what is certified now, and finds out if the ballot
was cast all the same. If you give several files of one device, it also compares them with each other.`)
    .examples(
      'psephos vote UUID --credential voter.txt --challenge challenge.json --home ./town/node-1',
      'psephos challenge check challenge.json --commitment TEXT --home ./town/node-2',
    )
    .runs(async () => (await import('./challenge-check.ts')).runChallengeCheck)
}
