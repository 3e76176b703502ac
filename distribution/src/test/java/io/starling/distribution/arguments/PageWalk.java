package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.WampClient;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a whole list in the documented way, without knowing what its items are. */
record PageWalk(WampClient wamp, CallRequest call, HttpAdmin http, String path) {

  /** An export is a list only with {@code part}, and failed rows need a database. */
  private static final Set<String> SKIPPED = Set.of("realm.export", "postgres.failed");

  private static final int ITEMS_MAX = 200;

  /** Returns null if the procedure has no pages, or no path. */
  static @Nullable PageWalk of(AdminProcedure procedure, Shop shop, HttpAdmin http) {
    if (!procedure.isPaged() || procedure.paths().isEmpty() || SKIPPED.contains(procedure.name())) {
      return null;
    }
    List<Object> args =
        procedure.name().equals("consumer.dead_letter.list")
            ? List.of("shop", "failing")
            : shop.validArguments(procedure);
    String path = procedure.paths().getFirst().template();
    for (Object argument : args) {
      path = path.replaceFirst("\\{\\w+}", argument.toString());
    }
    CallRequest call = CallRequest.to("starling." + procedure.name()).withArgs(args);
    return procedure.name().equals("audit.read")
        ? new PageWalk(
            shop.root, call.withKwargs(Map.of("search", "rotate")), http, path + "?search=rotate&")
        : new PageWalk(shop.root, call, http, path + "?");
  }

  List<Object> overHttp(int limit) {
    List<Object> items = new ArrayList<>();
    for (String next = path + "limit=" + limit; next != null; ) {
      HttpResponse<String> page = http.get(next);
      assertThat(page.statusCode()).as("%s: %s", next, page.body()).isEqualTo(200);
      add(items, Json.read(page.body()), limit);
      next =
          page.headers()
              .firstValue("Link")
              .map(it -> it.substring(1, it.indexOf('>')))
              .orElse(null);
    }
    return items;
  }

  List<Object> overWamp(int limit) {
    List<Object> items = new ArrayList<>();
    Map<String, Object> keywords = new HashMap<>(call.kwargs());
    keywords.put("limit", limit);
    assertThat(wamp.call(call.withKwargs(keywords)).join().kwargs()).doesNotContainKey("next");
    keywords.put("paged", true);
    do {
      CallResult page = wamp.call(call.withKwargs(keywords)).join();
      add(items, page.value(), limit);
      keywords.put("after", page.kwargs().get("next"));
    } while (keywords.get("after") != null);
    return items;
  }

  /** A result is the list, or an object with one list. */
  private void add(List<Object> items, Object result, int limit) {
    List<?> page =
        (List<?>)
            (result instanceof Map<?, ?> object
                ? object.values().stream().filter(List.class::isInstance).findFirst().orElseThrow()
                : result);
    assertThat(page).as(path).hasSizeBetween(items.isEmpty() ? 0 : 1, limit);
    items.addAll(page);
    assertThat(items).as(path).hasSizeLessThan(ITEMS_MAX);
  }
}
