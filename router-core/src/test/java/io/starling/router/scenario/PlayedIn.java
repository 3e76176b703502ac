package io.starling.router.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.params.ParameterInfo;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Replaces {@code @Test} for a scenario that applies only to some topologies. In the others, no
 * test is generated, so none is reported as skipped.
 */
@TestTemplate
@ExtendWith(PlayedIn.Selection.class)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@interface PlayedIn {

  Topology[] value();

  /** Invokes the test once if it lists the current topology. */
  final class Selection implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
      return true;
    }

    @Override
    public boolean mayReturnZeroTestTemplateInvocationContexts(ExtensionContext context) {
      return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
        ExtensionContext context) {
      PlayedIn played =
          AnnotationSupport.findAnnotation(context.getElement(), PlayedIn.class).orElseThrow();
      Topology current = ParameterInfo.get(context).getArguments().get(0, Topology.class);
      return List.of(played.value()).contains(current)
          ? Stream.of(new TestTemplateInvocationContext() {})
          : Stream.empty();
    }
  }
}
