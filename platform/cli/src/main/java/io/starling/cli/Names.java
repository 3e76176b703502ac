package io.starling.cli;

import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.Function;

/**
 * The values of enum-like options, for help texts and shell completion. They are the wire names,
 * which are the constants in lower case.
 */
public final class Names {
  private Names() {}

  /** Names in the order of the constants. */
  abstract static class Of extends ArrayList<String> {
    private static final long serialVersionUID = 1L;

    <E> Of(E[] constants, Function<E, String> name) {
      super(Arrays.stream(constants).map(name).toList());
    }
  }

  public static final class Serializers extends Of {
    private static final long serialVersionUID = 1L;

    Serializers() {
      super(SerializerFormat.values(), SerializerFormat::wireName);
    }
  }

  static final class AuthMethods extends Of {
    private static final long serialVersionUID = 1L;

    AuthMethods() {
      super(AuthMethod.values(), AuthMethod::toString);
    }
  }

  static final class ChannelBindings extends Of {
    private static final long serialVersionUID = 1L;

    ChannelBindings() {
      super(ChannelBinding.TYPES.toArray(String[]::new), type -> type);
    }
  }

  /** URI match policies. */
  public static final class Matches extends Of {
    private static final long serialVersionUID = 1L;

    Matches() {
      super(MatchPolicy.choices(), MatchPolicy::wireName);
    }
  }

  /** Sort keys for traffic. */
  public static final class Measures extends Of {
    private static final long serialVersionUID = 1L;

    Measures() {
      super(TopMeasure.values(), TopMeasure::toString);
    }
  }

  /** Invocation policies. */
  public static final class Policies extends Of {
    private static final long serialVersionUID = 1L;

    Policies() {
      super(InvocationPolicy.values(), InvocationPolicy::wireName);
    }
  }
}
