/** Defines the commands `governance list`, `show`, `propose` and `approve`. */

import { type Command, wholeNumber } from '../command.ts'
import { addHolding } from '../election/commands.ts'
import { HEIGHT_MAX } from '../limits.ts'

export function defineGovernance(program: Command): void {
  const governance = program
    .subcommand(
      'governance',
      'decide with the other validators on offices, parameters and upgrades of the protocol',
      'decide with the other validators: who joins or leaves, upgrades',
    )
    .explain(GOVERNANCE_HELP)

  governance
    .subcommand('list', 'list what is decided and what waits for approvals, from whom, and until when')
    .network()
    .examples('psephos governance list --home ./node')
    .runs(async () => (await import('./governance.ts')).runGovernanceList)

  governance
    .subcommand(
      'show',
      'show the genesis file as amended: who holds which office, and the timing of the network',
    )
    .network()
    .examples('psephos governance show --home ./node')
    .runs(async () => (await import('./governance.ts')).runGovernanceShow)

  const propose = governance
    .subcommand(
      'propose',
      'propose a decision, and approve it, with the key of the validator in --home',
      'propose a decision',
    )
    .explain(PROPOSE_HELP)

  propose
    .subcommand('join', 'an institution, an administrator or a registrar joins, or gets new keys')
    .network()
    .argument('<card>', 'the card from `psephos init` or `psephos keys create`')
    .option('--in-place-of <name>', 'the name of the party that it replaces; for new keys, its own name')
    .number(...HEIGHT)
    .signs()
    .examples(
      'psephos governance propose join theatre.card.json --home ./city',
      'psephos governance propose join new-theatre.card.json --in-place-of "The theatre" --home ./city',
    )
    .runs(async () => (await import('./propose.ts')).runProposeJoin)

  const offices = ['validator', 'trustee', 'administrator', 'registrar']
  propose
    .subcommand('leave', 'an institution, an administrator or a registrar leaves')
    .network()
    .argument('<name>', 'the name, as `governance show` lists it')
    .choice('--office <office...>', 'the offices to give up (default: validator and trustee)', offices)
    .number(...HEIGHT)
    .signs()
    .examples('psephos governance propose leave "The theatre" --home ./city')
    .runs(async () => (await import('./propose.ts')).runProposeLeave)

  propose
    .subcommand('address', 'publish new addresses of your node; keeps its keys, and needs no approval')
    .network()
    .argument('[multiaddr...]', 'where others reach the node (default: from node.yaml)')
    .signs('do not ask after the preview')
    .explain(ADDRESS_HELP)
    .examples(
      'psephos governance propose address --home ./city',
      'psephos governance propose address /dns4/vote.athens.example/tcp/7100 --home ./city',
    )
    .runs(async () => (await import('./propose-address.ts')).runProposeAddress)

  propose
    .subcommand('parameter', 'change the value of a parameter of the genesis file')
    .network()
    .argument('<name>', 'the name in the genesis file, such as heartbeatMs')
    .argument('<value>', 'milliseconds; for noticeBlocks, a number of blocks', wholeNumber(0, HEIGHT_MAX))
    .number(...HEIGHT)
    .signs()
    .examples('psephos governance propose parameter roundTimeoutCapMs 20000 --home ./city')
    .runs(async () => (await import('./propose.ts')).runProposeParameter)

  propose
    .subcommand('upgrade', 'change to another version of the protocol')
    .network()
    .requiredNumber('--protocol <version>', 'the new version: one above the present', { min: 2, max: 65_535 })
    .number(...HEIGHT)
    .signs()
    .explain(UPGRADE_HELP)
    .runs(async () => (await import('./propose.ts')).runProposeUpgrade)

  defineDisposal(governance, propose)

  governance
    .subcommand(
      'approve',
      'approve what another validator has proposed, with the key of the validator in --home',
    )
    .network()
    .argument(
      '<id>',
      'the id from `governance list`; with fewer than 40 of its digits, you are asked to confirm',
    )
    .option(
      '--check <fingerprint>',
      'for `psephos keys rotate`: the fingerprint that the institution reads to you',
    )
    .signs()
    .examples('psephos governance approve ID --home ./node')
    .runs(async () => (await import('./governance.ts')).runGovernanceApprove)
}

function defineDisposal(governance: Command, propose: Command): void {
  propose
    .subcommand(
      'remove-file',
      'have every node delete a picture, a logo, a document or the statements of an election',
    )
    .network()
    .argument('<uuid>', 'the election')
    .argument(
      '[file]',
      'a candidate for their picture, or an entry of the list that the command prints without it',
    )
    .option('--reason <text>', 'the public reason')
    .number(...HEIGHT)
    .signs()
    .explain(REMOVE_HELP)
    .examples(
      'psephos governance propose remove-file UUID "Ada Lovelace" --reason "Court order 12/27" --home ./city',
    )
    .runs(async () => (await import('./disposal.ts')).runProposeRemoveFile)

  propose
    .subcommand('lift-hold', "lift another party's hold on the disposal of an election")
    .network()
    .argument('<uuid>', 'the election, poll or series')
    .option('--holder <name>', 'the name or key of the holder, if several holds stand')
    .requiredOption('--reason <text>', 'the public reason')
    .number(...HEIGHT)
    .signs()
    .examples('psephos governance propose lift-hold UUID --reason "The holder has left" --home ./city')
    .runs(async () => (await import('./disposal.ts')).runProposeLiftHold)

  addHolding(
    governance.subcommand('hold', 'stop and forbid the disposal of an election; needs no approval').network(),
  )
    .examples('psephos governance hold UUID --reason "Court case 12/27" --home ./city')
    .runs(async () => (await import('./disposal.ts')).runGovernanceHold)
}

const REMOVE_HELP = `
A removal cannot be undone, and holds in every election that has the same file. Ballots stay valid, and the voting
page says that something was removed. The command first shows all that goes, because several pictures can be stored
together. Strangers may have kept copies. For an urgent order, give an early height with --at.`

const HEIGHT = [
  '--at <height>',
  'the first height at which the change holds (default: one that leaves the others time to approve)',
  { max: HEIGHT_MAX },
] as const

const GOVERNANCE_HELP = `
How an institution joins a running network (docs/guides/validators.md has the details):

  1. It makes its home and its card, and gets the genesis file from an
     institution that it trusts. Then it starts its node, which has no vote yet.
       $ psephos init --home ./theatre --name "The theatre" --listen /ip4/0.0.0.0/tcp/7000 --address \
/dns4/vote.theatre.example/tcp/7000
       $ psephos genesis join --newcomer --home ./theatre genesis.json
       $ psephos start --home ./theatre
  2. It sends ./theatre/card.json to a validator, which proposes it. The others
     compare the keys by telephone, and approve.
       $ psephos governance propose join card.json --home ./city
       $ psephos governance list --home ./university
       $ psephos governance approve ID --home ./university
  3. Its node accepts by itself once it has caught up. It is a validator from
     the decided height on.

How an institution leaves: a validator proposes it, possibly the institution itself, and the others approve.
From the decided height on, its node has no vote. The node is still a trustee of the elections that were
drafted before, so stop it only when they are over.
       $ psephos governance propose leave "The theatre" --home ./city

How an institution gets new keys: it makes a new home beside the old one, as in step 1, with the same name
and another port. Both nodes run. The new one takes over at the decided height. Then treat the old one like
the node of an institution that has left. Never copy a key to another home.
       $ psephos governance propose join ./new-theatre/card.json --in-place-of "The theatre" --home ./theatre

Administrators and registrars join, leave and get new keys in the same way, with their cards (psephos keys
create) and without a node. A removed key signs nothing, so give its seats in
unfinished elections and meetings to successors: psephos change successor --help

How to upgrade the protocol: psephos governance propose upgrade --help`

const PROPOSE_HELP = `
Without --at, the others have 24 times the network's notice to approve: a day if the notice is an hour. The
answer says from which height on the change would hold, and up to which height it can be approved. Only one
validator's seat can change at a time. New addresses need no approval, and hold at once. If the same change is
proposed already, the command approves that motion, so all validators can run it, also at the same time.

A change of offices can be at most about eight days ahead. It overtakes the
decisions for later heights, and drops those that no longer fit. The command names them first.`

const ADDRESS_HELP = `
How a node moves to another domain or port:

  1. Change listen or pages.address in node.yaml. If you bring your own
     certificate, get one for the new domain.
  2. Run this command. It shows what changes, and asks. It also works if the
     node has moved already.
  3. Restart the node, and check it with psephos doctor.

Without multiaddrs, the command takes the domain in pages.address and the port in listen. Multiaddrs replace
all published addresses; that of the pages stays unless you give one, such as /dns4/HOST/tcp/443/https.`

const UPGRADE_HELP = `
How four institutions upgrade the protocol of their network without stopping it:

  1. Each installs the new release and restarts its node, one institution after
     the other. Nothing changes yet, because the new release also speaks the old
     protocol. psephos status shows the newest version that a node knows.
  2. One of them proposes the version. The command chooses a height that leaves
     the others about a day to approve, and says when that height will come. A
     lone validator waits only a minute longer than the network's notice.
       $ psephos governance propose upgrade --protocol 7 --home ./node
  3. The others look at the proposal and approve it. It is decided once three of
     the four have approved.
       $ psephos governance list --home ./node
       $ psephos governance approve ID --home ./node
  4. From that height on, all nodes use the new version, beginning with the same
     block.

A node without the new release warns in its log and in psephos status. It stops before that height with the
error upgrade-needed. Install the release and start the node again; its home needs no change. The network
goes on as long as three of the four nodes do. With fewer, it waits for the third; it never splits. To move
the height, propose the same version with --at, and have it approved.

Elections keep the rules under which they were drafted. CHANGELOG.md says what each version brings.`
