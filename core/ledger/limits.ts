/**
 * The ledger's limits. They are protocol constants: nodes with different limits would disagree about blocks,
 * so changing a limit needs a new protocol version. When the module loads, assertions check that the limits
 * are consistent with each other.
 *
 * Remaining risks (docs/security/risks.md):
 * - Each day, an administrator can use 100 MB more memory and add 256 MiB of arbitrary files (4 GiB in all).
 *   Sixteen administrators can use up a network's 1,048,576 elections.
 * - A registrar can replace its roll eight times, and publish any text in a request. Its unsigned rolls take
 *   up to 200 MB.
 * - A mandatory trustee can keep sending false data. Each voter can add 144 ballots a day.
 * - Huge rolls and archives pause a node for seconds. `count` and `print` refuse archives above 2 GiB, but
 *   `export`, `audit` and `verify` do not.
 */
import { assert } from '../base/assert.ts'
import { MAX_ARCHIVE_BALLOTS } from '../election/limits.ts'
import { MAX_SPARES } from '../election/rules/limits.ts'

// ---- genesis ----------------------------------------------------------------------------------------------

/** Maximum size of a genesis file. Even with 300 parties in each list, a file is far smaller. */
export const MAX_GENESIS_BYTES: number = 1 << 20
/**
 * Maximum number of validators. The design calls for up to 100. Each validator verifies the votes of all
 * other validators, so the total work grows quadratically.
 */
export const MAX_VALIDATORS = 256
/**
 * Maximum length of each of a network's three lists: administrators, registrars and trustees. Operators write
 * these lists by hand.
 */
export const MAX_PARTIES = 1024
/** Maximum length of a name in UTF-16 units, so that it fits on one line. */
export const MAX_NAME_LENGTH = 64
/** Maximum size of a name in UTF-8: three bytes for each UTF-16 unit. */
export const MAX_NAME_BYTES: number = 3 * MAX_NAME_LENGTH
/** Maximum number of listening addresses of one validator: enough for a few interfaces and transports. */
export const MAX_ADDRESSES = 16
/** Maximum length of an address. */
export const MAX_ADDRESS_LENGTH = 256
/** Maximum value of a time parameter: one hour. Longer waits would make a network unusable. */
export const MAX_PARAMETER_MS = 3_600_000

// ---- governance -------------------------------------------------------------------------------------------

/**
 * Maximum number of open motions of one validator: enough for a motion and a corrected version of it. The
 * limit applies to each validator separately, so that no validator can crowd out the motions of other
 * validators.
 */
export const MAX_MOTIONS_PER_VALIDATOR = 2
/** Maximum number of open motions of all validators. */
export const MAX_MOTIONS: number = MAX_MOTIONS_PER_VALIDATOR * MAX_VALIDATORS
/**
 * Maximum size of an encoded measure, the change that a motion proposes. This is enough for one key for each
 * office, plus a few addresses.
 */
export const MAX_MEASURE_BYTES = 1024
/**
 * Maximum number of seats that one measure changes. The limit lets one institution hand over its seats as
 * validator, administrator, registrar and trustee to another institution.
 */
export const MAX_OFFICE_CHANGES = 8
/**
 * Maximum size of the governance state: enough for `MAX_MOTIONS` open motions, each with a two-byte approval
 * from every validator.
 */
export const MAX_GOVERNANCE_BYTES: number = 1 << 20
/** Maximum number of amendments to a genesis file before protocol version 6. */
export const MAX_AMENDMENTS = 512
/** Maximum number of amendments from protocol version 6 on: three a week for fifty years. */
export const MAX_AMENDMENTS_EVER = 8192
/** Maximum size of all encoded amendments. */
export const MAX_AMENDMENTS_BYTES: number = MAX_AMENDMENTS_EVER * (MAX_MEASURE_BYTES + 17)
/**
 * Maximum size of a proof of the governance state and the amendments, including its Merkle branch and the
 * keys of all validators.
 */
export const MAX_GOVERNANCE_PROOF_BYTES: number =
  MAX_GOVERNANCE_BYTES + MAX_AMENDMENTS_BYTES + 32 * MAX_VALIDATORS + 256
/**
 * Minimum number of blocks between two publications of a validator's addresses. Each makes every node write
 * its checkpoint and prepare its pages.
 */
export const ADDRESS_INTERVAL_BLOCKS = 30
/** Default number of blocks between a decision and its effect: about an hour at one block a second. */
export const NOTICE_BLOCKS = 3600
/**
 * Minimum number of blocks between a decision and its effect. The rules for a height must be known in
 * advance, because both the previous block's header and the votes at that height depend on them.
 */
export const MIN_NOTICE_BLOCKS = 2
/** Maximum `noticeBlocks`: twelve days at one block a second. More would delay decisions too long. */
export const MAX_NOTICE_BLOCKS: number = 2 ** 20
/** Maximum protocol version, because headers store it in 16 bits. */
export const MAX_PROTOCOL_VERSION = 65_535
/**
 * Maximum number of blocks between a motion and its effect: a year at one block a second. This also limits
 * how long a motion stays open.
 */
export const MAX_AHEAD_BLOCKS: number = 2 ** 25
/** How many notices the validators get by default to approve a motion: a day if the notice is an hour. */
export const APPROVAL_NOTICES = 24
/**
 * How long after its notice a change of offices may take effect, unless `APPROVAL_NOTICES` last longer. An
 * admission can give the validators a week to approve.
 */
export const MAX_OFFICES_AHEAD_MS: number = 8 * 86_400_000

// ---- drafts -----------------------------------------------------------------------------------------------

/** Maximum length of a uuid. Belenios requires at least 14 base58 characters. */
export const MAX_UUID_LENGTH = 64
/** Maximum size of a name, question or answer in UTF-8. Voters see such a text as a heading or a line. */
export const MAX_TEXT_BYTES = 1024
/** Maximum size of an election's description in UTF-8: a page of text. */
export const MAX_DESCRIPTION_BYTES = 8192
/** Maximum number of questions of one election. */
export const MAX_QUESTIONS = 64
/** Maximum number of answers to one question. The design calls for up to 50. */
export const MAX_ANSWERS = 256
/**
 * Maximum number of ciphertexts in one ballot, over all questions, including those for blank votes. This
 * keeps a ballot below MAX_TRANSACTION_BYTES.
 */
export const MAX_CHOICES = 512
/** Maximum size of an encoded draft, which must fit into one transaction and into the election's record. */
export const MAX_DRAFT_BYTES = 131_072
/**
 * Maximum number of electorates in one poll, such as the communes of a district. Each electorate is an
 * election, so the largest poll uses a sixteenth of MAX_LIVE_ELECTIONS.
 */
export const MAX_ELECTORATES = 256
/** Maximum number of registrars of one election. A person at each registrar has to sign the roll. */
export const MAX_REGISTRARS = 32
/**
 * Depth of the Merkle tree of an election's trustees, including mandatory ones. The tree has room for every
 * validator.
 */
export const TRUSTEES_DEPTH = 8
/** Maximum number of trustees of one election, including mandatory ones. */
export const MAX_TRUSTEES: number = 2 ** TRUSTEES_DEPTH
/**
 * Maximum number of polynomial coefficients in one key ceremony (the threshold times the number of trustees).
 * This allows a threshold of 128 with 128 trustees, or a threshold of 64 with 256 trustees. More coefficients
 * would take minutes to verify.
 */
export const MAX_COEFFICIENTS = 16_384
/** Depth of the state's Merkle tree of elections, which holds all elections that a network ever has. */
export const ELECTIONS_DEPTH = 20
/** Maximum number of elections that a network ever has. */
export const MAX_ELECTIONS: number = 2 ** ELECTIONS_DEPTH
/**
 * Maximum number of live elections. An election is live until it is tallied or abandoned. Each block checks
 * whether any live election is due to open or close.
 */
export const MAX_LIVE_ELECTIONS = 4096
/**
 * One administrator's live elections may take at most this many times the capacity that remains free on the
 * network. Sizes are measured in places (quota-usage.ts). So on an otherwise empty network, one administrator
 * can use 3,072 of the 4,096 places, which leaves 1,024 free.
 */
export const LIVE_SHARE = 3
/**
 * Minimum quota for one administrator's live elections, in places (quota-usage.ts). The quota does not fall
 * below this value, no matter how many places other administrators use.
 */
export const MIN_LIVE_SHARE = 256
/**
 * Maximum total size of the elections that one administrator drafts in a day, in places (quota-usage.ts).
 * Elections of this total size permanently occupy less than 100 MB of every node's memory.
 */
export const MAX_QUOTA_PER_DAY = 4096
/**
 * Maximum total size of all elections that one administrator ever drafts, in places (quota-usage.ts). So it
 * takes at least 16 administrators to fill the network.
 */
export const MAX_QUOTA_EVER: number = MAX_ELECTIONS / 16
/** Latest allowed closing time: the end of the year 9999. Later dates would need a five-digit year. */
export const MAX_CLOSING_MS = 253_402_300_799_999
/**
 * In the first attempt of a key ceremony, each step may take a third of the time left until the election
 * opens. After four such steps, about a fifth of the original time remains for further attempts.
 */
export const FIRST_ATTEMPT_FRACTION = 3
/**
 * How long a step of a key ceremony may take: a day. Trustees run daemons that normally answer at once. With
 * a longer wait, operators would only find out later that a trustee is missing.
 */
export const MAX_CEREMONY_STEP_MS = 86_400_000
/** Maximum size, in UTF-8, of the reason why an election was abandoned. */
export const MAX_REASON_BYTES = 2048

// ---- rankings and grades ----------------------------------------------------------------------------------

/**
 * Maximum number of ciphertexts that a mixnet shuffles, summed over all ranking and grading questions, before
 * protocol version 4. In those versions, a validator verifies every shuffle while it executes a block.
 */
export const MAX_MIXED: number = 2 ** 14
/** Maximum UTF-8 size of a question's `extra`: JSON with the counting method and the grades' names. */
export const MAX_EXTRA_BYTES = 8192
/**
 * Maximum nesting of arrays and objects in a question's `extra`. Writing JSON takes time quadratic in its
 * depth, and overflows the stack at a depth that differs between machines.
 */
export const MAX_EXTRA_DEPTH = 32
/**
 * Maximum number of answers to a ranking or grading question. A voter's ranks or grades for all answers must
 * fit into one point of the elliptic curve.
 */
export const MAX_NUMBERS = 30
/** Maximum size of one part of a shuffle or a decryption: enough for a shuffle of 1,000 ciphertexts. */
export const MAX_MIXING_PART_BYTES = 245_760
/** Maximum size of a shuffle or decryption that blocks verify. A shuffle takes 224 bytes for each ciphertext. */
export const MAX_MIXNET_OUTPUT_BYTES: number = 256 * MAX_MIXED
/**
 * How long a trustee may take to shuffle, per ciphertext. This is enough to verify and shuffle one ciphertext
 * on a slow machine.
 */
export const MIXING_MS = 20
/** Maximum size of the decrypted votes of one election: MAX_NUMBERS bytes for each ciphertext. */
export const MAX_VOTES_BYTES: number = MAX_MIXED * MAX_NUMBERS

// ---- counts that validators review ------------------------------------------------------------------------

/** Maximum number of ciphertexts whose proofs a block verifies, from protocol version 4 on. */
export const MAX_BLOCK_MIXED = 2048
/** Maximum product of voters and ranking or grading questions: four such questions on the largest roll. */
export const MAX_REVIEWED: number = 2 ** 22
/** Maximum product of voters, such questions and trustees, because the record lists each trustee's pieces. */
export const MAX_REVIEWED_BY_ALL: number = 2 ** 28
/** Maximum number of pieces of one shuffle or decryption. */
export const MAX_WORK_PIECES = 4096
/** Maximum number of pieces of the decrypted votes. */
export const MAX_VOTES_PIECES = 512
/** How long a trustee may take for each ciphertext beyond `MAX_MIXED`. */
export const FURTHER_MIXING_MS = 4
/** Maximum number of a trustee's announcements without a pause between them. It allows for two restarts. */
export const FREE_ATTEMPTS = 3

// ---- rolls ------------------------------------------------------------------------------------------------

/** Depth of a roll's Merkle tree. The design asks for 1,000,000 voters. */
export const ROLL_DEPTH = 20
/** Maximum number of credentials on a roll. */
export const MAX_VOTERS: number = 2 ** ROLL_DEPTH
/**
 * Maximum total weight of a roll. To decrypt a result, validators must find a discrete logarithm of up to
 * this value. That takes about 2^16 steps, during the execution of a block.
 */
export const MAX_TOTAL_WEIGHT: bigint = 2n ** 32n
/**
 * Depth of the Merkle tree of one chunk of a roll. All chunks except the last are full. A chunk is a subtree
 * of the roll's tree, so it can be hashed when it arrives. Chunks are small because validators must check all
 * roll entries in a block within one round. The subgroup check of one entry takes 13 microseconds with the
 * fast arithmetic of `core/crypto/kernel`, and half a millisecond without it.
 */
export const CHUNK_DEPTH = 9
/** Number of entries in a full chunk. */
export const CHUNK_ENTRIES: number = 2 ** CHUNK_DEPTH
/** Depth of the upper part of a roll's Merkle tree, whose leaves are the roots of the chunks. */
export const ROLL_CHUNKS_DEPTH: number = ROLL_DEPTH - CHUNK_DEPTH
/** Maximum number of chunks of one roll. */
export const MAX_ROLL_CHUNKS: number = 2 ** ROLL_CHUNKS_DEPTH
/** Maximum number of times that a registrar replaces its roll. Each roll costs every node work and space. */
export const MAX_ROLL_REPLACEMENTS = 8
/**
 * Maximum number of chunks that one registrar has in rolls that are not yet accepted, over all elections.
 * This equals four rolls of the largest size, or about 200 MB of every node's memory.
 */
export const MAX_PENDING_CHUNKS: number = 4 * MAX_ROLL_CHUNKS

/**
 * Number of roll entries that count as one unit of `MAX_BLOCK_POINTS`, from protocol version 4 on. Checking
 * the entries of a full block takes about 50 ms with the fast arithmetic of `core/crypto/kernel`. Without it,
 * the checks take two seconds, which is still less than the default timeout of the first round.
 */
export const ROLL_ENTRIES_PER_POINT = 4

// ---- paper ------------------------------------------------------------------------------------------------

/**
 * Maximum number of voters that one transaction, or one block, strikes off. For each voter, a validator needs
 * some milliseconds to read the ballot from disk and subtract it from the tally.
 */
export const MAX_STRIKES = 128
/**
 * Maximum number of times that one registrar states the totals of an election's paper ballots. The limit is
 * needed because a report on the election reads every statement.
 */
export const MAX_PAPER_STATEMENTS = 64
/**
 * Maximum number of ballots that one block processes while it rebuilds the boards of closed elections
 * (sorting.ts). Each ballot takes 10 to 20 microseconds.
 */
export const MAX_BLOCK_SORTED = 16_384

/** Maximum number of ticket exchanges for one election, including reserves. Equals MAX_ELECTORATES. */
export const MAX_EXCHANGES = 256
/**
 * Maximum number of tickets in one transaction or batch. A batch's shuffle must fit into one transaction, and
 * one block must be able to strike off all of the batch's credentials.
 */
export const MAX_BATCH_TICKETS = 128
/**
 * Minimum number of tickets in a batch before the election closes, because a voter is anonymous only among
 * the voters of the same batch.
 */
export const MIN_BATCH_TICKETS = 20
/**
 * Maximum number of ticket batches that an election's trustees shuffle or decrypt at the same time. Each
 * exchange has at most one such batch. The limit is needed because the election's record holds these batches.
 */
export const MAX_OPEN_BATCHES = 16
/** Maximum size of a batch's shuffle; see core/election/mixnet/bytes.ts. */
export const MAX_TICKET_SHUFFLE_BYTES: number = 32 * (9 + 7 * MAX_BATCH_TICKETS)
/** Maximum size of a batch's partial decryption. */
export const MAX_TICKET_DECRYPTION_BYTES: number = 96 * MAX_BATCH_TICKETS

/** Size of a pile's count. Each answer of the pile's question adds one byte. */
export const PILE_COUNT_BYTES = 4
/**
 * Maximum size of the piles in one statement, over all questions. This allows 16,384 different rankings of 11
 * answers, or 7,228 of 30. An election's record keeps one statement of each registrar, and the agreed one.
 */
export const MAX_PAPER_PILE_BYTES = 245_760

// ---- changes of plans -------------------------------------------------------------------------------------

/** Maximum size, in UTF-8, of the reason for a change. That is 100 Japanese characters. */
export const MAX_CHANGE_REASON_BYTES = 300
/** How long a request may wait for signatures: over a long weekend. */
export const MAX_REQUEST_MS: number = 4 * 86_400_000
/** Maximum number of one registrar's waiting requests about voters. Every voter's device reads them. */
export const MAX_PENDING_REQUESTS = 64
/** Maximum number of its other waiting requests. A queue of voters must not block a cancellation. */
export const MAX_OTHER_REQUESTS = 16
/** Maximum number of times that registrars move one closing. */
export const MAX_MOVES = 32
/** Maximum number of candidates that withdraw from one election. */
export const MAX_WITHDRAWALS = 64
/** Maximum number of voters that registrars remove from an election of protocol version 6. */
export const MAX_REMOVALS: number = MAX_SPARES
/** Maximum number of changes: spares, removals, moves, a closing after each, withdrawals, and single acts. */
export const MAX_MADE_CHANGES: number = MAX_SPARES + MAX_REMOVALS + 3 * MAX_MOVES + MAX_WITHDRAWALS + 8
/** Maximum number of a registrar's signatures under changes, beside those for spares. Records list each. */
export const MAX_CHANGE_ACTS = 256
/** Maximum number of further signatures for each spare: to give it out, to remove a voter, and to retry. */
export const CHANGE_ACTS_PER_SPARE = 4
/** How long voting goes on after registrars close it by hand, so that ballots on their way still arrive. */
export const CLOSING_NOTICE_MS = 1000
/** How long a block must be overdue for a standstill. One failed proposer does not delay a block so long. */
export const MIN_STANDSTILL_MS = 15_000
/** How many heartbeats a slow heartbeat lasts (blocks/idle.ts). */
export const SLOW_HEARTBEATS = 6
/** Maximum length of a slow heartbeat. It and three failed proposers in a row make no standstill yet. */
export const MAX_SLOW_HEARTBEAT_MS = 6000
/** Maximum number of standstills that a record lists. */
export const MAX_STANDSTILLS = 256

// ---- requests and the end of an election ------------------------------------------------------------------

/** Maximum number of elections that one request names: the largest poll, each electorate with a copy. */
export const MAX_REQUEST_PARTS: number = 2 * MAX_ELECTORATES
/** Maximum number of requests that a record lists. Each of the network's registrars can have its share. */
export const MAX_LISTED_REQUESTS: number = 2 ** 20
/** Maximum number of a registrar's further signatures, for acts that lead to the end of an election. */
export const MAX_ENDING_ACTS = 64
/** Maximum number of times that a registrar retracts strikes in one election. Records list each. */
export const MAX_STRIKE_RETRACTIONS = 4096
/** Maximum number of acts that take strikes back. A record lists each, in about 50 bytes. */
export const MAX_UNSTRIKES = 1024
/** Waiting strikes lapse at multiples of this time, so that a record counts them in few groups. */
export const STRIKE_LAPSE_STEP_MS = 3_600_000
/** Maximum number of successions in one election. */
export const MAX_SUCCESSIONS = 64
/** How long a count waits if the draft states no time: long enough for registrars to notice an outage. */
export const DEFAULT_RELEASE_MS = 86_400_000
/** How long a copy can put off the deadline of the other members of its poll or series. */
export const MAX_COPY_WAIT_MS: number = 60 * 86_400_000
/** How long a count may take if the draft states no time. A failure loses all ballots, so it is long. */
export const DEFAULT_COUNT_MS: number = 30 * 86_400_000
/** How long a count must have run before the registrars can give it up. The trustees go first. */
export const GIVE_UP_MS = 86_400_000
/** How long paper totals can change after the count began, if the registrars declare no result. */
export const MAX_TOTALS_MS: number = 180 * 86_400_000
/** Maximum number of faults or parts that the cause of an election's end lists. */
export const MAX_CAUSE_PARTS = 8
/** Maximum size of a cause as JSON. */
export const MAX_CAUSE_BYTES = 8192

// ---- disposal ---------------------------------------------------------------------------------------------

/** How long a disposal is public before it takes effect, so that a court can have it held. */
export const DISPOSAL_NOTICE_MS: number = 30 * 86_400_000
/** Maximum time between two blocks that counts towards that notice. A longer gap changes all scheduled records. */
export const MAX_NOTICE_GAP_MS = 86_400_000
/** Maximum number of elections that a block disposes of before it begins no further group. */
export const MAX_BLOCK_DISPOSALS = 128
/** Maximum number of holds of one key on one election. So a key whose holds are lifted cannot hold for ever. */
export const MAX_HOLDS_PER_HOLDER = 8
/** Maximum number of holds that a record lists. It has room for all present and former officers, and all validators. */
export const MAX_HOLDS = 4096
/** Maximum number of pieces that one measure removes, so that their hashes fit beside its reason. */
export const MAX_REMOVED_PIECES = 16

// ---- boards -----------------------------------------------------------------------------------------------

/** Depth of a board's Merkle tree. The tree has room for 500 ballots a second for 24 days. */
export const BOARD_DEPTH = 30
/** Maximum number of ballots on a board. */
export const MAX_BALLOTS: number = 2 ** BOARD_DEPTH
/**
 * Maximum number of ballots cast with one credential in one minute, by the blocks' timestamps, in elections
 * before protocol version 5. A voter who corrects a mistake needs two or three. Later elections have the next
 * two limits instead.
 */
export const MAX_BALLOTS_PER_MINUTE = 6
/**
 * Maximum number of ballots that one credential casts before it is slowed down. No honest voter needs more.
 */
export const FREE_BALLOTS = 20
/** How long a period lasts in which a slowed credential may cast one ballot. That makes 144 ballots a day. */
export const SLOW_PERIOD_MS = 600_000

// ---- transactions and blocks ------------------------------------------------------------------------------

/** Maximum size of an encoded transaction. A ballot with MAX_CHOICES ciphertexts takes about 155 kB. */
export const MAX_TRANSACTION_BYTES = 262_144
/**
 * Maximum size of a ballot in compact form. Each ciphertext takes 64 bytes, plus 2 * 64 bytes for its own
 * proof and 64 bytes for its part of the question's overall proof.
 */
export const MAX_BALLOT_BYTES = 196_608
/** Maximum size of a trustee's key with its proof, in compact form. */
export const MAX_TRUSTEE_KEY_BYTES = 512
/** Encoded size of a key ceremony's certificate (core/election/dkg). */
export const CERTIFICATE_BYTES = 128
/** Encoded size of a member's key. */
export const MEMBER_KEY_BYTES = 160
/** Encoded size of a complaint. */
export const COMPLAINT_BYTES = 96
/** Size of a polynomial without its coefficients: two signatures. Each coefficient adds one point. */
export const POLYNOMIAL_OVERHEAD_BYTES = 128
/** Maximum size of a polynomial. */
export const MAX_POLYNOMIAL_BYTES: number = POLYNOMIAL_OVERHEAD_BYTES + 32 * MAX_TRUSTEES
/**
 * Maximum size of an encrypted share: two points, and a signed message of at most 419 bytes that contains a
 * scalar; see core/election/limits.ts.
 */
export const MAX_SHARE_BYTES = 512
/** Maximum size of a whole ceremony, with all members' publications and the mandatory trustees' keys. */
export const MAX_CEREMONY_BYTES: number = 1 << 20
/**
 * Maximum size of a partial decryption: for each choice a 32-byte factor and a 64-byte proof, plus the
 * framing of the questions.
 */
export const MAX_DECRYPTION_BYTES = 65_536
/**
 * Size of a consensus statement as a validator signs it: domain tag, network id, slot (kind, height, round),
 * and content; see consensus/README.md.
 */
export const STATEMENT_BYTES = 114
/** Size of a statement's domain tag. */
export const STATEMENT_TAG_BYTES = 32
/** Size of a statement's slot. */
export const STATEMENT_SLOT_BYTES = 13
/** Size of a statement's content. */
export const STATEMENT_CONTENT_BYTES = 37
/**
 * Size of evidence of equivocation: the validator's key, the slot, and the content and signature of two
 * statements. The resulting conviction has the key, the slot, a height and the evidence's transaction id.
 */
export const EVIDENCE_BODY_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 2 * (STATEMENT_CONTENT_BYTES + 64)
/** Size of a conviction. */
export const CONVICTION_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 8 + 32
/** Maximum size of a tally: two 32-byte points for each choice, plus the framing of the questions. */
export const MAX_TALLY_BYTES = 65_536
/**
 * Maximum size of an encoded block. A block must fit into one gossip message, and every validator must be
 * able to execute it within one round.
 */
export const MAX_BLOCK_BYTES: number = 1 << 20
/**
 * Maximum number of transactions in one block. A block of ballots reaches MAX_BLOCK_BYTES before this limit,
 * even if they are the smallest possible (about 500 bytes).
 */
export const MAX_BLOCK_TRANSACTIONS = 4096
/**
 * Maximum computing work in one block. One unit is the cost of a subgroup check on one curve point, and other
 * work is converted to that unit. Even without the fast arithmetic of `core/crypto/kernel`, a full block
 * takes only half a second, which is less than the first round's timeout.
 */
export const MAX_BLOCK_POINTS = 1024
/** Maximum size of an election's record: draft, companion, tally, all decryptions and paper totals. */
export const MAX_RECORD_BYTES: number = 1 << 25
/**
 * Maximum size of the proof of an election's record: the record, its ceremony, a Merkle branch and SSZ
 * offsets. A proof that the election does not exist is smaller.
 */
export const MAX_ELECTION_PROOF_BYTES: number = MAX_RECORD_BYTES + MAX_CEREMONY_BYTES + 8192
/**
 * Maximum size of a proof that has only the outline of an election's record (proofs/outline.ts): the record's
 * small fields, five Merkle branches, and a path of at most 960 hashes.
 */
export const MAX_SMALL_PROOF_BYTES = 65_536
/** Maximum number of credentials in one proof. A node needs a few milliseconds for that many. */
export const MAX_PROVED_VOTERS = 64
/** Maximum bytes of that proof: the election's outline, and at most 1.5 KiB for each credential. */
export const MAX_VOTERS_PROOF_BYTES: number = MAX_SMALL_PROOF_BYTES + 1536 * MAX_PROVED_VOTERS

/** Depth of the subtree that a snapshot's piece has of a list: 1,024 values, which are a page in memory. */
export const PIECE_DEPTH = 10
/** Depth of the subtree in a snapshot's piece of a board: 8,192 ballots, whose voters fill a page of their list. */
export const BOARD_PIECE_DEPTH = 13
/** Maximum size of a piece of a snapshot: the largest record with its ceremony. Few pieces reach 1 MiB. */
export const MAX_SNAPSHOT_PIECE_BYTES: number = MAX_ELECTION_PROOF_BYTES

/** Bytes that a block reserves for its header. */
export const BLOCK_OVERHEAD_BYTES = 256
/** Size of a transaction's offset in a block. */
export const TRANSACTION_OVERHEAD_BYTES = 4

assert(
  MAX_TRANSACTION_BYTES + BLOCK_OVERHEAD_BYTES + TRANSACTION_OVERHEAD_BYTES <= MAX_BLOCK_BYTES,
  'every transaction fits a block',
)
assert(
  (1 + MAX_REGISTRARS + MAX_SUCCESSIONS + MAX_VALIDATORS) * MAX_HOLDS_PER_HOLDER <= MAX_HOLDS,
  'no holder uses up the room of the others',
)
assert(
  32 * MAX_REMOVED_PIECES + MAX_CHANGE_REASON_BYTES + MAX_UUID_LENGTH + 64 <= MAX_MEASURE_BYTES,
  'every removal fits a measure',
)
assert(3 * MAX_VOTERS <= MAX_ARCHIVE_BALLOTS, 'every voter of the largest roll can vote three times')
assert(MAX_ARCHIVE_BALLOTS <= MAX_BALLOTS, 'the largest archive fits a board')
assert(CHUNK_ENTRIES <= MAX_BLOCK_POINTS, 'every roll chunk fits a block')
assert(MAX_BLOCK_POINTS % MAX_STRIKES === 0, 'a full list of strikes fills a block')
assert(MAX_COEFFICIENTS / MAX_TRUSTEES + 2 * MAX_TRUSTEES <= MAX_BLOCK_POINTS, 'every dealing fits a block')
assert(
  MAX_TRUSTEES * (MAX_SHARE_BYTES + 4) + MAX_POLYNOMIAL_BYTES + 256 < MAX_TRANSACTION_BYTES,
  'every dealing fits a transaction',
)
assert(
  32 * MAX_COEFFICIENTS +
    MAX_TRUSTEES * (128 + CERTIFICATE_BYTES + MEMBER_KEY_BYTES + MAX_TRUSTEE_KEY_BYTES + 256) <=
    MAX_CEREMONY_BYTES,
  'every ceremony fits its limit',
)
assert(CHUNK_ENTRIES * MAX_ROLL_CHUNKS === MAX_VOTERS, 'the largest roll can be published')
assert(CHUNK_ENTRIES * 40 + 256 < MAX_TRANSACTION_BYTES, 'every roll chunk fits a transaction')
assert(MAX_CHOICES * (64 + 2 * 64 + 64) + 4096 <= MAX_BALLOT_BYTES, 'every ballot fits its limit')
assert(MAX_DRAFT_BYTES + 256 < MAX_TRANSACTION_BYTES, 'every draft fits a transaction')
assert(MAX_BALLOT_BYTES + 256 < MAX_TRANSACTION_BYTES, 'every ballot fits a transaction')
assert(MAX_CHOICES * 96 + 4096 <= MAX_DECRYPTION_BYTES, 'every partial decryption fits its limit')
assert(
  MAX_MOTIONS * (MAX_MEASURE_BYTES + 2 * MAX_VALIDATORS + 128) <= MAX_GOVERNANCE_BYTES,
  'all open motions fit their limit',
)
assert(MAX_NOTICE_BLOCKS < MAX_AHEAD_BLOCKS, 'something can be decided whatever the notice')
assert(
  STATEMENT_TAG_BYTES + 32 + STATEMENT_SLOT_BYTES + STATEMENT_CONTENT_BYTES === STATEMENT_BYTES,
  'the parts of a statement make a statement',
)
assert(MAX_MIXING_PART_BYTES + 512 < MAX_TRANSACTION_BYTES, 'every part of a shuffle fits a transaction')
assert(MAX_DECRYPTION_BYTES < MAX_TRANSACTION_BYTES, 'every partial decryption fits a transaction')
assert(MAX_BATCH_TICKETS <= MAX_STRIKES, 'the credentials of every batch can be struck off in one block')
assert(
  MAX_OPEN_BATCHES *
    (MAX_BATCH_TICKETS * (128 + 32 * MAX_REGISTRARS) + MAX_TRUSTEES * (32 * MAX_BATCH_TICKETS + 64)) +
    (MAX_REGISTRARS + 4) * MAX_TRANSACTION_BYTES <=
    MAX_RECORD_BYTES,
  'every record with open batches fits its limit',
)
assert(
  MAX_TRUSTEES * (MAX_DECRYPTION_BYTES + 8) +
    MAX_VOTES_BYTES +
    (MAX_REGISTRARS + 4) * MAX_TRANSACTION_BYTES <=
    MAX_RECORD_BYTES,
  'every record fits its limit',
)
assert(225 * MAX_REVIEWED <= MAX_WORK_PIECES * MAX_MIXING_PART_BYTES, 'every shuffle fits its pieces')
assert(MAX_NUMBERS * MAX_REVIEWED <= MAX_VOTES_PIECES * MAX_MIXING_PART_BYTES, 'all votes fit their pieces')
assert(MAX_MIXING_PART_BYTES % 128 === 0, 'a piece of a decryption has whole records')
assert(32 * MAX_WORK_PIECES <= MAX_MIXING_PART_BYTES, 'one part announces all pieces')
assert(
  (34 * (224 + 128) * MAX_REVIEWED_BY_ALL) / MAX_MIXING_PART_BYTES < MAX_RECORD_BYTES / 2,
  'the ids of all pieces fit a record',
)
assert(
  MAX_PAPER_PILE_BYTES + 8 * MAX_CHOICES + 32 * MAX_QUESTIONS + 512 < MAX_TRANSACTION_BYTES,
  'every statement of paper totals fits a transaction',
)
