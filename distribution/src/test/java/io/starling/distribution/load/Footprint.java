package io.starling.distribution.load;

import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What simulated nodes hold.
 *
 * @param objects the live objects of the whole JVM by class, which includes the simulated threads
 */
record Footprint(Map<String, Long> objects, long heapBytes, List<Path> files, long openFiles) {

  /** The collector's padding, and the simulator's timers, which stay queued when canceled. */
  private static final Pattern NOT_OF_NODES = Pattern.compile("Filler|Simulation\\$Timer");

  /**
   * Takes a footprint to compare a later one with. The later heap contains this footprint, whose
   * size depends on the classes that other tests have loaded. So this heap contains one too.
   */
  static Footprint baseline(List<Host> hosts, Path folder) throws Exception {
    Footprint ballast = of(hosts, folder);
    Footprint baseline = of(hosts, folder);
    Reference.reachabilityFence(ballast);
    return baseline;
  }

  static Footprint of(List<Host> hosts, Path folder) throws Exception {
    long openFiles = hosts.stream().mapToLong(host -> host.process().openFiles()).sum();
    ClassHistogram heap = ClassHistogram.ofThisJvm().without(NOT_OF_NODES);
    try (Stream<Path> files = Files.walk(folder)) {
      return new Footprint(
          heap.objects(),
          heap.totalBytes(),
          files.map(folder::relativize).sorted().toList(),
          openFiles);
    }
  }

  long threads() {
    return objects.get("java.lang.VirtualThread");
  }

  /** Returns the classes that have gained at least so many objects, with their gain. */
  Map<String, Long> grownSince(Footprint earlier, long gainMin) {
    Map<String, Long> grown = new TreeMap<>(objects);
    grown.replaceAll((type, count) -> count - earlier.objects.getOrDefault(type, 0L));
    grown.values().removeIf(gain -> gain < gainMin);
    return grown;
  }

  @Override
  public String toString() {
    return heapBytes
        + " bytes, "
        + threads()
        + " threads, "
        + files.size()
        + " files, "
        + openFiles
        + " of them open";
  }
}
