package io.github.multipaxos.system;

import static io.github.multipaxos.system.compatibility.ExportedApi.isVisible;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.compatibility.ExportedApi;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the API does not mention internal types. The compiler's check for this is off,
 * because it also reports the nullness annotations. Only this module depends on all published ones.
 */
class ExportedSignaturesTest {

  private static final Pattern OWN_PACKAGE =
      Pattern.compile("io\\.github\\.multipaxos(\\.[a-z]+)*");

  private final Set<String> exported = new HashSet<>();
  private final List<String> signatures = new ArrayList<>();

  @Test
  void mentionOnlyExportedPackages() throws Exception {
    ExportedApi.modules().forEach(it -> exported.addAll(ExportedApi.packages(it)));
    ExportedApi.types().forEach(this::addType);

    assertThat(signatures)
        .isNotEmpty()
        .filteredOn(
            it ->
                OWN_PACKAGE
                    .matcher(it)
                    .results()
                    .anyMatch(name -> !exported.contains(name.group())))
        .isEmpty();
  }

  private void addType(Class<?> type) {
    signatures.add(
        type + " extends " + type.getGenericSuperclass() + List.of(type.getGenericInterfaces()));
    Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(it -> isVisible(it.getModifiers()))
        .forEach(it -> signatures.add(it.toGenericString()));
    Stream.of(type.getDeclaredFields())
        .filter(it -> isVisible(it.getModifiers()))
        .forEach(it -> signatures.add(it.toGenericString()));
  }
}
