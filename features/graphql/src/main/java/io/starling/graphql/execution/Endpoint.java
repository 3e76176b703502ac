package io.starling.graphql.execution;

import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.engine.Schema;
import io.starling.kit.delivery.BacklogWindow;
import io.starling.kit.delivery.DeliveryWindow;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * One version of a schema, as this node serves it. Loading, pausing or deleting the schema retires
 * the endpoint.
 *
 * <p>Threads: safe for all.
 */
public final class Endpoint {

  private final Gateway gateway;
  private final Subject subject;
  private final Schema schema;
  private final Counts counts;
  private final SharedResponses responses;
  private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();
  private final AtomicLong unexecutedBytes = new AtomicLong();
  private volatile boolean isRetired;
  private volatile boolean isDeleted;

  /** Creates an endpoint that adds to the counts of the schema's earlier versions. */
  public Endpoint(Gateway gateway, Subject subject, Schema schema, Counts counts) {
    this.gateway = gateway;
    this.subject = subject;
    this.schema = schema;
    this.counts = counts;
    MemoryBudget budget = gateway.messaging().budget();
    this.responses =
        new SharedResponses(
            budget.account(subject.realm(), MemoryHolder.REQUESTS),
            budget.limit(MemoryHolder.REQUESTS) / 16);
  }

  /** Returns the node's settings and services. */
  public Gateway gateway() {
    return gateway;
  }

  /** Returns the realm whose sessions execute the operations. */
  public Uri realm() {
    return subject.realm();
  }

  /** Returns the schema's counts on this node. */
  public Counts counts() {
    return counts;
  }

  /** Returns the responses that the schema's subscribers share. */
  public SharedResponses responses() {
    return responses;
  }

  /** Counts events that subscribers did not receive. */
  public void lost(LossCause cause, long events, Uri topic) {
    if (!isDeleted) {
      gateway.realms().losses().count(subject, cause, events, topic.text());
    }
  }

  /** Opens the memory of one request or event. */
  public Memory openMemory() {
    return new Memory(gateway.messaging().budget().account(realm(), MemoryHolder.REQUESTS).open());
  }

  /** Adds to the bytes of large events that wait for the node, not for their clients. */
  public void addUnexecuted(long bytes) {
    unexecutedBytes.addAndGet(bytes);
  }

  /** Returns whether so many events wait for the node that it should read no more from disk. */
  public boolean isBacklogged() {
    return unexecutedBytes.get() > gateway.messaging().budget().limit(MemoryHolder.DELIVERIES) / 2;
  }

  /** Opens the window for the durable events of one WebSocket. */
  public BacklogWindow openBacklogWindow() {
    return new BacklogWindow(gateway.messaging().budget(), realm(), System::nanoTime);
  }

  /** Opens the delivery window of one WebSocket. */
  public DeliveryWindow openWindow() {
    return new DeliveryWindow(
        gateway.messaging().budget().account(realm(), MemoryHolder.DELIVERIES));
  }

  /**
   * Returns a request's validated operation, and charges it to the request's memory.
   *
   * @return completes at once if the operation is cached, and otherwise on a worker thread
   */
  public CompletableFuture<Operation> prepare(Request request, Memory memory) {
    Operation cached = gateway.operations().find(schema, request);
    return (cached == null
            ? onWorker(memory, () -> validate(request))
            : CompletableFuture.completedFuture(cached))
        .thenApply(
            operation -> {
              memory.accept(operation.size() + operation.defaultsSize(request.variables()));
              return operation;
            });
  }

  private Operation validate(Request request) {
    Operation operation =
        schema.prepare(request.query(), request.operationName(), gateway.limits());
    gateway.operations().add(schema, request, operation);
    if (isRetired) {
      gateway.operations().remove(schema);
    }
    return operation;
  }

  /** Like {@link #onWorker(Supplier)}, for work on a request's data. */
  public <T> CompletableFuture<T> onWorker(Memory memory, Supplier<T> work) {
    return memory.heldBy(
        onWorker(
            () -> {
              Failure refusal = memory.refusal();
              if (refusal != null) {
                throw refusal;
              }
              return work.get();
            }));
  }

  /** Runs work that would stall an event loop. Realms take turns on the worker threads. */
  public <T> CompletableFuture<T> onWorker(Supplier<T> work) {
    return RealmWorkers.shared().submit(realm(), "the GraphQL request", work);
  }

  /** Runs an action when the endpoint is retired, at least once and on any thread. */
  public void watch(Runnable retired) {
    watchers.add(retired);
    if (isRetired) {
      retired.run();
    }
  }

  /** Cancels {@link #watch}. */
  public void unwatch(Runnable retired) {
    watchers.remove(retired);
  }

  /** Retires the endpoint of a deleted schema, whose losses a later schema must not inherit. */
  public void delete() {
    isDeleted = true;
    retire();
    gateway.realms().losses().forget(subject);
  }

  /** Closes the endpoint's WebSockets. Requests that are being executed finish. */
  public void retire() {
    isRetired = true;
    gateway.operations().remove(schema);
    watchers.forEach(Runnable::run);
  }
}
