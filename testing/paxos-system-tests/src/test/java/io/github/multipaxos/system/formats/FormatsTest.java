package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.github.multipaxos.log.segment.LogFormats;
import io.github.multipaxos.node.state.NodeFormats;
import io.github.multipaxos.node.state.PresentNameFormat;
import io.github.multipaxos.node.state.hash.HashFormats;
import io.github.multipaxos.register.RegisterFormats;
import io.github.multipaxos.replica.EndedSessionsFormat;
import io.github.multipaxos.replica.MigrationFormats;
import io.github.multipaxos.replica.TableFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what this release reads and writes with the samples of all formats. */
class FormatsTest {

  private static final String STEPS = " The steps are in docs/internals/formats.md.";

  private static final List<Format> FORMATS =
      Stream.of(
              LogFormats.all(),
              NodeFormats.all(),
              HashFormats.all(),
              WireFormats.all(),
              CodecFormats.all(),
              SessionFormats.all(),
              OwningFormats.all(),
              PartFormats.all(),
              TableFormats.all(),
              MigrationFormats.all(),
              EndedSessionsFormat.all(),
              PresentNameFormat.all(),
              CoordinationFormats.all(),
              ParticipantFormats.all(),
              RegisterFormats.all(),
              KvFormats.all(),
              SavedReleaseFormat.all(),
              BackupListFormat.all())
          .flatMap(List::stream)
          .toList();

  static List<Format> formats() {
    return FORMATS;
  }

  static List<Sample> files() throws IOException {
    return Sample.all();
  }

  static List<Sample> samples() throws IOException {
    return Sample.all().stream().filter(Sample::isOfAFormat).toList();
  }

  @ParameterizedTest
  @MethodSource("files")
  void aSampleNeverChanges(Sample sample) throws IOException {
    assertThat(Files.exists(sample.file()) ? Sample.checksumOf(sample.file()) : "none")
        .withFailMessage(
            "%s has changed or is gone. It stands for data that users have: restore it with git,"
                + " and add another sample for a new format.%s",
            sample.file(), STEPS)
        .isEqualTo(sample.checksum());
  }

  @ParameterizedTest
  @MethodSource("samples")
  void readsWhatEarlierReleasesWrote(Sample sample) throws IOException {
    for (Map.Entry<String, byte[]> entry : sample.entries().entrySet()) {
      String example = entry.getKey();
      Format format = formatWith(example, sample);
      try {
        if (format.readers.containsKey(example)) {
          format.readers.get(example).acceptThrows(entry.getValue());
        }
      } catch (Throwable e) {
        fail(
            "This release does not read %s of %s as it was meant. Users have such data: keep a reader for it.%s%n%s"
                .formatted(example, sample, STEPS, e),
            e);
      }
    }
  }

  /** Finds the example under the sample's number or, if that is not written, under another one. */
  private static Format formatWith(String example, Sample sample) {
    return FORMATS.stream()
        .filter(it -> it.name.equals(sample.formatName()) && it.has(example))
        .max(Comparator.comparing(it -> it.toString().equals(sample.format())))
        .orElseThrow(
            () ->
                new AssertionError(
                    "No test reads %s of %s. Restore the example.%s"
                        .formatted(example, sample, STEPS)));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void writesTheSameBytesUnderTheSameNumber(Format format) throws Exception {
    Map<String, byte[]> stored = storedOf(format);
    List<String> dropped = stored.keySet().stream().filter(it -> !format.has(it)).toList();
    assertThat(dropped)
        .withFailMessage(
            "%s has lost the examples %s. %s%s", format, dropped, remedy(format), STEPS)
        .isEmpty();

    Map<String, byte[]> added = new TreeMap<>();
    for (var example : format.writers.entrySet()) {
      byte[] written = example.getValue().call();
      byte[] expected = stored.get(example.getKey());
      if (expected == null) {
        added.put(example.getKey(), written);
      } else if (!Arrays.equals(written, expected)) {
        fail(
            "The example %s of %s differs from its sample, from byte %d on (%d bytes now, %d before). %s%s"
                .formatted(
                    example.getKey(),
                    format,
                    Arrays.mismatch(written, expected),
                    written.length,
                    expected.length,
                    remedy(format),
                    STEPS));
      }
    }

    if (!added.isEmpty()) {
      assertThat(stored.isEmpty() || format.mayGrow)
          .withFailMessage(
              "Releases that read %s do not know %s. %s%s",
              format, added.keySet(), remedy(format), STEPS)
          .isTrue();
      Path proposed = Sample.propose(format, added);
      fail(
          "%s has no sample of %s. Copy %s to %s, and add this line to %s:%n%s  RELEASE/%s.zip%n%s"
              .formatted(
                  format,
                  added.keySet(),
                  proposed.toAbsolutePath(),
                  Sample.ROOT.resolve("RELEASE"),
                  Sample.LIST,
                  Sample.checksumOf(proposed),
                  format,
                  STEPS.strip()));
    }
  }

  private static Map<String, byte[]> storedOf(Format format) throws IOException {
    Map<String, byte[]> stored = new TreeMap<>();
    for (Sample sample : samples()) {
      if (sample.format().equals(format.toString())) {
        assertThat(sample.entries().keySet())
            .withFailMessage("%s repeats examples of another sample. Remove it.%s", sample, STEPS)
            .noneMatch(stored::containsKey);
        stored.putAll(sample.entries());
      }
    }
    return stored;
  }

  private static String remedy(Format format) {
    return format.number.isEmpty()
        ? "This format has no number, so it cannot change: undo the change."
        : "Undo the change, or give the format a new number.";
  }

  @ParameterizedTest
  @MethodSource("formats")
  void hasAnExampleOfEveryKind(Format format) {
    List<String> missing = format.kinds.missing();
    assertThat(missing)
        .withFailMessage("No example of %s contains %s. Add one.%s", format, missing, STEPS)
        .isEmpty();
  }
}
