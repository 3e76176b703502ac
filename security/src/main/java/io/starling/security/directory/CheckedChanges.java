package io.starling.security.directory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies only the changes whose result passes a check.
 *
 * @param rule throws if a draft must not be committed
 */
public record CheckedChanges(Changes inner, Consumer<SecurityDirectory> rule) implements Changes {

  @Override
  public <T extends @Nullable Object> T call(Function<SecurityDirectory, T> change) {
    return inner.call(
        draft -> {
          T result = change.apply(draft);
          check(draft);
          return result;
        });
  }

  @Override
  public void check(SecurityDirectory draft) {
    rule.accept(draft);
  }

  @Override
  public void checkRoom(
      SecurityDirectory base, Map<String, Long> growth, Consumer<SecurityDirectory> change) {
    inner.checkRoom(base, growth, change);
  }

  @Override
  public void deleteEvents(Uri realm, MatchPolicy match, Uri history, String counted, String end) {
    inner.deleteEvents(realm, match, history, counted, end);
  }

  @Override
  public void recordClearing(Uri realm, String history, String position) {
    inner.recordClearing(realm, history, position);
  }

  @Override
  public List<String> overruled() {
    return inner.overruled();
  }

  @Override
  public boolean isClosedByRemoval(Uri realm) {
    return inner.isClosedByRemoval(realm);
  }

  @Override
  public boolean keeps(Uri realm, String username) {
    return inner.keeps(realm, username);
  }
}
