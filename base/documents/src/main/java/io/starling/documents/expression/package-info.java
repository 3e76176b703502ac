/**
 * Expressions in JSON documents: {@code {{request.body.items |> head |> get(price, 0)}}} stands for
 * a value that is known when somebody asks.
 *
 * <p>Start here: {@link io.starling.documents.expression.Compiler} turns the values of a document
 * into {@link io.starling.documents.expression.Expression}s; {@code Function} has the functions.
 * The language is that of Bondy's gateway. The package knows nothing of HTTP or WAMP, and what a
 * context has is data: it is never taken for an expression.
 *
 * <p>Threads: a compiler belongs to one thread; expressions are immutable.
 */
@NullMarked
package io.starling.documents.expression;

import org.jspecify.annotations.NullMarked;
