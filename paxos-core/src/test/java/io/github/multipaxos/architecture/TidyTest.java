package io.github.multipaxos.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the sources stay readable and the tests fast. */
class TidyTest {

  private static final Pattern UNFINISHED =
      Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");

  /** A comment above another one, or below an annotation: only newer compilers reject both. */
  private static final Pattern DETACHED_COMMENT =
      Pattern.compile("\\*/\\s*\n\\s*/\\*\\*|^ *@\\w+\\s*\n\\s*/\\*\\*", Pattern.MULTILINE);

  private static final ArchRule NO_SLEEP =
      noClasses()
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(Thread.class, "sleep", long.class, int.class)
          .orShould()
          .callMethod(TimeUnit.class, "sleep", long.class)
          .allowEmptyShould(true);

  /** Returns the packages of these files that lack {@code @NullMarked}. */
  private static TreeSet<Path> unmarked(List<Path> files) {
    TreeSet<Path> packages = new TreeSet<>();
    for (Path file : files) {
      if (!file.endsWith("module-info.java") && !isMarked(file.getParent())) {
        packages.add(file.getParent());
      }
    }
    return packages;
  }

  private static boolean isMarked(Path folder) {
    Path description = folder.resolve("package-info.java");
    return Files.exists(description) && Sources.read(description).contains("@NullMarked\npackage ");
  }

  private static List<Path> filesWith(Pattern pattern) {
    List<Path> files = new ArrayList<>(Sources.ofAllModules(Sources.MAIN));
    files.addAll(Sources.ofAllModules(Sources.TEST));
    files.addAll(Sources.ofAllModules(Sources.IT));
    assertThat(files).isNotEmpty();
    return files.stream().filter(file -> pattern.matcher(Sources.read(file)).find()).toList();
  }

  @Test
  void nothingIsLeftToDo() {
    assertThat(filesWith(UNFINISHED)).isEmpty();
  }

  @Test
  void everyDocumentationCommentBelongsToADeclaration() {
    assertThat(filesWith(DETACHED_COMMENT)).isEmpty();
  }

  @Test
  void findsADetachedComment() {
    String comment = "  /** Says something. */\n";

    assertThat(comment + comment).containsPattern(DETACHED_COMMENT);
    assertThat("  @Test\n" + comment).containsPattern(DETACHED_COMMENT);
    assertThat(comment + "  @Test\n").doesNotContainPattern(DETACHED_COMMENT);
  }

  @Test
  void marksEveryPackageForNullness() {
    assertThat(unmarked(Sources.ofAllModules(Sources.MAIN))).isEmpty();
  }

  @Test
  void findsAPackageThatIsNotMarked() {
    Path unmarked = Path.of("src/test/java/io/github/multipaxos/architecture/breaking");

    assertThat(unmarked(Sources.of(unmarked))).contains(unmarked);
  }

  @Test
  void neverSleeps() {
    JavaClasses tests =
        MainClasses.tests()
            .that(
                DescribedPredicate.describe(
                    "are not broken on purpose",
                    type -> !type.getPackageName().startsWith(MainClasses.BREAKING)));

    assertThat(tests).isNotEmpty();
    assertThat(NO_SLEEP.evaluate(tests).getFailureReport().getDetails()).isEmpty();
    assertThat(NO_SLEEP.evaluate(MainClasses.ALL).getFailureReport().getDetails()).isEmpty();
  }

  @Test
  void findsATestThatSleeps() {
    assertThat(NO_SLEEP.evaluate(MainClasses.BROKEN).getFailureReport().getDetails())
        .hasSize(2)
        .allMatch(it -> it.contains("breaking.Sleeps"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TO" + "DO", "FIX" + "ME", "XX" + "X"})
  void findsUnfinishedWork(String word) {
    assertThat("  // " + word + ": later\n").containsPattern(UNFINISHED);
    assertThat("  // " + word + "S\n").doesNotContainPattern(UNFINISHED);
  }
}
