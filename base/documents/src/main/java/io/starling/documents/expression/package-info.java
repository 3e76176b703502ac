/**
 * Expressions in JSON documents, such as {@code {{request.body.items |> head |> get(price, 0)}}},
 * which are evaluated at run time.
 *
 * <p>Start here: {@link io.starling.documents.expression.Compiler} turns the values of a document
 * into {@link io.starling.documents.expression.Expression}s; {@code Function} has the functions.
 * The language comes from Bondy's gateway. The package is independent of HTTP and WAMP. A context's
 * values are data, and are never evaluated as expressions.
 *
 * <p>Threads: a compiler belongs to one thread; expressions are immutable.
 */
@NullMarked
package io.starling.documents.expression;

import org.jspecify.annotations.NullMarked;
