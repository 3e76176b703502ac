/**
 * The feature kit: the interface through which a feature plugs into a node, and the mechanisms that
 * features share.
 *
 * <p>Start here: {@link io.starling.kit.Feature}.
 */
module io.starling.kit {
  requires static transitive org.jspecify;
  requires transitive io.starling.administration;
  requires transitive io.starling.client;
  requires transitive io.starling.documents;
  requires transitive io.starling.transport;
  requires io.netty.codec;
  requires transitive io.netty.codec.http;
  requires transitive io.netty.common;
  requires transitive io.netty.handler;
  requires io.netty.handler.proxy;
  requires com.github.benmanes.caffeine;
  requires io.netty.buffer;
  requires java.management;
  requires org.slf4j;

  exports io.starling.kit;
  exports io.starling.kit.admin;
  exports io.starling.kit.assignment;
  exports io.starling.kit.attempt;
  exports io.starling.kit.data;
  exports io.starling.kit.delivery;
  exports io.starling.kit.history;
  exports io.starling.kit.job;
  exports io.starling.kit.log;
  exports io.starling.kit.member;
  exports io.starling.kit.http;
  exports io.starling.kit.endpoint;
  exports io.starling.kit.files;
  exports io.starling.kit.outbox;
  exports io.starling.kit.report;
  exports io.starling.kit.rule;
  exports io.starling.kit.session;
  exports io.starling.kit.document;
  exports io.starling.kit.description;
  exports io.starling.kit.schema;
  exports io.starling.kit.secret;
  exports io.starling.kit.work;
}
