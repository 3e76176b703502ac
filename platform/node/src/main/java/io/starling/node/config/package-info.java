/**
 * The configuration of a node: a tree of records that mirrors the file, its defaults and its
 * sources.
 *
 * <p>Start here: {@link io.starling.node.config.Configurations} loads, {@link
 * io.starling.node.config.Configuration} is the tree, {@link
 * io.starling.node.config.EffectiveConfiguration} knows where each value comes from. One annotation
 * on a record component declares a key's default, bounds and description.
 *
 * <p>Threads: one thread loads; all results are immutable.
 */
@NullMarked
package io.starling.node.config;

import org.jspecify.annotations.NullMarked;
