/** Slows real daemons down from outside: by a library that is loaded into them, and by proxies. It needs GCC. */
import { execFileSync } from 'node:child_process'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** Compiles C functions that replace those of the C library. Returns the words to put before a command. */
export function buildPreload(directory: string, functions: readonly string[]): readonly string[] {
  const library = join(directory, 'faults.so')
  const headers = ['arpa/inet', 'string', 'sys/prctl', 'sys/syscall', 'unistd'].map(
    (name) => `#include <${name}.h>`,
  )
  const input = [...headers, ...functions].join('\n')
  execFileSync('gcc', ['-shared', '-fPIC', '-x', 'c', '-o', library, '-'], { input })
  return ['env', `LD_PRELOAD=${library}`]
}

/** Delays each sync while `switchFile` exists. */
export function delaySyncs(switchFile: string, ms: number): readonly string[] {
  return ['fsync', 'fdatasync'].map(
    (name) => `int ${name}(int fd) {
      if (access(${JSON.stringify(switchFile)}, F_OK) == 0) usleep(${1000 * ms});
      return syscall(SYS_${name}, fd);
    }`,
  )
}

/** While `switchFile` exists, a worker thread gets the processor only a while after it has work. */
export function starveWorkers(switchFile: string, ms: number): string {
  return `int epoll_pwait(int fd, void *events, int max, int timeout, const void *mask) {
    int ready = syscall(SYS_epoll_pwait, fd, events, max, timeout, mask, 8);
    char name[16] = "";
    if (ready > 0) prctl(PR_GET_NAME, name);
    if (strcmp(name, "WorkerThread") == 0 && access(${JSON.stringify(switchFile)}, F_OK) == 0) usleep(${1000 * ms});
    return ready;
  }`
}

/** Dials from another loopback address, by which a proxy knows the daemon. */
export function dialFrom(address: string): string {
  return `int connect(int fd, const struct sockaddr *to, socklen_t length) {
    struct sockaddr_in from = { AF_INET, 0, { inet_addr(${JSON.stringify(address)}) } };
    if (to->sa_family == AF_INET) bind(fd, (struct sockaddr *) &from, sizeof from);
    return syscall(SYS_connect, fd, to, length);
  }`
}

/** Passes the connections of one port on to another, and delays their bytes in each direction. */
export function startProxy(
  port: number,
  target: number,
  delayMs: (dialler: string | undefined) => number,
): Server {
  const forward = (from: Socket, to: Socket, dialler: string | undefined): void => {
    // As in TCP, late bytes hold up those behind them.
    let passed: Promise<unknown> = Promise.resolve()
    const pass = (act: () => unknown): void => {
      passed = Promise.all([passed, sleep(delayMs(dialler))]).then(act)
    }
    from.on('data', (bytes) => pass(() => to.write(bytes)))
    from.on('close', () => pass(() => to.destroy()))
    from.on('error', () => {})
  }
  return createServer({ noDelay: true }, (socket) => {
    const onward = connect({ host: '127.0.0.1', port: target, noDelay: true })
    forward(socket, onward, socket.remoteAddress)
    forward(onward, socket, socket.remoteAddress)
  }).listen(port, '127.0.0.1')
}
