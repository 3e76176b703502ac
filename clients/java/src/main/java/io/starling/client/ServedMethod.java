package io.starling.client;

import io.starling.client.mapping.JsonSchemas;
import io.starling.client.mapping.Mapper;
import io.starling.wamp.message.WampUris;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One annotated method of a {@link Service}: it maps the arguments, and describes them. */
final class ServedMethod {

  private final Method method;
  private final ApiMethod api;
  private final Object implementation;
  private final Map<String, Parameter> parameters = new LinkedHashMap<>();
  private final List<String> positional;
  private final RegisterRequest request;

  ServedMethod(
      Method method, Object implementation, Mapper mapper, UnaryOperator<RegisterRequest> options) {
    this.method = method;
    this.api = new ApiMethod(method);
    this.implementation = implementation;
    method.setAccessible(true); // The interface need not be public.
    for (Parameter parameter : method.getParameters()) {
      if (parameters.put(nameOf(parameter), parameter) != null) {
        throw new IllegalArgumentException(
            method.getName() + " has two arguments with the name " + nameOf(parameter));
      }
    }
    this.positional =
        Arrays.stream(method.getParameters())
            .filter(parameter -> !parameter.isAnnotationPresent(Keyword.class))
            .map(Parameter::getName)
            .toList();
    RegisterRequest plain = RegisterRequest.of(api.uri());
    this.request = api.isTopic() ? plain : withDescription(options.apply(plain), mapper);
  }

  private RegisterRequest withDescription(RegisterRequest custom, Mapper mapper) {
    Map<String, Object> attributes = new LinkedHashMap<>(custom.options().attributes());
    attributes.putIfAbsent("x_description", describe(mapper));
    return custom.withAttributes(attributes);
  }

  private static String nameOf(Parameter parameter) {
    Keyword keyword = parameter.getAnnotation(Keyword.class);
    return keyword == null ? parameter.getName() : keyword.value();
  }

  private Map<String, Object> describe(Mapper mapper) {
    Map<String, Object> described = new LinkedHashMap<>();
    Procedure procedure = method.getAnnotation(Procedure.class);
    if (procedure != null && !procedure.description().isEmpty()) {
      described.put("description", procedure.description());
    }
    Map<String, AnnotatedType> types = new LinkedHashMap<>();
    parameters.forEach((name, parameter) -> types.put(name, parameter.getAnnotatedType()));
    described.put("arguments", mapper.schemas().ofObject(types));
    described.put("positional", positional);
    AnnotatedType returned = method.getAnnotatedReturnType();
    if (api.hasTypedResult() && !api.isAsynchronous()) {
      described.put("result", mapper.schemas().of(returned));
    } else if (api.hasTypedResult() && returned instanceof AnnotatedParameterizedType future) {
      described.put("result", mapper.schemas().of(future.getAnnotatedActualTypeArguments()[0]));
    }
    return described;
  }

  String uri() {
    return api.uri();
  }

  boolean isTopic() {
    return api.isTopic();
  }

  RegisterRequest request() {
    return request;
  }

  @Nullable Object answer(Invocation invocation) throws Exception {
    @Nullable Object[] values;
    try {
      values = bind(invocation.args(), invocation.kwargs());
    } catch (IllegalArgumentException e) {
      throw new WampException(WampUris.INVALID_ARGUMENT.text(), String.valueOf(e.getMessage()));
    }
    return invoke(values);
  }

  /** Waits for an asynchronous method, so that events are handled one at a time. */
  void receive(Event event) throws Exception {
    if (invoke(bind(event.args(), event.kwargs())) instanceof CompletionStage<?> handling) {
      handling.toCompletableFuture().get();
    }
  }

  private @Nullable Object[] bind(List<Object> args, Map<String, Object> kwargs) {
    if (args.size() > positional.size()) {
      throw new IllegalArgumentException(
          "expected at most " + positional.size() + " positional arguments, found " + args.size());
    }
    return parameters.values().stream().map(parameter -> bind(parameter, args, kwargs)).toArray();
  }

  private @Nullable Object bind(
      Parameter parameter, List<Object> args, Map<String, Object> kwargs) {
    String name = nameOf(parameter);
    int index = positional.indexOf(name);
    // As in Invocation.arg, keyword arguments alone can stand for the only parameter.
    boolean takesAllKeywords =
        index == 0 && parameters.size() == 1 && !kwargs.isEmpty() && !kwargs.containsKey(name);
    boolean isByPosition = takesAllKeywords || (index >= 0 && index < args.size());
    if (!isByPosition && !kwargs.containsKey(name) && !isOptional(parameter)) {
      throw new IllegalArgumentException("the argument " + name + " is missing");
    }
    Object value;
    try {
      value =
          isByPosition
              ? Mapper.read(args, kwargs, index, parameter.getParameterizedType())
              : Mapper.convert(args, kwargs.get(name), parameter.getParameterizedType());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
    if (value == null && !isOptional(parameter)) {
      throw new IllegalArgumentException("the argument " + name + " is null");
    }
    return value;
  }

  private static boolean isOptional(Parameter parameter) {
    return JsonSchemas.isOptional(parameter.getAnnotatedType());
  }

  private @Nullable Object invoke(@Nullable Object[] values) throws Exception {
    try {
      Object result = method.invoke(implementation, values);
      return result instanceof Optional<?> optional ? optional.orElse(null) : result;
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception thrown ? thrown : e;
    }
  }
}
