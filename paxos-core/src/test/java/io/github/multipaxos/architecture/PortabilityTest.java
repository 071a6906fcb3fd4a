package io.github.multipaxos.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks that the protocol avoids what the class library of TeaVM lacks or gets wrong, because the
 * playground runs it in browsers. {@code SortedMaps} and {@code SortedSets} replace both.
 */
class PortabilityTest {

  private static final Set<String> PORTABLE = Set.of("model", "message", "record", "protocol");

  /**
   * The unmodifiable sorted collections are missing there. Clearing a view of a {@link TreeMap}
   * removes entries outside of the view. Only views have the type of an interface here, because
   * fields that are cleared are declared as {@link TreeMap}.
   */
  private static final ArchRule USES_PORTABLE_COLLECTIONS =
      noClasses()
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "calls a method that browsers lack, or that clears a view there",
                  access -> isMissing(access) || clearsView(access)));

  private static boolean isMissing(JavaAccess<?> access) {
    return access.getTarget() instanceof CodeUnitCallTarget
        && access.getTargetOwner().isEquivalentTo(Collections.class)
        && access.getTarget().getName().matches(".*(Sorted|Navigable).*");
  }

  private static boolean clearsView(JavaAccess<?> access) {
    return access.getTarget().getName().equals("clear")
        && access.getTargetOwner().isInterface()
        && (access.getTargetOwner().isAssignableTo(SortedMap.class)
            || access.getTargetOwner().isAssignableTo(SortedSet.class));
  }

  @Test
  void holdsForTheProtocolAndItsDataTypes() {
    JavaClasses portable =
        MainClasses.ALL.that(
            DescribedPredicate.describe(
                "run in browsers",
                type ->
                    PORTABLE.stream()
                        .anyMatch(it -> MainClasses.isWithin(type, MainClasses.ROOT, it))));

    assertThat(portable).isNotEmpty();
    assertThat(USES_PORTABLE_COLLECTIONS.evaluate(portable).getFailureReport().getDetails())
        .isEmpty();
  }

  @Test
  void findsEachViolation() {
    JavaClasses breaking = new ClassFileImporter().importClasses(Breaking.class);

    assertThat(USES_PORTABLE_COLLECTIONS.evaluate(breaking).getFailureReport().getDetails())
        .hasSize(3);
  }

  /** Three calls that behave differently in browsers, and one that does not. */
  private static final class Breaking {

    private final TreeMap<Long, String> names = new TreeMap<>();

    SortedMap<Long, String> view() {
      return Collections.unmodifiableSortedMap(names);
    }

    void clearViews() {
      names.headMap(1L).clear();
      NavigableMap<Long, String> above = names.tailMap(1L, false);
      above.clear();
    }

    void clear() {
      names.clear();
    }
  }
}
