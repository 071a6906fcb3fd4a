package io.github.multipaxos.cli;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Does with the system's programs what the JDK cannot do with processes. */
final class Shell {

  private Shell() {}

  /** Returns the words that run a script. */
  static List<String> script(String script, String name, List<String> arguments) {
    return concat(List.of("/bin/sh", "-c", script, name), arguments);
  }

  /** Sends a signal, such as {@code HUP}. Without a shell it can only end the processes. */
  static void signal(String name, Collection<ProcessHandle> processes) {
    if (name.equals("TERM")) {
      processes.forEach(ProcessHandle::destroy);
      return;
    }
    List<String> ids =
        processes.stream().filter(ProcessHandle::isAlive).map(it -> "" + it.pid()).toList();
    if (!ids.isEmpty()
        && !succeeds(script("kill -s $0 \"$@\"; exit 0", name, ids))
        && name.equals("INT")) {
      processes.forEach(ProcessHandle::destroy);
    }
  }

  /** Returns whether no file has the name of this program, wherever it would be looked for. */
  static boolean isMissing(String program) {
    return program.isEmpty() || placesOf(program).noneMatch(File::exists);
  }

  private static Stream<File> placesOf(String program) {
    return program.contains("/")
        ? Stream.of(new File(program))
        : Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
            .map(it -> new File(it.isEmpty() ? "." : it, program));
  }

  static List<String> concat(List<String> first, List<String> second) {
    List<String> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  private static boolean succeeds(List<String> words) {
    try {
      Process process =
          new ProcessBuilder(words)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      return process.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
