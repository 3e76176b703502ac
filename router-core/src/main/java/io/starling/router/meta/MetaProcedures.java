package io.starling.router.meta;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.Services.Service;
import io.starling.router.port.ValueMemory;
import io.starling.router.protocol.NodeRequest;
import io.starling.router.protocol.RequestType;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches calls to a realm's built-in procedures and to the services of other modules, on one
 * loop.
 *
 * <pre>{@code
 * procedures.add(SESSION_GET, Signature.of(Argument.ID), call -> call.result(...));
 * }</pre>
 *
 * <p>Their names are in the router's reserved namespaces, so no client can register them. Calls are
 * authorized and limited like any other before they get here.
 *
 * <p>Threads: belongs to one loop.
 */
public final class MetaProcedures {

  private static final Logger LOG = LoggerFactory.getLogger(MetaProcedures.class);

  /** A procedure without a signature checks its own arguments. */
  private record Entry(
      @Nullable Signature signature, ScatterGather spread, MetaProcedure procedure) {
    List<@Nullable Object> check(
        List<@Nullable Object> args, Map<String, @Nullable Object> kwargs, Uri realm) {
      if (signature == null) {
        return args;
      }
      signature.checkSizes(kwargs);
      return signature.check(args, realm.text());
    }
  }

  /** Answers a call from this node's result and the other nodes' replies. */
  @FunctionalInterface
  public interface Merge<R> {
    void answer(MetaCall call, R here, List<Reply<R>> replies);
  }

  private final Uri realm;
  private final Uri clusterName;
  private final Rules rules;
  private final Services services;
  private final Function<Peer, Origin> origins;
  private final NodeRequests requests;
  private final Predicate<Rights> mayEndAll;
  private final Map<Uri, Entry> procedures = new HashMap<>();
  private final RequestTable<MetaCall> served = new RequestTable<>();
  private final Map<Uri, Entry> inside = new HashMap<>();

  /**
   * Creates a table without built-in procedures.
   *
   * @param clusterName the realm's name for other nodes
   * @param services the procedures of other modules
   * @param origins returns the origin of an open session's connection
   * @param questions sends requests to other nodes
   * @param mayEndAll whether a caller may also end administrators' sessions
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
    this.requests = new NodeRequests(questions, clusterName, Duration.ZERO);
    this.mayEndAll = mayEndAll;
  }

  /** Adds a procedure that each node can answer alone. */
  public void add(BuiltInProcedure name, Signature signature, MetaProcedure procedure) {
    add(name, signature, ScatterGather.HERE, procedure);
  }

  /**
   * Adds a procedure.
   *
   * @param spread which nodes answer it in a cluster
   * @param procedure answers for this node
   */
  public void add(
      BuiltInProcedure name, Signature signature, ScatterGather spread, MetaProcedure procedure) {
    if (procedures.put(name.uri(), new Entry(signature, spread, procedure)) != null) {
      throw new IllegalArgumentException("there already: " + name.uri());
    }
  }

  /** Sets the handler of a request that other nodes send about this realm. */
  public <R, Q extends NodeRequest<R>> void serve(
      Class<Q> type, RequestTable.Handler<Q, R, MetaCall> handler) {
    served.add(type, handler);
  }

  /** Adds a procedure that only the router itself may call, such as for administration. */
  public void addInside(String uri, Signature signature, MetaProcedure procedure) {
    inside.put(Uri.of(uri), new Entry(signature, ScatterGather.HERE, procedure));
  }

  /** Adds a procedure for the router itself, with the name and the arguments of a request. */
  public <Q extends NodeRequest<?>> void addInside(Class<Q> type, BiConsumer<Q, MetaCall> handler) {
    MetaProcedure procedure = call -> handler.accept(call.as(type), call);
    inside.put(RequestType.of(type).name(), new Entry(null, ScatterGather.HERE, procedure));
  }

  /** Serves a request, and adds a procedure for the router itself that runs it on every node. */
  public <R, Q extends NodeRequest<R>> void gather(
      Class<Q> type, RequestTable.Handler<Q, R, MetaCall> handler, Merge<R> merge) {
    serve(type, handler);
    addInside(
        type,
        (request, call) ->
            handler.handle(
                request,
                call,
                here -> surveyOthers(call, request, replies -> merge.answer(call, here, replies))));
  }

  /** Asks all other nodes for a call, which is refused if {@code then} throws a {@link Refusal}. */
  public <R> void askOthers(MetaCall call, NodeRequest<R> request, Consumer<List<Reply<R>>> then) {
    requests.ask(
        call.loop().nodes().nodes(), request, replies -> call.attempt(() -> then.accept(replies)));
  }

  /** Like {@link #askOthers}, for a list that may be partial: it does not wait for a backlog. */
  public <R> void surveyOthers(
      MetaCall call, NodeRequest<R> request, Consumer<List<Reply<R>>> then) {
    requests.askWithin(
        NodeRequests.REPLY_TIME,
        call.loop().nodes().nodes(),
        request,
        replies -> call.attempt(() -> then.accept(replies)));
  }

  /** Returns the sender of this realm's requests. */
  public NodeRequests requests() {
    return requests;
  }

  /** Returns the procedures that other modules provide. */
  public Services services() {
    return services;
  }

  /** Returns whether there is a procedure of this name. */
  public boolean contain(Uri uri) {
    return procedures.containsKey(uri) || services.find(realm, uri) != null;
  }

  /** Returns whether the core answers this procedure when the router itself calls it. */
  public boolean isOfTheCore(Uri uri) {
    return procedures.containsKey(uri) || inside.containsKey(uri);
  }

  /** Returns whether a service takes the router's calls even if a client has registered the URI. */
  public boolean isInternalService(Uri uri) {
    Service service = services.find(realm, uri);
    return service != null && service.isInternal();
  }

  /** Returns whether a {@linkplain Service#isConnector connector} serves a procedure. */
  public boolean hasConnector(Uri uri) {
    Service service = services.find(realm, uri);
    return service != null && service.isConnector();
  }

  /** Handles a call of a built-in procedure or a service. */
  @SuppressWarnings("NullAway") // Decoded values may be null, which their type does not show.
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
        List<@Nullable Object> given = reader.args(request.payload(), bound);
        Map<String, @Nullable Object> kwargs = reader.kwargs(request.payload(), bound);
        List<@Nullable Object> args = entry.check(given, kwargs, realm);
        if (entry.signature != null) {
          entry.signature.checkKeywords(kwargs.keySet());
        }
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
            requests.questions(),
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

  /** Returns this node's partial result to another node, which has authorized the caller. */
  @SuppressWarnings("NullAway") // Decoded values may be null, which their type does not show.
  public void answerPart(Peer asker, Uri procedure, Payload arguments, MetaCall.Answers answers) {
    RequestTable.Entry<MetaCall> request = served.find(procedure);
    Entry entry = procedures.get(procedure);
    if (request == null && entry == null) {
      answers.error(WampUris.NO_SUCH_PROCEDURE, "there is no procedure " + procedure);
      return;
    }
    try {
      PayloadReader reader = asker.loop().payloads();
      ValueBound bound = new ValueBound();
      List<@Nullable Object> args = reader.args(arguments, bound);
      Map<String, @Nullable Object> kwargs = reader.kwargs(arguments, bound);
      if (request != null) {
        MetaCall call = new MetaCall(asker, procedure, args, kwargs, answers);
        request.handle(args, kwargs, call, answers::result);
      } else {
        entry.procedure.handle(
            new MetaCall(asker, procedure, entry.check(args, kwargs, realm), kwargs, answers));
      }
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
