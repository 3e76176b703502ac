"""StarlingContainer of the testkit, which tests of users start the image with, over podman's socket."""

import os
import subprocess
import time

import pytest
from e2e.containers.podman import DEADLINE, HERE, IMAGE, ROOT, TREE

from harness.snippets import find
from harness.toolchain import SHORT_LIVED, java, jdk

LIBRARIES = f'{TREE}/lib/*:{ROOT}/dev/e2e/target/testcontainers/*'
CONTAINER = ROOT / 'clients/java-testkit/src/main/java/io/starling/testkit/StarlingContainer.java'
# Testcontainers has fixed timeouts of a few seconds, and the example keeps the client's defaults. In CI, the suites have a low priority.
HIGH_PRIORITY = ('nice', '-n', '-10')

pytestmark = pytest.mark.usefixtures('image')


@pytest.fixture
def engine(tmp_path):
    """The environment in which Testcontainers finds podman."""
    environment = {**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf'), 'DOCKER_HOST': f'unix://{tmp_path}/podman',
                   'TESTCONTAINERS_RYUK_DISABLED': 'true', 'TESTCONTAINERS_CLIENT_PING_TIMEOUT': str(DEADLINE)}
    with subprocess.Popen([*HIGH_PRIORITY, 'podman', 'system', 'service', '--time=0', environment['DOCKER_HOST']], env=environment) as service:
        deadline = time.monotonic() + DEADLINE
        while not (tmp_path / 'podman').is_socket():
            assert service.poll() is None and time.monotonic() < deadline
            time.sleep(0.1)
        yield environment
        service.terminate()


def test_tests_of_users_start_the_image(engine, tmp_path):
    """With the example of the manual."""
    example = tmp_path / 'ShopContainerTest.java'
    example.write_text(find('docs/java-client.md', 'java', 'import static org.junit.jupiter.api.Assertions.assertEquals;\n').text, encoding='utf-8')
    configured = tmp_path / 'ConfiguredTest.java'
    configured.write_text((ROOT / 'dev/e2e/testcontainers/ConfiguredTest.java').read_text(encoding='utf-8'), encoding='utf-8')
    for test in (example, configured):
        test.write_text(test.read_text(encoding='utf-8').replace('"starling"', f'"{IMAGE}"'), encoding='utf-8')
    classes = tmp_path / 'classes'
    javac = [jdk().with_name('javac'), *(f'-J{option}' for option in SHORT_LIVED)]
    subprocess.run([*javac, '-cp', LIBRARIES, '-d', classes, CONTAINER, example, configured], check=True, timeout=DEADLINE)
    junit = java('-cp', f'{classes}:{LIBRARIES}', 'org.junit.platform.console.ConsoleLauncher', 'execute',
                 '--disable-banner', '--details=summary', f'--scan-class-path={classes}')
    ended = subprocess.run([*HIGH_PRIORITY, *junit], env=engine, capture_output=True, text=True, timeout=4 * DEADLINE, check=False)
    causes = [line.strip() for line in ended.stdout.splitlines() if line.strip().startswith(('JUnit Jupiter:', '=>', 'Caused by:'))]
    assert ended.returncode == 0 and '4 tests successful' in ended.stdout, '\n'.join([*causes, ended.stdout, ended.stderr])
