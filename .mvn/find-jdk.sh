#!/bin/sh
# Prints the home of a JDK 25, or nothing. mvnw runs Maven in it, so that one warm compiler builds all modules.
# With --required, it fails if there is none, and explains how to install one.
required=${1:-}
user=${HOME:-}

# try HOME...: ends the script at the first JDK 25.
try() {
  for home; do
    if [ -x "$home/bin/javac" ] && grep -qs '^JAVA_VERSION="25[."]' "$home/release"; then
      echo "$home"
      exit 0
    fi
  done
}

# try_lines TEXT: tries each line as a home.
try_lines() {
  while IFS= read -r line; do try "$line"; done <<LINES
$1
LINES
}

on_path=$(readlink -f "$(command -v javac)" 2>/dev/null)
try "${JAVA_HOME:-}" "${on_path%/bin/javac}" /usr/lib/jvm/* "$user"/.sdkman/candidates/java/* "$user"/.jdks/* \
  /Library/Java/JavaVirtualMachines/*/Contents/Home "$user"/Library/Java/JavaVirtualMachines/*/Contents/Home \
  /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
# Maven's toolchains know these places too.
try /usr/java/* /usr/jdk/* /opt/java/* "$user"/.m2/jdks/* "$user"/.gradle/jdks/* "$user"/.jbang/cache/jdks/* \
  "$user"/.asdf/installs/java/* "$user"/.jabba/jdk/*
try_lines "$(env | sed -n 's/^JAVA[A-Z0-9_]*_HOME=//p')"
try_lines "$(sed -n 's|.*<jdkHome>\(.*\)</jdkHome>.*|\1|p' "$user/.m2/toolchains.xml" 2>/dev/null)"
# A version manager such as mise or jenv puts a script on the PATH, so only Java itself knows its home.
try "$(java -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p')"

[ "$required" = --required ] || exit 0
cat >&2 <<'MESSAGE'
Starling needs JDK 25 to build, and none was found. A JRE or another version of Java is not enough.

mvnw has looked in JAVA_HOME, JAVA*_HOME, PATH, /usr/lib/jvm, /usr/java, /opt/java, ~/.m2/toolchains.xml,
and the folders of macOS, Homebrew, SDKMAN!, IntelliJ IDEA, Gradle, JBang, asdf and Jabba.

Install it, and run this command again:

  Debian 13, Ubuntu   sudo apt install openjdk-25-jdk-headless
  Fedora              sudo dnf install java-25-openjdk-devel java-25-openjdk-jmods
  macOS               brew install --cask temurin@25
  Debian 12, others   Temurin 25, from https://adoptium.net/installation

If you have a JDK 25 in another folder, set JAVA_HOME to that folder.
MESSAGE
exit 1
