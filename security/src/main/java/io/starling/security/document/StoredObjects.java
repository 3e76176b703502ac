package io.starling.security.document;

import io.starling.router.port.Compatibility;
import io.starling.router.port.RealmSettings;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads single objects that {@link ObjectForms} wrote. References to users and groups are not
 * checked, because another node may have removed them.
 *
 * <p>All methods throw {@link DocumentException} for what this version does not understand.
 */
public final class StoredObjects {

  private static final RoleNames ANY =
      new RoleNames(
          Names.exact("user", name -> true), Names.exact("group", name -> name.indexOf('/') < 0));

  private StoredObjects() {}

  /**
   * Reads a realm's definition.
   *
   * @param routing the routing settings, which are stored separately
   */
  public static RealmDefinition definition(Map<String, Object> form, RealmSettings routing) {
    return read(
        form, section -> RealmReading.definition(RoutingKeys.bind(section), section, routing));
  }

  public static User user(Uri realm, Map<String, Object> form) {
    return read(
        form,
        section ->
            UserDocument.read(
                section,
                realm,
                Names.exact("group", group -> true),
                List.of(),
                (password, methods) -> {
                  throw new IllegalArgumentException("is not hashed");
                }));
  }

  public static Group group(Map<String, Object> form) {
    return read(form, RealmReading::group);
  }

  public static Grant grant(Map<String, Object> form) {
    return read(form, section -> GrantDocument.read(section, ANY, Compatibility.NONE).getFirst());
  }

  public static Source source(Map<String, Object> form) {
    return read(form, section -> RealmReading.sources(section, ANY).getFirst());
  }

  private static <T> T read(Map<String, Object> form, Function<Location, @Nullable T> reader) {
    Problems problems = Problems.ofStored();
    T read = null;
    try {
      read = reader.apply(problems.locate(form));
    } finally {
      problems.throwIfAny();
    }
    if (read == null) {
      problems.error("", "is not complete");
      problems.throwIfAny();
      throw new IllegalStateException("an error was reported");
    }
    return read;
  }
}
