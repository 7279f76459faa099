"""
Carries TCP packets between the TUN devices of lab.ts, late or never. Node.js cannot open such devices, and many
kernels lack netem. The arguments are NAME=ADDRESS for each device; the first is the office's.

Each line of standard input is a JSON object that changes rules, and is answered by a line:
  delayMs  the time of a packet on its way
  loss     the share of the packets that are dropped
  closed   the addresses that accept no connection, except from the office
  forget   the addresses whose present connections are dropped from now on, except those with the office
"""
import fcntl, heapq, itertools, json, os, random, select, socket, struct, sys, time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
IPV4_WITHOUT_OPTIONS, TCP, SYN, ACK = 0x45, 6, 0x02, 0x10


def open_device(name):
    device = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack('16sH', name.encode(), IFF_TUN | IFF_NO_PI))
    return device


devices = {address: open_device(name) for name, address in (word.split('=') for word in sys.argv[1:])}
office = next(iter(devices))
rules = {'delayMs': 0, 'loss': 0, 'closed': []}
# The connections that the firewalls know, each as the set of its two ends.
known = set()
in_flight, order, chance = [], itertools.count(), random.Random(1)


def route(packet):
    if packet[0] != IPV4_WITHOUT_OPTIONS or packet[9] != TCP:
        return
    source, target = socket.inet_ntoa(packet[12:16]), socket.inet_ntoa(packet[16:20])
    if office not in (source, target):
        connection = frozenset({(source, packet[20:22]), (target, packet[22:24])})
        if packet[33] & (SYN | ACK) == SYN and target not in rules['closed']:
            known.add(connection)
        if connection not in known:
            return
    if target in devices and chance.random() >= rules['loss']:
        due = time.monotonic() + rules['delayMs'] / 1000
        heapq.heappush(in_flight, (due, next(order), devices[target], packet))


print('ready', flush=True)
while True:
    wait = max(0, in_flight[0][0] - time.monotonic()) if in_flight else None
    for ready in select.select([sys.stdin, *devices.values()], [], [], wait)[0]:
        if ready is not sys.stdin:
            route(os.read(ready, 65536))
            continue
        line = sys.stdin.readline()
        if not line:
            sys.exit()
        rules.update(json.loads(line))
        forgotten = rules.pop('forget', [])
        known = {ends for ends in known if not any(address in forgotten for address, _ in ends)}
        print('changed', flush=True)

    while in_flight and in_flight[0][0] <= time.monotonic():
        _, _, device, packet = heapq.heappop(in_flight)
        os.write(device, packet)
