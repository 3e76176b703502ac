package io.starling.kit;

import io.starling.documents.InvalidDocumentException;
import io.starling.documents.Problem;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.router.port.RealmSettings;
import io.starling.security.document.DocumentProblem;
import io.starling.security.document.RealmDocuments;
import io.starling.settings.ConfigProblem;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The problems that one realm's definition has without a node. Keys are relative to the realm. */
public record RealmCheck(List<ConfigProblem> errors, List<ConfigProblem> warnings) {

  /** A file can add to a realm, so what it names can already be on the node. */
  private static final Pattern DEPENDS_ON_NODE =
      Pattern.compile("no (user|group|user or group|realm) '.*'|[^']+ is defined twice");

  /** Checks the realms of one file, and returns a result for each. */
  public static List<RealmCheck> of(List<Map<String, @Nullable Object>> realms) {
    List<RealmCheck> checks = new ArrayList<>();
    List<RealmDocuments.Document> documents = new ArrayList<>();
    for (Map<String, @Nullable Object> realm : realms) {
      checks.add(new RealmCheck(new ArrayList<>(), new ArrayList<>()));
      Map<String, Object> own = new LinkedHashMap<>();
      realm.forEach((key, value) -> own.compute(key, (_, _) -> value));
      RealmFormat.kinds().forEach(kind -> own.remove(kind.section()));
      Uri uri = Uri.of(String.valueOf(realm.get("uri")));
      documents.add(new RealmDocuments.Document(own, RealmSettings.lenient(uri)));
    }
    RealmFormat.kinds().forEach(kind -> checkDocuments(kind, realms, checks));
    RealmDocuments.check(documents, remark -> add(checks, remark, true))
        .forEach(it -> add(checks, it, DEPENDS_ON_NODE.matcher(it.message()).matches()));
    return checks;
  }

  private static void add(List<RealmCheck> checks, DocumentProblem problem, boolean isWarning) {
    String[] indexAndKey = problem.path().substring(1).split("]\\.?", 2);
    RealmCheck check = checks.get(Integer.parseInt(indexAndKey[0]));
    (isWarning ? check.warnings : check.errors)
        .add(new ConfigProblem(null, indexAndKey[1], problem.message()));
  }

  /** A later part of a file replaces an earlier part's document of the same realm and id. */
  private static <T> void checkDocuments(
      DocumentKind<T> kind, List<Map<String, @Nullable Object>> realms, List<RealmCheck> checks) {
    record Listed<C>(Document<C> document, RealmCheck check, int index) {}
    Map<DocumentId, Listed<T>> all = new LinkedHashMap<>();
    for (int i = 0; i < realms.size(); i++) {
      Map<String, @Nullable Object> realm = realms.get(i);
      if (realm.containsKey(kind.section())) {
        Uri uri = Uri.of(String.valueOf(realm.get("uri")));
        int index = 0;
        for (T content : checks.get(i).parse(kind, uri, realm.get(kind.section()))) {
          var document = new Document<>(kind.realm(content, uri), kind.id(content), content, false);
          all.put(DocumentId.of(document), new Listed<>(document, checks.get(i), index++));
        }
      }
    }
    kind.conflicts(all.values().stream().map(Listed::document).toList())
        .forEach(
            (id, reason) -> {
              Listed<T> listed = Objects.requireNonNull(all.get(id));
              String key = kind.section() + "[" + listed.index + "]";
              listed.check.errors.add(new ConfigProblem(null, key, reason));
            });
  }

  /** Returns nothing if there are errors. */
  private <T> List<T> parse(DocumentKind<T> kind, Uri realm, @Nullable Object documents) {
    if (!(documents instanceof List<?> list)) {
      errors.add(new ConfigProblem(null, kind.section(), "expected a list"));
    } else if (!list.isEmpty()) {
      try {
        ParsedDocuments<T> parsed = ParsedDocuments.offline(kind, list, realm);
        parsed.warningProblems().forEach(it -> warnings.add(in(kind, it)));
        return parsed.contents();
      } catch (InvalidDocumentException e) {
        e.problems().forEach(it -> errors.add(in(kind, it)));
      } catch (IllegalArgumentException e) {
        errors.add(new ConfigProblem(null, kind.section(), String.valueOf(e.getMessage())));
      }
    }
    return List.of();
  }

  private static ConfigProblem in(DocumentKind<?> kind, Problem problem) {
    String path =
        problem
            .pointer()
            .replaceAll("/(\\d{1,9})(?=/|$)", "[$1]")
            .replaceAll("/([^/\\[.]*+\\.[^/\\[]*+)", "/\"$1\"")
            .replace('/', '.')
            .replace("~1", "/");
    return new ConfigProblem(null, kind.section() + path, problem.message());
  }
}
