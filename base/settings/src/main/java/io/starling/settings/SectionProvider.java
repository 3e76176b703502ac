package io.starling.settings;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;

/**
 * A plug-in that adds a section to a file. Its class has a {@link Key} with the section's name and
 * description. An {@linkplain Key#inline inline} map whose key type extends this interface has one
 * section for each provider that {@link ServiceLoader} finds.
 *
 * @param <S> the record that the section is bound to
 */
public interface SectionProvider<S extends Record> {

  /** Returns the record that the section is bound to. */
  Class<S> settings();

  /** Returns the section's declaration. */
  default Key key() {
    return Objects.requireNonNull(
        getClass().getAnnotation(Key.class), () -> getClass() + " lacks @Key");
  }

  /** Returns the section's name. */
  default String name() {
    return key().name();
  }

  /** Finds the providers of a service, and sorts them by name. */
  static <P extends SectionProvider<?>> List<P> load(Class<P> service) {
    return ServiceLoader.load(service, service.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(provider -> provider.name()))
        .toList();
  }
}
