"""What happens to servers. Each fault is over when its function returns what it has done."""

import concurrent.futures
import os
import random
import shutil
import signal
import time

LONGEST = 4  # seconds; some faults are over before the others give a server up, and some are not
FRESH = 4  # files
CALM, REPAIR = 8, 90  # seconds without an alarm that tell that copies are made again, and seconds that this may take


def _last():
    time.sleep(random.uniform(0.2, LONGEST))


def kill(server, _):
    server.kill()
    server.start()
    return f'{server.name} was killed'


def freeze(server, _):
    server.process.send_signal(signal.SIGSTOP)
    _last()
    server.process.send_signal(signal.SIGCONT)
    return f'{server.name} was frozen'


def split(server, servers):
    server.machine.switch.separates([server.name], [other.name for other in servers if other is not server])
    _last()
    server.machine.switch.repair()
    return f'{server.name} was cut off'


def fill(server, _):
    with server.machine.disk.full():
        _last()
    return f'the disk of {server.name} was full'


def power(server, _):
    _cut_power([server])
    return f'{server.name} lost power'


def blackout(_, servers):
    _cut_power(servers)
    return 'all lost power'


def _cut_power(servers):
    for server in servers:
        server.process.kill()
    for server in servers:
        server.process.wait()
        server.machine.disk.lose_power()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda server: server.start(), servers))


def wipe(server, servers):
    """Takes all events from a node of Starling, and waits as its manual tells operators to."""
    server.kill()
    shutil.rmtree(server.data / 'events')
    server.start()
    calm = time.monotonic()
    deadline = calm + REPAIR
    while time.monotonic() < calm + CALM:
        if time.monotonic() > deadline:
            raise TimeoutError('lost copies are not made again')
        if not all(one.is_whole() and one.has_copies() for one in servers):
            calm = time.monotonic()
        time.sleep(0.2)
    return f'{server.name} lost its events'


def truncate(server, _):
    def cut(file, offset):
        file.truncate(offset)
    return f'{_damage(server, cut)} was cut off'


def flip(server, _):
    def change(file, offset):
        octet = os.pread(file.fileno(), 1, offset)[0]
        os.pwrite(file.fileno(), bytes([octet ^ 1 << random.randrange(8)]), offset)
    return f'{_damage(server, change)} had a bit flipped'


def _damage(server, harm):
    """Kills a server, and harms a file: a large one rather than a small one, and as often a fresh one and near its end as any and anywhere."""
    server.kill()
    files = sorted(server.files(), key=os.path.getmtime)
    sizes = {path: size for path in random.choice([files, files[-FRESH:]]) if (size := path.stat().st_size)}
    path, = random.choices(list(sizes), [size ** 0.25 for size in sizes.values()])
    offset = random.randrange(random.choice([0, max(0, sizes[path] - 10_000)]), sizes[path])
    with open(path, 'r+b') as file:
        harm(file, offset)
        os.fsync(file.fileno())
    server.start()
    return f'on {server.name}, {path.parent.name}/{path.name} at {offset} of {sizes[path]}'


ALL = {fault.__name__: fault for fault in (kill, freeze, split, fill, power, blackout, truncate, flip, wipe)}
USUAL = [kind for kind in ALL if kind != 'wipe']  # beside damaged files, that would be two bad disks
OF_BAD_DISKS = (truncate, flip)
