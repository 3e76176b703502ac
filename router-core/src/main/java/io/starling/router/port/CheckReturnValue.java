package io.starling.router.port;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Makes Error Prone, which knows the annotation by its name, reject a call that drops a result. */
@Target(ElementType.METHOD)
@interface CheckReturnValue {}
