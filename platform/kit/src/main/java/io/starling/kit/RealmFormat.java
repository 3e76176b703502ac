package io.starling.kit;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Redaction;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.Key;
import io.starling.settings.KeySource;
import io.starling.settings.Schema;
import io.starling.settings.SectionProvider;
import io.starling.settings.binding.TextKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of a realm's definition, including the lists of documents that features add. */
public final class RealmFormat {
  private static final Class<? extends Record> OWN = RealmDeclaration.Standalone.class;
  private static final Set<String> OWN_NAMES = Set.copyOf(Schema.of(OWN).names());

  /** Loads the features on first use. */
  private static final class Installed {
    static final List<DocumentKind<?>> KINDS =
        SectionProvider.load(FeatureProvider.class).stream()
            .<DocumentKind<?>>flatMap(it -> ((FeatureProvider<?>) it).kinds().stream())
            .toList();
  }

  /** The lists of documents that a realm in the node's configuration can have. */
  public enum DeclaredLists implements KeySource {
    INSTALLED;

    @Override
    public List<Key> keys() {
      return kinds().stream()
          .flatMap(kind -> Stream.ofNullable(kind.getClass().getAnnotation(Key.class)))
          .toList();
    }

    @Override
    public Object withoutSecrets(String key, Object value) {
      DocumentKind<?> kind =
          kinds().stream().filter(it -> it.section().equals(key)).findFirst().orElseThrow();
      return ((List<?>) value).stream().map(it -> Redaction.hide(kind, (Map<?, ?>) it)).toList();
    }
  }

  private RealmFormat() {}

  /** Returns the kinds of documents that the installed features have. */
  public static List<DocumentKind<?>> kinds() {
    return Installed.KINDS;
  }

  /** The {@link TextKeys} of realms at the top of a file, or in its list {@code realms}. */
  public static boolean isText(List<String> path, Number number) {
    List<String> keys = path.stream().dropWhile("realms"::equals).toList();
    if (keys.size() < 2 || OWN_NAMES.contains(keys.getFirst())) {
      return TextKeys.of(OWN).isText(keys, number);
    }
    List<String> inner = keys.subList(1, keys.size());
    return kinds().stream()
        .filter(kind -> kind.section().equals(keys.getFirst()))
        .anyMatch(kind -> TextKeys.of(kind.declaration()).isText(inner, number));
  }
}
