"""A light client that trusts only the genesis file. It follows ../specification/light-clients.md.

    python3 light_client.py GENESIS result URL UUID    asks the node at URL for an election's counts
    python3 light_client.py GENESIS receipt FILE       verifies the receipt of one ballot, offline

It needs Python 3.10 and the package `cryptography` (Debian: python3-cryptography). It proves what it prints,
as of the printed time, but does not demand canonical files or strict Ed25519. It asks one node, and has no
trusting period. It does not read rankings, grades, paper totals or the declaration.
"""
import base64, hashlib, http.client, json, struct, sys, urllib.request
from collections import namedtuple
from pathlib import Path
from types import SimpleNamespace

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

NEWEST_VERSION, TALLIED, VOID, ZEROS, MAX_ANSWER_BYTES = 7, 4, 5, bytes(32), 2**26

def require(condition, problem):
    if not condition:
        raise ValueError(problem)

def sha256(data): return hashlib.sha256(data).digest()
def number(data): return int.from_bytes(data, "little")
def cut(data, size): return [data[at:at + size] for at in range(0, len(data), size)]
def unbase64(text): return base64.b64decode(text + "=" * (-len(text) % 4), validate=True)

# SSZ. A type has a size (None if it varies), and two functions of the encoded bytes.
Type = namedtuple("Type", "size decode root")

def merkleize(chunks, limit):
    nodes, padding = [chunk.ljust(32, b"\0") for chunk in chunks] or [ZEROS], ZEROS
    for _ in range((limit - 1).bit_length()):
        nodes = [sha256(left + right) for left, right in cut(nodes + [padding] * (len(nodes) % 2), 2)]
        padding = sha256(padding + padding)
    return nodes[0]

def split(data, types):
    """Returns the bytes of each field. A field of variable size has an offset in the fixed part."""
    heads, at = [], 0
    for kind in types:
        heads.append(data[at:(at := at + (kind.size or 4))])
    offsets = [number(head) for head, kind in zip(heads, types) if not kind.size] + [len(data)]
    require(offsets[0] == at and offsets == sorted(offsets), "a value is malformed")
    tails = (data[start:end] for start, end in zip(offsets, offsets[1:]))
    return [head if kind.size else next(tails) for head, kind in zip(heads, types)]

def Fixed(size, decode):
    def checked(data):
        require(len(data) == size, "a value has the wrong size")
        return decode(data)
    return Type(size, checked, lambda data: merkleize(cut(data, 32), (size + 31) // 32))

U8, U16, U32, U64 = NUMBERS = [Fixed(size, number) for size in (1, 2, 4, 8)]
HASH, BYTES = Fixed(32, bytes), Type(None, bytes, None)  # BYTES: any value of variable size, left encoded

def List(item, limit):
    def parts(data):
        count = len(data) // item.size if item.size else number(data[:4]) // 4
        require(count <= limit, "a list is too long")
        return split(data, [item] * count)
    def root(data):
        tree = (merkleize(cut(data, 32), (limit * item.size + 31) // 32) if item in NUMBERS
                else merkleize(map(item.root, parts(data)), limit))
        return sha256(tree + len(parts(data)).to_bytes(32, "little"))
    return Type(None, lambda data: [item.decode(part) for part in parts(data)], root)

def Container(**fields):
    sizes = [kind.size for kind in fields.values()]
    def parts(data): return zip(fields, fields.values(), split(data, fields.values()))
    def root(data): return merkleize([kind.root(part) for _, kind, part in parts(data)], len(fields))
    def decode(data): return SimpleNamespace(**{name: kind.decode(part) for name, kind, part in parts(data)})
    return Type(sum(sizes) if all(sizes) else None, decode, root)

def Option(item): return List(item, 1)
def Text(limit): return List(U8, limit)._replace(decode=bytes.decode)

KEYS, SEATS, COUNTS = List(HASH, 256), List(U8, 32), Option(List(List(U64, 512), 64))
HEADER_FIELDS = dict(networkId=HASH, height=U64, time=U64, parent=HASH, transactionsRoot=HASH, stateRoot=HASH,
                     validatorsRoot=HASH, nextValidatorsRoot=HASH)
CERTIFICATE = Container(height=U64, round=U32, blockId=HASH,
                        signatures=List(Container(validator=U16, signature=Fixed(64, bytes)), 300))
LIGHT_BLOCK = Container(header=BYTES, certificate=BYTES, validators=KEYS, nextValidators=KEYS)
ANSWER = Container(head=Container(header=BYTES, certificate=BYTES), proof=BYTES)
OUTLINE = Option(Container(roots=List(HASH, 64), draftRoots=List(HASH, 13), values=List(BYTES, 77), index=U32,
                           branch=List(HASH, 24)))
SUMMARY_PROOF = Container(outline=OUTLINE, absence=BYTES)
ELECTION_PROOF = Container(record=Option(Container(record=BYTES, index=U32, branch=BYTES)), ceremony=BYTES,
                           absence=BYTES)
ON_BOARD = Container(ballotId=HASH, position=U32, branch=List(HASH, 31))
COUNTING = Container(credential=HASH, weight=U64, place=U32, rollBranch=List(HASH, 21), ballotId=HASH,
                     countingBranch=List(HASH, 21))
BALLOT_PROOF = Container(outline=OUTLINE, absence=BYTES, onBoard=Option(ON_BOARD), notOnBoard=BYTES,
                         counting=Option(COUNTING), notOnRoll=BYTES)
ROLL = Option(Container(registrar=HASH, hash=HASH, root=HASH, isWeighted=U8, voters=U32, totalWeight=U64,
                        signers=List(HASH, 32)))
RECONCILIATION = Option(Container(struckWeight=U64, hasNoDeadline=U8, isAccepted=U8,
                                  sealed=Option(Container(ballots=U32, weight=U64))))
# The first 19 fields of a record. All later ones have variable sizes.
RECORD_FIELDS = [BYTES, HASH, U8, HASH, *[BYTES] * 5, HASH, U32, HASH, HASH, U32, U64, *[BYTES] * 4]

class Chain:
    """The last verified header, and the validators of the height after it."""

    def __init__(self, genesis_bytes):
        self.genesis = json.loads(genesis_bytes)
        self.network = self.block_id = sha256(genesis_bytes)
        self.header = SimpleNamespace(height=0, time=self.genesis["time"])
        self.keys = [bytes.fromhex(each["publicKey"]) for each in self.genesis["validators"]]

    def verify(self, header_bytes, certificate_bytes, keys, may_skip=False):
        kind = Container(**HEADER_FIELDS, **({} if len(header_bytes) == 208 else {"version": U16}))
        header, block_id = kind.decode(header_bytes), kind.root(header_bytes)
        certificate, name = CERTIFICATE.decode(certificate_bytes), f"block {header.height}"
        is_next = header.height == self.header.height + 1
        require(header.networkId == self.network, f"{name} belongs to another network")
        require(2 <= getattr(header, "version", 2) <= NEWEST_VERSION, f"{name} has an unknown version")
        require(header.height > self.header.height and header.time > self.header.time, f"{name} is too old")
        require(not is_next or header.parent == self.block_id, f"{name} has another parent")
        require(KEYS.root(b"".join(keys)) == header.validatorsRoot and len(set(keys)) == len(keys),
                f"{name} has other validators")
        require((certificate.height, certificate.blockId) == (header.height, block_id),
                f"{name} has the certificate of another header")
        commit = struct.pack("<32s32sBQI32s5x", b"psephos/consensus/statement/1", self.network, 3,
                             header.height, certificate.round, block_id)
        signers, n = [each.validator for each in certificate.signatures], len(keys)
        require(signers == sorted(set(signers) & set(range(n))), f"{name} has a wrong list of signers")
        require(len(signers) > (n + (n - 1) // 3) // 2, f"{name} lacks a quorum of signatures")
        for each in certificate.signatures:
            try:
                Ed25519PublicKey.from_public_bytes(keys[each.validator]).verify(each.signature, commit)
            except InvalidSignature:
                raise ValueError(f"{name} has a wrong signature") from None
        trusted = sum(keys[index] in self.keys for index in signers)
        require(keys == self.keys or (may_skip and not is_next and 3 * trusted > len(self.keys)),
                f"{name} has validators that no trusted block announced")
        self.header, self.block_id = header, block_id

    def advance(self, light_block, may_skip=False):
        block = LIGHT_BLOCK.decode(light_block)
        self.verify(block.header, block.certificate, block.validators, may_skip)
        self.keys = block.nextValidators or block.validators
        require(KEYS.root(b"".join(self.keys)) == self.header.nextValidatorsRoot,
                f"block {self.header.height} announces other validators")

    def ask(self, url, protocol, request):
        """Sends a request as a form, and returns the chunks of the answer."""
        form = (b'--psephos\r\nContent-Disposition: form-data; name="q"; filename="qq"\r\n\r\n'
                + request.replace(b"-", b"-.") + b"\r\n--psephos--\r\n")
        post = urllib.request.Request(f"{url.rstrip('/')}/psephos/{self.network[:8].hex()}/{protocol}", form,
                                      {"Content-Type": "multipart/form-data; boundary=psephos"})
        with urllib.request.urlopen(post, timeout=60) as response:
            rest, chunks = response.read(MAX_ANSWER_BYTES), []
        while rest[4:5] == b"\0" and len(chunks) < 64:
            end = 4 + int.from_bytes(rest[:4], "big")
            chunks, rest = chunks + [rest[5:end]], rest[end:]
        require(rest[4:5] != b"\2", f"the node refuses: {rest[5:517].decode(errors='replace')!r}")
        require(chunks and rest == b"\0\0\0\1\1", "the node's answer is incomplete")
        return chunks

    def follow(self, url, head):
        """Verifies each change of validators below the head, and then the head."""
        while True:
            blocks = self.ask(url, "light/1", struct.pack("<Q", self.header.height) + head.header[32:40])
            for block in blocks[:-1]:
                self.advance(block)
            if len(blocks) < 64:
                return self.verify(head.header, head.certificate, self.keys)

def leads_to(root, node, index, branch, length):
    for k, sibling in enumerate(branch):
        node = sha256(sibling + node if index >> k & 1 else node + sibling)
    return len(branch) == length and node == root

def verify_outline(chain, proof, uuid):
    require(proof.outline, f"there is no proof of election {uuid}")
    outline = proof.outline[0]
    record, index = merkleize(outline.roots, len(outline.roots)), outline.index + 3 * 2**21
    require(outline.index < 2**20 and leads_to(chain.header.stateRoot, record, index, outline.branch, 24),
            "the election is not in the certified state")
    require(merkleize(outline.draftRoots, 16) == outline.roots[0]
            and outline.draftRoots[0] == Text(64).root(uuid.encode()), "the proof is about another election")
    return outline

def proved(kind, data, root, name):
    require(kind.root(data) == root, f"the {name} is not the certified one")
    return kind.decode(data)

def is_sealed(outline, value_index):
    return len(outline.roots) > 30 and any(each.sealed for each in proved(
        RECONCILIATION, outline.values[value_index], outline.roots[30], "reconciliation"))

def verify_result(chain, url, uuid):
    answer = ANSWER.decode(chain.ask(url, "summary/1", uuid.encode())[0])
    chain.follow(url, answer.head)
    outline = verify_outline(chain, SUMMARY_PROOF.decode(answer.proof), uuid)
    require(number(outline.roots[2]) == TALLIED, "the election has no result")
    # The outline proves the root of each field, so the other fields of the record can stay encoded.
    proof = ELECTION_PROOF.decode(ANSWER.decode(chain.ask(url, "election/2", uuid.encode())[0]).proof)
    record = proof.record[0].record
    fields = split(record, RECORD_FIELDS + [BYTES] * min(45, (number(record[:4]) - 217) // 4))
    counts = proved(COUNTS, fields[17], outline.roots[17], "result")[0]
    return {"election": uuid, "counts": counts, "isSealed": is_sealed(outline, 11)}

def verify_receipt(chain, path):
    file = SimpleNamespace(**json.loads(Path(path).read_text().replace(" ", "").replace("\n", "")))
    kind = "practice-receipt" if chain.genesis.get("practice") else "receipt"
    require((file.psephos, file.version, file.network) == (kind, 2, chain.network.hex()),
            "the file is no receipt of this network")
    for block in file.path:
        chain.advance(unbase64(block), may_skip=True)
    keys = [bytes.fromhex(key) for key in file.validators] or chain.keys
    chain.verify(unbase64(file.header), unbase64(file.certificate), keys, may_skip=True)
    proof, tracker = BALLOT_PROOF.decode(unbase64(file.proof)), unbase64(file.tracker)
    outline = verify_outline(chain, proof, file.election)
    phase, ballots_root, ballots, counting_root = (outline.roots[index] for index in (2, 9, 10, 12))
    cast, voter = proof.onBoard[0], proof.counting[0]
    require(cast.ballotId == tracker and cast.position < number(ballots)
            and leads_to(ballots_root, tracker, cast.position, cast.branch, 31),
            "the ballot is not on the board")
    roll = proved(ROLL, outline.values[1], outline.roots[5], "roll")[0]
    entry = sha256(voter.credential + voter.weight.to_bytes(32, "little"))
    require(voter.credential.hex() == file.credential and voter.place < roll.voters
            and leads_to(roll.root, entry, voter.place, voter.rollBranch, 21), "the voter is not on the roll")
    require(leads_to(counting_root, voter.ballotId, voter.place, voter.countingBranch, 21),
            "the ballot that counts is not the certified one")
    is_counted = voter.ballotId == tracker and number(phase) != VOID and not is_sealed(outline, 7)
    return {"election": file.election, "tracker": file.tracker, "wasCounted": is_counted}

if __name__ == "__main__":
    try:
        match sys.argv[1:]:
            case [genesis, "result", url, uuid]:
                facts = verify_result(chain := Chain(Path(genesis).read_bytes()), url, uuid)
            case [genesis, "receipt", path]:
                facts = verify_receipt(chain := Chain(Path(genesis).read_bytes()), path)
            case _:
                sys.exit(__doc__)
        print(json.dumps({**facts, "height": chain.header.height, "time": chain.header.time}))
    except (LookupError, AttributeError, TypeError, json.JSONDecodeError) as error:
        sys.exit(f"not verified: a file or an answer is malformed ({error})")
    except (ValueError, OSError, http.client.HTTPException) as error:
        sys.exit(f"not verified: {error}")
