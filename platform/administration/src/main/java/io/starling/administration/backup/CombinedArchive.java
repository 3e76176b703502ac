package io.starling.administration.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The archives of several features in one stream. Each chunk starts with its archive's name.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public final class CombinedArchive implements EventArchive {

  private final Map<String, EventArchive> byName;

  /** Combines archives in the order of their names. */
  public CombinedArchive(Map<String, EventArchive> byName) {
    this.byName = new TreeMap<>(byName);
  }

  /** Returns a sink for the combined stream that passes on the chunks of one archive. */
  public static Sink select(String name, Sink sink) {
    int start = prefixOf(name).length;
    return chunk -> {
      if (nameOf(chunk).equals(name)) {
        sink.write(Arrays.copyOfRange(chunk, start, chunk.length));
      }
    };
  }

  /** Returns a sink that adds the chunks of one archive to the combined stream. */
  static Sink named(String name, Sink sink) {
    byte[] prefix = prefixOf(name);
    return chunk ->
        sink.write(
            ByteBuffer.allocate(prefix.length + chunk.length).put(prefix).put(chunk).array());
  }

  /** Returns the name of the archive that a chunk of the combined stream belongs to. */
  static String nameOf(byte[] chunk) {
    for (int end = 0; end < chunk.length; end++) {
      if (chunk[end] == ':') {
        return new String(chunk, 0, end, UTF_8);
      }
    }
    return "";
  }

  private static byte[] prefixOf(String name) {
    return (name + ':').getBytes(UTF_8);
  }

  @Override
  public List<String> survey(Uri realm) {
    return byName.values().stream().flatMap(archive -> archive.survey(realm).stream()).toList();
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    List<Count> counts = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    for (Map.Entry<String, EventArchive> archive : byName.entrySet()) {
      Outcome outcome = archive.getValue().write(realms, named(archive.getKey(), sink));
      counts.addAll(outcome.counts());
      warnings.addAll(outcome.warnings());
      gaps.addAll(outcome.gaps());
    }
    return new Outcome(counts, warnings, gaps);
  }
}
