package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.security.model.Cidr;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.wamp.uri.Uri;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.source.*}. */
final class SourceProcedures {

  private final AdminContext context;
  private final Uri masterRealm;

  SourceProcedures(AdminContext context, Uri masterRealm) {
    this.masterRealm = masterRealm;
    this.context = context;
  }

  List<AdminProcedure> all() {
    return List.of(
        ofRealm("source.add", this::add, object("source"))
            .accepts("SourceDocument")
            .returns(Views.SOURCE_SHAPE)
            .keywords(Precondition.ONLY_NEW)
            .tells("source.added")
            .at("POST /realms/{realm}/sources")
            .alsoInBondy("security.add_source"),
        ofRealm(
                "source.delete",
                this::delete,
                text("name"),
                text("cidr"),
                text("authmethod").optional())
            .returnsNothing()
            .keywords(text("listener"), text("path"), flag("exact"))
            .tells("source.deleted")
            .at("DELETE /realms/{realm}/users/{name}/sources")
            .alsoInBondy("security.delete_source"),
        ofRealm("source.list", SourceProcedures::list)
            .returns("Source[]")
            .inPages()
            .keywords(flag(InheritedRules.KEYWORD))
            .at("GET /realms/{realm}/sources")
            .alsoInBondy("security.list_sources"),
        ofRealm("source.match", this::match, text("name"), text("ip").optional())
            .returns("Source[]")
            .at("GET /realms/{realm}/users/{name}/sources"));
  }

  private static Object list(AdminCall call) {
    call.warnIfOpen("sources");
    return page(call, Views::source);
  }

  private Object add(AdminCall call) {
    List<Source> added = context.documents(call, call.realm()).sources(call.dict(0));
    call.about(added.stream().map(Source::username).distinct().collect(Collectors.joining(", ")));
    if (added.stream().anyMatch(source -> source.authenticator() != null)
        && !call.call().realm().equals(masterRealm)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "only sessions of the master realm can add an authenticator, because the authenticator is"
              + " called with the router's permissions");
    }
    change(
        call,
        present -> {
          List<Source> all = new ArrayList<>(present);
          for (Source source : added) {
            boolean existed = all.removeIf(other -> other.place().equals(source.place()));
            Precondition.check(
                call,
                "source",
                "for " + source.username() + " by " + source.method().wireName(),
                existed);
            all.add(source);
          }
          return all;
        });
    new MissingHashes(context.changes()).warnOfSources(call, context.directory(), added);
    return Views.source(added.getFirst());
  }

  /**
   * Removes the sources of a user and a network, all or those of one method. A source for all
   * addresses is listed as one for 0.0.0.0/0, and deleted as such. With {@code exact}, it removes
   * one source, and a missing listener or path means that the source has none.
   */
  private @Nullable Object delete(AdminCall call) {
    Role who = who(call);
    Cidr network = network(call.text(1));
    boolean isEverywhere = network.toString().equals(Views.EVERYWHERE);
    String method = call.has(2) ? call.text(2) : null;
    String listener = call.textKeyword("listener");
    String path = call.textKeyword("path");
    boolean isExact = call.flagKeyword("exact");
    BiPredicate<@Nullable String, @Nullable String> fits =
        (given, actual) -> given == null ? !isExact || actual == null : given.equals(actual);
    Predicate<Source> isNamed =
        source -> {
          ListenerLogin login = source.login();
          return source.who().equals(who)
              && (source.network() == null ? isEverywhere : source.network().equals(network))
              && (method == null || source.method().wireName().equals(method))
              && fits.test(listener, login == null ? null : login.listener())
              && fits.test(path, login == null ? null : login.path());
        };
    change(
        call,
        present -> {
          List<Source> named =
              present.stream().filter(isNamed).limit(isExact ? 1 : present.size()).toList();
          if (named.isEmpty()) {
            throw new AdminException(
                "no_such_source",
                call.realm().inheritedSources().stream().anyMatch(isNamed)
                    ? InheritedRules.unchangeable(call.realm(), "the source")
                    : "there is no such source");
          }
          return present.stream().filter(source -> !named.contains(source)).toList();
        });
    if (call.realm().inheritedSources().stream().anyMatch(isNamed)) {
      call.warn(InheritedRules.unchangeable(call.realm(), "a source like it"));
    }
    return null;
  }

  private void change(AdminCall call, UnaryOperator<List<Source>> change) {
    context
        .changes()
        .run(
            draft ->
                draft.setSources(call.realm().uri(), change.apply(call.realm(draft).sources())));
  }

  private static Role who(AdminCall call) {
    return switch (call.text(0)) {
      case "all" -> Role.ALL;
      case "anonymous" -> Role.ANONYMOUS;
      default -> new Role.OfUser(call.text(0));
    };
  }

  private static Cidr network(String text) {
    try {
      return Cidr.parseMasked(text);
    } catch (IllegalArgumentException e) {
      throw AdminException.invalid("cidr: '" + text + "' " + e.getMessage());
    }
  }

  /**
   * Returns the sources that apply to a user, {@code all} or {@code anonymous} at an address, the
   * most specific first.
   */
  private Object match(AdminCall call) {
    InetAddress address = call.has(1) ? address("ip", call.text(1)) : null;
    return call.realm().effectiveSources(who(call)).stream()
        .filter(source -> address == null || source.covers(address))
        .sorted(Comparator.comparingInt(Source::exactness).reversed())
        .map(source -> InheritedRules.effectiveSource(call, source))
        .toList();
  }

  static InetAddress address(String argument, String text) {
    try {
      return Cidr.address(text);
    } catch (IllegalArgumentException e) {
      throw AdminException.invalid(argument + ": '" + text + "' " + e.getMessage());
    }
  }

  /** Returns the requested page of sources. */
  static List<Map<String, ?>> page(AdminCall call, Function<Source, Map<String, ?>> view) {
    return Pages.ofNameless(
        call,
        Stream.concat(call.realm().sources().stream().map(view), InheritedRules.sources(call)),
        shown -> shown,
        "usernames",
        "cidr",
        "authmethod",
        "listener",
        "path",
        InheritedRules.FROM);
  }
}
