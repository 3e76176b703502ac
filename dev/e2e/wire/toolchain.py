"""Where the tools of this machine are."""

import os
import pathlib

SHORT_LIVED = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC']  # The optimizing JIT would use most of a short run's CPU time.
SMALL_NODE = ' '.join([*SHORT_LIVED, '-Xmx256m'])  # STARLING_JAVA_OPTS for trials that kill their nodes often


def jdk():
    """The java command of a JDK 25, found where bin/starling looks."""
    for home in (pathlib.Path(os.environ.get('JAVA_HOME', '.')), *pathlib.Path('/usr/lib/jvm').iterdir()):
        release = home / 'release'
        if (home / 'bin/javac').exists() and release.exists() and 'JAVA_VERSION="25' in release.read_text():
            return home / 'bin/java'
    raise AssertionError('no JDK 25 in JAVA_HOME or /usr/lib/jvm')


def java(*arguments):
    """Returns the command line of a short-lived Java program."""
    return [jdk(), *SHORT_LIVED, *arguments]
