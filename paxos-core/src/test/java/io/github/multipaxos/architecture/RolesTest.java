package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks which classes of the protocol act on the roles. The roles do not know each other, so each
 * of them can be read and tested alone. {@code docs/internals/architecture.md} says the same.
 */
class RolesTest {

  private static final Set<String> ROLES = Set.of("Acceptor", "Learner", "Proposer");

  /** The classes that may use several roles or change them, with those that they use. */
  private static final Map<String, List<String>> CONNECTED =
      Map.of(
          "ProtocolCore", List.of("Acceptor", "Learner", "Proposer"),
          "MessageRouter", List.of("Acceptor", "Learner", "Proposer"),
          "StepEnd", List.of("Acceptor", "Learner", "Proposer"),
          "EpochRoles", List.of("Proposer"),
          "Elections", List.of("Proposer"),
          "MessageCheck", List.of("Acceptor"),
          "RetainedLog", List.of("Acceptor", "Learner"));

  @Test
  void rolesDoNotKnowEachOther() {
    Map<String, List<String>> connected =
        MainClasses.ALL.stream()
            .filter(type -> MainClasses.isWithin(type, MainClasses.ROOT, "protocol"))
            .filter(type -> !rolesOf(type).isEmpty())
            .collect(
                Collectors.toMap(JavaClass::getSimpleName, type -> List.copyOf(rolesOf(type))));

    assertThat(connected).isEqualTo(CONNECTED);
  }

  private static TreeSet<String> rolesOf(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(dependency -> dependency.getTargetClass().getSimpleName())
        .filter(name -> ROLES.contains(name) && !name.equals(type.getSimpleName()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
