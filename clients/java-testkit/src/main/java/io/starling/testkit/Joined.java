package io.starling.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Selects the realm and transport of an injected {@link io.starling.client.WampClient}. */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface Joined {

  /** The realm; empty for the router's first realm. */
  String realm() default "";

  /** The client's transport. */
  RouterTransport over() default RouterTransport.WEBSOCKET;
}
