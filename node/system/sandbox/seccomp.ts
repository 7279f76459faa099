/**
 * Denies the system calls by which a process under Landlock could still harm its user's files and processes
 * (seccomp(2)). A denied call fails with `EPERM`.
 */
import { loadFfi } from '../ffi.ts'
import { type CallNumbers, numberOfCall, type SystemCall } from './system-calls.ts'

/** An instruction of classic BPF. A jump skips `ifTrue` or `ifFalse` instructions. */
type Instruction = readonly [code: number, ifTrue: number, ifFalse: number, value: number]
/** Instructions that deny a call, or else go on. */
type Check = readonly Instruction[]

const LOAD = 0x20
const JUMP_IF_EQUAL = 0x15
const JUMP_IF_AT_LEAST = 0x35
const JUMP_IF_ANY_BIT = 0x45
const ALLOW: Instruction = [0x06, 0, 0, 0x7fff_0000]
const DENY: Instruction = [0x06, 0, 0, 0x5_0000 + 1]
/** `ENOSYS`, at which the C library and libuv use an older call. */
const UNKNOWN: Instruction = [0x06, 0, 0, 0x5_0000 + 38]
const ARCHITECTURE: CallNumbers = [0xc000_003e, 0xc000_00b7]
/** All calls since Linux 5.1 count as unknown: io_uring, pidfd, clone3, fchmodat2, and those still to come. */
const FIRST_UNKNOWN_CALL = 424

const PR_SET_SECCOMP = 22
const SECCOMP_MODE_FILTER = 2
const [AF_INET, AF_INET6] = [2, 10]
const IPPROTO_TCP = 6
const [F_SETOWN, F_SETOWN_EX] = [8, 15]
const [FIONREAD, FIONBIO, FIOCLEX] = [0x541b, 0x5421, 0x5451]
/** All bits of a socket's type but that of `SOCK_STREAM`. */
const NOT_STREAM = 0xe
/** `O_WRONLY`, `O_RDWR` and `O_TRUNC`. Before ABI 3, Landlock lets a reader truncate a file. */
const WRITING = 0o1003
const CLONE_THREAD = 0x1_0000
const MSG_FASTOPEN = 0x2000_0000
const PRIO_PROCESS = 0

const CONNECT: CallNumbers = [42, 203]
// biome-ignore format: a table
const DENIED: Readonly<Record<string, CallNumbers>> = {
  // Change or watch a file without opening it.
  truncate: [76, 45], creat: [85], chmod: [90], fchmod: [91, 52], fchmodat: [268, 53],
  chown: [92], fchown: [93, 55], lchown: [94], fchownat: [260, 54],
  utime: [132], utimes: [235], futimesat: [261], utimensat: [280, 88],
  setxattr: [188, 5], lsetxattr: [189, 6], fsetxattr: [190, 7],
  removexattr: [197, 14], lremovexattr: [198, 15], fremovexattr: [199, 16],
  inotify_add_watch: [254, 27], fanotify_mark: [301, 263],
  // Reach other processes. A pair of datagram sockets can send to any Unix socket.
  socketpair: [53, 199], tkill: [200, 130], rt_sigqueueinfo: [129, 138], rt_tgsigqueueinfo: [297, 240],
  ptrace: [101, 117], process_vm_readv: [310, 270], process_vm_writev: [311, 271], ioprio_set: [251, 30],
  shmget: [29, 194], shmat: [30, 196], shmctl: [31, 195], mq_open: [240, 180], mq_unlink: [241, 181],
  msgget: [68, 186], msgsnd: [69, 189], msgrcv: [70, 188], msgctl: [71, 187],
  semget: [64, 190], semop: [65, 193], semtimedop: [220, 192], semctl: [66, 191],
  // The user's keyrings.
  keyctl: [250, 219], add_key: [248, 217], request_key: [249, 218],
  // New processes and namespaces, and views into the kernel.
  fork: [57], vfork: [58], unshare: [272, 97], setns: [308, 268],
  bpf: [321, 280], perf_event_open: [298, 241], userfaultfd: [323, 282], syslog: [103, 116],
}

/** Reads the lower half of an argument. The kernel ignores the upper half of all arguments that are checked. */
const loadArgument = (index: number): Instruction => [LOAD, 0, 0, 16 + 8 * index]

const onlyValues = (index: number, ...values: number[]): Check => [
  loadArgument(index),
  ...values.map((value, at): Instruction => [JUMP_IF_EQUAL, values.length - at, 0, value]),
  DENY,
]
const notValue = (index: number, value: number): Check => [
  loadArgument(index),
  [JUMP_IF_EQUAL, 0, 1, value],
  DENY,
]
const withoutBits = (index: number, bits: number): Check => [
  loadArgument(index),
  [JUMP_IF_ANY_BIT, 0, 1, bits],
  DENY,
]
const withBit = (index: number, bit: number): Check => [
  loadArgument(index),
  [JUMP_IF_ANY_BIT, 1, 0, bit],
  DENY,
]

type Rules = Readonly<Record<string, readonly [CallNumbers, ...Check[]]>>

function listRules(): Rules {
  const onlySelf = onlyValues(0, 0, process.pid)
  return {
    open: [[2], withoutBits(1, WRITING)],
    openat: [[257, 56], withoutBits(2, WRITING)],
    // Only TCP. Unix sockets lead to the user's systemd, which starts any program, and to `NOTIFY_SOCKET`.
    socket: [
      [41, 198],
      onlyValues(0, AF_INET, AF_INET6),
      withoutBits(1, NOT_STREAM),
      onlyValues(2, 0, IPPROTO_TCP),
    ],
    // TCP Fast Open connects without `connect`.
    sendto: [[44, 206], withoutBits(3, MSG_FASTOPEN)],
    sendmsg: [[46, 211], withoutBits(2, MSG_FASTOPEN)],
    sendmmsg: [[307, 269], withoutBits(3, MSG_FASTOPEN)],
    clone: [[56, 220], withBit(0, CLONE_THREAD)],
    kill: [[62, 129], onlyValues(0, process.pid)],
    tgkill: [[234, 131], onlyValues(0, process.pid)],
    // The owner of a file gets signals for it. `ioctl` can also set one.
    fcntl: [[72, 25], notValue(1, F_SETOWN), notValue(1, F_SETOWN_EX)],
    ioctl: [[16, 29], onlyValues(1, FIONREAD, FIONBIO, FIOCLEX)],
    prlimit64: [[302, 261], onlySelf],
    setpriority: [[141, 140], onlyValues(0, PRIO_PROCESS), onlyValues(1, 0, process.pid)],
    sched_setaffinity: [[203, 122], onlySelf],
    sched_setscheduler: [[144, 119], onlySelf],
    sched_setparam: [[142, 118], onlySelf],
    sched_setattr: [[314, 274], onlySelf],
  }
}

/** Applies to the calling thread. Needs `no_new_privs`. */
export function restrictSystemCalls(call: SystemCall, mayConnect: boolean): void {
  const program: Instruction[] = [
    // A call by another architecture's convention has other numbers.
    [LOAD, 0, 0, 4],
    [JUMP_IF_EQUAL, 1, 0, numberOfCall(ARCHITECTURE) ?? 0],
    UNKNOWN,
    [LOAD, 0, 0, 0],
    [JUMP_IF_AT_LEAST, 0, 1, FIRST_UNKNOWN_CALL],
    UNKNOWN,
  ]
  const addRule = (numbers: CallNumbers, body: Check): void => {
    const number = numberOfCall(numbers)
    if (number !== undefined) program.push([JUMP_IF_EQUAL, 0, body.length, number], ...body)
  }
  if (!mayConnect) addRule(CONNECT, [DENY])
  for (const numbers of Object.values(DENIED)) addRule(numbers, [DENY])
  for (const [numbers, ...checks] of Object.values(listRules())) addRule(numbers, [...checks.flat(), ALLOW])
  program.push(ALLOW)

  // systemd's `@system-service` has `prctl`, but not `seccomp`.
  call('prctl', PR_SET_SECCOMP, SECCOMP_MODE_FILTER, encodeProgram(program))
}

/** Returns a `sock_fprog`, followed by the instructions that it points to. */
function encodeProgram(program: readonly Instruction[]): Uint8Array {
  const bytes = Buffer.from(new ArrayBuffer(16 + 8 * program.length))
  bytes.writeUInt16LE(program.length, 0)
  bytes.writeBigUInt64LE(loadFfi().getRawPointer(bytes.buffer) + 16n, 8)

  for (const [index, [code, ifTrue, ifFalse, value]] of program.entries()) {
    const at = 16 + 8 * index
    bytes.writeUInt16LE(code, at)
    bytes.writeUInt8(ifTrue, at + 2)
    bytes.writeUInt8(ifFalse, at + 3)
    bytes.writeUInt32LE(value, at + 4)
  }
  return bytes
}
