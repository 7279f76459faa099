/**
 * Every limit of the ledger, with its reason. The limits are protocol constants: nodes with different limits
 * would disagree about blocks, so a change needs a new protocol version. The assertions below check how the
 * limits relate when the module loads.
 */
import { assert } from '../base/index.ts'

// ---- genesis ----------------------------------------------------------------------------------------------

/** Maximum size of a genesis file. Even with 300 parties in each list, a file is far smaller. */
export const MAX_GENESIS_BYTES: number = 1 << 20
/**
 * Maximum validators; the design asks for 100. Each verifies every other's vote, so the work grows
 * quadratically.
 */
export const MAX_VALIDATORS = 256
/** Maximum administrators, registrars or trustees of a network. Operators list them by hand. */
export const MAX_PARTIES = 1024
/** Maximum length of a name in UTF-16 units, so that it fits on one line. */
export const MAX_NAME_LENGTH = 64
/** Maximum size of a name in UTF-8: three bytes for each UTF-16 unit. */
export const MAX_NAME_BYTES: number = 3 * MAX_NAME_LENGTH
/** Maximum listening addresses of one validator: a few interfaces and transports. */
export const MAX_ADDRESSES = 16
export const MAX_ADDRESS_LENGTH = 256
/**
 * Maximum value of a time parameter: one hour. A network with longer pauses or rounds has in effect stopped.
 */
export const MAX_PARAMETER_MS = 3_600_000

// ---- governance -------------------------------------------------------------------------------------------

/**
 * Maximum open motions of one validator: a motion and its correction. The limit applies to each validator, so
 * that none can use up the room of the others.
 */
export const MAX_MOTIONS_PER_VALIDATOR = 2
export const MAX_MOTIONS: number = MAX_MOTIONS_PER_VALIDATOR * MAX_VALIDATORS
/**
 * Maximum size of an encoded measure: enough for an institution's keys for every office and a few addresses.
 */
export const MAX_MEASURE_BYTES = 1024
/**
 * Maximum seats that one measure changes. An institution may hold one seat in each office, and another
 * institution may take over all of them.
 */
export const MAX_OFFICE_CHANGES = 8
/** Maximum size of the governance state: all possible open motions, each with all approvals of two bytes. */
export const MAX_GOVERNANCE_BYTES: number = 1 << 20
/** Maximum amendments of a genesis file: one a fortnight for twenty years. */
export const MAX_AMENDMENTS = 512
export const MAX_AMENDMENTS_BYTES: number = MAX_AMENDMENTS * (MAX_MEASURE_BYTES + 17)
/** Maximum size of a proof of governance and amendments, with a branch and the keys of all validators. */
export const MAX_GOVERNANCE_PROOF_BYTES: number =
  MAX_GOVERNANCE_BYTES + MAX_AMENDMENTS_BYTES + 32 * MAX_VALIDATORS + 256
/**
 * Default number of blocks between a decision and its effect, if the genesis file does not set one: an hour
 * on a quiet network.
 */
export const NOTICE_BLOCKS = 3600
/** Minimum notice. The votes at a height, and the header before it, already depend on that height's rules. */
export const MIN_NOTICE_BLOCKS = 2
/** Maximum notice: twelve days on a quiet network. With a longer one, decisions would come too late. */
export const MAX_NOTICE_BLOCKS: number = 2 ** 20
/** Maximum protocol version, because headers store it in 16 bits. */
export const MAX_PROTOCOL_VERSION = 65_535
/**
 * Maximum blocks until a measure takes effect, which also limits how long a motion stays open: a year on a
 * quiet network.
 */
export const MAX_AHEAD_BLOCKS: number = 2 ** 25

// ---- drafts -----------------------------------------------------------------------------------------------

/** Maximum length of a uuid. Belenios requires at least 14 base58 characters. */
export const MAX_UUID_LENGTH = 64
/** Maximum size of a name, question or answer in UTF-8. Voters see each as a heading or a line. */
export const MAX_TEXT_BYTES = 1024
/** Maximum size of an election's description in UTF-8: a page of text. */
export const MAX_DESCRIPTION_BYTES = 8192
export const MAX_QUESTIONS = 64
/** Maximum answers to one question. The design asks for 50. */
export const MAX_ANSWERS = 256
/**
 * Maximum ciphertexts of one ballot, over all questions (a blank choice counts). Keeps a ballot below
 * MAX_TRANSACTION_BYTES.
 */
export const MAX_CHOICES = 512
/** Maximum size of an encoded draft. It travels in one transaction and is part of the election's record. */
export const MAX_DRAFT_BYTES = 131_072
/**
 * Maximum electorates of one poll, such as the communes of a district. A full poll uses a sixteenth of all
 * live elections.
 */
export const MAX_ELECTORATES = 256
/** Maximum registrars of one election. Each is an office that signs by hand. */
export const MAX_REGISTRARS = 32
/** Depth of the list of an election's trustees, including mandatory ones. It has room for every validator. */
export const TRUSTEES_DEPTH = 8
export const MAX_TRUSTEES: number = 2 ** TRUSTEES_DEPTH
/**
 * Maximum coefficients in one ceremony (threshold times trustees): 128 of 128, or 64 of 256. More would take
 * minutes to verify.
 */
export const MAX_COEFFICIENTS = 16_384
/**
 * Depth of the state's Merkle tree of elections. It limits the elections of a network over its whole life.
 */
export const ELECTIONS_DEPTH = 20
export const MAX_ELECTIONS: number = 2 ** ELECTIONS_DEPTH
/**
 * Maximum elections that are neither tallied nor abandoned. Each block checks all of them for openings and
 * closings.
 */
export const MAX_LIVE_ELECTIONS = 4096
/**
 * Maximum places of one administrator's live elections, as a multiple of the free places (draft-places.ts).
 * So a single administrator can use 3,072.
 */
export const LIVE_SHARE = 3
/** Minimum places that each administrator may use, however many the others use. */
export const MIN_LIVE_SHARE = 256
/**
 * Maximum places that one administrator drafts in a day. They take less than 100 MB of every node's memory,
 * permanently.
 */
export const MAX_PLACES_PER_DAY = 4096
/** Maximum places that one administrator ever drafts. It takes 16 administrators to fill the network. */
export const MAX_PLACES_EVER: number = MAX_ELECTIONS / 16
/** Maximum closing time: the end of the year 9999. Later times have no ordinary written form. */
export const MAX_CLOSING_MS = 253_402_300_799_999
/**
 * In the first attempt, each step may take a third of the time until the opening. After four steps, about a
 * fifth remains for further attempts.
 */
export const FIRST_ATTEMPT_FRACTION = 3
/**
 * How long a step may take: a day. Trustees are daemons, so an operator should soon learn that one is
 * missing.
 */
export const MAX_CEREMONY_STEP_MS = 86_400_000
/** Maximum size, in UTF-8, of the reason why an election was abandoned. */
export const MAX_REASON_BYTES = 2048

// ---- rankings and grades ----------------------------------------------------------------------------------

/**
 * Maximum ciphertexts that a mixnet shuffles, over all questions for rankings and grades: 16,384 voters with
 * one such question. A validator verifies a shuffle while it executes a block, in 0.12 ms for each.
 */
export const MAX_MIXED: number = 2 ** 14
/**
 * Maximum size of a question's `extra` in UTF-8: JSON with the counting method and the names of the grades.
 */
export const MAX_EXTRA_BYTES = 8192
/**
 * Maximum nesting of arrays and objects in an `extra`. Writing JSON takes time quadratic in its depth, and
 * fails at a depth that depends on the stack.
 */
export const MAX_EXTRA_DEPTH = 32
/** Maximum answers to a question for rankings or grades. One point of the group holds that many numbers. */
export const MAX_NUMBERS = 30
/** Maximum size of one part of a shuffle or a decryption: enough for a shuffle of 1,000 ciphertexts. */
export const MAX_MIXING_PART_BYTES = 245_760
/** Time in a trustee's turn for each ciphertext: enough to verify and shuffle it on a slow machine. */
export const MIXING_MS = 20
/** Maximum size of the decrypted votes of one election: MAX_NUMBERS bytes for each ciphertext. */
export const MAX_VOTES_BYTES: number = MAX_MIXED * MAX_NUMBERS

// ---- rolls ------------------------------------------------------------------------------------------------

/** Depth of a roll's Merkle tree. The design asks for 1,000,000 voters. */
export const ROLL_DEPTH = 20
export const MAX_VOTERS: number = 2 ** ROLL_DEPTH
/**
 * Maximum total weight of a roll. The result is a discrete logarithm up to this value, which validators
 * compute in about 2^16 steps while they execute a block.
 */
export const MAX_TOTAL_WEIGHT: bigint = 2n ** 32n
/**
 * Depth of a chunk's Merkle tree; each chunk of a roll except the last is full. Each entry is a point whose
 * subgroup is checked (13 us with the kernel, half a millisecond without), for all chunks of a block within
 * one round. A chunk is a subtree of the roll's tree, so it can be hashed when it arrives.
 */
export const CHUNK_DEPTH = 9
export const CHUNK_ENTRIES: number = 2 ** CHUNK_DEPTH
/** Depth of the tree above the chunks of the largest roll. */
export const ROLL_CHUNKS_DEPTH: number = ROLL_DEPTH - CHUNK_DEPTH
export const MAX_ROLL_CHUNKS: number = 2 ** ROLL_CHUNKS_DEPTH
/** Maximum times that a registrar replaces its roll. Each roll costs every node work and space. */
export const MAX_ROLL_REPLACEMENTS = 8
/**
 * Maximum chunks of one registrar's rolls that are not accepted yet, over all elections: four of the largest
 * rolls, or about 200 MB of every node's memory.
 */
export const MAX_PENDING_CHUNKS: number = 4 * MAX_ROLL_CHUNKS

// ---- paper ------------------------------------------------------------------------------------------------

/**
 * Maximum voters that one transaction, or one block, strikes off. For each, a validator reads a ballot from
 * disk and subtracts it, which takes some milliseconds.
 */
export const MAX_STRIKES = 128
/** Maximum statements of paper totals by one registrar, because every report reads all of them. */
export const MAX_PAPER_STATEMENTS = 64
/**
 * Maximum ballots that a block sorts after closings, over all elections. Each ballot is one event of the
 * board and takes 10 to 20 us.
 */
export const MAX_BLOCK_SORTED = 16_384

/** Maximum exchanges of one election, with their reserves: as many as a poll has electorates. */
export const MAX_EXCHANGES = 256
/**
 * Maximum tickets in one transaction or batch. Their shuffle fits one transaction, and their credentials can
 * be struck off in one block.
 */
export const MAX_BATCH_TICKETS = 128
/** Minimum tickets in a batch before the closing, because a voter is anonymous only within the batch. */
export const MIN_BATCH_TICKETS = 20
/**
 * Maximum batches that trustees open at the same time, one for each exchange. They are part of the election's
 * record.
 */
export const MAX_OPEN_BATCHES = 16
/** Maximum sizes of a batch's shuffle and partial decryption; see core/election/mixnet/bytes.ts. */
export const MAX_TICKET_SHUFFLE_BYTES: number = 32 * (9 + 7 * MAX_BATCH_TICKETS)
export const MAX_TICKET_DECRYPTION_BYTES: number = 96 * MAX_BATCH_TICKETS

// ---- boards -----------------------------------------------------------------------------------------------

/**
 * Depth of a board's Merkle tree. It has room for 500 ballots a second for 24 days, including replaced ones.
 */
export const BOARD_DEPTH = 30
export const MAX_BALLOTS: number = 2 ** BOARD_DEPTH
/**
 * Maximum ballots of one credential in one minute of block time. A person who corrects a mistake needs two or
 * three.
 */
export const MAX_BALLOTS_PER_MINUTE = 6

// ---- transactions and blocks ------------------------------------------------------------------------------

/** Maximum size of an encoded transaction. The largest is a ballot of MAX_CHOICES (about 155 kB). */
export const MAX_TRANSACTION_BYTES = 262_144
/**
 * Maximum size of a ballot in compact form. Each choice has 64 bytes of ciphertext, two 64-byte branches of
 * its own proof, and one branch of the overall proof.
 */
export const MAX_BALLOT_BYTES = 196_608
/** Maximum size of a trustee's key with its proof, in compact form. */
export const MAX_TRUSTEE_KEY_BYTES = 512
/**
 * Sizes of a ceremony's certificate, member key and complaint in compact form; see core/election/ceremony.
 */
export const CERTIFICATE_BYTES = 128
export const MEMBER_KEY_BYTES = 160
export const COMPLAINT_BYTES = 96
/** A polynomial has two signatures, then one point for each coefficient. */
export const POLYNOMIAL_OVERHEAD_BYTES = 128
export const MAX_POLYNOMIAL_BYTES: number = POLYNOMIAL_OVERHEAD_BYTES + 32 * MAX_TRUSTEES
/**
 * Maximum size of an encrypted share: two points, and a signed message of at most 419 bytes that contains a
 * scalar; see core/election/limits.ts.
 */
export const MAX_SHARE_BYTES = 512
/**
 * Maximum size of a whole ceremony: the publications of all members, all coefficients, and the mandatory
 * keys.
 */
export const MAX_CEREMONY_BYTES: number = 1 << 20
/**
 * Maximum size of a partial decryption: for each choice a 32-byte factor and a 64-byte proof, plus the
 * framing of the questions.
 */
export const MAX_DECRYPTION_BYTES = 65_536
/**
 * Size of the statement that a validator signs in agreement: domain tag, network id, slot (kind, height,
 * round), and content; see consensus/README.md.
 */
export const STATEMENT_BYTES = 114
export const STATEMENT_TAG_BYTES = 32
export const STATEMENT_SLOT_BYTES = 13
export const STATEMENT_CONTENT_BYTES = 37
/**
 * Evidence has a key, a slot, and two contents with their signatures. A conviction has a key, a slot, a
 * height and a transaction's id.
 */
export const EVIDENCE_BODY_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 2 * (STATEMENT_CONTENT_BYTES + 64)
export const CONVICTION_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 8 + 32
/** Maximum size of a tally: two 32-byte points for each choice, plus the framing of the questions. */
export const MAX_TALLY_BYTES = 65_536
/**
 * Maximum size of an encoded block. It must fit one gossip message, and every validator must execute it
 * within one round.
 */
export const MAX_BLOCK_BYTES: number = 1 << 20
/**
 * Maximum transactions in one block. Even the smallest ballots (about 500 bytes) reach MAX_BLOCK_BYTES first.
 */
export const MAX_BLOCK_TRANSACTIONS = 4096
/**
 * Maximum work in one block, counted in subgroup checks of points (roll entries, dealings); other work is
 * converted to that unit. Without the kernel it takes half a second, less than the first timeout of a round.
 */
export const MAX_BLOCK_POINTS = 1024
/** Maximum size of an election's record: the draft, the decryptions of all trustees, the tally. */
export const MAX_RECORD_BYTES: number = 1 << 25
/**
 * Maximum size of a record's proof: the record, its ceremony, a branch and offsets. A proof of absence is
 * smaller.
 */
export const MAX_ELECTION_PROOF_BYTES: number = MAX_RECORD_BYTES + MAX_CEREMONY_BYTES + 8192
/**
 * Maximum size of a proof with an outline of a record: its small fields, five branches, and a path of at most
 * 960 hashes.
 */
export const MAX_SMALL_PROOF_BYTES = 65_536

/** Bytes of a block besides its transactions: the header, and one offset for each transaction. */
export const BLOCK_OVERHEAD_BYTES = 256
export const TRANSACTION_OVERHEAD_BYTES = 4

assert(
  MAX_TRANSACTION_BYTES + BLOCK_OVERHEAD_BYTES + TRANSACTION_OVERHEAD_BYTES <= MAX_BLOCK_BYTES,
  'every transaction fits a block',
)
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
assert(MAX_BALLOT_BYTES < MAX_TRANSACTION_BYTES, 'every ballot fits a transaction')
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
    2 * MAX_TRANSACTION_BYTES <=
    MAX_RECORD_BYTES,
  'every record with open batches fits its limit',
)
assert(
  MAX_TRUSTEES * (MAX_DECRYPTION_BYTES + 8) + MAX_VOTES_BYTES + 2 * MAX_TRANSACTION_BYTES <= MAX_RECORD_BYTES,
  'every record fits its limit',
)
