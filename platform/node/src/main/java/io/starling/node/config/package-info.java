/**
 * The configuration of a node: a tree of records that mirrors the file, its defaults and its
 * sources.
 *
 * <p>Start here: {@link io.starling.node.config.Configurations} loads, {@link
 * io.starling.node.config.Configuration} is the tree, {@link
 * io.starling.node.config.EffectiveConfiguration} knows where each value comes from. Each key has
 * its default, its bounds and its meaning in one annotation at its record component.
 *
 * <p>Threads: loading is done by one thread; everything that is returned is immutable.
 */
@NullMarked
package io.starling.node.config;

import org.jspecify.annotations.NullMarked;
