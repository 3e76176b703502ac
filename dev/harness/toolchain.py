"""Where the tools of this machine are."""

import pathlib
import subprocess

_OPTIONS = pathlib.Path(__file__).with_name('short-lived.options').read_text(encoding='utf-8').splitlines()
SHORT_LIVED = [*(line for line in _OPTIONS if line.startswith('-')), '-XX:+UseSerialGC']
SMALL_NODE = ' '.join([*SHORT_LIVED, '-Xmx256m'])  # STARLING_JAVA_OPTS for trials that kill their nodes often


def jdk():
    """The java command of the JDK 25 that mvnw uses."""
    script = pathlib.Path(__file__).resolve().parents[2] / '.mvn/find-jdk.sh'
    home = subprocess.run(['sh', script], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    assert home, 'no JDK 25 was found: install one, or set JAVA_HOME'
    return pathlib.Path(home, 'bin/java')


def java(*arguments):
    """Returns the command line of a short-lived Java program."""
    return [jdk(), *SHORT_LIVED, *arguments]
