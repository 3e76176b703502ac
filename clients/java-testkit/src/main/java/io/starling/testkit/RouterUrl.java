package io.starling.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Selects which router URL is injected into a {@link java.net.URI} or {@code String}. */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface RouterUrl {

  /** The URL's transport. */
  RouterTransport value() default RouterTransport.WEBSOCKET;
}
