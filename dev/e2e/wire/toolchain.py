"""Where the tools of this machine are."""

import os
import pathlib


def jdk():
    """The java command of a JDK 25, found where bin/starling looks."""
    for home in (pathlib.Path(os.environ.get('JAVA_HOME', '.')), *pathlib.Path('/usr/lib/jvm').iterdir()):
        release = home / 'release'
        if (home / 'bin/javac').exists() and release.exists() and 'JAVA_VERSION="25' in release.read_text():
            return home / 'bin/java'
    raise AssertionError('no JDK 25 in JAVA_HOME or /usr/lib/jvm')
