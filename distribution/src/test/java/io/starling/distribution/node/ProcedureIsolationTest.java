package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.starling.administration.AdminProcedures;
import io.starling.administration.Argument;
import io.starling.cli.Names;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.testing.FullTier;
import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Clients of one realm, including its administrator, learn nothing about another realm from any
 * procedure, not even whether it exists, and change nothing in it. They call every administrative
 * procedure of the node, and every other URI that the sources name in the router's namespaces.
 */
@FullTier
@Sweep
class ProcedureIsolationTest extends TwoTenants {

  /** Procedures after which our realm need not be restored. */
  private static final Pattern READS =
      Pattern.compile(
          "\\.(list|get|find|count|status|export|diff|check|lookup|match|grants|is_\\w+)$|\\.why\\.");

  private static final Pattern NOT_CALLABLE = Pattern.compile("\\.(error\\.|close\\.|on_)");

  private static final Pattern LONG_ALIAS = Pattern.compile("com\\.(leapsight\\.)?bondy\\.");

  /** These forms name nothing, the other realm, or one of its users. */
  private static final List<Function<Names, List<?>>> BASIC_FORMS = FORMS.subList(0, 4);

  /** The answers to one call about names that do not exist, and about the other realm's names. */
  private record Answers(String notFound, String found) {
    boolean hasResult() {
      return isResult(notFound) || isResult(found);
    }
  }

  @Test
  void anonymousClientsLearnNothingByAnyProcedure() {
    askEverything(OURS, Authentication.anonymous(), false);
  }

  @Test
  void usersLearnNothingByAnyProcedure() {
    askEverything(OURS, own("ann"), false);
  }

  @Test
  void administratorsOfARealmLearnNothingByAnyProcedure() {
    askEverything(OURS, own("admin"), true);
  }

  @Test
  void clientsOfARealmWithoutSecurityLearnNothingByAnyProcedure() {
    askEverything(OPEN, Authentication.anonymous(), false);
  }

  /**
   * Asks for what is there, and for what is not: the answers have to be the same.
   *
   * @param changes whether the client may change its realm, which it gets back after each answer
   */
  private void askEverything(String realm, Authentication who, boolean changes) {
    String before = kept();
    WampClient client = join(realm, who);
    int answered = 0;
    for (String procedure : procedures()) {
      client = rejoined(client, realm, who);
      List<Function<Names, List<?>>> forms = formsFor(procedure);
      List<Answers> answers = askConcurrently(client, procedure);
      // A call that fails changes nothing. One that succeeds may have affected the others.
      boolean writes =
          changes
              && !READS.matcher(procedure).find()
              && answers.stream().anyMatch(Answers::hasResult);
      if (writes) {
        restore();
        client = rejoined(client, realm, who);
        answers = askInTurn(client, procedure);
      }
      for (int i = 0; i < forms.size(); i++) {
        Function<Names, List<?>> form = forms.get(i);
        String found = checked(answers.get(i).found(), procedure, form, ofTheirs);
        String notFound = checked(answers.get(i).notFound(), procedure, form, OF_NOBODY);
        if (!writes && !found.equals(notFound)) { // Either call may have come first.
          notFound = askAndCheck(client, procedure, form, OF_NOBODY);
          found = askAndCheck(client, procedure, form, ofTheirs);
        }
        if (!found.equals(notFound)) {
          // What differs by itself, like what is made at random, must at least be of a kind.
          String again = askAndCheck(client, procedure, form, OF_NOBODY);
          assertThat(kind(found))
              .as("%s%s", procedure, form.apply(ofTheirs))
              .isEqualTo(kind(again));
          assertThat(again.equals(found) || !again.equals(notFound))
              .as("%s%s is answered with %s", procedure, form.apply(ofTheirs), found)
              .isTrue();
        }
        answered += found.startsWith("error") ? 0 : 1;
      }
    }
    assertThat(answered).as("calls that were answered").isGreaterThan(10);
    assertThat(kept()).isEqualTo(before);
    assertThat(theirs.session().orElseThrow().id()).isEqualTo(ofTheirs.session());
    assertThat(theirs.call("com.shop.buy").join().value()).isEqualTo(SECRET + "answer");
  }

  /** The sources also name errors and topics. Only the long tier calls those in all forms. */
  private Set<String> procedures() {
    Set<String> names = names();
    if (Tier.current() != Tier.LONG) {
      Set<String> declared = NodeInternals.procedures(node).uris();
      names.removeIf(name -> !declared.contains(name) && NOT_CALLABLE.matcher(name).find());
    }
    return names;
  }

  /**
   * A long alias has the same handler as the alias under {@code bondy.}, so only the long tier
   * repeats all forms with it.
   */
  private static List<Function<Names, List<?>>> formsFor(String procedure) {
    return LONG_ALIAS.matcher(procedure).lookingAt() && Tier.current() != Tier.LONG
        ? BASIC_FORMS
        : FORMS;
  }

  /** Some procedures end their caller's session. */
  private WampClient rejoined(WampClient client, String realm, Authentication who) {
    return client.session().isEmpty() ? join(realm, who) : client;
  }

  private List<Answers> askConcurrently(WampClient client, String procedure) {
    List<CompletableFuture<Answers>> pending = new ArrayList<>();
    for (Function<Names, List<?>> form : formsFor(procedure)) {
      pending.add(
          ask(client, procedure, form, OF_NOBODY)
              .thenCombine(ask(client, procedure, form, ofTheirs), Answers::new));
    }
    return pending.stream().map(CompletableFuture::join).toList();
  }

  /** Makes one call at a time, and restores our realm after each that succeeds. */
  private List<Answers> askInTurn(WampClient client, String procedure) {
    List<Answers> answers = new ArrayList<>();
    for (Function<Names, List<?>> form : formsFor(procedure)) {
      String notFound = askAndRestore(client, procedure, form, OF_NOBODY);
      answers.add(new Answers(notFound, askAndRestore(client, procedure, form, ofTheirs)));
    }
    return answers;
  }

  private String askAndRestore(
      WampClient client, String procedure, Function<Names, List<?>> form, Names names) {
    String answer = ask(client, procedure, form, names).join();
    if (isResult(answer)) {
      restore();
    }
    return answer;
  }

  private static boolean isResult(String answer) {
    return answer.startsWith("result ");
  }

  private CompletableFuture<String> ask(
      WampClient client, String procedure, Function<Names, List<?>> form, Names names) {
    List<?> args = form.apply(names);
    // A destructive meta procedure refuses these keywords, and must be reached without them.
    return answer(
            client, procedure, args, args.isEmpty() ? Map.of() : keywordsFor(procedure, names))
        .thenCompose(
            first ->
                first.contains("nothing was changed: unknown keyword")
                    ? answer(client, procedure, args, Map.of())
                    : CompletableFuture.completedFuture(first));
  }

  private String askAndCheck(
      WampClient client, String procedure, Function<Names, List<?>> form, Names names) {
    return checked(ask(client, procedure, form, names).join(), procedure, form, names);
  }

  /** Fails if an answer reveals the other realm; returns it without what the call itself named. */
  private String checked(
      String answer, String procedure, Function<Names, List<?>> form, Names names) {
    List<?> args = form.apply(names);
    if (isAlias(procedure) && answer.contains("unknown keyword")) {
      fail("%s was refused before it ran: %s", procedure, answer);
    }
    String ofRouter = answer;
    for (String part : names.ticket().split("\\.", -1)) { // As errors quote it.
      ofRouter = ofRouter.replace(part, "TICKET");
    }
    // A ticket says its realm.
    String said = args + (args.contains(names.ticket()) ? names.realm() : "");
    for (String own : List.of(names.realm(), names.user(), names.group(), names.uri())) {
      if (said.contains(own)) {
        ofRouter = ofRouter.replace(own, "NAME");
      }
    }
    for (String secret : List.of(SECRET, THEIRS)) {
      if (ofRouter.contains(secret)) {
        fail("%s%s reveals %s: %s", procedure, args, secret, ofRouter);
      }
    }
    for (long id : List.of(ofTheirs.session(), ofTheirs.registration(), ofTheirs.subscription())) {
      if (ofRouter.contains(Long.toString(id)) && !args.contains(id)) {
        fail("%s%s reveals the id %s: %s", procedure, args, id, ofRouter);
      }
    }
    return NUMBER.matcher(ofRouter).replaceAll("NUMBER");
  }

  /** An alias that would refuse unknown keywords gets only its own, so that the call reaches it. */
  private Map<String, Object> keywordsFor(String uri, Names names) {
    AdminProcedures all = NodeInternals.procedures(node);
    Map<String, Object> keywords = new HashMap<>(keywords(names));
    if (isAlias(uri) && all.refusesUnreadInput(Uri.of(uri))) {
      String name = uri.substring(uri.indexOf("bondy.") + "bondy.".length());
      keywords
          .keySet()
          .retainAll(
              all.all().stream()
                  .filter(it -> it.name().equals(name))
                  .flatMap(it -> it.keywords().stream())
                  .map(Argument::name)
                  .toList());
    }
    return keywords;
  }

  private static boolean isAlias(String uri) {
    return uri.contains("bondy.");
  }

  private static Map<String, Object> keywords(Names names) {
    return Map.of(
        "realm",
        names.realm(),
        "realm_uri",
        names.realm(),
        "uri",
        names.realm(),
        "secrets",
        true,
        "force",
        true,
        "prune",
        true);
  }
}
