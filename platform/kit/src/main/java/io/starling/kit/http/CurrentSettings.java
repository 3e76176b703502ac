package io.starling.kit.http;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The current configuration sections, and the content of their TLS files. The node replaces both
 * after a reload or a rotation. Only keys that {@linkplain io.starling.settings.Applies#AT_RELOAD
 * apply at a reload} ever change, so a feature reads those for each connection or request.
 *
 * <p>Threads: safe for all.
 */
public final class CurrentSettings {

  private record State(
      long version, Map<Class<?>, Record> sections, Map<ClientTls, TlsMaterial> certificates) {}

  private volatile State state = new State(0, Map.of(), Map.of());

  /** Creates settings that keep their startup values until replaced. */
  public CurrentSettings() {}

  /** Follows a feature's section, {@code outbound} or {@code security.oauth2}. */
  @SuppressWarnings("unchecked") // Each section is stored under its own class.
  public <S extends Record> Supplier<S> follow(S started) {
    return () -> (S) state.sections.getOrDefault(started.getClass(), started);
  }

  /** Applies new values. */
  public synchronized void replace(
      Collection<Record> sections, Map<ClientTls, TlsMaterial> certificates) {
    Map<Class<?>, Record> byType = new HashMap<>();
    sections.forEach(section -> byType.put(section.getClass(), section));
    State before = state;
    boolean isSame = byType.equals(before.sections) && certificates.equals(before.certificates);
    state = new State(before.version + (isSame ? 0 : 1), byType, Map.copyOf(certificates));
  }

  long version() {
    return state.version;
  }

  TlsMaterial certificates(ClientTls files) throws IOException {
    TlsMaterial known = state.certificates.get(files);
    return known == null ? files.read() : known;
  }
}
