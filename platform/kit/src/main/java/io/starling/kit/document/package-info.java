/**
 * Documents that administrators load at run time, such as API specifications, bridges and
 * consumers. A feature declares a kind and handles its changes. This package stores the documents
 * on all nodes, and derives the procedures, HTTP paths, audit events and export section.
 *
 * <p>Start here: {@link io.starling.kit.document.DocumentKind}, {@link
 * io.starling.kit.document.DocumentHandler} and {@link io.starling.kit.document.DocumentStore}.
 *
 * <p>Threads: safe for all, unless a type says otherwise. Changes block, so never make them on an
 * event loop.
 */
@NullMarked
package io.starling.kit.document;

import org.jspecify.annotations.NullMarked;
