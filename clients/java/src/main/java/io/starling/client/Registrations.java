package io.starling.client;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks a client's registrations across sessions. Confined to the home loop. */
final class Registrations {

  private final Map<Long, Registration> byId = new HashMap<>();
  private final Set<Registration> wanted = new LinkedHashSet<>();

  /** Returns the registrations to restore in a new session. */
  List<Registration> wanted() {
    return List.copyOf(wanted);
  }

  @Nullable Registration get(long id) {
    return byId.get(id);
  }

  /** Returns a copy of the present session's registrations. */
  Map<Long, Registration> byId() {
    return Map.copyOf(byId);
  }

  /** Handles REGISTERED. */
  void answered(Registration registration, long id) {
    byId.put(id, registration);
    registration.bind(id);
    if (registration.isActive()) {
      wanted.add(registration);
    }
  }

  /** Handles a refused REGISTER. */
  void refused(Registration registration) {
    wanted.remove(registration);
    registration.end();
  }

  /** Stops restoring a registration. It keeps its id, because invocations may be in flight. */
  void unwanted(Registration registration) {
    wanted.remove(registration);
  }

  /** Handles UNREGISTERED or a revocation. Returns the removed registration, or null. */
  @Nullable Registration removed(long id) {
    Registration registration = byId.remove(id);
    if (registration != null) {
      wanted.remove(registration);
      registration.end();
    }
    return registration;
  }

  /** Called when the session ends. The registrations stay wanted. */
  void lost() {
    byId.values().forEach(registration -> registration.bind(0));
    byId.clear();
  }

  /** Called when the client is closed. */
  void closed() {
    wanted.forEach(Registration::end);
    wanted.clear();
  }
}
