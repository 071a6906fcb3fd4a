package io.github.multipaxos.testkit.spec;

import io.github.multipaxos.model.Decree;
import java.util.HashMap;
import java.util.Map;

/**
 * Names decrees in the order in which they first occur. Equal decrees have the same name, and so
 * have all stop signs, of which the specification knows only one.
 */
final class DecreeNames {

  private final Map<Decree, String> names = new HashMap<>(); // never iterated over

  String of(Decree decree) {
    return switch (decree) {
      case Decree.Noop _ -> "noop";
      case Decree.StopSign _ -> "stop";
      case Decree.CommandBatch _ -> names.computeIfAbsent(decree, _ -> "d" + (names.size() + 1));
    };
  }
}
