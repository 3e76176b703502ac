package io.starling.tasks;

import io.starling.kit.MemberVersions;
import io.starling.router.port.Capability;
import java.util.Set;
import java.util.function.Supplier;

/** The members that tasks wait for in a rolling upgrade. Those without tasks do not count. */
record OlderMembers(MemberVersions versions, Supplier<Set<String>> awaited) {

  boolean lack(Capability capability) {
    return versions.lacking(capability).stream()
        .anyMatch(name -> versions.has(name, Capability.TASKS) && awaited.get().contains(name));
  }
}
