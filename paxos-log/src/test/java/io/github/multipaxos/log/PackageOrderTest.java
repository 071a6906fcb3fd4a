package io.github.multipaxos.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.record.RecordCodec;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that each package uses only those below it, so there are no cycles. {@link FileLog} is the
 * entry point: it may use every package, and only {@code memory} and {@code shared} may use it.
 */
class PackageOrderTest {

  private static final String ROOT = FileLog.class.getPackageName();

  /** The packages below the root package, lowest first; the root package itself is empty. */
  private static final List<String> ORDER =
      List.of(
          ".file",
          ".format",
          "",
          ".identity",
          ".snapshot",
          ".record",
          ".segment",
          ".frame",
          ".recovery",
          ".engine",
          ".inspect",
          ".legacy",
          ".tool",
          ".memory",
          ".shared");

  private static final JavaClasses CLASSES = new ClassFileImporter().importPath(mainClasses());

  private static Path mainClasses() {
    try {
      return Path.of(FileLog.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns each dependency of one package on a later one, or on a package that is not listed. */
  private static TreeSet<String> violations(List<String> order) {
    TreeSet<String> violations = new TreeSet<>();
    for (JavaClass type : CLASSES) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (isOfLog(target) && !isAllowed(type, target, order)) {
          violations.add(type.getName() + " uses " + target.getName());
        }
      }
    }
    return violations;
  }

  private static boolean isOfLog(JavaClass type) {
    return (type.getPackageName() + ".").startsWith(ROOT + ".");
  }

  private static boolean isAllowed(JavaClass type, JavaClass target, List<String> order) {
    int level = levelOf(target, order);
    return level >= 0 && level <= levelOf(type, order);
  }

  private static int levelOf(JavaClass type, List<String> order) {
    return type.isEquivalentTo(FileLog.class)
        ? order.indexOf(".memory")
        : order.indexOf(type.getPackageName().substring(ROOT.length()));
  }

  @Test
  void holdsForEveryClass() {
    assertThat(CLASSES).isNotEmpty();
    assertThat(violations(ORDER)).isEmpty();
  }

  @Test
  void findsAPackageThatUsesALaterOne() {
    List<String> reversed = new ArrayList<>(ORDER);
    Collections.reverse(reversed);

    assertThat(violations(reversed))
        .anyMatch(it -> it.endsWith(" uses " + RecordCodec.class.getName()));
  }

  @Test
  void findsAPackageThatIsNotListed() {
    List<String> incomplete = new ArrayList<>(ORDER);
    incomplete.remove(".engine");

    assertThat(violations(incomplete))
        .contains(FileLog.class.getName() + " uses " + OpenLog.class.getName());
  }
}
