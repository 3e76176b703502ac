import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** The Java side of {@code programs.py}: reads one command per line, and runs it. */
final class Commands {

  /** The orders that {@code orders.py} describes. */
  record Burst(int count, String template) {

    byte[] order(int id) {
      return template.replace("#", Integer.toString(id)).getBytes(UTF_8);
    }

    /** Fails unless the next messages are the orders, unchanged and in order. */
    void expectIn(BlockingQueue<byte[]> inbox) throws InterruptedException {
      for (int id = 0; id < count; id++) {
        if (!Arrays.equals(order(id), inbox.poll(1, TimeUnit.MINUTES))) {
          throw new AssertionError("order " + id + " is missing or has changed");
        }
      }
    }
  }

  interface Command {
    void run(String target, Burst burst) throws Exception;
  }

  interface Step {
    void run() throws Exception;
  }

  private Commands() {}

  /** Prints an empty line now, and after each command. Exits at the end of the input. */
  static void serve(Map<String, Command> commands) throws Exception {
    IO.println();
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split(" ", 4);
      commands.get(words[0]).run(words[1], new Burst(Integer.parseInt(words[2]), words[3]));
      IO.println();
    }
    System.exit(0);
  }

  /** Runs a step again and again, on a new thread. */
  static void repeat(Step step) {
    Thread.ofPlatform()
        .start(
            () -> {
              try {
                while (true) {
                  step.run();
                }
              } catch (Exception failure) {
                exit(failure);
              }
            });
  }

  /** Makes a failure of any thread end the program, so that the benchmark does not wait for it. */
  static void exitOnFailure() {
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> exit(failure));
  }

  static void exit(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}
