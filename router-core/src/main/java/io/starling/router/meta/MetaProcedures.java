package io.starling.router.meta;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.Services.Service;
import io.starling.router.port.ValueMemory;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The procedures of a realm that the router answers itself, on one loop, and the way to those of
 * the modules around it.
 *
 * <pre>{@code
 * procedures.add("wamp.session.get", Signature.of(Argument.ID), call -> call.result(...));
 * }</pre>
 *
 * <p>They have names in the router's own namespaces, so that no client can register them. A call of
 * one is authorized and limited as any call before it gets here.
 *
 * <p>Threads: belongs to one loop.
 */
public final class MetaProcedures {

  private static final Logger LOG = LoggerFactory.getLogger(MetaProcedures.class);

  private record Entry(Signature signature, ScatterGather spread, MetaProcedure procedure) {}

  private final Uri realm;
  private final Uri clusterName;
  private final Rules rules;
  private final Services services;
  private final Function<Peer, Origin> origins;
  private final NodeQuestions questions;
  private final Predicate<Rights> mayEndAll;
  private final Map<Uri, Entry> procedures = new HashMap<>();
  private final Map<Uri, Entry> parts = new HashMap<>();
  private final Map<Uri, Entry> inside = new HashMap<>();

  /**
   * Makes a collection without procedures of the core.
   *
   * @param clusterName the realm's name for other nodes
   * @param services the procedures of others
   * @param origins tells where an open session's connection comes from
   * @param questions asks other nodes
   * @param mayEndAll whether somebody may end sessions of administrators, too
   */
  public MetaProcedures(
      Uri clusterName,
      Rules rules,
      Services services,
      Function<Peer, Origin> origins,
      NodeQuestions questions,
      Predicate<Rights> mayEndAll) {
    this.realm = ClusterNames.realm(clusterName);
    this.clusterName = clusterName;
    this.rules = rules;
    this.services = services;
    this.origins = origins;
    this.questions = questions;
    this.mayEndAll = mayEndAll;
  }

  /** Adds a procedure that each node can answer alone. */
  public void add(String uri, Signature signature, MetaProcedure procedure) {
    add(uri, signature, ScatterGather.HERE, procedure);
  }

  /**
   * Adds a procedure.
   *
   * @param spread who answers it in a cluster
   * @param procedure answers for this node
   */
  public void add(String uri, Signature signature, ScatterGather spread, MetaProcedure procedure) {
    if (procedures.put(Uri.of(uri), new Entry(signature, spread, procedure)) != null) {
      throw new IllegalArgumentException("there already: " + uri);
    }
  }

  /** Adds what only other nodes may ask for, see {@link #askOthers}. */
  public void addPart(String uri, Signature signature, MetaProcedure part) {
    parts.put(Uri.of(uri), new Entry(signature, ScatterGather.HERE, part));
  }

  /** Adds what only the router itself may call, such as for administrators. */
  public void addInside(String uri, Signature signature, MetaProcedure procedure) {
    inside.put(Uri.of(uri), new Entry(signature, ScatterGather.HERE, procedure));
  }

  /**
   * Asks all other nodes for something that their procedures do not answer to clients.
   *
   * @param call for which it is; it is answered when {@code then} throws a {@link Refusal}
   * @param reader reads a result
   * @param then gets what they said, at once when there is no other node
   */
  public <T> void askOthers(
      MetaCall call,
      String part,
      Payload arguments,
      NodeQuestions.Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    askOthers(
        call.loop(), part, arguments, reader, replies -> call.attempt(() -> then.accept(replies)));
  }

  /** Asks all other nodes for something that no call is about. */
  public <T> void askOthers(
      Loop loop,
      String part,
      Payload arguments,
      NodeQuestions.Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    List<RemoteNode> others = loop.nodes().nodes();
    if (others.isEmpty()) {
      then.accept(List.of());
    } else {
      ask(others, part, arguments, reader, then);
    }
  }

  /** Asks some other nodes, at least one, for something that no call is about. */
  public <T> void ask(
      List<RemoteNode> nodes,
      String part,
      Payload arguments,
      NodeQuestions.Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    questions.ask(nodes, clusterName, Uri.of(part), arguments, reader, then);
  }

  /** Asks one node a question that it may hold for some time before it answers. */
  public <T> void askPatiently(
      RemoteNode node,
      String part,
      Payload arguments,
      Duration hold,
      NodeQuestions.Reader<T> reader,
      Consumer<Reply<T>> then) {
    questions.ask(
        List.of(node),
        clusterName,
        Uri.of(part),
        arguments,
        hold,
        reader,
        replies -> then.accept(replies.getFirst()));
  }

  /** Tells all other nodes something that needs no answer. */
  public void tellOthers(Loop loop, String part, Payload arguments) {
    questions.tell(loop.nodes().nodes(), clusterName, Uri.of(part), arguments);
  }

  /** Returns the procedures of the modules around the core. */
  public Services services() {
    return services;
  }

  /** Returns whether there is a procedure of this name. */
  public boolean contain(Uri uri) {
    return procedures.containsKey(uri) || services.find(realm, uri) != null;
  }

  /** Returns whether the core itself answers a procedure of this name, when the router calls. */
  public boolean isOfTheCore(Uri uri) {
    return procedures.containsKey(uri) || inside.containsKey(uri);
  }

  /** Returns whether a service takes the router's calls even if a client has registered the URI. */
  public boolean isInternalService(Uri uri) {
    Service service = services.find(realm, uri);
    return service != null && service.isInternal();
  }

  /** Has a call handled; without effect when there is no such procedure. */
  @SuppressWarnings("NullAway") // Values that were read may be null, which their type cannot tell.
  public void handle(Peer caller, Call request, MetaCall.Answers answers) {
    if (request.options().passthru() != null) {
      answers.error(
          WampUris.FEATURE_NOT_SUPPORTED,
          "the router's own procedures do not accept passthru payloads");
      return;
    }
    try {
      PayloadReader reader = caller.loop().payloads();
      Entry entry = find(caller, request.procedure());
      if (entry != null) {
        ValueBound bound = new ValueBound();
        List<@Nullable Object> args =
            entry.signature.check(reader.args(request.payload(), bound), realm.text());
        Map<String, @Nullable Object> kwargs = reader.kwargs(request.payload(), bound);
        entry.signature.checkKeywords(kwargs.keySet());
        handle(entry, request, new MetaCall(caller, request.procedure(), args, kwargs, answers));
      } else {
        handleOutside(caller, request, answers);
      }
    } catch (Refusal refusal) {
      answers.error(refusal.error(), refusal.payload());
    } catch (ValueMemory.Refusal full) {
      answers.error(full.error(), full.text());
    } catch (ProtocolViolation e) {
      answers.error(WampUris.INVALID_ARGUMENT, e.text());
    }
  }

  private @Nullable Entry find(Peer caller, Uri procedure) {
    Entry entry = procedures.get(procedure);
    return entry == null && caller.principal().rights().equals(Rights.ROUTER)
        ? inside.get(procedure)
        : entry;
  }

  private void handle(Entry entry, Call request, MetaCall call) {
    List<RemoteNode> others =
        entry.spread instanceof ScatterGather.Here ? List.of() : call.loop().nodes().nodes();
    if (others.isEmpty()) {
      entry.procedure.handle(call);
      return;
    }
    NodePoll poll =
        new NodePoll(
            questions,
            clusterName,
            request.procedure(),
            entry.procedure,
            mayEndAll.test(call.ender()) ? request.payload().onHeap() : call.sparing(),
            call);
    switch (entry.spread) {
      case ScatterGather.Home(int argument) -> poll.askHome(others, call.id(argument));
      case ScatterGather.All(ScatterGather.Fold fold) -> poll.askAll(others, fold);
      case ScatterGather.Here _ -> throw new IllegalStateException("asked nobody");
    }
  }

  /** Answers for this node to another one, which has made sure that the caller may ask. */
  @SuppressWarnings("NullAway") // Values that were read may be null, which their type cannot tell.
  public void answerPart(Peer asker, Uri procedure, Payload arguments, MetaCall.Answers answers) {
    Entry entry = parts.getOrDefault(procedure, procedures.get(procedure));
    if (entry == null) {
      answers.error(WampUris.NO_SUCH_PROCEDURE, "there is no procedure " + procedure);
      return;
    }
    try {
      PayloadReader reader = asker.loop().payloads();
      ValueBound bound = new ValueBound();
      List<@Nullable Object> args =
          entry.signature.check(reader.args(arguments, bound), realm.text());
      entry.procedure.handle(
          new MetaCall(asker, procedure, args, reader.kwargs(arguments, bound), answers));
    } catch (Refusal refusal) {
      answers.error(refusal.error(), refusal.payload());
    } catch (ProtocolViolation e) {
      answers.error(WampUris.INVALID_ARGUMENT, e.text());
    }
  }

  private void handleOutside(Peer caller, Call request, MetaCall.Answers answers) {
    Uri procedure = request.procedure();
    Service service = services.find(realm, procedure);
    if (service == null) {
      answers.error(WampUris.NO_SUCH_PROCEDURE, "there is no procedure " + procedure + " any more");
      return;
    }
    Loop loop = caller.loop();
    ServiceArguments arguments;
    try {
      arguments =
          ServiceArguments.of(
              request.payload(), loop.payloads(), service.openMemory(loop.values(), realm));
    } catch (ProtocolViolation unreadable) {
      answers.error(
          WampUris.INVALID_ARGUMENT,
          Payload.of(List.of(unreadable.text()), Map.of(ServiceCall.UNREADABLE, true)));
      return;
    }
    ServiceCall call =
        new ServiceRequest(
            clusterName, rules, request, caller, origins.apply(caller), arguments, answers);
    try {
      service.handle(call);
    } catch (ValueMemory.Refusal full) {
      call.error(full.error(), full.text());
    } catch (IllegalArgumentException unsound) {
      call.error(WampUris.INVALID_ARGUMENT, String.valueOf(unsound.getMessage()));
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).addKeyValue("procedure", procedure).log("A procedure failed");
      call.error(WampUris.INTERNAL_ERROR, "the router failed while it handled the call");
    }
  }
}
