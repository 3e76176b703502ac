"""The image and the packages, which are built once for all tests, and a machine with systemd."""

import os
import shlex
import subprocess
import uuid

import pytest

from e2e.containers.podman import DEADLINE, EXISTING_IMAGE, IMAGE, ROOT, TREE, build_image, podman

# The files of this machine are too many to be copied to /run and /tmp, as podman would.
# Root needs two capabilities that it has on a real machine. Without SYS_ADMIN, systemd silently skips the unit's sandbox.
# Without SYS_PTRACE, an upgrade cannot read the running node's environment.
SYSTEMD = ('--systemd=always', '--cap-add=SYS_ADMIN,SYS_PTRACE',
           *(f'--mount=type=tmpfs,destination={folder},notmpcopyup' for folder in ('/run', '/tmp')))
# Most tests do not let the package create its class caches. With the tree's, and without the optimizing JIT, a node starts with a third of the CPU time.
# The JVM accepts a cache only if the jars have their original modification times.
QUICK_START = '''[Service]
ExecStartPre=+sh -c 'cp --attributes-only --preserve=timestamps /built/*.jar /usr/lib/starling/lib'
Environment="STARLING_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:AOTCache=/built/node.aot"
'''


@pytest.fixture(scope='session')
def image(request):
    if not EXISTING_IMAGE:
        build_image()
        request.addfinalizer(lambda: podman('rmi', '--force', IMAGE, check=False))
    return IMAGE


@pytest.fixture(scope='session')
def packages(tmp_path_factory):
    made = tmp_path_factory.mktemp('packages')
    (made / 'notes.txt').write_text('not a package')
    subprocess.run([ROOT / 'distribution/packages/build', made], env={**os.environ, 'LEVEL': '0'}, check=True, timeout=4 * DEADLINE, stdout=subprocess.DEVNULL)
    return made


@pytest.fixture(scope='module')
def machine(packages):
    """Runs a script on a machine that Debian's systemd has started, with no more than it needs itself."""
    name = f'starling-e2e-{uuid.uuid4().hex[:8]}'
    podman('run', '--detach', '--name', name, f'--volume={packages}:/packages:ro', f'--volume={TREE}/lib:/built:ro',
           '--env=DEBIAN_FRONTEND=noninteractive', '--env=STARLING_CLASS_CACHE=no', *SYSTEMD,
           '--rootfs', '/:O', '/lib/systemd/systemd', '--unit=sysinit.target', '--show-status=false')

    def run(script, check=True):
        return podman('exec', name, 'sh', '-c', script, check=check)

    run('until systemctl is-active sysinit.target; do sleep 0.1; done; rm -f /usr/sbin/policy-rc.d')
    run('rm -f /var/lib/man-db/auto-update')  # Otherwise each run of dpkg indexes all manual pages of this machine.
    run('mount --make-shared /run')  # As on a real machine. Otherwise a service's credentials do not reach it.
    yield run
    podman('rm', '--force', '--time=0', name, check=False)


@pytest.fixture
def quick_start(machine):
    """For tests that start many nodes. The test of the package's whole life cycle runs the unit as it is shipped."""
    drop_in = '/run/systemd/system/starling.service.d/quick-start.conf'
    machine(f'mkdir -p $(dirname {drop_in}); printf %s {shlex.quote(QUICK_START)} >{drop_in}')
    yield
    machine(f'rm {drop_in}')
